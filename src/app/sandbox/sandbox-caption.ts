/** Chooses between the caption of a healing phase, that of the diagnosis and the welcome. */

import { WRITE_EFFECTS } from '../../analysis/wording/causes.ts';
import { causeAndEffect } from '../../lessons/captions/cluster/caption-parts.ts';
import { conditionCaption } from '../../lessons/captions/cluster/condition-caption.ts';
import { states, withFacts } from '../../lessons/captions/cluster/facts.ts';
import { withReaders } from '../../lessons/captions/cluster/readers.ts';
import {
  describeNodesUp,
  describeQuorumRule,
} from '../../lessons/captions/cluster/storage-captions.ts';
import { replicaCaption } from '../../lessons/captions/cluster/writer-captions.ts';
import { type Condition, findCondition } from '../../status/cluster/condition.ts';
import { currentWriter, findInstanceView, isComingOnline } from '../../status/components/nodes.ts';
import type { Caption, CaptionContext } from './captions/caption-parts.ts';
import { healingCaption } from './captions/healing-captions.ts';
import { nextPrompt } from './captions/prompts.ts';
import { quietCaption } from './captions/quiet-captions.ts';

export type { Caption } from './captions/caption-parts.ts';

const SURVIVED: readonly Condition['kind'][] = [
  'degraded',
  'replica-away',
  'control-plane-down',
  'injected-fault',
  'patch',
];

/** Returns the caption of the replica that the latest act took away or restarted, or null. */
function latestReplicaCaption(context: CaptionContext): Caption | null {
  const { view, diagnosis, interventions, aftermath } = context;
  const act = interventions.at(-1)?.act;
  const replica = findInstanceView(view, act && 'target' in act ? act.target : null);
  if (!replica || !findCondition(diagnosis, 'replica-away')?.replicas.includes(replica.id))
    return null;
  // A writer that has failed is a replica too, once another has taken over.
  const wasReplica = aftermath ? aftermath.writer !== replica.id : currentWriter(view)?.id === 'W';
  return wasReplica || isComingOnline(replica) ? replicaCaption(context, replica, true) : null;
}

/** Names the instances that answer the reads, if the latest act took a zone with an instance away. */
function afterZoneLoss(context: CaptionContext, usual: Caption): Caption {
  const act = context.interventions.at(-1)?.act;
  const isLoss = act?.op === 'crash-zone' || (act?.op === 'isolate-zone' && act.on);
  const movesReads = isLoss && context.view.instances.some(({ az }) => az === act.az);
  const isSurvived = context.diagnosis.writes === 'commit';
  return movesReads && isSurvived && !usual.claim.readers ? withReaders(context, usual) : usual;
}

/** Returns the caption of a node or zone that is back while others are still missing, or null. */
function nodeBackCaption(
  { diagnosis, interventions }: CaptionContext,
  usual: Caption,
): Caption | null {
  const [[gravest], act] = [diagnosis.conditions, interventions.at(-1)?.act];
  if (gravest?.kind !== 'degraded' || states(usual, 'partition')) return null;
  const { count } = gravest;
  const isNode =
    act?.op === 'restore' &&
    count.nodes.includes(act.target) &&
    !count.missing.includes(act.target);
  const name = isNode ? act.target : act?.op === 'restore-zone' && `Availability Zone ${act.az}`;
  if (!name) return null;
  return {
    id: 'cluster.node-back',
    facts: ['node-back'],
    ...causeAndEffect(`${name} is back`, WRITE_EFFECTS.commit),
    detail: `${describeNodesUp(count)} ${describeQuorumRule(count)}`,
    claim: { ...usual.claim, ...(isNode && { up: [name] }) },
    subject: usual.subject && { ...usual.subject, phrase: WRITE_EFFECTS.commit },
  };
}

/** Returns the caption for the cluster's current state, worded for a first-time visitor. */
export function sandboxCaption(context: CaptionContext): Caption {
  const phase = healingCaption(context);
  if (phase) return withFacts(phase, 'trouble');
  const [[gravest], usual] = [context.diagnosis.conditions, conditionCaption(context)];
  if (!gravest || !usual) return withFacts(quietCaption(context), 'quiet');
  const isSurvived = gravest.writes === 'commit' && SURVIVED.includes(gravest.kind);
  const latest = isSurvived && (latestReplicaCaption(context) ?? nodeBackCaption(context, usual));
  // The old writer is only the trace of a failover, which matters more.
  if (!latest && gravest.kind === 'replica-away' && currentWriter(context.view)?.id !== 'W')
    return withFacts(quietCaption(context), 'quiet');
  const caption = withFacts(
    latest || afterZoneLoss(context, usual),
    !latest && gravest.kind,
    isSurvived ? 'survived' : 'trouble',
  );
  return { ...caption, prompt: nextPrompt(context, caption) };
}
