/** Adds the check of the cluster's status to the fuzzer. */
import type { Act } from '../../sim/aurora/intervention.ts';
import { ORDERS_TABLE, sqlAct } from '../../sim/aurora/script-builders.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { millis } from '../../sim/engine/time.ts';
import {
  type FailedSeed,
  type FuzzBatchResult,
  type FuzzTask,
  scheduleForSeed,
} from '../fuzz/batch.ts';
import { storageHostIds } from '../fuzz/faults.ts';
import type { FuzzSchedule } from '../fuzz/schedule.ts';
import { SeededRng } from '../fuzz/seeded-rng.ts';
import { type FuzzFailure, shrinkFailure } from '../fuzz/shrink.ts';
import { type DescribeStatus, findStatusViolations } from './check-status.ts';

/** The check costs a second run. The interval is prime so that every fault profile gets its turn. */
const CHECK_EVERY_SEEDS = 11;

/** Checks the status for some of the seeds that passed, unless the task runs a faulty protocol. */
export function withStatusFailures(
  task: FuzzTask,
  batch: FuzzBatchResult,
  status: DescribeStatus,
): FuzzBatchResult {
  if (task.mutations.length > 0 || (task.engine ?? ENGINE_VERSION) !== ENGINE_VERSION) return batch;
  const failed = [...batch.failed];
  for (let seed = task.from; seed <= task.to; seed++) {
    if (seed % CHECK_EVERY_SEEDS !== 0 || failed.some((each) => each.seed === seed)) continue;
    const schedule = statusScheduleOf(scheduleForSeed(task, seed));
    for (const violation of findStatusViolations(schedule, status))
      failed.push({ seed, profile: schedule.profile, violation });
  }
  return { ...batch, failed: failed.sort((a, b) => a.seed - b.seed) };
}

export const shrinkStatusFailure = (
  task: FuzzTask,
  { seed, violation }: FailedSeed,
  status: DescribeStatus,
): FuzzFailure =>
  shrinkFailure(
    { schedule: statusScheduleOf(scheduleForSeed(task, seed)), violation },
    undefined,
    (schedule) => findStatusViolations(schedule, status),
  );

const OBSERVED_US = millis(1_500);
const WRITES_PER_SECOND = 25;

/** Leaves a transaction open that has locked every row that the workload updates. */
const LOCK_ORDERS = sqlAct(
  FIRST_CONSOLE_SESSION,
  CLUSTER_ENDPOINT,
  { kind: 'begin' },
  { kind: 'update', table: ORDERS_TABLE, set: [{ column: 'item', value: 'x' }], where: [] },
);

/**
 * Derives the run in which the status is checked. A schedule heals its faults too soon to tell a
 * slow write from a blocked one, so this run keeps them in place under a light load of writes.
 */
export function statusScheduleOf(schedule: FuzzSchedule): FuzzSchedule {
  const { config, seed, interventions, healedUs, endUs } = schedule;
  const rng = new SeededRng(seed);
  const timeUs = healedUs ?? endUs;
  const hosts = storageHostIds(config).filter(() => rng.chancePermille(600));
  const writer = [INITIAL_WRITER_ID];
  const extraFaults = rng.pick<readonly Act[]>([
    [],
    [],
    config.source === 'sql' ? [LOCK_ORDERS] : [],
    hosts.length > 0 ? [{ op: 'partition', from: writer, to: hosts, on: true }] : [],
    hosts.length > 0 ? [{ op: 'partition', from: hosts, to: writer, on: true }] : [],
  ]);
  const workload = { ...config.workload, on: true, perSecond: WRITES_PER_SECOND, readPermille: 0 };
  const acts: readonly Act[] = [...extraFaults, { op: 'workload', workload }];
  return {
    ...schedule,
    interventions: [
      ...interventions.filter(({ at }) => at.timeUs < timeUs),
      ...acts.map((act) => ({ at: { timeUs, n: 0 }, act })),
    ],
    healedUs: null,
    endUs: timeUs + OBSERVED_US,
  };
}
