import { positionOf } from '../../analysis/events/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK, type SlicedTask, type TimeSlice } from '../clock/sliced-task.ts';
import type { Grain } from '../run/run-player.ts';
import type { RunTimeline } from '../run/run-timeline.ts';

/** Identifies the events at which a step by key event or by commit ends. */
export interface EventClassifier {
  isKeyEvent(event: AuroraEvent): boolean;
  isCommit(event: AuroraEvent): boolean;
}

/**
 * Where a step ends: at the next event of a given kind, at a later position, or at the next event
 * that matches a predicate.
 */
export type StepGoal = Grain | Position | ((event: AuroraEvent) => boolean);

/**
 * The maximum number of events that a forward step searches. A target beyond this is too distant to
 * be useful.
 */
export const MAX_LOOKAHEAD_EVENTS = 20_000;

const grainPredicate = ({ isKeyEvent, isCommit }: EventClassifier, grain: 'beat' | 'commit') =>
  grain === 'beat' ? isKeyEvent : isCommit;

/**
 * Returns the position at which a forward step ends, or null if there is no matching event ahead.
 * The timeline is restored to its original position before each yield and before returning.
 */
export function* findNextStepTarget(
  timeline: RunTimeline,
  classifier: EventClassifier,
  goal: StepGoal,
  slice: TimeSlice,
): SlicedTask<Position | null> {
  if (typeof goal === 'object') return goal;
  if (goal === 'event') return nextEventPosition(timeline);
  const restore = timeline.checkpoint();
  const isTarget = typeof goal === 'function' ? goal : grainPredicate(classifier, goal);
  const target = yield* lookAhead(timeline, isTarget, slice, restore);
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

/**
 * Returns the position at which a backward step ends: just after the latest matching event before
 * the current one, or the start of the run if there is none.
 */
export function* findPreviousStepTarget(
  timeline: RunTimeline,
  classifier: EventClassifier,
  grain: 'beat' | 'commit',
  slice: TimeSlice,
): SlicedTask<Position> {
  const isTarget = grainPredicate(classifier, grain);
  for (let count = timeline.count - 1; count > 0; count--) {
    const event = timeline.eventAt(count);
    if (event && isTarget(event)) return positionOf(event);
    if (slice.isExpired()) yield;
  }
  return START_POSITION;
}
