/** Selects the library's step for the milestone that a request has reached. */

import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { LOG_END, REOPENED, TAKEOVER, TARGET_RESTART, WRITER_DOWN } from '../library/failover.ts';
import {
  COALESCED,
  OLD_PAGE,
  PAGE_BUILT,
  PAGE_REQUESTED,
  PAGE_RETURNED,
  READ_RETRIED,
  VALUE_READ,
} from '../library/read.ts';
import type { Step } from '../library/step.ts';
import { COMMITTED, IN_MEMORY, QUORUM, REDO_SENT, STORED } from '../library/write.ts';
import { type AnyMoment, isRepeatedHit, isWriteMoment, writeOf } from './step-moment.ts';

export const WRITE_STEPS: readonly Step[] = [
  ...[IN_MEMORY, REDO_SENT, STORED, QUORUM, COMMITTED],
  ...[WRITER_DOWN, TARGET_RESTART, TAKEOVER, LOG_END, REOPENED],
];

export const READ_STEPS: readonly Step[] = [
  PAGE_REQUESTED,
  READ_RETRIED,
  OLD_PAGE,
  PAGE_BUILT,
  PAGE_RETURNED,
  VALUE_READ,
  COALESCED,
];

const stepsOf = (moment: AnyMoment) => (isWriteMoment(moment) ? WRITE_STEPS : READ_STEPS);

/** Returns the latest milestone, unless the screen is about the user's act or a stall. */
const milestoneOf = ({ act, isStuck, request }: AnyMoment): string | undefined =>
  act || isStuck ? undefined : request.steps.at(-1)?.kind;

export const libraryStepAt = (moment: AnyMoment): Step | undefined =>
  stepsOf(moment).find(({ stop }) => stop === milestoneOf(moment));

const followsStory = (write: WriteLifecycle | null): boolean =>
  !!write?.isConfirmed && hasLostWriter(write);

/** The story leaves out the discarding of the record, which takes seconds longer. */
export const endsStory = (moment: AnyMoment): boolean =>
  moment.request.steps.at(-1)?.kind === COALESCED.stop && followsStory(writeOf(moment));

/**
 * The story crashes the writer after the commit, and plays through the minor steps that follow. Side
 * paths stop at every step: after an earlier crash, for example, recovery decides the outcome.
 */
export function isMinor(
  steps: readonly Step[],
  kind: string | undefined,
  write: WriteLifecycle | null,
): boolean {
  if (kind === 'waiting') return true;
  if (!followsStory(write)) return false;
  return kind === 'query' || steps.some((step) => step.stop === kind && step.isMinor);
}

export const isAtMinorStep = (moment: AnyMoment): boolean =>
  (isRepeatedHit(moment) && milestoneOf(moment) === 'query') ||
  isMinor(stepsOf(moment), milestoneOf(moment), writeOf(moment));
