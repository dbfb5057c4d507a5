import { expect, it } from 'vitest';
import { createWorld } from '../../scenario/open.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { StoryCondition } from './condition.ts';
import {
  advancePatternWatch,
  collectNotePatterns,
  createPatternWatch,
  evaluateCondition,
  matchesPattern,
} from './watch.ts';

const returned = (waitedUs: number): AuroraNote => ({
  type: 'commit-returned',
  txn: 1,
  lsn: 1003,
  session: 101,
  waitedUs,
});

it('meets a bound with the number itself or a greater one', () => {
  const slow = { type: 'commit-returned', waitedUs: { atLeast: 5_000 } } as const;
  expect([4_999, 5_000, 5_001].map((waitedUs) => matchesPattern(returned(waitedUs), slow))).toEqual(
    [false, true, true],
  );
});

it('counts how few of many are of a kind', () => {
  const few: StoryCondition = {
    subset: { type: 'commit-returned', waitedUs: { atLeast: 5_000 } },
    among: { type: 'commit-returned' },
    maxPermille: 10,
  };
  const world = createWorld(idleClusterOpening().run);
  const around = { selected: [], violated: [] };
  const afterSlow = (slow: number): boolean => {
    const notes = Array.from({ length: 200 }, (_, i) => returned(i < slow ? 9_000 : 900));
    const event = { ...world.step(), notes };
    const watch = advancePatternWatch(
      createPatternWatch(collectNotePatterns([few])),
      event as Parameters<typeof advancePatternWatch>[1],
    );
    return evaluateCondition(few, watch, buildClusterView(world), around);
  };
  expect(afterSlow(2)).toBe(true);
  expect(afterSlow(3)).toBe(false);
});
