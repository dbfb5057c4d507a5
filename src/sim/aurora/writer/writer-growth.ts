import { onVolumeGrown } from '../../database/writes/volume-growth.ts';
import { Vector } from '../../engine/containers/vector.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import { createGroupRouting } from '../access/group-routing.ts';
import type { GeometryMessage, GeometryRequest } from '../messages/messages-growth.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import {
  cloneWriter,
  cloneWriterGroup,
  newWriterGroup,
  type Writer,
  type WriterGroup,
} from './writer.ts';
import { scheduleStreamSend } from './writer-stream.ts';
import { wakeSessions } from './writer-wake.ts';

/** The control plane may be away: it is asked again (protocol choice). */
const GROWTH_RETRY_US = 1_000_000;

/** No free page is left: the control plane is asked for one more group (SIGMOD'17 §2.2). */
export function requestVolumeGrowth(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.growthRequested) return;
  writer.growthRequested = true;
  effects.push(...growthRequestEffects(writer));
}

function growthRequestEffects(writer: Writer): readonly Effect[] {
  return [requestGeometry(writer, true), arm('grow', GROWTH_RETRY_US, signal('ASK_AGAIN_TO_GROW'))];
}

function requestGeometry({ groups }: Writer, full: boolean): Effect {
  const request: GeometryRequest = { type: 'ASK_GEOMETRY', groups: groups.length, full };
  return send(CONTROL_PLANE_ID, request);
}

/** The control plane has not answered: the question may have been lost. */
export const retryVolumeGrowth = (
  writer: Writer,
  _: Delivery<Signal<'ASK_AGAIN_TO_GROW'>>,
): RuleResult<Writer> => [writer, growthRequestEffects(writer)];

/**
 * The volume has grown: the new groups are used from now on, under the new geometry epoch, which every
 * request presents (SIGMOD'18 §4.1). Members of the other groups adopt it from the next request.
 */
export function adoptGeometry(
  writer: Writer,
  { message }: Delivery<GeometryMessage>,
): RuleResult<Writer> {
  const { epoch, groups: appended } = message;
  const newGroups = appended.filter(({ membership }) => membership.group >= writer.groups.length);
  if (newGroups.length === 0) return [writer, []];
  // One message has overtaken another: a group has its place in the volume, and none may be left out.
  const skipsGroup = newGroups[0]?.membership.group !== writer.groups.length;
  if (skipsGroup && engineHasRule(writer.settings.engine, 'groups are taken in their order'))
    return [writer, [requestGeometry(writer, false)]];
  const effects: Effect[] = [disarm('grow')];
  const next = cloneWriter(writer);
  const groups: WriterGroup[] = [...writer.groups];
  for (const { membership, lsn } of newGroups)
    groups.push(
      newWriterGroup(createGroupRouting(membership, writer.id, writer.settings.hostsPerZone), lsn),
    );
  next.groups = Vector.of(groups.map((group) => withGeometryEpoch(group, writer.epoch, epoch)));
  next.growthRequested = false;
  next.geometryChanged = true;
  scheduleStreamSend(next, effects);
  next.db = onVolumeGrown(writer.db, groups.length);
  const details = { instance: writer.id, epoch, groups: groups.length };
  effects.push(note({ type: 'geometry-learnt', ...details }));
  // Whoever waited for a page goes on, also when another took the wake-up before.
  wakeSessions(next, effects);
  return [next, effects];
}

function withGeometryEpoch(group: WriterGroup, volume: number, geometry: number): WriterGroup {
  const next = cloneWriterGroup(group);
  next.epochs = { volume, membership: group.epochs.membership, geometry };
  return next;
}
