/** The captions of a protection group that has lost its write quorum, or its data. */

import { inGroups } from '../../../analysis/wording/causes.ts';
import { type Condition, findCondition } from '../../../status/cluster/condition.ts';
import { type CopyCount, canQuorumsBeDisjoint } from '../../../status/cluster/group-copies.ts';
import { repairProgressPercent } from '../../../status/cluster/repair.ts';
import { spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { RECOVERY_BLOCKED } from '../library/failover.ts';
import { WRITES_STOP } from '../library/outage.ts';
import {
  type ConditionCaption,
  causeSentence,
  type Diagnosed,
  headlineOf,
  joinSentences,
  pointAt,
  sentence,
} from './caption-parts.ts';
import {
  claimCount,
  describeQuorumRule,
  findPartitioned,
  partitionCaption,
  restartingCaption,
} from './storage-captions.ts';
import { injectedFaultCaption } from './wait-captions.ts';
import { recoveryCaption } from './writer-captions.ts';

type NoQuorum = Condition<'no-quorum'>;

export const AWAITS_QUORUM_TEXT = 'Writes wait for a write quorum.';
const CACHED_ONLY_TEXT = 'Only pages already in a buffer cache can be read.';

/** Says what helps if no restart or reconnection is enough. */
function describeRepairNeed({ view, diagnosis }: Diagnosed, count: CopyCount): string | null {
  const { id, copies, destroyed, writeQuorum, hasReadQuorum } = count;
  if (copies - destroyed.length >= writeQuorum || !hasReadQuorum) return null;
  const group = view.groups[id];
  if (group && repairProgressPercent(view, group) !== null) return 'Writes wait for the repair.';
  const { action, isAutomatic } = diagnosis.remedy;
  return isAutomatic || (action && action.act.op !== 'restore-volume')
    ? 'A destroyed disk restarts empty, so only a repair helps.'
    : 'A destroyed disk restarts empty, and no spare node can replace it.';
}

function recoveryBlockedCaption(cluster: Diagnosed, condition: NoQuorum): ConditionCaption {
  const { view, diagnosis } = cluster;
  const { count } = condition;
  const { readQuorum, writeQuorum, isWholeVolume } = count;
  const { detail, subject } = RECOVERY_BLOCKED.caption({
    ...count,
    hasReadQuorum: diagnosis.groups.every((each) => each.hasReadQuorum),
    failed: count.missing,
  });
  const restarting = findCondition(diagnosis, 'nodes-restarting');
  const missing = findCondition(diagnosis, 'no-writer');
  const writer = missing?.zone
    ? `The writer was in AZ ${missing.zone}.`
    : missing && causeSentence(missing);
  return {
    id: 'cluster.recovery-blocked',
    ...headlineOf(condition, isWholeVolume ? 'a new writer cannot start' : 'no writer can start'),
    detail: joinSentences(
      writer,
      detail,
      restarting && causeSentence(restarting),
      describeRepairNeed(cluster, count),
    ),
    claim: {
      ...(isWholeVolume && { readQuorum, writeQuorum }),
      ...claimCount(view, condition),
      ...(missing && { unreachable: [missing.writer] }),
    },
    subject,
  };
}

function cachedOnlyCaption(caption: ConditionCaption, count: CopyCount): ConditionCaption {
  return count.left === 0
    ? {
        ...caption,
        id: 'cluster.all-down',
        facts: ['all-nodes'],
        detail: CACHED_ONLY_TEXT,
        subject: pointAt('no copy left', ...partsOf('machine', count.missing)),
      }
    : {
        ...caption,
        id: 'cluster.no-current-node',
        detail: `No running node has the latest ${count.rule === 'full-tail' ? 'pages' : 'writes'}. ${CACHED_ONLY_TEXT}`,
      };
}

/** Returns the caption of writes that wait for nodes, which says what still works. */
function writesStopCaption(cluster: Diagnosed, condition: NoQuorum): ConditionCaption {
  const { view, diagnosis } = cluster;
  const { count } = condition;
  const { left, readQuorum, isWholeVolume, servesReads } = count;
  const step = WRITES_STOP.caption({ ...count, failed: count.missing });
  const claim = {
    ...claimCount(view, condition),
    ...(isWholeVolume && count.rule === 'count' && { hasCurrentSegment: servesReads, readQuorum }),
  };
  const caption = { ...step, ...headlineOf(condition), claim };
  if (diagnosis.reads !== 'served')
    return servesReads
      ? { ...caption, detail: joinSentences(describeQuorumRule(count), CACHED_ONLY_TEXT) }
      : cachedOnlyCaption(caption, count);
  if (left < readQuorum)
    return {
      ...caption,
      id: 'cluster.below-read-quorum',
      ...headlineOf(condition, 'only reads still work'),
      detail: `A read asks one up-to-date node. Crash recovery would need a read quorum of ${spellNumber(readQuorum)}.`,
      subject: { ...step.subject, label: `${left} left: reads only`, phrase: 'only reads' },
    };
  const isSafe = diagnosis.groups.every(
    (each) => each.hasReadQuorum && !canQuorumsBeDisjoint(each),
  );
  const partitioned = findPartitioned(view, count);
  // Among many nodes, the other groups' wait needs the room.
  const safety = count.isAmongMany ? 'Nothing is lost.' : step.detail;
  return {
    ...caption,
    detail: joinSentences(
      partitioned && sentence(partitioned.clause),
      describeRepairNeed(cluster, count) ??
        (isSafe && !partitioned ? safety : describeQuorumRule(count)),
      findCondition(diagnosis, 'replica-away')
        ? 'Reads still work on the writer.'
        : 'Reads still work.',
    ),
    claim: { ...claim, ...(isWholeVolume && { showsDurable: false }) },
  };
}

function wouldBlockCaption(cluster: Diagnosed, condition: NoQuorum): ConditionCaption {
  const [{ view }, { count }] = [cluster, condition];
  return {
    id: 'cluster.group-blocked',
    ...headlineOf(condition, 'no write quorum'),
    detail: joinSentences(
      `Other groups can commit, until a write reaches ${count.groups.length > 1 ? 'one of these' : 'this one'}. That holds up all later commits.`,
      describeRepairNeed(cluster, count),
    ),
    claim: { ...claimCount(view, condition), hasWriter: true },
    // Among many nodes, the count of acks is that of a write to some other group.
    subject: count.isAmongMany
      ? pointAt('a group has no quorum', ...partsOf('machine', count.missing))
      : pointAt('a group has no quorum', 'count', 'client'),
  };
}

export function noQuorumCaption(cluster: Diagnosed, condition: NoQuorum): ConditionCaption {
  const { view, diagnosis } = cluster;
  const { count, cause, writes } = condition;
  const outage = findCondition(diagnosis, 'no-writer', 'recovering');
  const fault = view.simulated?.find(({ is }) => is === 'disk-failure');
  if (cause === 'injected-fault' && fault)
    return injectedFaultCaption(view, {
      kind: cause,
      writes,
      fault: fault.is,
      untilUs: fault.untilUs,
    });
  if (outage?.kind === 'recovering' && outage.obstacle === 'links')
    return recoveryCaption(view, outage);
  if (outage) return recoveryBlockedCaption(cluster, condition);
  if (writes === 'would-block') return wouldBlockCaption(cluster, condition);
  const restarting = findCondition(diagnosis, 'nodes-restarting');
  if (restarting?.nodes.some((id) => count.missing.includes(id)))
    return restartingCaption(restarting, AWAITS_QUORUM_TEXT);
  if (cause === 'links')
    return {
      id: 'cluster.links-cut',
      ...headlineOf(condition),
      detail: 'Too few acks reach the writer for a write quorum.',
      claim: { hasWriter: true, missingSegments: 0 },
      subject: pointAt('too few acks arrive', 'count', 'wires'),
    };
  if (cause === 'quorum-change')
    return {
      id: 'cluster.two-quorums',
      ...headlineOf(condition),
      detail: `A write${inGroups(count)} now needs both the old quorum and the new one, and one of them lacks a node.`,
      claim: { groupHealth: { group: count.id, segments: { min: count.left } } },
      subject: pointAt('both quorums are needed', 'count'),
    };
  return withOtherGroups(
    cluster,
    count,
    partitionCaption(view, condition) ?? writesStopCaption(cluster, condition),
  );
}

/** Names the group that the log waits for, and says why those with a quorum cannot commit either. */
function withOtherGroups(
  { view }: Diagnosed,
  { groups, groupCount, isAmongMany }: CopyCount,
  caption: ConditionCaption,
): ConditionCaption {
  if (groups.length === groupCount) return caption;
  const awaited = view.volume.blockingRecord?.group ?? -1;
  const detail = joinSentences(
    groups.length > 1 && groups.includes(awaited) && `A write has reached group ${awaited}.`,
    isAmongMany
      ? 'The log is one sequence, so later commits wait in every group, even with their acks.'
      : 'Commits follow the log’s order, so other groups wait too.',
    caption.detail,
  );
  return { ...caption, detail };
}

export function beyondRepairCaption(
  { view, diagnosis }: Diagnosed,
  condition: Condition<'beyond-repair'>,
): ConditionCaption {
  const lost = findCondition(diagnosis, 'commits-lost');
  const { id, isWholeVolume } = condition.count;
  return {
    id: 'cluster.destroyed',
    ...(isWholeVolume ? headlineOf(condition) : { headline: causeSentence(condition) }),
    detail: joinSentences(
      lost && causeSentence(lost),
      'A repair needs a read quorum to copy from.',
      view.store
        ? 'Only the backup can help, and it may lack the latest commits.'
        : 'This run has no backup.',
    ),
    claim: isWholeVolume
      ? { canWrite: false }
      : { groupShortfall: { group: id, segments: { min: 1 } } },
    subject: pointAt('too few copies left', 'nodes'),
  };
}
