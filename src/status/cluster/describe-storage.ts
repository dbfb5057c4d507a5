import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { capitalize, formatCount, plural, spellCount } from '../../text/format.ts';
import { formatNodesWithVerb } from '../components/node-names.ts';
import { classifyStorage, isCommitting, restartingHostIds } from './classify.ts';
import { findRemedy, findRemedyOrBackup } from './remedy.ts';
import { countRecordsNotBackedUp, repairProgressPercent } from './repair.ts';
import { findLaggingGroups } from './status-group.ts';
import type { ClusterStatus, StatusContext } from './status-types.ts';

export const formatMoreSegments = (count: number): string => spellCount(count, 'more segment');

export const describeAvailableSegments = ({ healthy, copies }: GroupView): string =>
  `${healthy} of ${copies} segments ${plural(healthy, 'is', 'are')} available.`;

/**
 * Returns a suffix that names the protection group, or an empty string if all groups are equally
 * healthy.
 */
export const formatGroupSuffix = (
  { groups }: ClusterView,
  { id, healthy, health }: GroupView,
): string =>
  groups.every((each) => each.healthy === healthy && each.health === health) ? '' : ` in PG ${id}`;

export const describeRestartingNodes = (names: readonly string[]): string =>
  `${formatNodesWithVerb(names)} restarting`;

function describeStorageRestart(names: readonly string[], blocksWrites: boolean): ClusterStatus {
  return {
    id: 'status.nodes-restarting',
    headline: `${capitalize(describeRestartingNodes(names))}.`,
    detail: 'Gossip will then fill in any missed redo records.',
    claim: { restartingNodes: names },
    action: null,
    blocksWrites,
    isWaiting: true,
  };
}

export const describeRepairProgress = (percent: number): string =>
  `Repair is rebuilding a segment: ${percent}% copied.`;

function lostQuorumDetail(group: GroupView, notBackedUpCount: number): string {
  const { healthy, writesOk, readsOk } = group;
  if (writesOk && readsOk)
    return 'Enough segments are up, but links between them and the writer are cut.';
  const isAtRisk = healthy > 0 && !readsOk && notBackedUpCount > 0;
  const reads = healthy > 0 ? 'Reads continue.' : 'A node that is down keeps its data.';
  const risk = `${formatCount(notBackedUpCount, 'redo record is', 'redo records are')} not backed up yet.`;
  return `${describeAvailableSegments(group)} ${isAtRisk ? risk : reads}`;
}

/** Describes a protection group that has too few available segments for a write quorum. */
function describeLostWriteQuorum(context: StatusContext): ClusterStatus {
  const { view, group, quorumShortfall, isVolumeBlocked } = context;
  const remedy = findRemedyOrBackup(context);
  const groupSuffix = formatGroupSuffix(view, group);
  const base = { blocksWrites: isVolumeBlocked, ...remedy };
  const notBackedUpCount = countRecordsNotBackedUp(view, group);
  const detail = lostQuorumDetail(group, notBackedUpCount);
  const groupHealth = { group: group.id, segments: group.healthy };
  if (remedy.action === null && !remedy.isWaiting)
    return {
      ...base,
      id: 'status.destroyed',
      headline: `Too many segments are destroyed${groupSuffix}.`,
      detail,
      claim: { groupHealth },
    };
  if (remedy.action?.target === 'S3') {
    const backupText =
      notBackedUpCount > 0
        ? `The backup is missing up to ${formatCount(notBackedUpCount, 'redo record')}.`
        : 'The backup has every redo record.';
    return {
      ...base,
      id: 'status.needs-backup',
      headline: `Too many segments are destroyed${groupSuffix}.`,
      detail: backupText,
      claim: { groupHealth },
    };
  }
  if (!isVolumeBlocked)
    return {
      ...base,
      id: 'status.group-blocked',
      headline: `PG ${group.id} has no write quorum: it needs ${formatMoreSegments(quorumShortfall)}.`,
      detail: group.readsOk ? 'The first write to it will block all later commits.' : detail,
      claim: { groupShortfall: { group: group.id, segments: quorumShortfall } },
    };
  const percent = repairProgressPercent(view, group);
  const progressText = percent === null ? detail : describeRepairProgress(percent);
  if (percent !== null && !remedy.action)
    return {
      ...base,
      id: 'status.awaiting-repair',
      headline: 'Writes are blocked until a segment is repaired.',
      detail: progressText,
      claim: { canWrite: false, repairs: { min: 1 } },
    };
  return {
    ...base,
    id: 'status.no-write-quorum',
    headline: `Writes are blocked: the write quorum needs ${formatMoreSegments(quorumShortfall)}${groupSuffix}.`,
    detail: progressText,
    claim: {
      missingSegments: quorumShortfall,
      liveSegments: group.healthy,
      showsLiveAcksUpTo: group.healthy,
      showsDurable: false,
    },
  };
}

/**
 * Returns a status if enough segments are reachable but commits are waiting for some of them to
 * catch up. Returns null otherwise.
 */
function describeLaggingSegments(context: StatusContext): ClusterStatus | null {
  const { view, writer } = context;
  const lagging = [...new Set(findLaggingGroups(view).flatMap((group) => group.lagging))];
  if (!writer || lagging.length === 0) return null;
  const isQueueMoving =
    isCommitting(view, writer) &&
    (writer.lastCommitUs ?? 0) > (writer.waitingCommits[0]?.sinceUs ?? 0);
  return {
    id: 'status.catching-up',
    headline: `Writes are ${isQueueMoving ? 'slow' : 'blocked'}: ${formatNodesWithVerb(lagging)} catching up.`,
    detail: 'A segment counts toward the write quorum only after it has filled its gaps.',
    claim: { up: lagging, missingSegments: 0, hasCompleteQuorum: false },
    action: findRemedy(context).action,
    blocksWrites: !isQueueMoving,
    isWaiting: true,
  };
}

/**
 * Describes storage that is restarting, degraded, catching up or without a quorum. Returns null if
 * storage is healthy.
 */
export function describeStorageStatus(context: StatusContext): ClusterStatus | null {
  const { view, group, quorumShortfall, writer } = context;
  const state = classifyStorage(view, group, quorumShortfall === 0);
  if (state === 'restarting')
    return describeStorageRestart(restartingHostIds(view), context.isVolumeBlocked);
  if (state === 'no-quorum') return describeLostWriteQuorum(context);
  const lagging = describeLaggingSegments(context);
  if (lagging) return lagging;
  if (state === 'healthy') return null;
  const predicate = 'needs only a write quorum, not every segment.';
  return {
    id: 'status.degraded',
    headline: `Writes continue with ${spellCount(group.healthy, 'segment')}${formatGroupSuffix(view, group)}.`,
    detail:
      writer?.id === 'W'
        ? `The writer ${predicate}`
        : `${writer?.id}, the new writer, ${predicate}`,
    claim: { canWrite: true, liveSegments: group.healthy },
    blocksWrites: false,
    ...findRemedy(context),
  };
}
