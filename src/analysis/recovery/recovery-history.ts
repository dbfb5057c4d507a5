/** Reconstructs the end of the log and the latest crash recovery from a run's events. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { findInstanceView } from '../../status/components/nodes.ts';
import { recentLogEvents } from './recent-log-events.ts';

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
  writer: WriterState;
  /** The latest attempt, unless it started before the history does. */
  attempt: RecoveryAttempt | null;
}

function applyRecoveryNote(history: RecoveryHistory, note: AuroraNote): void {
  const { attempt, writer: oldWriter } = history;
  if (!('instance' in note)) return;
  if (note.type === 'recovery' && note.phase === 'claiming')
    history.attempt = { instance: note.instance, oldWriter, replies: [], points: null };
  if (note.type === 'volume-opened') history.writer = { id: note.instance, vdl: note.vdl };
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
