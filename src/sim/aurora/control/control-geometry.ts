/** Entry points of the rules that change the volume's geometry. The first picture never needs them, so they load later. */
import { arm, type Delivery, type Effect, type RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import { signal } from '../../engine/signal.ts';
import type { GeometryRequest } from '../messages/messages-growth.ts';
import { type HostId, partsOf } from '../volume/topology.ts';
import { type Control, type Growth, growsOnQuorum } from './control-state.ts';

export const lazyControlGrowth = new Lazy<typeof import('./control-growth.ts')>();
export const lazyQuorumChange = new Lazy<typeof import('./control-reform.ts')>();

export function onGeometryRequest(
  control: Control,
  delivery: Delivery<GeometryRequest>,
): RuleResult<Control> {
  const { full, groups } = delivery.message;
  const hasWork = full || groups < control.repair.groups;
  return hasWork ? lazyControlGrowth.module.serveGeometryRequest(control, delivery) : [control, []];
}

export const growthReclaimed = (control: Control): RuleResult<Control> =>
  control.growth === null ? [control, []] : lazyControlGrowth.module.growthReclaimed(control);

export const reformIfComplete = (control: Control, effects: Effect[]): Control =>
  control.repair.reform === null
    ? control
    : lazyQuorumChange.module.reformIfComplete(control, effects);

/** A host that carries part of a group to be is gone with it: another is asked at the next turn. */
export const withoutHost = (growth: Growth | null, host: HostId): Growth | null =>
  growth && { ...growth, hosted: growth.hosted.filter((id) => partsOf(id).host !== host) };

/** A lost disk may have held a late member that acknowledged records. Created again, it would deny having them. */
export function forgetLostHost(control: Control, host: HostId): Control {
  if (!growsOnQuorum(control)) return control;
  const lateMembers = control.lateMembers.filter((id) => partsOf(id).host !== host);
  return { ...control, lateMembers, growth: withoutHost(control.growth, host) };
}

/** After an outage it goes on with what it had begun. */
export const growthResumed = ({ growth, lateMembers }: Control): readonly Effect[] =>
  growth === null && lateMembers.length === 0 ? [] : [arm('grow', 0, signal('GROW_AGAIN'))];
