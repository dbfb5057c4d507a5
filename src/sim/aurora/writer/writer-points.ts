import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { ConsistencyPointsMessage } from '../messages/messages-maintenance.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { SegmentId } from '../volume/topology.ts';
import { minReadPoint } from './min-read-point.ts';
import { cloneWriter, type Writer, type WriterGroup } from './writer.ts';
import { POINTS_UPDATE_DELAY_US } from './writer-wake.ts';

/**
 * Points travel with the log. Where no more log follows, they are sent on their own, or the end of a
 * group's log would never be known to be durable, backed up and collected (protocol choice). Members that
 * keep log for a read that is still under way hear of its end.
 */
export function sendPointsToIdleGroups(
  writer: Writer,
  { atUs }: Delivery<Signal<'TELL_POINTS'>>,
): RuleResult<Writer> {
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
  if (engineHasRule(writer.settings.engine, 'read floor told to idle groups'))
    next.pinnedGroups = [...pinned];
  if (next.groupsToNotify.length > 0)
    effects.push(arm('points', POINTS_UPDATE_DELAY_US, signal('TELL_POINTS')));
  return [next, effects];
}

/** Tells members how far the volume is durable, and whom they have to acknowledge to. */
export function sendConsistencyPoints(
  members: readonly SegmentId[],
  writer: Writer,
  { id, epochs, points: { scl } }: WriterGroup,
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
  };
  return members.map((segment) => send(segment, message));
}
