import {
  PAGE_READ_STAGES,
  type PageReadLifecycle,
} from '../../analysis/history/page-read-lifecycle.ts';
import { WRITE_STAGES, type WriteLifecycle } from '../../analysis/history/write-lifecycle.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** The last station that lies before a position; null when there is none. */
export const previousStagePosition = (
  lifecycle: WriteLifecycle | PageReadLifecycle | null,
  now: Position,
): Position | null => lifecycle?.stages.findLast((at) => comparePositions(at, now) < 0) ?? null;

/** A write or a page that has passed all its stations. */
export const isLifecycleComplete = (
  lifecycle: WriteLifecycle | PageReadLifecycle | null,
): boolean =>
  lifecycle !== null &&
  lifecycle.stages.length === ('lsnByKey' in lifecycle ? PAGE_READ_STAGES : WRITE_STAGES).length;
