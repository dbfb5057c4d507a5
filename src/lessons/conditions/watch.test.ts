import { expect, it } from 'vitest';
import { createWorld } from '../../scenario/open.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import {
  advancePatternWatch,
  createPatternWatch,
  evaluateCondition,
  noteFieldQuantile,
  type PatternWatch,
} from './watch.ts';

const view = buildClusterView(createWorld(idleClusterOpening().run));
const nobody = { selected: [], violated: [] };
const returned = { type: 'commit-returned' } as const;

/** Only what is reported matters to a watch. */
const reports = (waitedUs: number): AuroraEvent =>
  ({
    notes: [{ ...returned, txn: 1, lsn: 1, session: null, waitedUs }],
  }) as unknown as AuroraEvent;

const after = (waits: readonly number[]): PatternWatch =>
  waits.reduce(
    (watch, waitedUs) => advancePatternWatch(watch, reports(waitedUs)),
    createPatternWatch([returned]),
  );

it('finds the median and the 99th percentile of what notes tell', () => {
  const [met] = after(Array.from({ length: 100 }, (_, i) => 100 - i));
  expect(met && noteFieldQuantile(met, 'waitedUs', 0.5)).toBe(50);
  expect(met && noteFieldQuantile(met, 'waitedUs', 0.99)).toBe(99);
});

it('takes ranks of the latest thousand only', () => {
  const [met] = after([...Array<number>(1_000).fill(9), ...Array<number>(1_000).fill(1)]);
  expect(met && noteFieldQuantile(met, 'waitedUs', 1)).toBe(1);
  expect(met?.count).toBe(2_000);
});

it('knows no median of nothing', () => {
  const [met] = createPatternWatch([returned]);
  expect(met && noteFieldQuantile(met, 'waitedUs', 0.5)).toBeUndefined();
});

it('holds a rank against a limit, and never when nothing was told', () => {
  const within = (atMostUs: number, waits: readonly number[]): boolean =>
    evaluateCondition(
      { quantile: 0.5, of: returned, field: 'waitedUs', atMostUs },
      after(waits),
      view,
      nobody,
    );
  expect(within(20, [10, 20, 30])).toBe(true);
  expect(within(19, [10, 20, 30])).toBe(false);
  expect(within(19, [])).toBe(false);
});
