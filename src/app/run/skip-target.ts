import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { ReadonlyPlayer } from './run-player.ts';

/**
 * The notes that signal a change worth skipping ahead to, such as a restarted node, a new writer or
 * a repaired segment.
 */
const STATUS_CHANGE_NOTES: readonly NoteType[] = [
  ...(['epoch-raised', 'volume-opened', 'instance', 'node', 'zone', 'endpoint'] as const),
  ...(['hydrated', 'write-quorum-regained', 'read-quorum-regained', 'group-founded'] as const),
  'writer-patch',
  'simulated-fault',
];

/** A client that retries after a refusal is still waiting, and has been since before it. */
function isFinalConsoleReply(player: ReadonlyPlayer, { envelope, timeUs }: AuroraEvent): boolean {
  if (envelope.type !== 'REPLY' || !isConsoleSession(envelope.message.session ?? 0)) return false;
  const client = player.view().clients.find(({ id }) => id === envelope.to);
  return envelope.message.refused === null || (client?.waitingSinceUs ?? timeUs) === timeUs;
}

/** True if the player's latest event changes the cluster's status or replies to a console statement. */
export const isStatusChangeOrConsoleReply = (player: ReadonlyPlayer, event: AuroraEvent): boolean =>
  event.notes.some(
    (note) =>
      STATUS_CHANGE_NOTES.includes(note.type) ||
      (note.type === 'reconnect' && note.state === 'found') ||
      (note.type === 'segment-state' && note.state === 'complete'),
  ) || isFinalConsoleReply(player, event);
