/** Finds what is wrong with the volume's protection groups and storage nodes. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findHostView, isDownOrDestroyed } from '../components/nodes.ts';
import { classifyWriter, isCommitting, restartingHostIds } from './classify.ts';
import type { Condition } from './condition.ts';
import {
  type CopyCount,
  canQuorumsBeDisjoint,
  countGroupCopies,
  failedCount,
  type GroupCopies,
  worstCount,
} from './group-copies.ts';
import { findBlockedCount, findLaggingGroups, holdsBackCommits } from './status-group.ts';

/**
 * Writes to other groups commit until one of the `failed` groups has a record, because the VDL
 * cannot pass that. A recovery needs every group.
 */
function outlookWithout(view: ClusterView, failed: readonly GroupCopies[]) {
  const canOthersCommit =
    failed.length < view.groups.length &&
    classifyWriter(view).state === 'writing' &&
    !failed.some(({ id }) => holdsBackCommits(view, id));
  return canOthersCommit ? 'would-block' : 'wait';
}

function whyNoQuorum(view: ClusterView, count: CopyCount): Condition<'no-quorum'>['cause'] {
  const group = view.groups[count.id];
  const isOldQuorumMet = group?.writesOk && group.readsOk;
  if (isOldQuorumMet)
    return group.nextWrite && count.left === group.healthy ? 'quorum-change' : 'links';
  if (group?.segments.some(({ simulated }) => simulated === 'disk-failure'))
    return 'injected-fault';
  return count.rule === 'changing' && count.left >= count.writeQuorum ? 'quorum-change' : 'nodes';
}

const isAllDown = (view: ClusterView, groups: readonly GroupCopies[]): boolean =>
  view.instances.every(isDownOrDestroyed) &&
  groups.every(({ nodes }) =>
    nodes.flatMap((id) => findHostView(view, id) ?? []).every(isDownOrDestroyed),
  );

export function* quorumConditions(view: ClusterView): Generator<Condition> {
  const count = findBlockedCount(view);
  if (!count) return;
  const groups = countGroupCopies(view);
  const writes = outlookWithout(
    view,
    groups.filter(({ shortfall }) => shortfall > 0),
  );
  const ruined = failedCount(
    groups.filter(({ isRecoverable }) => !isRecoverable),
    groups.length,
  );
  if (ruined) yield { kind: 'beyond-repair', writes, count: ruined };
  if (isAllDown(view, groups)) yield { kind: 'all-down', writes };
  yield { kind: 'no-quorum', writes, count, cause: whyNoQuorum(view, count) };
}

/** Yields what keeps a write quorum of running nodes from acknowledging a record. */
export function* gapConditions(view: ClusterView): Generator<Condition> {
  const stale = countGroupCopies(view).filter(
    (each) => each.shortfall === 0 && !each.servesReads && canQuorumsBeDisjoint(each),
  );
  const count = failedCount(stale, view.groups.length);
  // These nodes store a new record, but their gaps keep it from becoming durable.
  const hasRecord = view.groups.some(
    ({ id, pgcl, tail }) => pgcl < tail && stale.some((each) => each.id === id),
  );
  if (count)
    yield { kind: 'stale-nodes', writes: hasRecord ? 'wait' : outlookWithout(view, stale), count };
  const writer = classifyWriter(view).instance;
  const nodes = [...new Set(findLaggingGroups(view).flatMap(({ lagging }) => lagging))];
  if (count || !writer || nodes.length === 0) return;
  const isQueueMoving =
    isCommitting(view, writer) &&
    (writer.lastCommitUs ?? 0) > (writer.waitingCommits[0]?.sinceUs ?? 0);
  yield { kind: 'catching-up', writes: isQueueMoving ? 'delayed' : 'wait', nodes };
}

export function* survivedStorageConditions(view: ClusterView): Generator<Condition> {
  const [fault] = view.simulated ?? [];
  if (fault) {
    const writes = fault.is === 'disk-congestion' ? 'delayed' : 'commit';
    yield { kind: 'injected-fault', writes, fault: fault.is, untilUs: fault.untilUs };
  }
  const nodes = restartingHostIds(view);
  if (nodes.length > 0) yield { kind: 'nodes-restarting', writes: 'commit', nodes };
  const count = worstCount(
    countGroupCopies(view).filter(
      ({ shortfall, missing }) => shortfall === 0 && missing.length > 0,
    ),
    view.groups.length,
  );
  if (count) yield { kind: 'degraded', writes: 'commit', count };
}

/**
 * True if writes are blocked until the user restarts or reconnects a storage node, so skipping
 * ahead in time would not help. False while a node is restarting or a simulated fault is active,
 * because both end on their own, and while the control plane may find a writer with better links.
 */
export function needsManualRecovery(view: ClusterView): boolean {
  const count = findBlockedCount(view);
  if (!count || view.simulated || restartingHostIds(view).length > 0) return false;
  return classifyWriter(view).state === 'writing' || whyNoQuorum(view, count) !== 'links';
}
