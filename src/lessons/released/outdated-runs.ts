import { TERABYTE } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import { isRemoved, linkedLesson, type StoredFields } from './restore.ts';

/** The chapters whose script no longer fits the runs of earlier engines, each with the first that it fits. */
const FIRST_ENGINES = new Map<unknown, number>([
  ['s12', 13],
  ['s18', 13],
]);

/** Up to release 1.0, the runs of these questions did not start by reserving the reader's row. */
const WITH_READERS_ROW: readonly unknown[] = ['page', 'quorum', 'reader', 'writer'];

/** True if a link's lesson is gone or now has another run, so that only the sandbox can describe `run`. */
export function isRunOutdated(keys: StoredFields, run: Run): boolean {
  const lesson = linkedLesson(keys);
  // Up to release 1.7, this part had a cluster of its own.
  if (lesson === 'row') return run.scenario.config.groups !== TERABYTE.groups;
  if (WITH_READERS_ROW.includes(lesson)) return run.interventions[0]?.act.op !== 'reserve-row';
  return isRemoved(lesson) || run.scenario.config.engine < (FIRST_ENGINES.get(lesson) ?? 0);
}
