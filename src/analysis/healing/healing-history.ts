/** Collects the facts about a cluster's healing that only its events show, and not its view. */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { areNodesConnected } from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { startsAcceptedWrite } from '../requests/write/write-lifecycle.ts';

/** A restarted segment's gossip for the records that it missed. */
export interface CatchUp {
  readonly segment: SegmentId;
  /** The LSN at which its gap ends, once a later record has arrived. */
  readonly gapEnd: Lsn | null;
  /** The first reply that carries anything. `hasPages` is true if the peer had coalesced records. */
  readonly transfer: {
    readonly peer: SegmentId;
    readonly first: Lsn;
    readonly last: Lsn;
    readonly recordCount: number;
    readonly hasPages: boolean;
  } | null;
  readonly filled: NoteOf<'gossip-filled'> | null;
  readonly isComplete: boolean;
}

export interface HealingHistory {
  /** Segments that catch up together stay listed until the last of them is complete. */
  readonly catchUps: readonly CatchUp[];
  /** When a segment last restarted, unless a write has committed since. */
  readonly restartedUs: Micros | null;
  /** The restarted segment whose gap was filled last, unless a write has committed since. */
  readonly filledLast: SegmentId | null;
  /** The recent commit of a write that had to wait for that restart. */
  readonly resumed: { readonly atUs: Micros } | null;
  /** A recent recovery whose writer has not accepted a write yet. */
  readonly reopened: { readonly atUs: Micros } | null;
}

const NO_HISTORY: HealingHistory = {
  catchUps: [],
  restartedUs: null,
  filledLast: null,
  resumed: null,
  reopened: null,
};

/** A commit that took this long was waiting for its quorum. A normal one takes a millisecond. */
export const BLOCKED_COMMIT_US = 20_000;
/** How long `resumed` and `reopened` count as recent. */
const RECENT_US = { resumed: 1_000, reopened: 6_000_000 };
/** How many events are searched. A segment that asks a dead peer catches up much later. */
const LOOKBACK_EVENTS = { usual: 1_000, catchingUp: 12_000 };

function withCatchUps(history: HealingHistory, catchUps: readonly CatchUp[]): HealingHistory {
  return { ...history, catchUps: catchUps.every(({ isComplete }) => isComplete) ? [] : catchUps };
}

/** Sets a field of a segment's catch-up, unless it is already set. */
function setOnce<Field extends keyof CatchUp>(
  history: HealingHistory,
  segment: string,
  field: Field,
  value: CatchUp[Field],
): HealingHistory {
  const { catchUps } = history;
  const index = catchUps.findIndex((each) => each.segment === segment);
  const found = catchUps[index];
  if (!found || found[field] || found.isComplete) return history;
  const next = { ...found, [field]: value };
  // Transfers are listed in the order in which they started.
  return withCatchUps(
    history,
    field === 'transfer' ? [...catchUps.toSpliced(index, 1), next] : catchUps.with(index, next),
  );
}

/** If a segment asks again before it is filled, the earlier reply was lost or refused. */
function forgetFailedTransfer(history: HealingHistory, id: SegmentId): HealingHistory {
  const failed = history.catchUps.find(({ segment }) => segment === id);
  if (!failed?.transfer || failed.filled) return history;
  const others = history.catchUps.filter((each) => each !== failed);
  return { ...history, catchUps: [...others, { ...failed, transfer: null }] };
}

function applySegmentState(
  history: HealingHistory,
  { segment, state }: NoteOf<'segment-state'>,
  atUs: Micros,
): HealingHistory {
  if (state === 'complete') return setOnce(history, segment, 'isComplete', true);
  const others = history.catchUps.filter((each) => each.segment !== segment);
  if (state !== 'catching up') return withCatchUps({ ...history, resumed: null }, others);
  const started = { segment, gapEnd: null, transfer: null, filled: null, isComplete: false };
  return { ...history, restartedUs: atUs, catchUps: [...others, started] };
}

function applyCommit(history: HealingHistory, waitedUs: Micros, atUs: Micros): HealingHistory {
  const { restartedUs, reopened } = history;
  if (restartedUs === null && reopened === null) return history;
  const wasBlocked = waitedUs >= BLOCKED_COMMIT_US && atUs - waitedUs < (restartedUs ?? 0);
  const resumed = wasBlocked ? { atUs } : null;
  return { ...history, restartedUs: null, filledLast: null, reopened: null, resumed };
}

function applyNote(history: HealingHistory, note: AuroraNote, atUs: Micros): HealingHistory {
  switch (note.type) {
    case 'segment-state':
      return applySegmentState(history, note, atUs);
    case 'gap-found':
      return setOnce(history, note.segment, 'gapEnd', note.before - 1);
    case 'gossip-asked':
      return forgetFailedTransfer(history, note.segment);
    case 'gossip-filled':
      return setOnce(
        history.restartedUs === null ? history : { ...history, filledLast: note.segment },
        note.segment,
        'filled',
        note,
      );
    case 'volume-opened':
      return { ...history, reopened: { atUs } };
    case 'commit-returned':
      return applyCommit(history, note.waitedUs, atUs);
    default:
      return history;
  }
}

function applySent(history: HealingHistory, envelope: AuroraEvent['envelope']): HealingHistory {
  if (envelope.type !== 'GOSSIP_FILL' || envelope.lost !== null) return history;
  const { segment: peer, records, blocks, scl: last } = envelope.message;
  if (records.length === 0 && blocks === null) return history;
  const first = blocks ? 0 : (records[0]?.lsn ?? last);
  const transfer = { peer, first, last, recordCount: records.length, hasPages: blocks !== null };
  return setOnce(history, envelope.to, 'transfer', transfer);
}

function withoutExpired(history: HealingHistory, nowUs: Micros): HealingHistory {
  const { resumed, reopened, catchUps } = history;
  if (reopened && nowUs - reopened.atUs > RECENT_US.reopened) return { ...history, reopened: null };
  if (!resumed || nowUs - resumed.atUs <= RECENT_US.resumed) return history;
  // A filled segment asks its peer once more, which is no new phase.
  const isFinishing = catchUps.some(({ filled, isComplete }) => filled && !isComplete);
  return isFinishing ? history : { ...history, resumed: null };
}

/** Returns the same object if the event changes nothing. */
export function advanceHealingHistory(before: HealingHistory, event: AuroraEvent): HealingHistory {
  let history = before;
  for (const note of event.notes) history = applyNote(history, note, event.timeUs);
  if (history.catchUps.length > 0) history = event.sent.reduce(applySent, history);
  if (history.reopened && startsAcceptedWrite(event)) history = { ...history, reopened: null };
  return withoutExpired(history, event.timeUs);
}

/** A transfer ends when either node fails or is cut off, long before the segment asks another peer. */
function withoutBrokenTransfers(history: HealingHistory, view: ClusterView): HealingHistory {
  const hostOf = (id: SegmentId): string =>
    view.hosts.find(({ segments }) => segments.includes(id))?.id ?? '';
  const isBroken = ({ segment, transfer }: CatchUp) =>
    transfer && !areNodesConnected(view, hostOf(transfer.peer), hostOf(segment));
  if (!history.catchUps.some(isBroken)) return history;
  const catchUps = history.catchUps.map((each) =>
    isBroken(each) ? { ...each, transfer: null } : each,
  );
  return { ...history, catchUps };
}

/** The histories that were read, by their newest event, so that a frame reads only its own events. */
const historyCache = new WeakMap<AuroraEvent, HealingHistory>();

export function readHealingHistory(
  view: ClusterView,
  eventsNewestFirst: Iterable<AuroraEvent>,
): HealingHistory {
  const isCatchingUp = view.groups.some((group) => laggingSegments(group).length > 0);
  const maxEvents = LOOKBACK_EVENTS[isCatchingUp ? 'catchingUp' : 'usual'];
  const unread: AuroraEvent[] = [];
  let cached: HealingHistory | undefined;
  for (const event of eventsNewestFirst) {
    cached = historyCache.get(event);
    if (cached || unread.push(event) === maxEvents) break;
  }
  const history = unread.reduceRight(advanceHealingHistory, cached ?? NO_HISTORY);
  if (unread[0]) historyCache.set(unread[0], history);
  return withoutBrokenTransfers(history, view);
}
