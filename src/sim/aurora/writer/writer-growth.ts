import { onVolumeGrown } from '../../database/writes/page-allocator.ts';
import { Vector } from '../../engine/containers/vector.ts';
import { arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import { createGroupRouting } from '../access/group-routing.ts';
import type { GeometryMessage, GeometryRequest } from '../messages/messages-growth.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import type { WriterRule } from './writer.ts';
import {
  cloneWriter,
  cloneWriterGroup,
  newWriterGroup,
  type Writer,
  type WriterGroup,
} from './writer.ts';
import { scheduleStreamSend } from './writer-stream.ts';
import { wakeSessions } from './writer-wake.ts';

/**
 * How long the writer waits before it retries a growth request, in case the control plane is
 * unavailable (protocol choice).
 */
const GROWTH_RETRY_US = 1_000_000;

/**
 * Requests another protection group from the control plane when the volume has no free pages
 * (SIGMOD'17 §2.2).
 */
export function requestVolumeGrowth(writer: Mutable<Writer>, effects: Effect[]): void {
  if (writer.growthRequested) return;
  writer.growthRequested = true;
  effects.push(...growthRequestEffects(writer));
}

function growthRequestEffects(writer: Writer): readonly Effect[] {
  return [requestGeometry(writer, true), arm('grow', GROWTH_RETRY_US, signal('ASK_AGAIN_TO_GROW'))];
}

export function requestGeometry({ groups }: Writer, full: boolean): Effect {
  const request: GeometryRequest = { type: 'ASK_GEOMETRY', groups: groups.length, full };
  return send(CONTROL_PLANE_ID, request);
}

/** Resends a growth request that the control plane has not answered. */
export const retryVolumeGrowth: WriterRule<Signal<'ASK_AGAIN_TO_GROW'>> = (writer) => [
  writer,
  growthRequestEffects(writer),
];

/**
 * Adopts the protection groups that were added to the volume. All later requests carry the new
 * geometry epoch (SIGMOD'18 §4.1), and the segments of existing groups adopt that epoch from their
 * next request.
 */
export const adoptGeometry: WriterRule<GeometryMessage> = (writer, { message }) => {
  const { epoch, groups: appended } = message;
  const newGroups = appended.filter(({ membership }) => membership.group >= writer.groups.length);
  if (newGroups.length === 0) return [writer, []];
  // Geometry messages can arrive out of order. Groups must be appended in order, so if one would be
  // skipped, the writer requests the current geometry instead.
  const skipsGroup = newGroups[0]?.membership.group !== writer.groups.length;
  if (skipsGroup && engineHasRule(writer.settings.engine, 'new groups are adopted in order'))
    return [writer, [requestGeometry(writer, false)]];
  const effects: Effect[] = [disarm('grow')];
  const next = cloneWriter(writer);
  const groups: WriterGroup[] = [...writer.groups];
  for (const { membership, lsn } of newGroups)
    groups.push(newWriterGroup(createGroupRouting(membership, writer.id, writer.settings), lsn));
  next.groups = Vector.of(groups.map((group) => withGeometryEpoch(group, writer.epoch, epoch)));
  next.growthRequested = false;
  next.geometryChanged = true;
  scheduleStreamSend(next, effects);
  next.db = onVolumeGrown(writer.db, groups.length);
  const details = { instance: writer.id, epoch, groups: groups.length };
  effects.push(note({ type: 'geometry-learnt', ...details }));
  // Wake the sessions that were waiting for a free page. This also covers any session that missed
  // an earlier wake-up.
  wakeSessions(next, effects);
  return [next, effects];
};

function withGeometryEpoch(group: WriterGroup, volume: number, geometry: number): WriterGroup {
  const next = cloneWriterGroup(group);
  next.epochs = { volume, membership: group.epochs.membership, geometry };
  return next;
}
