/**
 * The rules that change the volume's geometry. They are loaded lazily because the first screen does
 * not need them.
 */
import { arm, type Delivery, type Effect, type RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import { signal } from '../../engine/signal.ts';
import type { GeometryRequest } from '../messages/messages-growth.ts';
import { type HostId, parseSegmentId } from '../volume/topology.ts';
import {
  type ControlPlaneState,
  canCreateGroupOnQuorum,
  type VolumeGrowthState,
} from './control-state.ts';

export const lazyControlGrowth = new Lazy<typeof import('./control-growth.ts')>();
export const lazyQuorumChange = new Lazy<typeof import('./control-quorum-change.ts')>();

export function onGeometryRequest(
  control: ControlPlaneState,
  delivery: Delivery<GeometryRequest>,
): RuleResult<ControlPlaneState> {
  const { full, groups } = delivery.message;
  const hasWork = full || groups < control.repair.groups;
  return hasWork ? lazyControlGrowth.module.serveGeometryRequest(control, delivery) : [control, []];
}

export const restartGrowthIfPending = (
  control: ControlPlaneState,
): RuleResult<ControlPlaneState> =>
  control.growth === null
    ? [control, []]
    : lazyControlGrowth.module.restartGrowthInNewEpoch(control);

export const advanceQuorumChangeIfPending = (
  control: ControlPlaneState,
  effects: Effect[],
): ControlPlaneState =>
  control.repair.quorumChange === null
    ? control
    : lazyQuorumChange.module.advanceQuorumChange(control, effects);

/**
 * Discards a lost host's confirmations for the group being created, so that the next retry places
 * its segment on another host.
 */
export const removeHostFromGrowth = (
  growth: VolumeGrowthState | null,
  host: HostId,
): VolumeGrowthState | null =>
  growth && { ...growth, hosted: growth.hosted.filter((id) => parseSegmentId(id).host !== host) };

/**
 * Stops retrying segment creation on a lost host. The lost segment may already have acknowledged
 * records, so recreating it empty under the same ID would be unsafe.
 */
export function forgetLostHost(control: ControlPlaneState, host: HostId): ControlPlaneState {
  if (!canCreateGroupOnQuorum(control)) return control;
  const lateMembers = control.lateMembers.filter((id) => parseSegmentId(id).host !== host);
  return { ...control, lateMembers, growth: removeHostFromGrowth(control.growth, host) };
}

/** Rearms the growth timer after a control plane outage, if growth was in progress. */
export const resumeGrowthTimer = ({ growth, lateMembers }: ControlPlaneState): readonly Effect[] =>
  growth === null && lateMembers.length === 0 ? [] : [arm('grow', 0, signal('GROW_AGAIN'))];
