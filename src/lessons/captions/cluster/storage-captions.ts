/** The captions of storage nodes that are out of service while writes continue. */

import {
  describeCopies,
  inGroups,
  spellCopies,
  spellLeft,
  VERBS,
  WRITE_EFFECTS,
} from '../../../analysis/wording/causes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Condition } from '../../../status/cluster/condition.ts';
import {
  type CopyCount,
  canQuorumsBeDisjoint,
  countGroupCopies,
  missingNodes,
} from '../../../status/cluster/group-copies.ts';
import {
  claimStates,
  currentWriter,
  isDownOrDestroyed,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { downZoneIds, hasRunningInstance, zoneStatus } from '../../../status/components/zones.ts';
import type { Claim, Clause } from '../../../text/caption.ts';
import { spellCount, spellNumber } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { partsOf } from '../../../text/subject.ts';
import { WRITES_CONTINUE } from '../library/outage.ts';
import {
  type ConditionCaption,
  causeAndEffect,
  causeSentence,
  headlineOf,
  joinSentences,
  pointAt,
  sentence,
} from './caption-parts.ts';

type Counted = Condition<'degraded' | 'no-quorum'>;

export const describeQuorumRule = ({ writeQuorum, copies, rule }: CopyCount): string =>
  `The write quorum is ${writeQuorum} of ${copies}${rule === 'full-tail' ? ', or the three full copies' : ''}.`;

export const describeNodesUp = (count: CopyCount): string =>
  sentence(
    count.isAmongMany
      ? describeCopies(count, VERBS.present)
      : `${spellLeft(count)} ${count.left === 1 ? 'is' : 'are'} up${inGroups(count)}`,
  );

/** Among many nodes, one group's failed nodes are only some of those that the user sees. */
const failedNodes = (view: ClusterView, count: CopyCount): readonly string[] =>
  count.isAmongMany ? missingNodes(countGroupCopies(view)) : count.missing;

/** The picture may show another group, and nodes that run beyond a cut link. */
export function claimCount(view: ClusterView, { count, writes }: Counted): Claim {
  const { id, left, isWholeVolume } = count;
  if (view.groups[id]?.healthy !== left)
    return { groupHealth: { group: id, segments: { min: left } } };
  return isWholeVolume
    ? { liveSegments: left, canWrite: writes === 'commit', showsLiveAcksUpTo: left }
    : { groupHealth: { group: id, segments: left } };
}

/** Returns the missing nodes that are running but partitioned, with a clause that names them. */
export function findPartitioned(view: ClusterView, count: CopyCount) {
  const missing = failedNodes(view, count);
  const nodes = view.hosts.filter(
    (node) => missing.includes(node.id) && nodeStatus(node).name === 'isolated',
  );
  const [first] = nodes;
  if (!first) return null;
  const ids = nodes.map(({ id }) => id);
  const isZone =
    nodes.every(({ az }) => az === first.az) &&
    view.hosts.every(({ az, isolated }) => az !== first.az || isolated);
  return {
    ids,
    clause: `${isZone ? `Availability Zone ${first.az} is` : formatNodesWithVerb(ids)} partitioned`,
  };
}

/** Returns null unless a partition alone is to blame. */
export function partitionCaption(view: ClusterView, condition: Counted): ConditionCaption | null {
  const { count, writes } = condition;
  const partitioned = findPartitioned(view, count);
  if (partitioned?.ids.length !== failedNodes(view, count).length) return null;
  const effect = WRITE_EFFECTS[writes];
  const left = count.isAmongMany ? spellCopies(count.left) : spellCount(count.left, 'node');
  return {
    id: 'cluster.partitioned',
    facts: ['partition'],
    ...causeAndEffect(partitioned.clause, effect),
    detail: `The writer can reach ${count.isUneven ? 'too few copies' : left}${inGroups(count)}. ${describeQuorumRule(count)}`,
    claim: { ...claimCount(view, condition), partitioned: partitioned.ids },
    subject: pointAt(`partitioned: ${effect}`, ...partsOf('machine', partitioned.ids), 'count'),
  };
}

/** The loss of one zone, and nothing else, is the failure that six copies are designed for. */
function findOnlyDownZone(view: ClusterView): string | null {
  const unhealthyZones = view.zones.filter((zone) => zoneStatus(view, zone).name !== 'healthy');
  const [only] = downZoneIds(view);
  return unhealthyZones.length === 1 && only && !hasRunningInstance(view, only) ? only : null;
}

/** Returns a sentence about the instances that a zone's outage took down, or null if it had none. */
function describeZoneInstances(view: ClusterView, az: string): Clause | null {
  const down = view.instances.filter((each) => each.az === az && isDownOrDestroyed(each));
  const [[first], writer] = [down, currentWriter(view)];
  if (!first) return null;
  if (writer && writer.id !== 'W')
    return {
      text: `${writer.id} in AZ ${writer.az} is now the writer.`,
      claim: { writer: writer.id },
    };
  const subject =
    down.length > 1
      ? `${spellNumber(down.length)} read replicas were`
      : `${nameInRole('read replica', first.id)} was`;
  return { text: sentence(`${subject} also in AZ ${az}`), claim: claimStates(down) };
}

/** Says why several failures among many nodes stop nothing. */
function explainSpread(failedCount: number, { missing }: CopyCount): string | false {
  return (
    failedCount > missing.length &&
    sentence(
      `${spellCount(failedCount, 'node')} are out of service, but no group has lost more than ${spellCopies(missing.length)}`,
    )
  );
}

export function degradedCaption(
  view: ClusterView,
  condition: Condition<'degraded'>,
): ConditionCaption {
  const partition = partitionCaption(view, condition);
  if (partition) return partition;
  const { count } = condition;
  const { left, copies, writeQuorum, isAmongMany } = count;
  const missing = failedNodes(view, count);
  const spread = explainSpread(missing.length, count);
  const step = WRITES_CONTINUE.caption({ ...count, failed: missing });
  // The label stands at the failed nodes, because each write starts the count at “0 acks”.
  const parts = [...new Set([...partsOf('machine', missing), ...step.subject.parts])];
  const caption = {
    id: step.id,
    ...headlineOf(condition),
    detail: joinSentences(spread, describeQuorumRule(count)),
    claim: { ...claimCount(view, condition), ...(count.isWholeVolume && { writeQuorum }) },
    subject: {
      ...step.subject,
      parts,
      label: `${missing.length} of ${isAmongMany ? view.hosts.length : copies} unavailable`,
    },
  };
  if (left === writeQuorum && canQuorumsBeDisjoint(count))
    return {
      ...caption,
      id: 'cluster.unsafe-quorum',
      facts: ['unsafe-quorum'],
      detail: 'The other nodes miss these writes.',
    };
  const zone = findOnlyDownZone(view);
  if (zone) {
    const instances = describeZoneInstances(view, zone);
    return {
      ...caption,
      id: 'cluster.zone-down',
      facts: ['no-spare-copy'],
      ...causeAndEffect(`Availability Zone ${zone} is down`, WRITE_EFFECTS.commit),
      detail: `${describeNodesUp(count)} ${instances?.text ?? describeQuorumRule(count)}`,
      claim: { ...caption.claim, zoneDown: zone, ...instances?.claim },
    };
  }
  if (left > writeQuorum || count.rule === 'full-tail')
    return { ...caption, facts: ['spare-copy'] };
  const [effect, writes] = count.isWholeVolume
    ? ['just enough for a write quorum', 'write']
    : ['just enough to write', 'write there'];
  return {
    ...caption,
    id: 'cluster.bare-quorum',
    facts: ['no-spare-copy'],
    ...headlineOf(condition, effect),
    // The effect is the point, even in a mention.
    cause: undefined,
    detail: spread || `Every ${writes} now waits for the slowest of the ${spellNumber(left)}.`,
    subject: { ...caption.subject, phrase: 'just enough' },
  };
}

export const restartingCaption = (
  condition: Condition<'nodes-restarting'>,
  writeStatus: string,
): ConditionCaption => ({
  id: 'cluster.restarting',
  facts: ['nodes-rejoin'],
  headline: causeSentence(condition),
  detail: writeStatus,
  claim: { restartingNodes: condition.nodes },
  subject: pointAt('restarting', ...partsOf('machine', condition.nodes)),
});
