import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK, type SlicedTask, type TimeSlice } from '../clock/sliced-task.ts';
import type { Grain } from '../run/player-interface.ts';
import type { RunTimeline } from '../run/run-timeline.ts';

/** Which events end a step, for the grains that skip some. */
export interface EventClassifier {
  isKeyEvent(event: AuroraEvent): boolean;
  isCommit(event: AuroraEvent): boolean;
}

/** Where a step ends: at the next event of a grain, or at one that somebody describes. */
export type StepGoal = Grain | ((event: AuroraEvent) => boolean);

/** How far ahead a step looks: further, nothing is on its way that a person would wait for. */
const MAX_LOOKAHEAD_EVENTS = 20_000;

const positionOf = ({ timeUs, n }: AuroraEvent): Position => ({ timeUs, n });

const goalPredicate = (
  classifier: EventClassifier,
  goal: StepGoal,
): ((event: AuroraEvent) => boolean) => {
  if (typeof goal === 'function') return goal;
  switch (goal) {
    case 'event':
      return () => true;
    case 'beat':
      return (event) => classifier.isKeyEvent(event);
    case 'commit':
      return (event) => classifier.isCommit(event);
  }
};

/**
 * Where a step forward ends; null when nothing of the kind is on its way. Whenever it yields, and at its
 * end, the timeline stands where it was.
 */
export function* findNextStepTarget(
  timeline: RunTimeline,
  classifier: EventClassifier,
  goal: StepGoal,
  slice: TimeSlice,
): SlicedTask<Position | null> {
  if (goal === 'event') return nextEventPosition(timeline);
  const restore = timeline.checkpoint();
  const target = yield* lookAhead(timeline, goalPredicate(classifier, goal), slice, restore);
  restore();
  return target;
}

function nextEventPosition(timeline: RunTimeline): Position | null {
  const { position } = timeline;
  const timeUs = timeline.nextUs();
  if (timeUs === null) return null;
  return { timeUs, n: timeUs > position.timeUs ? 1 : position.n + 1 };
}

function* lookAhead(
  timeline: RunTimeline,
  isTarget: (event: AuroraEvent) => boolean,
  slice: TimeSlice,
  restore: () => void,
): SlicedTask<Position | null> {
  for (let scanned = 1; scanned <= MAX_LOOKAHEAD_EVENTS; scanned++) {
    const event = timeline.stepForward();
    if (event === null) return null;
    if (isTarget(event)) return positionOf(event);
    if (scanned % EVENTS_PER_CLOCK_CHECK > 0 || !slice.isExpired()) continue;
    const resume = timeline.checkpoint();
    restore();
    yield;
    resume();
  }
  return null;
}

/** Where a step back ends: after the event of that grain before the last one, or at the start. */
export function* findPreviousStepTarget(
  timeline: RunTimeline,
  classifier: EventClassifier,
  grain: Grain,
  slice: TimeSlice,
): SlicedTask<Position> {
  const isTarget = goalPredicate(classifier, grain);
  let oldest: Position = START_POSITION;
  for (let count = timeline.count - 1; count > 0; count--) {
    const event = timeline.eventAt(count);
    // Older accounts are no longer kept: as far back as is known, rather than all the way.
    if (event === null) return oldest;
    oldest = positionOf(event);
    if (isTarget(event)) return oldest;
    if (slice.isExpired()) yield;
  }
  return START_POSITION;
}
