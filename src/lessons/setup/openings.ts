import { withActs } from '../../scenario/acts/lesson-action.ts';
import { BASE_CONFIG, IDLE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { endOfInstant, millis, START_POSITION } from '../../sim/engine/time.ts';

/** A cluster at rest: nothing happens until somebody does something. */
export const idleClusterOpening = (
  overrides: Partial<ClusterConfig> = {},
  seed = 1,
): PositionedRun => ({
  run: {
    scenario: {
      id: 'quiet',
      title: 'Quiet',
      says: '',
      config: { ...IDLE_CONFIG, ...overrides },
      lengthUs: 1_000_000,
    },
    seed,
    interventions: [],
  },
  at: START_POSITION,
});

/** A cluster at work: one small write after another, with some of them on their way. */
export const busyClusterOpening = (seed = 1): PositionedRun => ({
  run: {
    scenario: {
      id: 'first-write',
      title: 'First write',
      says: '',
      config: BASE_CONFIG,
      lengthUs: 1_000_000,
    },
    seed,
    interventions: [],
  },
  at: { timeUs: millis(20), n: 0 },
});

/** An opening some time later, after something was done in it at its beginning. */
export const openingAfterActs = (
  { run, at }: PositionedRun,
  acts: readonly Act[],
  ms: number,
): PositionedRun => ({
  run: withActs(run, at, acts),
  at: endOfInstant(millis(ms)),
});

/** Something done to a cluster, and when, in milliseconds. */
export type TimedActs = readonly (readonly [ms: number, act: Act])[];

/** A quiet cluster to which something was done before the moment at which it opens. */
export function openingWithTimedActs(
  overrides: Partial<ClusterConfig>,
  acts: TimedActs,
  atMs: number,
  seed = 1,
): PositionedRun {
  const { run } = idleClusterOpening(overrides, seed);
  const interventions = acts.map(([ms, act]) => ({
    at: endOfInstant(Math.round(millis(ms))),
    act,
  }));
  return { run: { ...run, interventions }, at: endOfInstant(Math.round(millis(atMs))) };
}
