import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { CHUNK, type SlicedTask, type TimeSlice } from '../clock/errand.ts';
import type { Grain } from '../run/contract.ts';
import type { RunTimeline } from '../run/run-timeline.ts';

/** Which events end a step, for the grains that skip some. */
export interface Grains {
  isBeat(event: AuroraEvent): boolean;
  isCommit(event: AuroraEvent): boolean;
}

/** Where a step ends: at the next event of a grain, or at one that somebody describes. */
export type Goal = Grain | ((event: AuroraEvent) => boolean);

/** How far ahead a step looks: further, nothing is on its way that a person would wait for. */
const FARTHEST = 20_000;

const placeOf = ({ timeUs, n }: AuroraEvent): Position => ({ timeUs, n });

const endOf = (grains: Grains, goal: Goal): ((event: AuroraEvent) => boolean) => {
  if (typeof goal === 'function') return goal;
  switch (goal) {
    case 'event':
      return () => true;
    case 'beat':
      return (event) => grains.isBeat(event);
    case 'commit':
      return (event) => grains.isCommit(event);
  }
};

/**
 * Where a step forward ends; null when nothing of the kind is on its way. Whenever it yields, and at its
 * end, the timeline stands where it was.
 */
export function* findForward(
  timeline: RunTimeline,
  grains: Grains,
  goal: Goal,
  slice: TimeSlice,
): SlicedTask<Position | null> {
  if (goal === 'event') return nextPlace(timeline);
  const comeBack = timeline.mark();
  const target = yield* lookAhead(timeline, endOf(grains, goal), slice, comeBack);
  comeBack();
  return target;
}

function nextPlace(timeline: RunTimeline): Position | null {
  const { position } = timeline;
  const timeUs = timeline.nextUs();
  if (timeUs === null) return null;
  return { timeUs, n: timeUs > position.timeUs ? 1 : position.n + 1 };
}

function* lookAhead(
  timeline: RunTimeline,
  ends: (event: AuroraEvent) => boolean,
  slice: TimeSlice,
  comeBack: () => void,
): SlicedTask<Position | null> {
  for (let looked = 1; looked <= FARTHEST; looked++) {
    const event = timeline.stepForward();
    if (event === null) return null;
    if (ends(event)) return placeOf(event);
    if (looked % CHUNK > 0 || !slice.late()) continue;
    const goOn = timeline.mark();
    comeBack();
    yield;
    goOn();
  }
  return null;
}

/** Where a step back ends: after the event of that grain before the last one, or at the start. */
export function* findBack(
  timeline: RunTimeline,
  grains: Grains,
  grain: Grain,
  slice: TimeSlice,
): SlicedTask<Position> {
  const ends = endOf(grains, grain);
  let oldest: Position = START_POSITION;
  for (let count = timeline.count - 1; count > 0; count--) {
    const event = timeline.eventAt(count);
    // Older accounts are no longer kept: as far back as is known, rather than all the way.
    if (event === null) return oldest;
    oldest = placeOf(event);
    if (ends(event)) return oldest;
    if (slice.late()) yield;
  }
  return START_POSITION;
}
