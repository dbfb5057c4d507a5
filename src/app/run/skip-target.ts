import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';

/** What somebody waits for who has nothing to do: machines that come back, a new writer, a new copy. */
const STATUS_CHANGE_NOTES: readonly NoteType[] = [
  ...(['epoch-raised', 'volume-opened', 'instance', 'node', 'zone', 'endpoint'] as const),
  ...(['hydrated', 'write-quorum-regained', 'read-quorum-regained', 'group-founded'] as const),
  'writer-patch',
  'simulated-fault',
];

/** Whether an event changes how the cluster stands, or answers a statement that was typed. */
export const isStatusChangeOrConsoleReply = ({ envelope, notes }: AuroraEvent): boolean =>
  notes.some(
    (note) =>
      STATUS_CHANGE_NOTES.includes(note.type) ||
      (note.type === 'reconnect' && note.state === 'found') ||
      (note.type === 'segment-state' && note.state === 'complete'),
  ) ||
  // Whoever asks the wrong instance is told so, and asks the next.
  (envelope.type === 'REPLY' &&
    (envelope.message.session ?? 0) >= FIRST_CONSOLE_SESSION &&
    (envelope.message.refused === null || envelope.message.refused === 'read-only'));
