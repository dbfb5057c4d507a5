import {
  arm,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { PatchRequest } from '../messages/messages.ts';
import type { HostPatchedMessage } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { AZS, hostIds, zoneOfHost } from '../volume/topology.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import type { RepairState } from './repair-state.ts';

/** The delay before checking again whether the next host can be taken down. */
const PATCH_RETRY_US = 500_000;
/**
 * If a patched host has not returned within this time, patching moves on and leaves its segments to
 * normal repair.
 */
const PATCH_TIMEOUT_US = 5_000_000;

const withPatching = (control: ControlPlaneState, patching: RepairState['patching']) => ({
  ...control,
  repair: { ...control.repair, patching },
});

function clearCurrentHost(control: ControlPlaneState): ControlPlaneState {
  const { patching } = control.repair;
  return withPatching(control, patching && { ...patching, current: null });
}

/**
 * Queues a host, or all hosts in a zone, for patching. Hosts are patched one at a time, zone by
 * zone, so that at most one member of a group is down (SIGMOD'17 §2.3). Segments are not replaced,
 * because the host is expected to return.
 */
export const onPatchRequest: ControlRule<PatchRequest> = (control, { message, atUs }) => {
  const { repair } = control;
  const { target } = message;
  const all = hostIds(repair.settings.hostsPerZone);
  const targeted = all.filter((host) => host === target || zoneOfHost(host) === target);
  const existing = repair.patching;
  const queued = existing === null ? [] : [...existing.queue, existing.current];
  const unqueued = targeted.filter((host) => !queued.includes(host));
  if (unqueued.length === 0) return [control, NO_EFFECTS];
  const hostsInZone = (az: string) => unqueued.filter((host) => zoneOfHost(host) === az);
  const queue = [...(existing?.queue ?? []), ...AZS.flatMap(hostsInZone)];
  const patching = {
    queue,
    current: existing?.current ?? null,
    sinceUs: existing?.sinceUs ?? atUs,
  };
  const next = withPatching(control, patching);
  return existing === null ? patchNextHost(next, atUs) : [next, NO_EFFECTS];
};

/** Takes down the next queued host, or waits if any group is being repaired. */
function patchNextHost(
  control: ControlPlaneState,
  atUs: Micros,
  effects: readonly Effect[] = [],
): RuleResult<ControlPlaneState> {
  const { patching, groupWork } = control.repair;
  const host = patching?.queue[0];
  if (patching === null || host === undefined) return [withPatching(control, null), effects];
  if (groupWork.length > 0)
    return [control, [...effects, arm('patch', PATCH_RETRY_US, signal('PATCH_NEXT'))]];
  const queue = patching.queue.slice(1);
  return [
    withPatching(control, { queue, current: host, sinceUs: atUs }),
    [
      ...effects,
      send(host, signal('TAKE_DOWN')),
      note({ type: 'patch', host, state: 'begun', left: queue.length, tookUs: 0 }),
      arm('patch', PATCH_TIMEOUT_US, signal('PATCH_NEXT')),
    ],
  ];
}

/**
 * Continues patching after a wait for repairs, or after the current host failed to return in time.
 */
export const onPatchTimer: ControlRule<Signal<'PATCH_NEXT'>> = (control, { atUs }) =>
  patchNextHost(clearCurrentHost(control), atUs);

/** Moves on to the next host once the patched host is back and its segments have caught up. */
export const onHostPatched: ControlRule<HostPatchedMessage> = (control, { message, atUs }) => {
  const { patching } = control.repair;
  if (patching === null || patching.current !== message.host) return [control, NO_EFFECTS];
  const { host } = message;
  const remaining = patching.queue.length;
  const tookUs = atUs - patching.sinceUs;
  const done = note({ type: 'patch', host, state: 'done', left: remaining, tookUs });
  return patchNextHost(clearCurrentHost(control), atUs, [disarm('patch'), done]);
};
