import {
  advanceWriteLifecycle,
  WRITE_STAGES,
  type WriteLifecycle,
} from '../../analysis/history/write-tale.ts';
import { findNewWriter } from '../../sim/aurora/narration/handover.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import type { Until } from './question.ts';

/** So many commits are answered. */
export function commits(count: number, withinUs: Micros): Until {
  let left = count;
  return {
    comes: ({ notes }) => {
      left -= notes.filter(({ type }) => type === 'commit-returned').length;
      return left <= 0;
    },
    withinUs,
  };
}

/**
 * Somebody begins to take over from a writer that has been silent for some seconds. Others are busy meanwhile: only a
 * pace of its own makes that short.
 */
export const CLAIMED: Until = {
  comes: (event) => findNewWriter(event) !== null,
  withinUs: seconds(30),
  rateUs: seconds(3.2),
};

export const isOpened: Until['comes'] = ({ notes }) =>
  notes.some(({ type }) => type === 'volume-opened');

/** A write passes a station: the one at hand, or the next that is asked for. */
export function writePasses(
  stage: (typeof WRITE_STAGES)[number],
  from: WriteLifecycle | null,
  withinUs: Micros,
): Until {
  let lifecycle = from;
  return {
    comes: (event) => {
      lifecycle = advanceWriteLifecycle(lifecycle, event);
      return lifecycle !== null && lifecycle.stages.length > WRITE_STAGES.indexOf(stage);
    },
    withinUs,
  };
}
