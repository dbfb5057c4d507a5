/**
 * The compare view, which runs the same transactions on Aurora and on mirrored MySQL (SIGMOD'17
 * §3.1 and §3.2). For one transaction at a time, it draws the hops that each system
 * waited for before committing. `use-compared-runs.ts` keeps the MySQL simulation in step with the
 * run, and `compared-moment.ts` selects the transaction and lists its steps.
 * `compare-panel.tsx` adds statistics, faults that apply to both systems, and the paper's published
 * results.
 */
import { type KeyboardEvent, useState } from 'react';
import { commitPairsUpTo } from '../../../../analysis/compare/commit-pairs.ts';
import {
  buildComparisonPicture,
  type ComparisonPicture,
  describeCommitStep,
} from '../../../../graphics/scene/compare/picture.ts';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { HistoryLoader } from '../frame/view-history.tsx';
import { ViewPlaceholder } from '../frame/view-placeholder.tsx';
import { ComparePanel } from './compare-panel.tsx';
import { BytesPerCommit } from './compare-stats.tsx';
import { CompareTable } from './compare-table.tsx';
import { selectedTxnId, useComparedMoment } from './compared-moment.ts';
import type { RaceCursor } from './keyboard-navigation.ts';
import { moveRaceCursor } from './keyboard-navigation.ts';
import { COMMIT_HISTORY, useComparedRuns, useHasMysqlStarted } from './use-compared-runs.ts';

const KEYBOARD_HINT = 'Arrow keys move between hops; Page Up and Page Down change the transaction.';

function CompareView() {
  if (!useHasMysqlStarted()) return <ViewPlaceholder />;
  return (
    <HistoryLoader history={COMMIT_HISTORY}>
      <ComparedCommit />
    </HistoryLoader>
  );
}

export const components = { Picture: CompareView, Table: CompareTable };

/** Shows what one transaction waited for on Aurora and on mirrored MySQL. */
function ComparedCommit() {
  const { player, store } = usePage();
  const runs = useComparedRuns();
  const { mirrored, getCommits } = runs;
  const selected = useAppState((state) => selectedTxnId(state.selection));
  const isInChapter = useAppState((state) => state.screen.kind === 'chapter');
  const [pinnedTxn, setPinnedTxn] = useState<number | null>(null);
  const [cursor, setCursor] = useState<RaceCursor | null>(null);
  const getMoment = useComparedMoment(runs, selected ?? pinnedTxn);
  // The picture has no animation, so it is redrawn only when this value triggers a re-render.
  // During playback, a transaction stays on screen for many updates.
  useRunSummary(({ state, shownUs, count }) =>
    state === 'playing' ? JSON.stringify(getMoment()) : `${shownUs} ${count}`,
  );
  const { transaction } = getMoment();

  const selectTransaction = (txn: number | undefined): void => {
    if (txn !== undefined) store.getState().select({ kind: 'transaction', id: String(txn) });
  };
  const stepTransaction = (by: 1 | -1): void => {
    const pairs = commitPairsUpTo(getCommits(), player.shownUs());
    const at = pairs.findIndex(({ aurora }) => aurora.txn === transaction?.txn);
    selectTransaction(pairs[at + by]?.aurora.txn);
    setCursor(null);
  };
  const onKey = ({ key }: KeyboardEvent): boolean => {
    const next = moveRaceCursor(key, cursor, transaction);
    if (next || key === 'Escape') setCursor(next);
    else if (key === 'PageUp') stepTransaction(-1);
    else if (key === 'PageDown') stepTransaction(1);
    else if (key === 'Enter') selectTransaction(transaction?.txn);
    else return false;
    return key !== 'Escape';
  };
  const step = (cursor && transaction?.[cursor.system]?.steps[cursor.index]) ?? null;
  return (
    <>
      <ViewCanvas<ComparisonPicture>
        label="Compare: Aurora and mirrored MySQL"
        hint={
          transaction
            ? `Transaction ${transaction.txn} (simulated). ${KEYBOARD_HINT}`
            : KEYBOARD_HINT
        }
        readout={step && describeCommitStep(step)}
        isReady={() => mirrored.isCaughtUp}
        onKey={onKey}
        draw={(viewport) => buildComparisonPicture(getMoment(), step?.id ?? null, viewport)}
      >
        {(comparison) => <ComparePanel {...{ comparison, getCommits, pinnedTxn, setPinnedTxn }} />}
      </ViewCanvas>
      {isInChapter ? <BytesPerCommit getCommits={getCommits} /> : null}
    </>
  );
}
