import type { Lsn } from '../../sim/database/ids.ts';
import { describeClusterStatus } from '../../status/cluster/cluster-status.ts';
import {
  describeLatestWrite,
  type SelectedNodeAck,
} from '../../status/cluster/describe-latest-write.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { spellCount } from '../../text/format.ts';
import { MAX_FOLLOW_RATE_US } from '../browser/group-focus.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import type { EntityRef, StatusSummary } from '../store/app-store.ts';

/** So many events back an answer is looked for. */
const MAX_LOOKBACK_EVENTS = 500;

/** Which it was to answer for a change. */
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

function selectedNodeAck(player: RunPlayer, selection: EntityRef | null): SelectedNodeAck | null {
  const { groups, hosts } = player.view();
  const meter = groups[lastWrittenGroupId(player.view()) ?? -1]?.meter;
  const host = hosts.find(
    ({ id, segments }) =>
      id === selection?.id || segments.some((segment) => segment === selection?.id),
  );
  return meter && host ? findAckRank(player, host.id, meter.lsn) : null;
}

/** Whether writes follow each other too closely to be told one by one: then the sentence stands still. */
const isTooFast = (player: RunPlayer): boolean =>
  player.isPlaying() && player.rateUs() > MAX_FOLLOW_RATE_US && currentWorkload(player).on;

function computeStatus(
  player: RunPlayer,
  selection: EntityRef | null,
  isFast: boolean,
): StatusSummary {
  const view = player.view();
  const status = describeClusterStatus(view, player.run().scenario.config.detection);
  if (status) {
    const { headline, action, isWaiting, blocksWrites } = status;
    const hasUnhealthySegments = view.groups.some(({ healthy, copies }) => healthy < copies);
    // Writes that go on without some copies are worth watching: nobody waits for the others.
    const detail = blocksWrites || !hasUnhealthySegments ? status.detail : '';
    return {
      headline,
      detail,
      action,
      awaits: isWaiting,
      awaited: (blocksWrites && action?.target) || null,
    };
  }
  const headline = isFast
    ? `Writes continue. All ${spellCount(view.groups[0]?.copies ?? 0, 'segment')} are available.`
    : describeLatestWrite(view, selectedNodeAck(player, selection));
  return { headline, detail: '', action: null, awaits: false, awaited: null };
}

/**
 * Reads what the workbench says of the present moment: what everybody waits for, else how the newest write fares.
 * The same object until something changes it.
 */
export function createStatusSelector(
  player: RunPlayer,
): (selection: EntityRef | null) => StatusSummary {
  let lastInputs: readonly unknown[] = [];
  let status: StatusSummary;
  return (selection) => {
    const isFast = isTooFast(player);
    const inputs = [player.view(), selection, isFast];
    if (inputs.some((part, i) => part !== lastInputs[i]))
      status = computeStatus(player, selection, isFast);
    lastInputs = inputs;
    return status;
  };
}
