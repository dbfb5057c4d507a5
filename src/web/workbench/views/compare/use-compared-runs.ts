import { useEffect, useLayoutEffect, useReducer, useState } from 'react';
import { AuroraCommitHistory } from '../../../../analysis/compare/aurora-commits.ts';
import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import { publishMysqlAccount } from '../../../../app/account/mysql-account-feed.ts';
import { type MirroredMysqlRun, mirroredRunOf } from '../../../../app/compare/mysql-run.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useViewHistory, type ViewHistory } from '../frame/view-history.tsx';

/** Aurora's commits, up to the furthest position computed. */
export const COMMIT_HISTORY: ViewHistory<AuroraCommitHistory> = {
  createReader: () => new IncrementalRunReader(() => new AuroraCommitHistory()),
  read: 'readToEdge',
};

/**
 * Starts the MySQL simulation, and returns true once its first time slice has run. That slice is
 * slow, so the view waits for it instead of rendering in the same task.
 */
export function useHasMysqlStarted(): boolean {
  const mirrored = mirroredRunOf(usePage());
  const [hasStarted, setHasStarted] = useState(false);
  useEffect(() => {
    const unsubscribe = mirrored.subscribe(() => undefined);
    setHasStarted(true);
    return unsubscribe;
  }, [mirrored]);
  useMysqlAccount();
  return hasStarted;
}

/** Adds MySQL to the strip and to “What happened”, which a chapter does not show. */
export function useMysqlAccount(): void {
  const { playing } = usePage();
  const isInChapter = useAppState(({ screen }) => screen.kind === 'chapter');
  useEffect(() => (isInChapter ? undefined : publishMysqlAccount(playing)), [playing, isInChapter]);
}

/** The same run simulated on both Aurora and mirrored MySQL. */
export interface ComparedRuns {
  readonly mirrored: MirroredMysqlRun;
  /** Returns both systems' commits, up to the latest simulated time. */
  getCommits(): CommitHistories;
}

/**
 * Returns the run on both systems. Re-renders the component when the MySQL simulation makes
 * progress while playback is paused.
 */
export function useComparedRuns(): ComparedRuns {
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
    getCommits: () => ({ aurora: getAuroraCommits(), mysql: mirrored.commits }),
  };
}
