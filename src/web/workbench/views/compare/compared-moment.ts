import { useRef } from 'react';
import {
  type CommitHistories,
  type CommitPair,
  commitPairAt,
} from '../../../../analysis/compare/commit-pairs.ts';
import { auroraCommitPath, mysqlCommitPath } from '../../../../analysis/compare/commit-path.ts';
import {
  type ComparedTransaction,
  type ComparisonMoment,
  findStoppedSystems,
} from '../../../../analysis/compare/comparison-moment.ts';
import { findUnevenOutage } from '../../../../app/account/uneven-outage.ts';
import { diagnosePlayer } from '../../../../app/selectors/diagnosis.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { Run } from '../../../../scenario/run.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import type { ComparedRuns } from './use-compared-runs.ts';

export const selectedTxnId = (selection: EntityRef | null): number | null =>
  selection?.kind === 'transaction' ? Number(selection.id) : null;

export const compareCommits = (
  { aurora, mysql }: CommitPair,
  view: ClusterView,
  nowUs: number,
): ComparedTransaction => ({
  txn: aurora.txn,
  aurora: auroraCommitPath(aurora, view, nowUs),
  mysql: mysql && mysqlCommitPath(mysql),
});

function emptyStateText({ scenario }: Run, { aurora }: CommitHistories, nowUs: number): string {
  if (scenario.config.source === 'records') return 'This scenario has no transactions to compare.';
  if (aurora.isComplete) return 'No transaction has committed on both systems yet.';
  return nowUs < (aurora.all[0]?.returned.timeUs ?? 0)
    ? 'Only the run’s latest commits are kept, and this moment is before them.'
    : 'MySQL has not yet committed any of Aurora’s recent transactions.';
}

/** During playback, each transaction stays on screen for at least this long. */
const MIN_DISPLAY_MS = 1_500;

/** Returns a function that computes what the compare view draws at the current time. */
export function useComparedMoment(
  { mirrored, getCommits }: ComparedRuns,
  requestedTxn: number | null,
): () => ComparisonMoment {
  const { player, frames, playing: handle } = usePage();
  const displayed = useRef<{ pair: CommitPair; run: Run; sinceMs: number }>(null);
  const currentPair = (commits: CommitHistories, nowUs: number, txn: number | null) => {
    const last = displayed.current;
    const playing = player.state() === 'playing';
    const now = frames.now();
    const isHeld = last?.run === player.run() && now - last.sinceMs < MIN_DISPLAY_MS;
    if (playing && requestedTxn === null && isHeld) return last.pair;
    const pair = commitPairAt(commits, nowUs, txn);
    displayed.current = pair && { pair, run: player.run(), sinceMs: now };
    return pair;
  };
  return () => {
    const view = player.view();
    const commits = getCommits();
    const nowUs = player.shownUs();
    const stopped = findStoppedSystems(
      diagnosePlayer(player).writes === 'wait',
      mirrored.isCaughtUp ? mirrored.view() : null,
    );
    // If MySQL has stopped, its last commit is stale, so show Aurora's latest transaction instead.
    const newest = commits.aurora.all.findLast(({ returned }) => returned.timeUs <= nowUs);
    const txn = requestedTxn ?? (stopped.mysql ? (newest?.txn ?? null) : null);
    const pair = currentPair(commits, nowUs, txn);
    const isBehind = !mirrored.isCaughtUp && player.state() !== 'playing';
    return {
      stopped,
      unevenOutage: findUnevenOutage(handle),
      isBehind,
      transaction: pair && compareCommits(pair, view, nowUs),
      emptyText: isBehind
        ? 'Simulating MySQL up to this moment…'
        : emptyStateText(player.run(), commits, nowUs),
    };
  };
}
