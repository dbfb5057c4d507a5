/** Plays from one moment of a run to a later one. */

import { deepEqual } from '../../base/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { animate, cut, play, settle, type TravelDeps } from '../director/legs.ts';
import type { Legs } from '../director/traveler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { parseRequests, type StepSelection } from '../stepper/step-selection.ts';

/** The approach to a moment plays for this long at the author's speed. */
export const APPROACH_SECONDS = 2;
/** Everything before the approach is fast-forwarded to fit in this time. */
const FAST_FORWARD_SECONDS = 2;
/** The way to a step of a request takes at least this long. */
const STEP_MS = 2_500;

/**
 * Gives the player the later acts of `run`, if it is at an earlier moment of that run than `at`.
 * Returns false otherwise, and the caller must then open the run.
 */
export function continueRun(player: RunPlayer, run: Run, at: Position): boolean {
  const now = player.position();
  const pastOf = (each: Run): Run => ({
    ...each,
    interventions: each.interventions.filter((act) => comparePositions(act.at, now) < 0),
  });
  const past = pastOf(run);
  if (comparePositions(at, now) < 0 || !deepEqual(past, pastOf(player.run()))) return false;
  player.pause();
  const later = run.interventions.slice(past.interventions.length);
  if (later.length > 0 && !deepEqual(run, player.run())) player.interveneAll(later, now);
  return deepEqual(run, player.run());
}

interface PlayDeps extends TravelDeps {
  readonly stepSelection: StepSelection;
}

/** Cuts to the start of the request, as the stepper does, and then plays it in the stepper's picture. */
function* stepTo(deps: PlayDeps, at: Position, step: string): Legs {
  const { player, stepSelection } = deps;
  const { kind, count: startCount = 0 } = parseRequests(step).at(-1) ?? {};
  // A write's steps start at its change of the row, even if the writer must fetch the page first.
  const isStart = ({ count, notes }: AuroraEvent): boolean =>
    count >= startCount && (kind !== 'write' || notes.some(({ type }) => type === 'mtr-closed'));
  if (player.count() < startCount) player.seekUntil(at.timeUs, isStart);
  yield* settle(deps);
  stepSelection.setState(step);
  yield* comparePositions(player.position(), at) < 0 ? animate(deps, at, STEP_MS) : cut(deps, at);
}

function* playLiveTo(deps: PlayDeps, at: Position): Legs {
  const rateUs = deps.player.rateUs();
  const approachUs = Math.floor(at.timeUs - APPROACH_SECONDS * rateUs);
  const fastRateUs = Math.ceil((approachUs - deps.player.shownUs()) / FAST_FORWARD_SECONDS);
  if (fastRateUs > rateUs) yield* play(deps, approachUs, fastRateUs);
  // The moment may lie between two events of one microsecond, so playback ends just before it.
  yield* play(deps, at.timeUs - 1, rateUs);
  yield* cut(deps, at);
}

/** The way to `at`, where the stepper follows the requests in `step`, if there are any. */
export function* legsTo(deps: PlayDeps, at: Position, step: string | null): Legs {
  // Adding the later acts may have started a replay.
  yield* settle(deps);
  yield* step === null ? playLiveTo(deps, at) : stepTo(deps, at, step);
}
