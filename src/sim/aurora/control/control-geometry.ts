/** Entry points of the rules that change the volume's geometry. The first picture never needs them, so they load later. */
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

/** A host that carries part of a group to be is gone with it: another is asked at the next turn. */
export const removeHostFromGrowth = (
  growth: VolumeGrowthState | null,
  host: HostId,
): VolumeGrowthState | null =>
  growth && { ...growth, hosted: growth.hosted.filter((id) => parseSegmentId(id).host !== host) };

/** A lost disk may have held a late member that acknowledged records. Created again, it would deny having them. */
export function forgetLostHost(control: ControlPlaneState, host: HostId): ControlPlaneState {
  if (!canCreateGroupOnQuorum(control)) return control;
  const lateMembers = control.lateMembers.filter((id) => parseSegmentId(id).host !== host);
  return { ...control, lateMembers, growth: removeHostFromGrowth(control.growth, host) };
}

/** After an outage it goes on with what it had begun. */
export const resumeGrowthTimer = ({ growth, lateMembers }: ControlPlaneState): readonly Effect[] =>
  growth === null && lateMembers.length === 0 ? [] : [arm('grow', 0, signal('GROW_AGAIN'))];
