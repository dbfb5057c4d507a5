/** Reconstructs the end of the log and the latest crash recovery from a run's events. */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { findInstanceView } from '../../status/components/nodes.ts';

/** The last instance to have the volume open, and its VDL. A field is null until an event reveals it. */
interface WriterState {
  readonly id: ActorId | null;
  readonly vdl: Lsn | null;
}

/** One instance's attempt to recover the volume. */
export interface RecoveryAttempt {
  readonly instance: ActorId;
  readonly oldWriter: WriterState;
  readonly replies: NoteOf<'recovery-answered'>[];
  points: NoteOf<'recovery-points'> | null;
}

export interface RecoveryHistory {
  /** The most recent redo records, oldest first. */
  readonly records: LogRecord[];
  readonly issuedUs: Map<Lsn, Micros>;
  /** The batches that have reached a storage node's memory. */
  readonly received: NoteOf<'received'>[];
  /** The writer's latest advance of the VDL. */
  vdlMove: { readonly fromLsn: Lsn; readonly atUs: Micros } | null;
  /** The LSN ranges that segments have stored, including those that they later truncated. */
  readonly stored: NoteOf<'persisted' | 'gossip-filled'>[];
  /** When each instance last crashed, unless it has opened the volume since. */
  readonly crashedUs: Map<ActorId, Micros>;
  writer: WriterState;
  /** The latest attempt, unless it started before the history does. */
  attempt: RecoveryAttempt | null;
}

/** The history reaches back over this many events that issued redo records. */
const MAX_WRITE_EVENTS = 64;

const LOG_NOTE_TYPES: ReadonlySet<NoteType> = new Set([
  'instance',
  'mtr-closed',
  'received',
  'persisted',
  'gossip-filled',
  'vdl',
  'recovery',
  'recovery-answered',
  'recovery-points',
  'volume-opened',
]);

/**
 * The results of `recentLogEvents`, by newest event. A stalled recovery can last for any number of
 * heartbeats, which would otherwise be scanned again in every frame. A result replaces the one that
 * it extends, because playback would otherwise leave kilobytes behind for each event.
 */
const logEventsCache = new WeakMap<AuroraEvent, readonly AuroraEvent[]>();

/** Returns the recent events that concern the log, newest first. */
function recentLogEvents(eventsNewestFirst: Iterable<AuroraEvent>): readonly AuroraEvent[] {
  const found: AuroraEvent[] = [];
  let writeEvents = 0;
  const collect = (event: AuroraEvent): void => {
    if (writeEvents === MAX_WRITE_EVENTS) return;
    if (event.notes.some(({ type }) => LOG_NOTE_TYPES.has(type))) found.push(event);
    if (event.notes.some(({ type }) => type === 'mtr-closed')) writeEvents++;
  };
  let newest: AuroraEvent | undefined;
  for (const event of eventsNewestFirst) {
    newest ??= event;
    const cached = logEventsCache.get(event);
    logEventsCache.delete(event);
    for (const each of cached ?? [event]) collect(each);
    if (cached || writeEvents === MAX_WRITE_EVENTS) break;
  }
  if (newest) logEventsCache.set(newest, found);
  return found;
}

function applyRecoveryNote(history: RecoveryHistory, note: AuroraNote): void {
  const { attempt, writer: oldWriter } = history;
  if (!('instance' in note)) return;
  if (note.type === 'recovery' && note.phase === 'claiming')
    history.attempt = { instance: note.instance, oldWriter, replies: [], points: null };
  if (note.type === 'volume-opened') {
    history.writer = { id: note.instance, vdl: note.vdl };
    history.crashedUs.delete(note.instance);
  }
  if (!attempt || attempt.instance !== note.instance) return;
  if (note.type === 'recovery-answered') attempt.replies.push(note);
  if (note.type === 'recovery-points') attempt.points = note;
}

function applyNote(history: RecoveryHistory, note: AuroraNote, event: AuroraEvent): void {
  const actor = event.envelope.to;
  const { writer } = history;
  switch (note.type) {
    case 'mtr-closed':
      history.records.push(...note.records);
      for (const { lsn } of note.records) history.issuedUs.set(lsn, event.timeUs);
      history.writer = { ...writer, id: writer.id ?? actor };
      break;
    case 'vdl':
      if (actor !== writer.id) break;
      history.writer = { ...writer, vdl: note.to };
      history.vdlMove = { fromLsn: note.from, atUs: event.timeUs };
      break;
    case 'instance':
      if (note.state === 'down') history.crashedUs.set(note.instance, event.timeUs);
      break;
    case 'received':
      history.received.push(note);
      break;
    case 'persisted':
    case 'gossip-filled':
      history.stored.push(note);
      break;
    default:
      applyRecoveryNote(history, note);
  }
}

export function readRecoveryHistory(eventsNewestFirst: Iterable<AuroraEvent>): RecoveryHistory {
  const writer = { id: null, vdl: null };
  const history: RecoveryHistory = {
    records: [],
    issuedUs: new Map(),
    received: [],
    vdlMove: null,
    stored: [],
    crashedUs: new Map(),
    writer,
    attempt: null,
  };
  for (const event of recentLogEvents(eventsNewestFirst).toReversed())
    for (const note of event.notes) applyNote(history, note, event);
  return history;
}

/** Returns the latest attempt, unless its instance has since failed or been replaced. */
export function liveAttempt(
  view: ClusterView,
  { attempt }: RecoveryHistory,
): RecoveryAttempt | null {
  const instance = attempt && findInstanceView(view, attempt.instance);
  const isWriting = instance?.state === 'open' && instance.role === 'writer';
  return isWriting || instance?.state === 'recovering' ? attempt : null;
}
