import { useLayoutEffect, useReducer, useState } from 'react';
import { AuroraCommitHistory } from '../../../../analysis/history/commits/aurora-commits.ts';
import { MirroredMysqlRun } from '../../../../app/run/mysql-run.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import type { CommitHistories } from '../../../../graphics/scene/compare/commit-pairs.ts';
import { type PageServices, usePage } from '../../hooks/page.ts';

/** One for each page: what was computed stays when another view is looked at. */
const mirroredRunCache = new WeakMap<PageServices['player'], MirroredMysqlRun>();

function getMirroredRun({ player, frames }: PageServices): MirroredMysqlRun {
  const cached = mirroredRunCache.get(player);
  if (cached) return cached;
  const created = new MirroredMysqlRun({ player, frames });
  mirroredRunCache.set(player, created);
  return created;
}

/** One run as it goes on either system. */
export interface ComparedRuns {
  readonly mirrored: MirroredMysqlRun;
  /** What either has committed, up to the furthest moment computed. */
  getCommits(): CommitHistories;
}

/** The run on both systems. Shows anew what was computed while the run itself stood. */
export function useComparedRuns(): ComparedRuns {
  const page = usePage();
  const { player } = page;
  const mirrored = getMirroredRun(page);
  const [reader] = useState(() => new IncrementalRunReader(() => new AuroraCommitHistory()));
  const [, forceUpdate] = useReducer((times: number) => times + 1, 0);
  // Before the picture watches the run: it then finds the other system where the run is.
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
