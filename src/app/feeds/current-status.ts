import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { describeClusterStatus } from '../../status/cluster/cluster-status.ts';
import {
  describeLatestWrite,
  type SelectedNodeAck,
} from '../../status/cluster/describe-latest-write.ts';
import { statusGroupId } from '../../status/cluster/status-group.ts';
import { spellCount } from '../../text/format.ts';
import { MAX_FOLLOW_RATE_US } from '../browser/group-focus.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import type { EntityRef, StatusSummary } from '../store/app-store.ts';

const WRITES_CONTINUE_IDS = [
  'status.degraded',
  'status.injected-fault',
  'status.no-failover',
  'status.instance-starting',
  'status.no-replica',
];

/** The maximum number of past events to search for an ack. */
const MAX_LOOKBACK_EVENTS = 500;

/**
 * Finds the order in which `host` acknowledged `lsn` (1 for the first ack). Returns null if recent
 * events contain no such ack.
 */
function findAckRank(player: RunPlayer, host: string, lsn: Lsn): SelectedNodeAck | null {
  let ackRank: number | null = null;
  for (let count = player.count(); count > player.count() - MAX_LOOKBACK_EVENTS; count--) {
    const notes = player.eventAt(count)?.notes;
    if (!notes) break;
    for (const note of notes)
      if (note.type === 'acked' && note.host === host && note.lsn === lsn) ackRank = note.copies;
  }
  return ackRank === null ? null : { host, ackRank };
}

function selectedNodeAck(
  player: RunPlayer,
  selection: EntityRef | null,
  group: GroupId,
): SelectedNodeAck | null {
  const { groups, hosts } = player.view();
  const meter = groups[group]?.meter;
  const host = hosts.find(
    ({ id, segments }) =>
      id === selection?.id || segments.some((segment) => segment === selection?.id),
  );
  return meter && host ? findAckRank(player, host.id, meter.lsn) : null;
}

/**
 * True if writes occur too quickly on screen to describe individually. The status then shows a
 * fixed headline.
 */
function isTooFast(player: RunPlayer): boolean {
  const { application } = player.run().scenario.config;
  const isWriting = currentWorkload(player).on || (application?.request ?? 'read') !== 'read';
  return player.isPlaying() && player.rateUs() > MAX_FOLLOW_RATE_US && isWriting;
}

/** Beside the user's own result, a count of acks would otherwise seem to be about their statement. */
function otherWriteNotice({ groups, clients }: ClusterView, group: GroupId, ownLsn: Lsn): string {
  const { tail = 0, pgcl = 0 } = groups[group] ?? {};
  const isUserWaiting = clients.some(
    ({ kind, waitingSinceUs }) => kind === 'console' && waitingSinceUs !== null,
  );
  return tail > Math.max(ownLsn, pgcl) && !isUserWaiting ? 'Another write is under way. ' : '';
}

function computeStatus(
  player: RunPlayer,
  selection: EntityRef | null,
  pinnedGroup: GroupId | null,
  isFast: boolean,
  ownLsn: Lsn,
): StatusSummary {
  const view = player.view();
  const status = describeClusterStatus(view, player.run().scenario.config.detection);
  if (status) {
    const { headline, action, isWaiting, blocksWrites } = status;
    const hasUnhealthySegments = view.groups.some(({ healthy, copies }) => healthy < copies);
    // If writes continue with some segments unavailable, omit the detail, because nothing is
    // waiting for those segments.
    const detail =
      hasUnhealthySegments && WRITES_CONTINUE_IDS.includes(status.id) ? '' : status.detail;
    return {
      headline,
      detail,
      action,
      isAwaiting: isWaiting,
      awaited: (blocksWrites && action?.target) || null,
    };
  }
  const group = pinnedGroup ?? statusGroupId(view);
  const headline = isFast
    ? `Writes continue. All ${spellCount(view.groups[0]?.copies ?? 0, 'segment')} are available.`
    : otherWriteNotice(view, group, ownLsn) +
      describeLatestWrite(view, selectedNodeAck(player, selection, group), group);
  return { headline, detail: '', action: null, isAwaiting: false, awaited: null };
}

/**
 * Creates a memoized selector for the cluster's status. The status describes the cluster's current
 * problem or operation, or else the progress of the latest write to the protection group in the
 * picture. `pinnedGroup` is that group if the user or a chapter has chosen it. `ownLsn` is the last
 * record of the followed statement, once that has its result.
 */
export function createStatusSelector(
  player: RunPlayer,
): (selection: EntityRef | null, pinnedGroup?: GroupId | null, ownLsn?: Lsn) => StatusSummary {
  let lastInputs: readonly unknown[] = [];
  let status: StatusSummary;
  return (selection, pinnedGroup = null, ownLsn = Infinity) => {
    const isFast = isTooFast(player);
    const inputs = [player.view(), selection, pinnedGroup, isFast, ownLsn];
    if (inputs.some((part, i) => part !== lastInputs[i]))
      status = computeStatus(player, selection, pinnedGroup, isFast, ownLsn);
    lastInputs = inputs;
    return status;
  };
}
