import { findEvent } from '../../../app/accounts/find-event.ts';
import { txnStartComparator } from '../../../app/accounts/find-record.ts';
import { runToCompletion } from '../../../app/clock/errand.ts';
import { findFirstEventAtOrAfter } from '../../../app/run/first-from.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import {
  buildSequenceDiagram,
  type SequenceDiagramScope,
} from '../../../scenario/sequence/sequence.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { eventsBetween } from './happenings-between.ts';

/** How far back a diagram goes when nothing says what is wanted. */
const STRETCH_US = millis(5);

/** Far more than a diagram has room for. All of a long run would stop the page for as long as it took to compute. */
const MAX_EVENTS = 40_000;
/** Between a statement and its first change, which may wait for pages or locks. */
const BEFORE_EVENTS = 5_000;

/** A sequence diagram as it can be taken along. */
export interface SequenceNow {
  /** What it is of, in a sentence. */
  readonly description: string;
  /** What its file is called after. */
  readonly name: string;
  readonly text: string;
}

/** What a diagram is made from. */
export interface SequenceSources {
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
export function sequenceNow({ player, store, link }: SequenceSources): SequenceNow {
  const draw = (subject: SequenceDiagramScope, { events }: Read) =>
    buildSequenceDiagram(events, player.run(), link, subject);
  const txn = selectedTxn(store);
  const ofTxn = txn === null ? NOTHING : aroundTxn(player, txn);
  const txnDiagram = txn === null ? null : draw({ kind: 'transaction', txn }, ofTxn);
  if (txnDiagram?.ok) {
    const until = ofTxn.cutUs === null ? 'this moment' : formatClockTime(ofTxn.cutUs);
    const description = `It shows transaction ${txn} up to ${until}.`;
    return { description, name: `transaction ${txn}`, text: txnDiagram.value };
  }
  const nowUs = player.position().timeUs;
  const loop = player.loop();
  const endUs = Math.min(nowUs, loop?.toUs ?? nowUs);
  const fromUs = Math.min(endUs, loop?.fromUs ?? Math.max(0, nowUs - STRETCH_US));
  const read = readFrom(player, findFirstEventAtOrAfter(player, { timeUs: fromUs, n: 0 }));
  const toUs = Math.min(endUs, read.cutUs ?? endUs);
  const stretch = draw({ kind: 'range', fromUs, toUs }, read);
  const description = `The diagram shows all messages from ${formatClockTime(fromUs)} to ${formatClockTime(toUs)}.`;
  return {
    description:
      txnDiagram === null ? `${description} ${HOW}` : `${txnDiagram.problem} ${description}`,
    name: 'sequence',
    text: stretch.ok ? stretch.value : '',
  };
}

/** Events, and where they end if that is before the present moment. */
interface Read {
  readonly events: readonly AuroraEvent[];
  readonly cutUs: Micros | null;
}

const NOTHING: Read = { events: [], cutUs: null };

function readFrom(player: SequenceSources['player'], first: number): Read {
  const last = Math.min(player.count(), first + MAX_EVENTS);
  const events = eventsBetween(player, first, last);
  return { events, cutUs: last < player.count() ? (events.at(-1)?.timeUs ?? null) : null };
}

function aroundTxn(player: SequenceSources['player'], txn: number): Read {
  const begun = runToCompletion(findEvent(player, txnStartComparator(txn)));
  if (typeof begun === 'string') return NOTHING;
  return readFrom(player, Math.max(1, begun.count - BEFORE_EVENTS));
}

const HOW = 'To diagram a single transaction, select it or follow a write first.';

function selectedTxn(store: SequenceSources['store']): number | null {
  const { followedTxn, selection } = store.getState();
  if (followedTxn !== null) return followedTxn;
  return selection?.kind === 'transaction' ? Number(selection.id) : null;
}
