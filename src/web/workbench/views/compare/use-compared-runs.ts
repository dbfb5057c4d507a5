import { useLayoutEffect, useReducer, useState } from 'react';
import { AuroraCommitHistory } from '../../../../analysis/history/commits/aurora-commits.ts';
import { MirroredMysqlRun } from '../../../../app/run/mysql-run.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import type { CommitHistories } from '../../../../graphics/scene/compare/commit-pairs.ts';
import { type PageServices, usePage } from '../../hooks/page.ts';

/** One MySQL simulation per player, so that its results survive switching to another view. */
const mirroredRunCache = new WeakMap<PageServices['player'], MirroredMysqlRun>();

function getMirroredRun({ player, frames }: PageServices): MirroredMysqlRun {
  const cached = mirroredRunCache.get(player);
  if (cached) return cached;
  const created = new MirroredMysqlRun({ player, frames });
  mirroredRunCache.set(player, created);
  return created;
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
  const mirrored = getMirroredRun(page);
  const [reader] = useState(() => new IncrementalRunReader(() => new AuroraCommitHistory()));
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
    getCommits: () => ({ aurora: reader.readToEdge(player), mysql: mirrored.commits }),
  };
}
