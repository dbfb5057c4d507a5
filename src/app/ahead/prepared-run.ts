/** Simulates a run up to a stop on a timeline of its own, and hands copies of that to the player. */
import { RunRecording } from '../../analysis/account/run-recording.ts';
import type { Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import { openTimeline, type PlayerHandle } from '../player/create-player.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
import type { RunTimeline } from '../run/run-timeline.ts';
import type { LinkRecorder } from './head-start.ts';
import type { Place } from './stops.ts';

/** Fewer than the player's own, so that a slice ends on time on a slow device too. */
const EVENTS_PER_YIELD = 32;
/** Bounds the time and the memory that a tour with very late moments can take. */
const MAX_EVENTS = 200_000;
/** A copy may simulate nearly this many events again, to restore what reads them. */
const MIN_SKIPPED_EVENTS = 2_048;

/** The timeline and the recording only ever move toward their stop. */
export interface PreparedRun {
  readonly run: Run;
  readonly timeline: RunTimeline;
  readonly recording: RunRecording | undefined;
}

const countUpTo = (to: Position, { timeline }: PreparedRun): number => timeline.stateUpTo(to).count;

const closestTo = (to: Position, all: readonly PreparedRun[]): PreparedRun | undefined =>
  all.toSorted((a, b) => countUpTo(to, b) - countUpTo(to, a))[0];

/** Records the account of a link's head start. */
export const recordAccount: LinkRecorder = (run, timeline) => {
  const recording = RunRecording.start(run, timeline.forkBeforeIntervention(-1));
  timeline.listener = (event) => recording.read(event, timeline.kernel, timeline.writes());
  return { onTake: (handle) => accountFeedOf(handle).offer(recording) };
};

/** Returns what the player has simulated so far. */
function copyPlayed(handle: PlayerHandle, hasAccount: boolean): PreparedRun {
  const run = handle.player.run();
  const recording = (hasAccount && accountFeedOf(handle).forkFor(run)) || undefined;
  return { run, recording, timeline: handle.player.copyBeforeAct(Number.POSITIVE_INFINITY) };
}

/**
 * Continues from the player's timeline or from one in `earlier`, whichever has got furthest.
 * `onStart` gets the result before it is complete, because a part of the way helps an early press too.
 */
export function* prepareRun(
  handle: PlayerHandle,
  { run, at }: Place,
  hasAccount: boolean,
  earlier: readonly PreparedRun[],
  onStart: (prepared: PreparedRun) => void,
): SlicedTask {
  const sources = earlier.filter((each) => hasSameScenarioAndSeed(each.run, run));
  if (hasSameScenarioAndSeed(handle.player.run(), run))
    sources.push(copyPlayed(handle, hasAccount));
  yield;
  const source = closestTo(at, sources);
  const timeline = source?.timeline.copyUntil(at) ?? openTimeline(run);
  timeline.setInterventions(run.interventions);
  timeline.keepsEveryKeyframe = true;
  const world = timeline.inspect((kernel) => kernel);
  const recording = hasAccount
    ? (source?.recording?.forkFor(run) ??
      RunRecording.start(run, timeline.forkBeforeIntervention(-1)))
    : undefined;
  onStart({ run, timeline, recording });
  function* record(): SlicedTask {
    do yield;
    while (recording && !recording.advanceTo(timeline.position, EVENTS_PER_YIELD));
  }
  yield* record();
  timeline.listener = (event) => recording?.read(event, world, timeline.writes());
  while (timeline.count < MAX_EVENTS && !timeline.advanceTo(at, EVENTS_PER_YIELD)) yield;
  yield* record();
}

/**
 * Returns a copy that spares the player much of its way to `to`, and gives the account the events
 * that it will miss. The copy ends at or before `to`, as a timeline that the player had run would.
 */
export function takePrepared(
  handle: PlayerHandle,
  all: readonly PreparedRun[],
  own: RunTimeline,
  to: Position,
): RunTimeline | null {
  const played = { ...handle.player.run(), interventions: own.interventions };
  const isPlayed = ({ run }: PreparedRun): boolean =>
    hasSameScenarioAndSeed(run, played) && positionOfDivergence(run, played) === null;
  const best = closestTo(to, all.filter(isPlayed));
  if (!best || countUpTo(to, best) < own.edgeCount + MIN_SKIPPED_EVENTS) return null;
  if (best.recording) accountFeedOf(handle).continueFrom(best.recording);
  const copy = best.timeline.copyUntil(to);
  copy.setInterventions(own.interventions);
  return copy;
}
