import { runnableSessions } from '../../database/advance.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import { note } from '../notes/note.ts';
import type { GroupId } from '../volume/record.ts';
import { minReadPoint } from './min-read-point.ts';
import { maxAllocatableLsn, type Writer } from './writer.ts';

/** The delay between background purge steps. Each step issues at most one mini-transaction. */
export const PURGE_PAUSE_US = 500;

/**
 * How long the writer waits for acks before it resends records, like a TCP retransmission timeout.
 */
const RESEND_TIMEOUT_US = 200_000;

/**
 * How long after a group's last batch the writer sends its segments the updated consistency points
 * (protocol choice).
 */
export const POINTS_UPDATE_DELAY_US = 100_000;

/**
 * Resumes the work that was waiting for the VDL: purge, and sessions that need LSNs or cache space.
 */
export function onVdlAdvanced(writer: Mutable<Writer>, effects: Effect[]): void {
  schedulePurge(writer, effects);
  onMinReadPointAdvanced(writer, effects);
  wakeSessions(writer, effects);
  if (writer.stalled.length === 0) return;
  effects.push(note({ type: 'allocation-resumed', limit: maxAllocatableLsn(writer) }));
  for (const session of writer.stalled) effects.push(scheduleSession(session));
  writer.stalled = [];
}

/** Schedules the sessions whose wait has ended. */
export function wakeSessions({ db, volume }: Writer, effects: Effect[]): void {
  for (const session of runnableSessions(db, volume.vdl)) effects.push(scheduleSession(session));
}

/**
 * Handles the end of a read view, which may let purge free undo pages and the pages of dropped
 * tables.
 */
export function onReadViewClosed(writer: Mutable<Writer>, effects: Effect[]): void {
  const { waiting, dropped, mysqlSemantics, undoOverflow } = writer.db;
  if (waiting.length > 0 || undoOverflow > 0 || (mysqlSemantics && dropped.length > 0))
    schedulePurge(writer, effects);
  onMinReadPointAdvanced(writer, effects);
}

/**
 * Unpins each group whose log is no longer needed by any read, and schedules a consistency point
 * update for it, so that its segments can garbage collect that log.
 */
function onMinReadPointAdvanced(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.pinnedGroups.length === 0) return;
  const floor = minReadPoint(writer);
  const isPinned = (id: GroupId): boolean => (writer.groups.at(id)?.durableTail ?? 0) > floor;
  const stillPinned = writer.pinnedGroups.filter(isPinned);
  if (stillPinned.length === writer.pinnedGroups.length) return;
  for (const id of writer.pinnedGroups)
    if (!isPinned(id)) schedulePointsUpdate(writer, id, effects);
  writer.pinnedGroups = stillPinned;
}

function schedulePurge(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.purging) return;
  effects.push(arm('purge', PURGE_PAUSE_US, signal('PURGE')));
  writer.purging = true;
}

/**
 * Arms the resend timer, unless it is already armed. The timer covers the records issued so far.
 */
export function scheduleResend(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.resendArmed) return;
  effects.push(arm('resend', RESEND_TIMEOUT_US, signal('RESEND')));
  writer.resendArmed = true;
  writer.resendUpToLsn = writer.prevVolumeLsn;
}

/**
 * Schedules a consistency point update for a group, so that its segments receive the new VDL even
 * if no further batch is sent.
 */
export function schedulePointsUpdate(
  writer: Mutable<Writer>,
  group: GroupId,
  effects: Effect[],
): void {
  if (writer.groupsToNotify.includes(group)) return;
  if (writer.groupsToNotify.length === 0)
    effects.push(arm('points', POINTS_UPDATE_DELAY_US, signal('TELL_POINTS')));
  writer.groupsToNotify = [...writer.groupsToNotify, group];
}
