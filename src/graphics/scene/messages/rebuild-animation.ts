import type { PageRebuildView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../drawing/view-types.ts';

/** The state of the page reconstruction animation at one instant. */
export interface RebuildAnimation {
  /** How far the base version of the page has slid out of its storage node, from 0 to 1. */
  readonly slideProgress: number;
  /** How far the next redo record has moved onto the page, from 0 to 1. */
  readonly applyProgress: number;
  readonly isComplete: boolean;
}

const elapsedFraction = (from: Micros, to: Micros, at: Micros): number =>
  to <= from ? 1 : Math.max(0, Math.min(1, (at - from) / (to - from)));

/**
 * Returns the state of the animation at `shownUs`.
 *
 * `rebuild` gives the time at which the next redo record is applied, but not the time at which work
 * on that record began. The duration is therefore estimated, and on the low side, so that a record
 * may pause before it moves but never jumps.
 */
export function rebuildAnimationAt(rebuild: PageRebuildView, shownUs: Micros): RebuildAnimation {
  const { phase, startedUs, nextUs, left, done, hit } = rebuild;
  if (phase === 'reading base') {
    return {
      slideProgress: hit ? 1 : elapsedFraction(startedUs, nextUs, shownUs),
      applyProgress: 0,
      isComplete: hit,
    };
  }
  const stepUs = (nextUs - startedUs) / (done.length + 3);
  return {
    slideProgress: 1,
    applyProgress: left.length === 0 ? 0 : elapsedFraction(nextUs - stepUs, nextUs, shownUs),
    isComplete: left.length === 0,
  };
}
