/** Turns a diagnosis into the caption that the sandbox, the lessons and the stepper share. */

import { describeCause, WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { assert } from '../../../sim/engine/assert.ts';
import {
  type Condition,
  findCondition,
  findFailingClients,
  findHoldUp,
} from '../../../status/cluster/condition.ts';
import { canQuorumsBeDisjoint } from '../../../status/cluster/group-copies.ts';
import {
  claimStates,
  findInstanceView,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import {
  type ConditionCaption,
  causeSentence,
  type Diagnosed,
  headlineOf,
  joinSentences,
  pointAt,
  sentence,
  WRITE_TRAFFIC,
} from './caption-parts.ts';
import { beyondRepairCaption, noQuorumCaption } from './quorum-captions.ts';
import { degradedCaption, restartingCaption } from './storage-captions.ts';
import { injectedFaultCaption, waitCaption } from './wait-captions.ts';
import {
  controlPlaneCaption,
  noWriterCaption,
  patchCaption,
  recoveryCaption,
  replicaCaption,
} from './writer-captions.ts';

export const CONTROL_PLANE_ROLE_TEXT =
  'Writes do not pass through it, but failover, repair and growth need it.';

/** A repair can have replaced the destroyed disks since, so a cause is named only while it is certain. */
function explainLoss({ view, diagnosis: { groups } }: Diagnosed, them: string): string {
  const hasRecovered = view.volume.ranges.length > 0;
  const isDestroyed = groups.some(({ destroyed }) => destroyed.length > 0);
  if (isDestroyed && !hasRecovered) return `Every disk that had ${them} is destroyed.`;
  return hasRecovered && groups.some(canQuorumsBeDisjoint)
    ? `None of the nodes in recovery’s read quorum had ${them}.`
    : `The writer confirmed ${them}, but the volume’s log no longer has ${them}.`;
}

function lostCommitsCaption(
  cluster: Diagnosed,
  condition: Condition<'commits-lost'>,
): ConditionCaption {
  const cause = explainLoss(cluster, condition.lostCount > 1 ? 'them' : 'it');
  return {
    id: 'cluster.commit-lost',
    headline: causeSentence(condition),
    detail: joinSentences(cause, holdUpCaption(cluster)?.headline),
    claim: { keepsCommits: false },
    subject: pointAt('a commit is missing', 'logs'),
  };
}

function captionOfCondition(cluster: Diagnosed, condition: Condition): ConditionCaption {
  const { view } = cluster;
  switch (condition.kind) {
    case 'beyond-repair':
      return beyondRepairCaption(cluster, condition);
    case 'commits-lost':
      return lostCommitsCaption(cluster, condition);
    case 'all-down':
      return {
        id: 'cluster.everything-down',
        ...headlineOf(condition, 'no reads or writes'),
        detail:
          'A killed node keeps its disk. Writes need a write quorum of nodes, and then a writer.',
        claim: claimStates([...view.hosts, ...view.instances].filter(isDownOrDestroyed)),
        subject: pointAt('nothing is running', 'nodes'),
      };
    case 'no-quorum':
      return noQuorumCaption(cluster, condition);
    case 'no-writer':
      return noWriterCaption(cluster, condition);
    case 'recovering':
      return recoveryCaption(view, condition);
    case 'failover-stuck':
      return {
        id: 'cluster.failover-stuck',
        headline: causeSentence(condition),
        detail: `Too few storage nodes have the new epoch to fence ${condition.writer}, so writes continue.`,
        claim: { notDown: [condition.writer] },
        subject: pointAt('still writes', `machine:${condition.writer}`),
      };
    case 'patch':
      return patchCaption(condition);
    case 'endpoint-unknown':
      return controlPlaneCaption(describeCause(condition), condition.writer, true);
    case 'injected-fault':
      return injectedFaultCaption(view, condition);
    case 'application-failing':
      return {
        id: 'cluster.application-failing',
        headline: view.application?.problem ?? causeSentence(condition),
        detail: 'Storage has a write quorum.',
        claim: { hasApplicationProblem: true, missingSegments: 0 },
        subject: pointAt(describeCause(condition), 'client'),
      };
    case 'workload-failing':
      return {
        id: 'cluster.workload-failing',
        headline: causeSentence(condition),
        detail: condition.problem,
        claim: {},
        subject: pointAt('writes fail', 'client'),
      };
    case 'nodes-restarting':
      return restartingCaption(condition, sentence(WRITE_EFFECTS.commit));
    case 'degraded':
      return degradedCaption(view, condition);
    case 'control-plane-down':
      return {
        id: 'cluster.control-down',
        ...headlineOf(condition),
        detail: CONTROL_PLANE_ROLE_TEXT,
        claim: { isControlPlaneUp: false },
        subject: pointAt('not needed for a commit', 'service:control', ...WRITE_TRAFFIC),
      };
    case 'replica-away': {
      const replica = findInstanceView(view, condition.replicas[0] ?? null);
      assert(replica, 'the condition names a replica of this view');
      return replicaCaption(cluster, replica);
    }
    default:
      return waitCaption(view, condition);
  }
}

export function holdUpCaption(cluster: Diagnosed): ConditionCaption | null {
  const holdUp = findHoldUp(cluster.diagnosis);
  return holdUp ? captionOfCondition(cluster, holdUp) : null;
}

/** Returns one sentence that says whether writes continue, and if not, why. */
export function describeWrites(cluster: Diagnosed): string {
  const obstacle = findHoldUp(cluster.diagnosis) ?? findFailingClients(cluster.diagnosis);
  return obstacle ? captionOfCondition(cluster, obstacle).headline : sentence(WRITE_EFFECTS.commit);
}

/** Failed nodes leave the quorum less choice, so they are a part of these causes. */
const WORSE_WITH_FEWER_NODES: readonly Condition['kind'][] = ['message-loss', 'slow-quorum'];

/** Returns the caption of the gravest condition, or null if the cluster is healthy. */
export function conditionCaption(cluster: Diagnosed): ConditionCaption | null {
  const [gravest] = cluster.diagnosis.conditions;
  if (!gravest) return null;
  const caption = captionOfCondition(cluster, gravest);
  const degraded = findCondition(cluster.diagnosis, 'degraded');
  return degraded && WORSE_WITH_FEWER_NODES.includes(gravest.kind)
    ? { ...caption, detail: `${caption.detail} ${causeSentence(degraded)}` }
    : caption;
}
