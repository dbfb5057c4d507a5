import { arm, type Effect, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { ConsistencyPointsMessage } from '../messages/messages-maintenance.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { SegmentId } from '../volume/topology.ts';
import { minReadPoint } from './min-read-point.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, type Writer, type WriterGroup } from './writer.ts';
import { POINTS_UPDATE_DELAY_US } from './writer-wake.ts';

/**
 * Sends the consistency points to groups that have no more writes (protocol choice). The points
 * normally travel with write batches. Without this message, an idle group's segments would never
 * find out that their last records are durable, so they could not back up or garbage collect those
 * records.
 *
 * A group that must keep its log for an ongoing read is added to `pinnedGroups` and is updated
 * again when that read ends.
 */
export const sendPointsToIdleGroups: WriterRule<Signal<'TELL_POINTS'>> = (writer, { atUs }) => {
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  const pinned = new Set(writer.pinnedGroups);
  const floor = minReadPoint(writer);
  next.groupsToNotify = writer.groupsToNotify.filter((id) => {
    const group = writer.groups.at(id);
    if (group === undefined) return false;
    if (atUs - group.sentAtUs < POINTS_UPDATE_DELAY_US || writer.volume.vdl < group.points.tail)
      return true;
    effects.push(...sendConsistencyPoints(group.members, writer, group));
    if (floor < group.durableTail) pinned.add(id);
    return false;
  });
  if (engineHasRule(writer.settings.engine, 'idle groups receive the minimum read point'))
    next.pinnedGroups = [...pinned];
  if (next.groupsToNotify.length > 0)
    effects.push(arm('points', POINTS_UPDATE_DELAY_US, signal('TELL_POINTS')));
  return [next, effects];
};

/**
 * Sends the current VDL, PGMRPL and epochs to the given segments. The message also identifies the
 * writer to which they must send acks.
 */
export function sendConsistencyPoints(
  members: readonly SegmentId[],
  writer: Writer,
  { id, epochs, points: { scl } }: WriterGroup,
  request?: Pick<ConsistencyPointsMessage, 'needsAck'>,
): readonly Effect[] {
  const message: ConsistencyPointsMessage = {
    type: 'POINTS',
    group: id,
    vdl: writer.volume.vdl,
    vdlAtUs: writer.vdlAtUs,
    pgmrpl: minReadPoint(writer),
    allCompleteTo: Math.min(...scl),
    epochs,
    ranges: writer.ranges,
    ...request,
  };
  return members.map((segment) => send(segment, message));
}
