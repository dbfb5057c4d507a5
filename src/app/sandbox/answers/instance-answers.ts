/** Answers the acts on the control plane, and on the instances that it manages. */

import { CONTROL_PLANE_ROLE_TEXT } from '../../../lessons/captions/cluster/condition-caption.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import {
  failoverUnderWayReason,
  whyCannotAddInstance,
  whyCannotRemoveInstance,
} from '../../../scenario/acts/preconditions.ts';
import { findFailoverTarget } from '../../../status/cluster/failover-target.ts';
import {
  claimStates,
  currentWriter,
  findInstanceView,
  isActiveWriter,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import { SAME_STORAGE_TEXT } from '../captions/quiet-captions.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  CONTROL_PLANE_PART,
  nameOf,
  unchanged,
} from './answer.ts';

export const promotedAnswer = (writer: string): Answer => ({
  id: 'promoted',
  yieldsTo: [`names ${writer}`],
  result: `${writer} is now the writer`,
  detail: SAME_STORAGE_TEXT,
  concernsReads: true,
  claim: { writer },
  parts: [`machine:${writer}`],
});

function promoteAnswer({ target }: ActOf<'promote'>, { view, before }: AnswerFacts): Answer {
  const refusal = failoverUnderWayReason(before(), target);
  if (refusal && view.control.failover)
    return unchanged('the request was ignored', refusal, CONTROL_PLANE_PART);
  const [was, writer] = [currentWriter(before())?.id, view.instances.find(isActiveWriter)?.id];
  if (writer && writer !== was) return promotedAnswer(writer);
  const { failover } = view.control;
  if (!failover || target === was)
    return unchanged(
      'the writer stays the same',
      target === was ? 'That instance already is the writer.' : 'No other instance took over.',
      `machine:${view.endpoint.writer}`,
    );
  const next = findInstanceView(view, failover.target);
  return {
    id: 'failing-over',
    yieldsTo: ['writer-outage', `names ${next?.id ?? 'control'}`],
    result: next ? `A failover to ${next.id} has begun` : 'The failover needs an instance',
    detail: 'Once a new writer opens the volume, storage refuses the old writer’s records.',
    claim: claimStates(next ? [next] : []),
    parts: [next ? `machine:${next.id}` : CONTROL_PLANE_PART],
  };
}

function addInstanceAnswer({ az }: ActOf<'add-instance'>, { view, before }: AnswerFacts): Answer {
  const refusal = whyCannotAddInstance(before(), az);
  if (refusal) return unchanged('no instance can be added', refusal, `zone:${az}`);
  const added = view.instances.find(
    (each) => each.az === az && !findInstanceView(before(), each.id),
  );
  const detail = 'It copies no data, because all instances share the same storage.';
  if (!added)
    return {
      id: 'instance-added',
      result: `AZ ${az} is getting a new instance`,
      detail,
      claim: {},
      parts: [`zone:${az}`],
    };
  if (isActiveWriter(added)) return promotedAnswer(added.id);
  return {
    id: 'instance-added',
    result: `${added.id} is ${isNodeReachable(added) ? 'a new read replica' : nodeStatus(added).label} in AZ ${az}`,
    detail,
    claim: claimStates([added]),
    facts: [`shared with ${added.id}`],
    parts: [`machine:${added.id}`],
  };
}

function removeInstanceAnswer(
  { target }: ActOf<'remove-instance'>,
  { view, before }: AnswerFacts,
): Answer {
  const refusal = whyCannotRemoveInstance(before(), target);
  if (refusal) return unchanged('the instance cannot be deleted', refusal, CONTROL_PLANE_PART);
  const left = findInstanceView(view, target);
  const failover = left && before().endpoint.writer === target ? 'A failover comes first. ' : '';
  return {
    id: 'instance-deleted',
    result: `${nameOf(view, target)} is ${left ? 'being ' : ''}deleted`,
    effect: 'the data stays',
    detail: `${failover}The data is on the storage nodes, and not on an instance.`,
    claim: left ? claimStates([left]) : { absent: [target] },
    parts: [left ? `machine:${target}` : 'nodes'],
  };
}

function tierAnswer({ target, tier }: ActOf<'set-tier'>, { view }: AnswerFacts): Answer {
  const part = `machine:${target}` as const;
  if (findInstanceView(view, target)?.tier !== tier)
    return unchanged(
      'the tier cannot be set',
      'Only the instances of a deployment have tiers.',
      part,
    );
  const next = findFailoverTarget(view);
  return {
    id: 'tier',
    result: `${nameOf(view, target)} is in tier ${tier}`,
    effect: 'this causes no failover',
    detail: `A failover promotes the replica with the lowest tier.${next ? ` Now that is ${next.id}.` : ''}`,
    claim: { tier: { instance: target, tier } },
    parts: [part],
  };
}

const controlPlaneAnswer = (isUp: boolean): Answer => ({
  id: isUp ? 'control-up' : 'control-down',
  yieldsTo: isUp ? [] : ['names control'],
  result: `The control plane is ${isUp ? 'back' : 'down'}`,
  concernsWrites: true,
  detail: isUp ? 'It handles failover, repair and growth again.' : CONTROL_PLANE_ROLE_TEXT,
  claim: { isControlPlaneUp: isUp },
  parts: [CONTROL_PLANE_PART],
});

export const INSTANCE_ANSWERS = {
  promote: promoteAnswer,
  'add-instance': addInstanceAnswer,
  'remove-instance': removeInstanceAnswer,
  'set-tier': tierAnswer,
  control: ({ on }, { before }) =>
    on && isControlPlaneUp(before())
      ? unchanged('the control plane is already up', 'It had not failed.', CONTROL_PLANE_PART)
      : controlPlaneAnswer(on),
} satisfies Partial<Answerers>;
