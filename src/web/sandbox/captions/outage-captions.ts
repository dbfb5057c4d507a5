/** The captions of storage nodes that are out of service, and of writes that wait for them. */

import type { GroupQuorumStatus } from '../../../analysis/history/group-status.ts';
import {
  nodesLeftText,
  WRITES_CONTINUE,
  WRITES_STOP,
} from '../../../lessons/captions/library/outage.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { describeWaitingWrites } from '../../../status/cluster/describe-waiting-writes.ts';
import { formatNodesWithVerb } from '../../../status/components/node-names.ts';
import { isActiveWriter, isNodeReachable, nodeStatus } from '../../../status/components/nodes.ts';
import { downZoneIds, hasRunningInstance, zoneStatus } from '../../../status/components/zones.ts';
import type { Clause } from '../../../text/caption.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import {
  type CaptionContext,
  claimNodesLeft,
  clickVerb,
  makeCaption,
  outageOf,
  pointAt,
  restartPrompt,
  type SandboxCaption,
} from './caption-parts.ts';
import { describeZoneInstances } from './instance-captions.ts';

const writeStatusText = ({ writesOk }: GroupQuorumStatus): string =>
  `writes ${writesOk ? 'continue' : 'stop'}`;
const writeQuorumText = ({ writeQuorum, copies }: GroupQuorumStatus): string =>
  `The write quorum is ${writeQuorum} of ${copies}.`;

/**
 * True if two write quorums can have no node in common, so that one can miss the other's writes.
 */
export const canQuorumsBeDisjoint = ({ copies, writeQuorum }: GroupQuorumStatus): boolean =>
  2 * writeQuorum <= copies;

/**
 * Returns the caption for storage nodes that are running but partitioned, or null if there are
 * none.
 */
export function partitionCaption(context: CaptionContext): SandboxCaption | null {
  const { view, group, quorumStatus } = context;
  const partitioned = view.hosts.filter(
    (node) =>
      nodeStatus(node).name === 'isolated' && group.segments.some(({ host }) => host === node.id),
  );
  const [first] = partitioned;
  if (!first) return null;
  const isZone = partitioned.length === 2 && partitioned.every(({ az }) => az === first.az);
  const names = isZone
    ? `Availability Zone ${first.az} is`
    : formatNodesWithVerb(partitioned.map(({ id }) => id));
  const caption = makeCaption(
    'cluster.partitioned',
    {
      partitioned: partitioned.map(({ id }) => id),
      liveSegments: quorumStatus.reachable,
      canWrite: quorumStatus.writesOk,
    },
    `${names} partitioned: ${writeStatusText(quorumStatus)}.`,
    `The writer can reach ${spellCount(quorumStatus.reachable, 'node')}. ${writeQuorumText(quorumStatus)}`,
    pointAt(
      `partitioned: ${writeStatusText(quorumStatus)}`,
      ...partitioned.map(({ id }) => `machine:${id}` as const),
      'count',
    ),
    `${clickVerb(context)} ${partitioned.length > 1 ? 'a partitioned node' : first.id} to reconnect it.`,
  );
  const { writesOk, copies, reachable } = quorumStatus;
  if (writesOk || reachable === 0 || copies - reachable === partitioned.length) return caption;
  // Other nodes have failed too, so the partition alone is not to blame.
  const { headline, subject } = WRITES_STOP.caption(outageOf(context));
  const detail = `${capitalize(names)} partitioned. ${writeQuorumText(quorumStatus)}`;
  return { ...caption, headline, detail, subject };
}

/**
 * Returns the zone that is down if all other zones are healthy, and null otherwise. This is the
 * failure that the six copies are designed to tolerate.
 */
function findOnlyDownZone(view: ClusterView): string | null {
  const unhealthyZones = view.zones.filter((zone) => zoneStatus(view, zone).name !== 'healthy');
  const [only] = downZoneIds(view);
  return unhealthyZones.length === 1 && only && !hasRunningInstance(view, only) ? only : null;
}

/**
 * Returns the name of the node or zone that the latest intervention restarted, or null if it did
 * something else.
 */
function lastRestarted({ interventions, group }: CaptionContext): Clause | null {
  const act = interventions.at(-1)?.act;
  if (act?.op === 'restore' && group.segments.some(({ host }) => host === act.target))
    return { text: act.target, claim: { up: [act.target] } };
  return act?.op === 'restore-zone' ? { text: `Availability Zone ${act.az}`, claim: {} } : null;
}

/** Returns the caption for when some storage nodes are down but a write quorum remains. */
export function degradedCaption(context: CaptionContext): SandboxCaption {
  const { view, group, quorumStatus } = context;
  const { reachable, writeQuorum } = quorumStatus;
  const zone = findOnlyDownZone(view);
  const outage = outageOf(context);
  const step = WRITES_CONTINUE.caption({ ...outage, zone });
  const { headline: continues, detail: rule } = step;
  // The label stands at the failed nodes, because each write starts the count at “0 acks”.
  const parts = [...new Set([...partsOf('machine', outage.failed), ...step.subject.parts])];
  const label = `${outage.copies - reachable} of ${outage.copies} unavailable`;
  const subject = { ...step.subject, parts, label };
  const claim = { ...claimNodesLeft(reachable, true), writeQuorum };
  const restarted = lastRestarted(context);
  if (restarted) {
    const headline = `${restarted.text} is back: writes continue.`;
    return makeCaption(
      'cluster.node-back',
      { ...claim, ...restarted.claim, keepsCommits: true },
      headline,
      `${nodesUpText(reachable)} ${rule}`,
      subject,
      restartPrompt(context),
    );
  }
  if (reachable === writeQuorum && canQuorumsBeDisjoint(quorumStatus)) {
    const members = view.hosts.filter(({ id }) => group.segments.some(({ host }) => host === id));
    const ids = (isUp: boolean) =>
      members.filter((node) => isNodeReachable(node) === isUp).map(({ id }) => id);
    const prompt = `Kill ${formatList(ids(true))}. Restart ${formatList(ids(false))}. Then kill the writer.`;
    return makeCaption(
      'cluster.unsafe-quorum',
      { ...claim, up: ids(true), unreachable: ids(false) },
      continues,
      'The other nodes miss these writes.',
      subject,
      prompt,
    );
  }
  if (zone !== null) {
    const instances = describeZoneInstances(view, zone);
    return makeCaption(
      'cluster.zone-down',
      { ...claim, zoneDown: zone, ...instances?.claim },
      continues,
      `${nodesUpText(reachable)} ${instances?.text ?? rule}`,
      subject,
      'Kill one more.',
    );
  }
  if (reachable > writeQuorum)
    return makeCaption('cluster.nodes-down', claim, continues, rule, subject, 'Kill another.');
  return makeCaption(
    'cluster.bare-quorum',
    claim,
    `${nodesLeftText(reachable)}: just enough for a write quorum.`,
    `Every write now waits for the slowest of the ${spellNumber(reachable)}.`,
    { ...subject, phrase: 'just enough' },
    'Kill one more.',
  );
}

const nodesUpText = (count: number): string =>
  `${spellCount(count, 'node')} ${plural(count, 'is', 'are')} up.`;

/** Returns the caption for when too few storage nodes remain for a write quorum. */
export function writesStoppedCaption(context: CaptionContext): SandboxCaption {
  const { reachable, copies, readQuorum, readsOk } = context.quorumStatus;
  const prompt = restartPrompt(context);
  const claim = claimNodesLeft(reachable, false);
  const { headline, detail, subject } = WRITES_STOP.caption(outageOf(context));
  const cachedOnly = 'Only pages already in a buffer cache can be read.';
  if (reachable === 0)
    return makeCaption(
      'cluster.all-down',
      { liveSegments: 0, canWrite: false },
      `All ${spellNumber(copies)} nodes are down.`,
      cachedOnly,
      pointAt('no storage left', 'nodes'),
      prompt,
    );
  if (!readsOk) {
    return makeCaption(
      'cluster.no-current-node',
      { ...claim, hasCurrentSegment: false, showsDurable: false },
      headline,
      `No running node has the latest writes. ${cachedOnly}`,
      subject,
      prompt,
    );
  }
  if (reachable < readQuorum)
    return makeCaption(
      'cluster.below-read-quorum',
      { ...claim, hasCurrentSegment: true, readQuorum },
      `${nodesLeftText(reachable)}: only reads still work.`,
      `A read asks one up-to-date node. Crash recovery would need a read quorum of ${spellNumber(readQuorum)}.`,
      { ...subject, label: `${reachable} left: reads only`, phrase: 'only reads' },
      prompt,
    );
  return makeCaption(
    'cluster.writes-stop',
    { ...claim, hasCurrentSegment: true, readQuorum, showsDurable: false },
    headline,
    context.lostCommitCount > 0 ? writeQuorumText(context.quorumStatus) : detail,
    subject,
    prompt,
  );
}

/** Returns the caption for writes that wait although enough storage nodes are up, or else null. */
export function waitingWritesCaption({ view, group }: CaptionContext): SandboxCaption | null {
  if (!group.writesOk || !view.instances.some(isActiveWriter)) return null;
  if (group.health !== 'writes continue')
    return makeCaption(
      'cluster.links-cut',
      { hasWriter: true, missingSegments: 0 },
      'Links to storage are cut: writes stop.',
      'Too few acks reach the writer for a write quorum.',
      pointAt('too few acks arrive', 'count', 'wires'),
    );
  const status = describeWaitingWrites(view);
  return (
    status &&
    makeCaption(
      'cluster.writes-wait',
      status.claim,
      status.headline,
      status.detail,
      pointAt('writes wait', 'client', 'count'),
    )
  );
}

/** With several protection groups, a count of nodes is true of only one of them. */
export function withGroupName(
  caption: SandboxCaption,
  { view, group }: CaptionContext,
): SandboxCaption {
  const isCount = group.healthy === 0 || caption.headline.startsWith(nodesLeftText(group.healthy));
  if (!isCount || view.groups.length === 1 || view.hosts.length === group.copies) return caption;
  return {
    ...caption,
    headline: `In PG ${group.id}, ${caption.headline.toLowerCase()}`,
    claim: { ...caption.claim, groupHealth: { group: group.id, segments: group.healthy } },
  };
}
