import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import { measureAuroraOutcome } from './aurora-outcome.ts';

describe('delayed commits', () => {
  const countDelayedCommits = (...extraActs: readonly (readonly [ms: number, act: Act])[]) => {
    const acts = [
      ...['A1', 'A2', 'B1'].map((target) => [20, { op: 'crash', target }] as const),
      ...extraActs,
      [60, { op: 'restore', target: 'A1' }] as const,
    ];
    const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
    return measureAuroraOutcome({ ...DEFAULT_RUN, interventions }, millis(100)).commits.filter(
      ({ waitedUs }) => waitedUs === null || waitedUs > millis(10),
    ).length;
  };

  it('are still counted when a replica goes down', () => {
    expect(countDelayedCommits()).toBeGreaterThan(3);
    expect(countDelayedCommits([40, { op: 'crash', target: 'R1' }])).toBe(countDelayedCommits());
  });

  it('are discarded when their writer goes down', () => {
    expect(countDelayedCommits([40, { op: 'crash', target: 'W' }])).toBe(0);
  });
});
