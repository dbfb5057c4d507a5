import { runToCompletion } from '../../../app/clock/sliced-task.ts';
import { findFirstEventAtOrAfter } from '../../../app/run/find-first-event.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import { findEvent } from '../../../app/tracing/find-event.ts';
import { txnStartComparator } from '../../../app/tracing/find-record.ts';
import {
  buildSequenceDiagram,
  type SequenceDiagramScope,
} from '../../../scenario/sequence/sequence.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { formatClockTime } from '../../../text/time.ts';
import { eventsBetween } from './events-between.ts';

/** How far back the diagram reaches when there is no selected transaction and no loop. */
const DEFAULT_RANGE_US = millis(5);

/**
 * The maximum number of events to read, far more than a diagram can show. Reading all of a long run
 * would block the page while it is recomputed.
 */
const MAX_EVENTS = 40_000;
/**
 * How many events to include before a transaction's first redo record. The statement can start much
 * earlier if it waits for pages or locks.
 */
const LOOKBACK_EVENTS = 5_000;

/** A sequence diagram in Mermaid syntax, ready to copy or save. */
export interface SequenceDiagramFile {
  /** A sentence that says what the diagram covers. */
  readonly description: string;
  /** The suffix for the file name. */
  readonly name: string;
  readonly text: string;
}

export interface SequenceDiagramSources {
  readonly player: Pick<
    ReadonlyPlayer,
    'run' | 'position' | 'count' | 'cachedRange' | 'eventAt' | 'loop'
  >;
  readonly store: Pick<AppStore, 'getState'>;
  readonly link: string | null;
}

/**
 * Builds a sequence diagram of the followed or selected transaction, up to the playhead. If there
 * is no such transaction or its events are unavailable, the diagram covers the loop range, or else
 * the last few milliseconds.
 */
export function exportSequenceDiagram(sources: SequenceDiagramSources): SequenceDiagramFile {
  const { player, store, link } = sources;
  const draw = (subject: SequenceDiagramScope, { events }: EventWindow) =>
    buildSequenceDiagram(events, player.run(), link, subject);
  const { followedTxn, selection } = store.getState();
  const txn = followedTxn ?? (selection?.kind === 'transaction' ? Number(selection.id) : null);
  const txnEvents = txn === null ? EMPTY_WINDOW : readEventsAroundTxn(player, txn);
  const txnDiagram = txn === null ? null : draw({ kind: 'transaction', txn }, txnEvents);
  if (txnDiagram?.ok) {
    const until =
      txnEvents.truncatedAtUs === null ? 'this moment' : formatClockTime(txnEvents.truncatedAtUs);
    const description = `It shows transaction ${txn} up to ${until}.`;
    return { description, name: `transaction ${txn}`, text: txnDiagram.value };
  }
  const nowUs = player.position().timeUs;
  const loop = player.loop();
  const endUs = Math.min(nowUs, loop?.toUs ?? nowUs);
  const fromUs = Math.min(endUs, loop?.fromUs ?? Math.max(0, nowUs - DEFAULT_RANGE_US));
  const first = findFirstEventAtOrAfter(player, { timeUs: fromUs, n: 0 });
  const rangeEvents = readEventsFrom(player, first);
  const toUs = Math.min(endUs, rangeEvents.truncatedAtUs ?? endUs);
  const rangeDiagram = draw({ kind: 'range', fromUs, toUs }, rangeEvents);
  const description = `The diagram shows all messages from ${formatClockTime(fromUs)} to ${formatClockTime(toUs)}.`;
  return {
    description:
      txnDiagram === null
        ? `${description} ${SELECT_TXN_HINT}`
        : `${txnDiagram.problem} ${description}`,
    name: 'sequence',
    text: rangeDiagram.ok ? rangeDiagram.value : '',
  };
}

/**
 * A range of events. `truncatedAtUs` is the time of the last one if the range ends before the
 * playhead, and otherwise null.
 */
interface EventWindow {
  readonly events: readonly AuroraEvent[];
  readonly truncatedAtUs: Micros | null;
}

const EMPTY_WINDOW: EventWindow = { events: [], truncatedAtUs: null };

function readEventsFrom(player: SequenceDiagramSources['player'], first: number): EventWindow {
  const last = Math.min(player.count(), first + MAX_EVENTS);
  const events = [...eventsBetween(player, first, last)];
  return { events, truncatedAtUs: last < player.count() ? (events.at(-1)?.timeUs ?? null) : null };
}

function readEventsAroundTxn(player: SequenceDiagramSources['player'], txn: number): EventWindow {
  const start = runToCompletion(findEvent(player, txnStartComparator(txn)));
  if (typeof start === 'string') return EMPTY_WINDOW;
  return readEventsFrom(player, Math.max(1, start.count - LOOKBACK_EVENTS));
}

const SELECT_TXN_HINT = 'To diagram a single transaction, select it or follow a write first.';
