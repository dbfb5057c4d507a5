import { useEffect, useLayoutEffect, useReducer, useState } from 'react';
import { AuroraCommitHistory } from '../../../../analysis/compare/aurora-commits.ts';
import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import { publishMysqlAccount } from '../../../../app/account/mysql-account-feed.ts';
import { type MirroredMysqlRun, mirroredRunOf } from '../../../../app/compare/mysql-run.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { endOfInstant } from '../../../../sim/engine/time.ts';
import { formatSecondsOf, ProgressLine } from '../../../frame/seek-progress.ts';
import { type PageServices, useAppState, usePage } from '../../../kit/hooks/page.ts';
import { stopAll } from '../../../kit/stop-all.ts';
import { useViewHistory, type ViewHistory } from '../frame/view-history.tsx';

/** Aurora's commits, up to the furthest position computed. */
export const COMMIT_HISTORY: ViewHistory<AuroraCommitHistory> = {
  createReader: () => new IncrementalRunReader(() => new AuroraCommitHistory()),
  read: 'readToEdge',
};

/** Shows MySQL's catch-up like a seek. Stopping it moves the playhead back to where MySQL is. */
function mountCatchUpProgress(
  mirrored: MirroredMysqlRun,
  { player, director }: PageServices,
): () => void {
  const line = new ProgressLine({
    name: 'MySQL’s progress',
    stopLabel: 'Stop here',
    stop: () => director.seek(endOfInstant(mirrored.timeUs)),
    progress: () => ({
      label: 'MySQL',
      amount: formatSecondsOf(mirrored.timeUs, player.shownUs()),
      fraction: mirrored.timeUs / Math.max(1, player.shownUs()),
    }),
  });
  const follow = (): void =>
    player.state() === 'paused' && !mirrored.isCaughtUp ? line.show() : line.hide();
  follow();
  return stopAll([mirrored.subscribe(follow), player.subscribe(follow), () => line.hide()]);
}

/**
 * Starts the MySQL simulation, and returns true once its first time slice has run. That slice is
 * slow, so the view waits for it instead of rendering in the same task.
 */
export function useHasMysqlStarted(): boolean {
  const page = usePage();
  const mirrored = mirroredRunOf(page);
  const [hasStarted, setHasStarted] = useState(false);
  useEffect(() => {
    const unsubscribe = mountCatchUpProgress(mirrored, page);
    setHasStarted(true);
    return unsubscribe;
  }, [mirrored, page]);
  useMysqlAccount();
  return hasStarted;
}

/** Adds MySQL to the strip and to “What happened”, which a chapter does not show. */
export function useMysqlAccount(): void {
  const { playing } = usePage();
  const isInChapter = useAppState(({ screen }) => screen.kind === 'chapter');
  useEffect(() => (isInChapter ? undefined : publishMysqlAccount(playing)), [playing, isInChapter]);
}

export type ComparedRuns = ReturnType<typeof useComparedRuns>;

/**
 * Returns the run on both systems. Re-renders the component when the MySQL simulation makes
 * progress while playback is paused.
 */
export function useComparedRuns() {
  const page = usePage();
  const { player } = page;
  const mirrored = mirroredRunOf(page);
  const getAuroraCommits = useViewHistory(COMMIT_HISTORY);
  const [, forceUpdate] = useReducer((times: number) => times + 1, 0);
  // Subscribe before the picture does, so that the MySQL simulation has advanced by the time the
  // picture is drawn.
  useLayoutEffect(
    () =>
      mirrored.subscribe(() => {
        if (player.state() !== 'playing') forceUpdate();
      }),
    [mirrored, player],
  );
  return {
    mirrored,
    /** Returns both systems' commits, up to the latest simulated time. */
    getCommits: (): CommitHistories => ({
      aurora: getAuroraCommits(),
      mysql: mirrored.commits,
      mysqlReachedUs: mirrored.timeline?.edge.timeUs ?? 0,
    }),
  };
}
