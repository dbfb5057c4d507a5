/**
 * Helpers that build the opening of a lesson: a run, and the position in it where the lesson starts
 * (`PositionedRun`). An opening can include earlier acts, so that the lesson starts with a fault or
 * a write already in progress. `lesson-acts.ts` builds the SQL and fault acts that lessons use.
 */
import { withActs } from '../../../scenario/acts/lesson-action.ts';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import {
  NO_FAILURE_DETECTION,
  type TimedActs,
} from '../../../scenario/demonstrations/demonstration.ts';
import type { PositionedRun } from '../../../scenario/preset-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { endOfInstant, millis, type Position, START_POSITION } from '../../../sim/engine/time.ts';

/** A small cluster with one protection group and no failure detection, backups, or scrubbing. */
export const SINGLE_GROUP_CONFIG = {
  ...NO_FAILURE_DETECTION,
  replicas: 0,
  groups: 1,
  maxGroups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  backupEveryUs: 0,
  scrubEveryUs: 0,
};

const endOfMs = (ms: number): Position => endOfInstant(Math.round(millis(ms)));

/** Opens a cluster with no workload. It stays idle until an act is applied. */
export const idleClusterOpening = (overrides: Partial<ClusterConfig> = {}): PositionedRun => ({
  run: {
    scenario: {
      id: 'quiet',
      title: 'Quiet',
      says: '',
      config: { ...IDLE_CONFIG, ...overrides },
      lengthUs: 1_000_000,
    },
    seed: 1,
    interventions: [],
  },
  at: START_POSITION,
});

/**
 * Applies `acts` at an opening's position, and returns a new opening `ms` milliseconds into the
 * run.
 */
export const openingAfterActs = (
  { run, at }: PositionedRun,
  acts: readonly Act[],
  ms: number,
): PositionedRun => ({ run: withActs(run, at, acts), at: endOfMs(ms) });

export const scheduleAt = (ms: number, acts: readonly Act[]): TimedActs =>
  acts.map((act) => [ms, act]);

/** Applies timed acts to an idle cluster, and opens the run at `atMs`. */
export function openingWithTimedActs(
  overrides: Partial<ClusterConfig>,
  acts: TimedActs,
  atMs: number,
): PositionedRun {
  const { run } = idleClusterOpening(overrides);
  const interventions = acts.map(([ms, act]) => ({ at: endOfMs(ms), act }));
  return { run: { ...run, interventions }, at: endOfMs(atMs) };
}
