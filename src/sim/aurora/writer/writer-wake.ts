import { runnableSessions } from '../../database/advance.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import { note } from '../notes/note.ts';
import type { GroupId } from '../volume/record.ts';
import { minReadPoint } from './min-read-point.ts';
import { maxAllocatableLsn, type Writer } from './writer.ts';

/** Purge works in the background, one mini-transaction at a time. */
export const PURGE_PAUSE_US = 500;

/** An acknowledgement that is missing this long is not waited for any more, as TCP would not. */
const RESEND_TIMEOUT_US = 200_000;

/** So long after a group's last batch its members hear what became of it (protocol choice). */
export const POINTS_UPDATE_DELAY_US = 100_000;

/** VDL moved: what waited for durability, for LSNs or for room in the cache may go on. */
export function onVdlAdvanced(writer: Mutable<Writer>, effects: Effect[]): void {
  schedulePurge(writer, effects);
  onMinReadPointAdvanced(writer, effects);
  wakeSessions(writer, effects);
  if (writer.stalled.length === 0) return;
  effects.push(note({ type: 'allocation-resumed', limit: maxAllocatableLsn(writer) }));
  for (const session of writer.stalled) effects.push(scheduleSession(session));
  writer.stalled = [];
}

/** Sessions whose wait is over go on. */
export function wakeSessions({ db, volume }: Writer, effects: Effect[]): void {
  for (const session of runnableSessions(db, volume.vdl)) effects.push(scheduleSession(session));
}

/** A read view has ended: purge may now be able to free undo pages, and the pages of a dropped table. */
export function onReadViewClosed(writer: Mutable<Writer>, effects: Effect[]): void {
  const { waiting, dropped, byManual, undoOverflow } = writer.db;
  if (waiting.length > 0 || undoOverflow > 0 || (byManual && dropped.length > 0))
    schedulePurge(writer, effects);
  onMinReadPointAdvanced(writer, effects);
}

/** Groups whose log nobody reads any more hear of it, once each: storage may collect it then. */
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

/** Sets the time after which what is issued by now is looked at again. */
export function scheduleResend(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.resendArmed) return;
  effects.push(arm('resend', RESEND_TIMEOUT_US, signal('RESEND')));
  writer.resendArmed = true;
  writer.resendUpToLsn = writer.prevVolumeLsn;
}

/** A batch left for a group: its members will have to hear how far the volume is durable then. */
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
