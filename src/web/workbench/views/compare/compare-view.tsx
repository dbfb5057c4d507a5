/**
 * The compare view, which runs the same transactions on Aurora and on mirrored MySQL (SIGMOD'17
 * §3.1 and §3.2). It draws both clusters (`clusters/`), or as arcs the hops that
 * one transaction waited for. `use-compared-runs.ts` keeps the MySQL simulation in step with the
 * run, and `compared-moment.ts` selects the transaction and lists its steps.
 * `compare-panel.tsx` adds statistics, faults that apply to both systems, and the paper's published
 * results.
 */
import { type KeyboardEvent, useLayoutEffect, useState } from 'react';
import { commitPairsUpTo } from '../../../../analysis/compare/commit-pairs.ts';
import type { ComparisonMoment } from '../../../../analysis/compare/comparison-moment.ts';
import { hasNoWriteToFollow } from '../../../../app/compare/followed-write.ts';
import type { RaceCursor } from '../../../../app/compare-view/keyboard-navigation.ts';
import { moveRaceCursor } from '../../../../app/compare-view/keyboard-navigation.ts';
import { activePanel } from '../../../../app/store/active-panel.ts';
import {
  buildComparisonPicture,
  type ComparisonPicture,
  describeCommitStep,
} from '../../../../graphics/scene/compare/picture.ts';
import { pairedReplicaOf } from '../../../../scenario/compare/fair-faults.ts';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { HistoryLoader } from '../frame/view-history.tsx';
import { ViewPlaceholder } from '../frame/view-placeholder.tsx';
import { TwoClustersView } from './clusters/two-clusters-view.tsx';
import { ComparePanel } from './compare-panel.tsx';
import { BytesPerCommit } from './compare-stats.tsx';
import { CompareTable } from './compare-table.tsx';
import { selectedTxnId, useComparedMoment } from './compared-moment.ts';
import { useFaultAction } from './faults.tsx';
import { LagTrack } from './lag-track.tsx';
import { COMMIT_HISTORY, useComparedRuns, useHasMysqlStarted } from './use-compared-runs.ts';

const KEYBOARD_HINT = 'Arrow keys move between hops; Page Up and Page Down change the transaction.';

const LABEL = 'Compare: Aurora and mirrored MySQL';

function CompareView() {
  if (!useHasMysqlStarted()) return <ViewPlaceholder />;
  return (
    <HistoryLoader history={COMMIT_HISTORY}>
      <ComparedCommit />
    </HistoryLoader>
  );
}

export const components = { Picture: CompareView, Table: CompareTable };

function ComparedCommit() {
  const { player, store } = usePage();
  const runs = useComparedRuns();
  const { mirrored, getCommits } = runs;
  const pinnedTxn = useAppState((state) => selectedTxnId(state.selection));
  const isInChapter = useAppState((state) => state.screen.kind === 'chapter');
  const needsArcs = useRunSummary(() => hasNoWriteToFollow(player)) || isInChapter;
  const faultAction = useFaultAction();
  const [cursor, setCursor] = useState<RaceCursor | null>(null);
  const showsArcs = needsArcs || pinnedTxn !== null || cursor !== null;
  useFocusAcross(showsArcs);
  const getMoment = useComparedMoment(runs, pinnedTxn);
  const getTransaction = () => getMoment().transaction;
  const transaction = useShownTransaction(getMoment, showsArcs);

  const selectTransaction = (txn: number | undefined): void => {
    if (txn !== undefined) store.getState().select({ kind: 'transaction', id: String(txn) });
  };
  const stepTransaction = (by: 1 | -1): void => {
    const pairs = commitPairsUpTo(getCommits(), player.shownUs());
    const txn = getTransaction()?.txn;
    const at = pairs.findIndex(({ aurora }) => aurora.txn === txn);
    selectTransaction(pairs[at + by]?.aurora.txn);
    setCursor(null);
  };
  const onKey = ({ key }: KeyboardEvent): boolean => {
    const next = moveRaceCursor(key, cursor, getTransaction());
    if (next || key === 'Escape') setCursor(next);
    else if (key === 'PageUp') stepTransaction(-1);
    else if (key === 'PageDown') stepTransaction(1);
    else if (key === 'Enter') selectTransaction(getTransaction()?.txn);
    else return false;
    return key !== 'Escape';
  };
  const step = (cursor && transaction?.[cursor.system]?.steps[cursor.index]) ?? null;
  const hint = transaction
    ? `Transaction ${transaction.txn} (simulated). ${KEYBOARD_HINT}`
    : KEYBOARD_HINT;
  const pinTransaction = (txn: number | null): void => {
    const { select, showPanel } = store.getState();
    // A selection would otherwise open Inspect, and take the focus from the list.
    const panel = activePanel(store.getState());
    select(txn === null ? null : { kind: 'transaction', id: String(txn) });
    if (txn !== null) showPanel(panel);
    setCursor(null);
  };
  const showClusters = { label: 'Show both clusters', run: () => pinTransaction(null) };
  const action = needsArcs ? faultAction : showClusters;
  const isTransient = !needsArcs && pinnedTxn === null;
  return (
    <>
      {showsArcs ? (
        <ViewCanvas<ComparisonPicture>
          label={LABEL}
          hint={hint}
          readout={step && describeCommitStep(step)}
          isReady={() => mirrored.isCaughtUp}
          onKey={onKey}
          draw={(viewport) => buildComparisonPicture(getMoment(), step?.id ?? null, viewport)}
        >
          {({ description }) => <PublishCaption text={description} {...{ action, isTransient }} />}
        </ViewCanvas>
      ) : (
        <TwoClustersView
          label={LABEL}
          latest={transaction}
          action={faultAction}
          {...{ hint, mirrored, onKey }}
        />
      )}
      {showsArcs ? null : <LagTrack />}
      <ViewPanel>
        <ComparePanel {...{ getTransaction, getCommits, pinnedTxn, pinTransaction }} />
      </ViewPanel>
      {isInChapter ? <BytesPerCommit getCommits={getCommits} /> : null}
    </>
  );
}

function useShownTransaction(getMoment: () => ComparisonMoment, showsArcs: boolean) {
  const { player } = usePage();
  // The clusters show no transaction with replicas or a crash, and finding one would simulate a burst again.
  const read = () => {
    const run = player.run();
    const hasCrashBurst = run.interventions.some(({ act }) => act.op === 'write' && act.logMb);
    const isHidden = hasCrashBurst || pairedReplicaOf(run, player.position());
    return showsArcs || !isHidden ? getMoment() : null;
  };
  // The arcs have no animation, so they are redrawn only when this value triggers a re-render.
  // During playback, a transaction stays on screen for many updates.
  useRunSummary(({ state, shownUs, count }) =>
    state === 'playing' ? JSON.stringify(read()) : `${shownUs} ${count}`,
  );
  return read()?.transaction ?? null;
}

/** The keys switch between the two pictures, so the new one takes the focus from the old one. */
function useFocusAcross(showsArcs: boolean): void {
  const findPicture = () =>
    document.querySelector<HTMLElement>('[aria-describedby="view-readout"]');
  const hadFocus = findPicture()?.contains(document.activeElement);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a change of picture moves the focus.
  useLayoutEffect(() => {
    if (hadFocus) findPicture()?.focus();
  }, [showsArcs]);
}
