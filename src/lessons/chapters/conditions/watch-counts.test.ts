import { expect, it } from 'vitest';
import { createWorld } from '../../../scenario/open.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { StepCondition } from './condition.ts';
import { collectNotePatterns } from './condition.ts';
import {
  advancePatternWatch,
  createPatternWatch,
  evaluateCondition,
  matchesPattern,
} from './watch.ts';

const commitReturnedNote = (waitedUs: number): AuroraNote => ({
  type: 'commit-returned',
  txn: 1,
  lsn: 1003,
  session: 101,
  waitedUs,
});

it('matches a lower bound with an equal or greater number', () => {
  const slow = { type: 'commit-returned', waitedUs: { atLeast: 5_000 } } as const;
  expect(
    [4_999, 5_000, 5_001].map((waitedUs) => matchesPattern(commitReturnedNote(waitedUs), slow)),
  ).toEqual([false, true, true]);
});

it('limits the fraction of notes that match a subset pattern', () => {
  const fewSlowCommits: StepCondition = {
    subset: { type: 'commit-returned', waitedUs: { atLeast: 5_000 } },
    among: { type: 'commit-returned' },
    maxPermille: 10,
  };
  const world = createWorld(idleClusterOpening().run);
  const holdsWithSlowCommits = (slow: number): boolean => {
    const notes = Array.from({ length: 200 }, (_, i) => commitReturnedNote(i < slow ? 9_000 : 900));
    const event = { ...world.step(), notes };
    const watch = advancePatternWatch(
      createPatternWatch(collectNotePatterns([fewSlowCommits])),
      event as Parameters<typeof advancePatternWatch>[1],
    );
    return evaluateCondition(fewSlowCommits, watch, buildClusterView(world));
  };
  expect(holdsWithSlowCommits(2)).toBe(true);
  expect(holdsWithSlowCommits(3)).toBe(false);
});
