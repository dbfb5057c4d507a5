import {
  PAGE_READ_STAGES,
  type PageReadLifecycle,
} from '../../analysis/history/page-read-lifecycle.ts';
import { WRITE_STAGES, type WriteLifecycle } from '../../analysis/history/write-lifecycle.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/**
 * Returns the position of the last stage that a write or page read reached before `now`, or null if
 * there is none.
 */
export const previousStagePosition = (
  lifecycle: WriteLifecycle | PageReadLifecycle | null,
  now: Position,
): Position | null => lifecycle?.stages.findLast((at) => comparePositions(at, now) < 0) ?? null;

/** True if a write or page read has completed all of its stages. */
export const isLifecycleComplete = (
  lifecycle: WriteLifecycle | PageReadLifecycle | null,
): boolean =>
  lifecycle !== null &&
  lifecycle.stages.length === ('lsnByKey' in lifecycle ? PAGE_READ_STAGES : WRITE_STAGES).length;
