import { type KeyboardEvent, useState } from 'react';
import type { WaterfallCursor } from '../../../../graphics/scene/compare/moment.ts';
import { commitPairsUpTo } from '../../../../graphics/scene/compare/pairs.ts';
import {
  buildComparisonPicture,
  type ComparisonPicture,
} from '../../../../graphics/scene/compare/picture.ts';
import { useApp, usePage, useSummary } from '../../hooks/page.ts';
import { ViewPicture } from '../frame/view-picture.tsx';
import { ComparePanel } from './compare-telling.tsx';
import { barAfter, barOf } from './moves.ts';
import { txnOf, useMoment } from './shown.ts';
import { useComparison } from './use-comparison.ts';

const HINT = 'Arrow keys move between hops; Page Up and Page Down change the transaction.';

/** What one transaction waited for on Aurora and on mirrored MySQL. */
export function CompareView() {
  const { player, store } = usePage();
  const compared = useComparison();
  const { mirrored, both } = compared;
  const selected = useApp((state) => txnOf(state.selection));
  const [picked, pick] = useState<number | null>(null);
  const [cursor, setCursor] = useState<WaterfallCursor | null>(null);
  // Nothing moves in it: it is drawn as often as React shows the run.
  useSummary((summary) => summary.shownUs);
  useSummary((summary) => summary.count);
  const momentNow = useMoment(compared, selected ?? picked);
  const { transaction } = momentNow();

  const choose = (txn: number | undefined): void => {
    if (txn !== undefined) store.getState().select({ kind: 'transaction', id: String(txn) });
  };
  const turn = (by: 1 | -1): void => {
    const pairs = commitPairsUpTo(both(), player.shownUs());
    const at = pairs.findIndex(({ aurora }) => aurora.txn === transaction?.txn);
    choose(pairs[at + by]?.aurora.txn);
    setCursor(null);
  };
  const onKey = ({ key }: KeyboardEvent): boolean => {
    const next = barAfter(key, cursor, transaction);
    if (next || key === 'Escape') setCursor(next);
    else if (key === 'PageUp') turn(-1);
    else if (key === 'PageDown') turn(1);
    else if (key === 'Enter') choose(transaction?.txn);
    else return false;
    return key !== 'Escape';
  };
  const bar = barOf(transaction, cursor);
  return (
    <ViewPicture<ComparisonPicture>
      label="Compare: Aurora and mirrored MySQL"
      hint={transaction ? `Transaction ${transaction.txn} (simulated). ${HINT}` : HINT}
      reading={bar && `${bar.description} (simulated).`}
      isReady={() => mirrored.isCaughtUp}
      onKey={onKey}
      draw={(viewport) => buildComparisonPicture(momentNow(), cursor, viewport)}
    >
      {(comparison) => <ComparePanel {...{ comparison, both, picked, pick }} />}
    </ViewPicture>
  );
}
