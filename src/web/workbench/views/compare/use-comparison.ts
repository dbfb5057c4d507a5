import { useLayoutEffect, useReducer, useState } from 'react';
import { AuroraCommitHistory } from '../../../../analysis/history/commits/aurora-commits.ts';
import { IncrementalRunReader } from '../../../../app/reading/run-reader.ts';
import { MirroredMysqlRun } from '../../../../app/run/mirrored-run.ts';
import type { CommitHistories } from '../../../../graphics/scene/compare/pairs.ts';
import { type PageParts, usePage } from '../../hooks/page.ts';

/** One for each page: what was computed stays when another view is looked at. */
const made = new WeakMap<PageParts['player'], MirroredMysqlRun>();

function mirrorOf({ player, frames }: PageParts): MirroredMysqlRun {
  const cached = made.get(player);
  if (cached) return cached;
  const fresh = new MirroredMysqlRun({ player, frames });
  made.set(player, fresh);
  return fresh;
}

/** One run as it goes on either system. */
export interface ComparedRuns {
  readonly mirrored: MirroredMysqlRun;
  /** What either has committed, up to the furthest moment computed. */
  both(): CommitHistories;
}

/** The run on both systems. Shows anew what was computed while the run itself stood. */
export function useComparison(): ComparedRuns {
  const page = usePage();
  const { player } = page;
  const mirrored = mirrorOf(page);
  const [reader] = useState(() => new IncrementalRunReader(() => new AuroraCommitHistory()));
  const [, showAnew] = useReducer((times: number) => times + 1, 0);
  // Before the picture watches the run: it then finds the other system where the run is.
  useLayoutEffect(
    () =>
      mirrored.subscribe(() => {
        if (player.state() !== 'playing') showAnew();
      }),
    [mirrored, player],
  );
  return {
    mirrored,
    both: () => ({ aurora: reader.readToEdge(player), mysql: mirrored.commits }),
  };
}
