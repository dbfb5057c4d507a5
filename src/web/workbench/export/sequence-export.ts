import { runToCompletion } from '../../../app/clock/sliced-task.ts';
import { findFirstEventAtOrAfter } from '../../../app/run/find-first-event.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import { findEvent } from '../../../app/tracing/find-event.ts';
import { txnStartComparator } from '../../../app/tracing/find-record.ts';
import {
  buildSequenceDiagram,
  type SequenceDiagramScope,
} from '../../../scenario/sequence/sequence.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { eventsBetween } from './events-between.ts';

/** How far back a diagram goes when nothing says what is wanted. */
const DEFAULT_RANGE_US = millis(5);

/** Far more than a diagram has room for. All of a long run would stop the page for as long as it took to compute. */
const MAX_EVENTS = 40_000;
/** Between a statement and its first change, which may wait for pages or locks. */
const LOOKBACK_EVENTS = 5_000;

/** A sequence diagram as it can be taken along. */
export interface SequenceDiagramFile {
  /** What it is of, in a sentence. */
  readonly description: string;
  /** What its file is called after. */
  readonly name: string;
  readonly text: string;
}

/** What a diagram is made from. */
export interface SequenceDiagramSources {
  readonly player: Pick<
    RunPlayer,
    'run' | 'position' | 'count' | 'cachedRange' | 'eventAt' | 'loop'
  >;
  readonly store: Pick<AppStore, 'getState'>;
  readonly link: string;
}

/**
 * The diagram of the transaction that is followed or else selected, as far as it has come; without one,
 * or where nothing is kept of it, of the loop or of the last milliseconds.
 */
export function exportSequenceDiagram({
  player,
  store,
  link,
}: SequenceDiagramSources): SequenceDiagramFile {
  const draw = (subject: SequenceDiagramScope, { events }: EventWindow) =>
    buildSequenceDiagram(events, player.run(), link, subject);
  const txn = selectedTxn(store);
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
  const rangeEvents = readEventsFrom(
    player,
    findFirstEventAtOrAfter(player, { timeUs: fromUs, n: 0 }),
  );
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

/** Events, and where they end if that is before the present moment. */
interface EventWindow {
  readonly events: readonly AuroraEvent[];
  readonly truncatedAtUs: Micros | null;
}

const EMPTY_WINDOW: EventWindow = { events: [], truncatedAtUs: null };

function readEventsFrom(player: SequenceDiagramSources['player'], first: number): EventWindow {
  const last = Math.min(player.count(), first + MAX_EVENTS);
  const events = eventsBetween(player, first, last);
  return { events, truncatedAtUs: last < player.count() ? (events.at(-1)?.timeUs ?? null) : null };
}

function readEventsAroundTxn(player: SequenceDiagramSources['player'], txn: number): EventWindow {
  const start = runToCompletion(findEvent(player, txnStartComparator(txn)));
  if (typeof start === 'string') return EMPTY_WINDOW;
  return readEventsFrom(player, Math.max(1, start.count - LOOKBACK_EVENTS));
}

const SELECT_TXN_HINT = 'To diagram a single transaction, select it or follow a write first.';

function selectedTxn(store: SequenceDiagramSources['store']): number | null {
  const { followedTxn, selection } = store.getState();
  if (followedTxn !== null) return followedTxn;
  return selection?.kind === 'transaction' ? Number(selection.id) : null;
}
