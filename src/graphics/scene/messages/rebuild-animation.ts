import type { PageRebuildView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../drawing/view-types.ts';

/** Where a rebuild stands at a moment, as shares of its two motions. */
export interface RebuildAnimation {
  /** How far the old version has slid out of its rack. */
  readonly slideProgress: number;
  /** How far the next record has come down onto the page. */
  readonly applyProgress: number;
  readonly isComplete: boolean;
}

const elapsedFraction = (from: Micros, to: Micros, at: Micros): number =>
  to <= from ? 1 : Math.max(0, Math.min(1, (at - from) / (to - from)));

/**
 * A step's length is taken as the least it can have been: the time since the start, shared by the
 * steps so far and the reading of the base. A record may rest before it moves, but it never jumps.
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
