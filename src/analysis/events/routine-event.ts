import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteType } from '../../sim/aurora/notes/notes.ts';

const ROUTINE_MESSAGES: ReadonlySet<AuroraEvent['envelope']['type']> = new Set([
  ...(['DISK', 'DISK_READY', 'DISK_DONE', 'BACKGROUND_READY'] as const),
  ...(['GOSSIP_TICK', 'GOSSIP', 'GOSSIP_FILL'] as const),
  ...(['POINTS', 'COALESCE', 'COLLECT', 'SCRUB'] as const),
  ...(['BACK_UP', 'STAGE', 'STAGED'] as const),
  ...(['HEALTH_CHECK', 'HEALTHY', 'RECORDED'] as const),
]);

const ROUTINE_NOTES: ReadonlySet<NoteType> = new Set([
  'gossip-asked',
  'coalesced',
  'scrubbed',
  'staged',
  'backed-up',
]);

const isRoutineNote = ({ type }: AuroraNote): boolean => ROUTINE_NOTES.has(type);

/**
 * True for storage's routine work, such as gossip, backups and health checks, if nothing came of it.
 * Most of a run's events are routine, so the player's readers and the account's recorders skip them.
 */
export const isRoutineEvent = ({ envelope, notes }: AuroraEvent): boolean =>
  ROUTINE_MESSAGES.has(envelope.type) && notes.every(isRoutineNote);
