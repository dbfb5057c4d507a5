/** Adds the check of the cluster's status to the fuzzer. */
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import {
  type FailedSeed,
  type FuzzBatchResult,
  type FuzzTask,
  scheduleForSeed,
} from '../fuzz/batch.ts';
import { type FuzzFailure, shrinkFailure } from '../fuzz/shrink.ts';
import { type DescribeStatus, findStatusViolations } from './check-status.ts';
import { statusScheduleOf } from './status-schedule.ts';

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
