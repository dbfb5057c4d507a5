/** What programs import: the page's console API in Node, without a page. Documented in docs/package.md. */

import {
  parseEventQuery,
  parsePositionArg,
  parseStepArgs,
  unwrapOrThrow,
} from '../../app/console/console-arguments.ts';
import { type EventRow, jsonClone } from '../../app/console/console-events.ts';
import {
  type ParsedRunSource,
  parseInterventionArg,
  parseRunSource,
} from '../../app/console/console-runs.ts';
import { queryEvents } from '../../app/console/query-events.ts';
import { EventNarrator } from '../../app/feeds/event-narrator.ts';
import type { Grain } from '../../app/run/player-interface.ts';
import { interventionLimitMessage } from '../../app/run/run-history.ts';
import { decodeFileText } from '../../scenario/files/file-text.ts';
import { isRecord } from '../../scenario/json-values.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { withStallLink } from '../../scenario/links/stall-link.ts';
import { quoteValue } from '../../scenario/quote.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { narrateEvent } from '../../sim/aurora/narration/narrate.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { Violation } from '../../verify/invariants/invariant.ts';
import { checkInvariantsUpTo } from './check-invariants.ts';
import { createHeadlessPlayer } from './headless.ts';

/** Which events are wanted; a time alone, in microseconds, includes all of its events. */
export interface EventQuery {
  readonly from?: number | Position;
  readonly to?: number | Position;
  /** A type of message, of timer, or of what was reported. */
  readonly type?: string;
  /** Who sent it or received it. */
  readonly actor?: string;
  readonly limit?: number;
}

/** One line of the story: what happened, why, by which rule, and where that is published. */
export interface Sentence {
  readonly sentence: string;
  readonly why: string;
  readonly rule: string;
  readonly source: string;
}

/** A run that is open, at some position. */
export interface Redoscope {
  /** What could not be taken as it was when the run was opened, one sentence each. */
  readonly remarks: readonly string[];
  /** Everything that decides what happens. */
  run(): Run;
  position(): Position;
  /** Goes to a time in microseconds, after all of its events, or to a position; either way. */
  seek(at: number | Position): void;
  /** To the next (1) or previous (-1) event, beat or commit. False when there is none, and nothing has changed. */
  step(grain: Grain, direction: 1 | -1): boolean;
  /** Does something to the cluster, here or at a place of its own, and says what in a sentence. */
  intervene(what: Act | Intervention): string;
  /** The whole cluster at the position. */
  state(): ClusterView;
  /** Events played so far, oldest first. */
  events(query?: EventQuery): Iterable<EventRow>;
  /** An event in words. */
  narrate(event: Pick<EventRow, 'count'>): readonly Sentence[];
  /** The first violation of each invariant up to the position: plays the run once more to find them. */
  violations(): readonly Violation[];
  /** 64 bits over all events up to the position; the same on every machine. */
  hash(): string;
  /** The link of this moment, from its "#" on: it goes behind the address of any Redoscope page. */
  url(): string;
}

/**
 * Opens a preset by its name, a link, a scenario file by its text, bytes or content, or what `run()` gave; at its
 * beginning, or where the link says. Throws a TypeError that says in a sentence what is wrong with it.
 */
export function open(source: string | Uint8Array | object): Redoscope {
  const { run, at, remarks } = loadRunSource(source);
  const player = createHeadlessPlayer(run);
  /** Does something, and passes on what the engine noticed of itself on the way. */
  const withFaultCheck = <T>(act: () => T): T => {
    const result = act();
    const fault = player.fault();
    if (fault !== null) throw withStallLink(fault, player.run());
    return result;
  };
  const narrator = new EventNarrator(narrateEvent, player);
  const redoscope: Redoscope = {
    remarks,
    run: () => jsonClone(player.run()),
    position: () => player.position(),
    seek: (to) => withFaultCheck(() => player.seek(unwrapOrThrow(parsePositionArg(to)))),
    step(grain, direction) {
      const before = player.count();
      withFaultCheck(() => player.step(...unwrapOrThrow(parseStepArgs(grain, direction))));
      return player.count() !== before;
    },
    intervene(what) {
      const { act, at: position } = unwrapOrThrow(parseInterventionArg(what, player.run()));
      if (position) redoscope.seek(position);
      const says = withFaultCheck(() => player.executeAct(act));
      if (says === interventionLimitMessage()) throw new Error(says);
      return says;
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
  if (at) redoscope.seek(at);
  return redoscope;
}

function loadRunSource(source: string | Uint8Array | object): ParsedRunSource {
  if (!(source instanceof Uint8Array)) return unwrapOrThrow(parseRunSource(source));
  const { text, adjusted } = decodeFileText(source);
  const file = unwrapOrThrow(parseRunSource(text));
  return { ...file, remarks: [...adjusted, ...file.remarks] };
}

export type { Act, ClusterView, EventRow, Grain, Intervention, Position, Run, Violation };
