import {
  advanceWriteLifecycle,
  WRITE_STAGES,
  type WriteLifecycle,
} from '../../analysis/history/write-lifecycle.ts';
import { findNewWriter } from '../../sim/aurora/narration/writer-change.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import type { PauseCondition } from './question.ts';

/** So many commits are answered. */
export function untilCommits(count: number, timeoutUs: Micros): PauseCondition {
  let remaining = count;
  return {
    matches: ({ notes }) => {
      remaining -= notes.filter(({ type }) => type === 'commit-returned').length;
      return remaining <= 0;
    },
    timeoutUs,
  };
}

/**
 * Somebody begins to take over from a writer that has been silent for some seconds. Others are busy meanwhile: only a
 * pace of its own makes that short.
 */
export const UNTIL_NEW_WRITER: PauseCondition = {
  matches: (event) => findNewWriter(event) !== null,
  timeoutUs: seconds(30),
  rateUs: seconds(3.2),
};

export const isVolumeOpenedEvent: PauseCondition['matches'] = ({ notes }) =>
  notes.some(({ type }) => type === 'volume-opened');

/** A write passes a station: the one at hand, or the next that is asked for. */
export function untilWriteStage(
  stage: (typeof WRITE_STAGES)[number],
  initial: WriteLifecycle | null,
  timeoutUs: Micros,
): PauseCondition {
  let lifecycle = initial;
  return {
    matches: (event) => {
      lifecycle = advanceWriteLifecycle(lifecycle, event);
      return lifecycle !== null && lifecycle.stages.length > WRITE_STAGES.indexOf(stage);
    },
    timeoutUs,
  };
}
