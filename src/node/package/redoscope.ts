/**
 * The package's library entry point: the web app's console API, for use in Node. `open` loads a run
 * and returns a `Redoscope` handle that can seek, apply faults and inspect the cluster. Documented
 * in docs/console.md.
 *
 * Packing generates `redoscope.d.ts` from the exports of this file, with `declaration.ts`.
 */

import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import {
  parseDestinationArg,
  parseEventQuery,
  parseStepArgs,
  unwrapOrThrow,
} from '../../app/console/console-arguments.ts';
import { type EventRow, jsonClone, queryEvents } from '../../app/console/console-events.ts';
import {
  type ParsedRunSource,
  parseInterventionArg,
  parseRunSource,
} from '../../app/console/console-runs.ts';
import { EventNarrator } from '../../app/feeds/event-narrator.ts';
import { createPlayer } from '../../app/player/create-player.ts';
import { interventionLimitMessage } from '../../app/run/run-history.ts';
import type { Grain, RunPlayer } from '../../app/run/run-player.ts';
import { isRecord } from '../../base/json-values.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { findEncodingProblem } from '../../scenario/files/file-text.ts';
import { decodeRunFile } from '../../scenario/files/run-file-text.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { withStallLink } from '../../scenario/links/stall-link.ts';
import { createWorld } from '../../scenario/open.ts';
import { quoteValue } from '../../scenario/quote.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { narrateEvent } from '../../sim/aurora/narration/narrate.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { InvariantChecker } from '../../verify/checker.ts';
import type { Violation } from '../../verify/invariants/invariant.ts';

/**
 * A filter for `events()`. `from` and `to` are inclusive. A plain number is a time in microseconds,
 * and includes every event at that time.
 */
export interface EventQuery {
  readonly from?: number | Position;
  readonly to?: number | Position;
  /** Matches events with this message type, timer type or note type. */
  readonly type?: string;
  /** Matches events that this actor sent or received. */
  readonly actor?: string;
  readonly limit?: number;
}

/**
 * One line of narration: what happened, why, the protocol rule that applied, and the published
 * source of that rule.
 */
export interface Sentence {
  readonly sentence: string;
  readonly why: string;
  readonly rule: string;
  readonly source: string;
}

/** A handle to an open run, which has a current position. */
export interface Redoscope {
  /**
   * Warnings from opening the run, such as values that had to be adjusted. Each is one sentence.
   */
  readonly remarks: readonly string[];
  /** Returns the scenario, seed and interventions, which fully determine the run. */
  run(): Run;
  position(): Position;
  /**
   * Moves forward or backward to a position, or to a time in microseconds. Seeking to a time
   * includes all events at that time.
   */
  seek(at: number | Position): void;
  /**
   * Moves to the next (1) or previous (-1) event, key event (`'beat'`) or commit. Returns false and
   * does not move if there is none.
   */
  step(grain: Grain, direction: 1 | -1): boolean;
  /**
   * Applies an act at the current position, or seeks to an intervention's position and applies it
   * there. Returns a one-sentence description of the act.
   */
  intervene(what: Act | Intervention): string;
  /** Returns a snapshot of the whole cluster at the current position. */
  state(): ClusterView;
  /** Returns the events simulated so far that match `query`, oldest first. */
  events(query?: EventQuery): Iterable<EventRow>;
  /** Returns a plain-English explanation of an event returned by `events()`. */
  narrate(event: Pick<EventRow, 'count'>): readonly Sentence[];
  /**
   * Returns the first violation of each invariant up to the current position. A call replays the
   * run from the previous call's position or, after an intervention or a backward move, from its start.
   */
  violations(): readonly Violation[];
  /**
   * Returns a 64-bit hash of all events up to the current position. It is identical on every
   * machine.
   */
  hash(): string;
  /**
   * Returns a URL fragment, starting with "#", that opens the run at the current position. Append
   * it to the URL of any Redoscope page.
   */
  url(): string;
}

export interface OpenOptions {
  /** The encoding of bytes that have no byte order mark, such as "windows-1252". The default is UTF-8. */
  readonly encoding?: string;
}

/**
 * Opens a run. `source` can be a preset name, a link, a scenario file (as text, bytes or parsed
 * JSON), or the result of `run()`. The run opens at the position that the source specifies, or else
 * at its start. Throws a `TypeError` that describes the problem if the source is invalid.
 */
export function open(source: string | Uint8Array | object, options?: OpenOptions): Redoscope {
  const { run, at, ...loaded } = loadRunSource(source, options?.encoding);
  const remarks = [...loaded.remarks];
  const player = createHeadlessPlayer(run);
  /**
   * Calls the given function, then throws any error that the player recorded, such as a stalled
   * simulation.
   */
  const withFaultCheck = <T>(act: () => T): T => {
    const result = act();
    const fault = player.fault();
    if (fault !== null) throw withStallLink(fault, player.run());
    return result;
  };
  if (at) player.seek(at);
  // A stored run opens even if it reaches a limit first.
  const limit = player.fault();
  if (limit instanceof RunLimitError) remarks.push(limit.message);
  else withFaultCheck(() => {});
  const narrator = new EventNarrator(narrateEvent, player);
  const checkInvariantsUpTo = createInvariantCheck();
  const redoscope: Redoscope = {
    remarks,
    run: () => jsonClone(player.run()),
    position: () => player.position(),
    seek: (to) => withFaultCheck(() => player.seek(unwrapOrThrow(parseDestinationArg(to)))),
    step(grain, direction) {
      const before = player.count();
      withFaultCheck(() => player.step(...unwrapOrThrow(parseStepArgs(grain, direction))));
      return player.count() !== before;
    },
    intervene(what) {
      const { act, at: position } = unwrapOrThrow(
        parseInterventionArg(what, player.run(), player.position()),
      );
      if (position) redoscope.seek(position);
      if (player.isAtActLimit()) throw new Error(interventionLimitMessage());
      return withFaultCheck(() => player.executeAct(act));
    },
    state: () => jsonClone(player.view()),
    events(query = {}) {
      const unlimited = { limit: Number.MAX_SAFE_INTEGER };
      return queryEvents(
        player,
        unwrapOrThrow(parseEventQuery(isRecord(query) ? { ...unlimited, ...query } : query)),
      );
    },
    narrate(event) {
      const count = event?.count;
      if (!Number.isInteger(count))
        throw new TypeError(
          `${quoteValue(event)} is not an event. Pass an event returned by events().`,
        );
      const simEvent = player.eventAt(count);
      if (simEvent === null) throw new TypeError(`There is no event ${count} in this run yet.`);
      return narrator
        .rows(simEvent)
        .map(({ sentence, why, rule, source }) => ({ sentence, why, rule, source }));
    },
    violations: () => jsonClone(checkInvariantsUpTo(player.run(), player.position())),
    hash: () => player.hash(),
    url: () =>
      encodeLink({ run: player.run(), at: player.position(), play: false, title: '', ui: {} }),
  };
  return redoscope;
}

function loadRunSource(source: string | Uint8Array | object, encoding = 'utf-8'): ParsedRunSource {
  if (!(source instanceof Uint8Array)) return unwrapOrThrow(parseRunSource(source));
  const problem = findEncodingProblem(encoding);
  if (problem !== null) throw new TypeError(problem);
  const text = decodeRunFile(source, { encoding });
  if (!text.ok && text.cause === 'encoding')
    throw new TypeError(
      `${text.problem} Name its encoding, as in open(bytes, { encoding: 'windows-1252' }).`,
    );
  return unwrapOrThrow(parseRunSource(unwrapOrThrow(text)));
}

/** Returns a function that checks a run up to a position. It continues its last replay if it can. */
function createInvariantCheck(): (run: Run, to: Position) => readonly Violation[] {
  let replay: { run: Run; world: World; checker: InvariantChecker } | undefined;
  return (run, to) => {
    if (replay?.run !== run || comparePositions(replay.world.position, to) > 0) {
      const world = createWorld(run);
      replay = { run, world, checker: new InvariantChecker(world) };
    }
    const { world, checker } = replay;
    while (world.hasEventBy(to)) {
      const event = world.step();
      if (event === null) break;
      checker.observe(event, world);
    }
    return checker.violationsIfEnded();
  };
}

/**
 * A clock that never advances. No operation ever exceeds its frame budget, so the player completes
 * each one synchronously.
 */
const FROZEN_FRAME_CLOCK: FrameScheduler = {
  now: () => 0,
  request: () => 0,
  cancel: () => {},
  after: () => () => {},
  isVisible: () => true,
  onVisibilityChange: () => () => {},
};

/** Creates the same player that the web app uses, without a UI. */
const createHeadlessPlayer = (run: Run): RunPlayer =>
  createPlayer(FROZEN_FRAME_CLOCK, run, {
    reducedMotion: () => true,
    describeAct: describeActWithTime,
  }).player;

export type { Act, ClusterView, EventRow, Grain, Intervention, Position, Run, Violation };
