import type { ClusterView, GroupView, QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { canGroupServeReads } from '../../../status/components/segment-lag.ts';
import type { WriteLifecycle } from './write-lifecycle.ts';

/** The quorum status of a protection group, including the progress of the latest write. */
export interface GroupQuorumStatus {
  /** The number of reachable segments, out of the `copies` that count toward the quorum. */
  readonly reachable: number;
  readonly copies: number;
  readonly writeQuorum: number;
  /** The number of segments that a new writer must contact to determine what is durable. */
  readonly readQuorum: number;
  /**
   * True if a reachable segment has every durable record of the group, so it can serve any page.
   */
  readonly readsOk: boolean;
  readonly writesOk: boolean;
  /**
   * True if the latest write cannot reach its quorum, because too few segments have it or are about
   * to receive it.
   */
  readonly isWriteStalled: boolean;
}

/**
 * Counts the segments that have acknowledged the write, plus the reachable ones that have stored it
 * or are about to receive it.
 */
const countExpectedAcks = ({ hosts }: ClusterView, { slots }: QuorumMeterView): number =>
  slots.filter(({ host, state }) =>
    state === 'sent' || state === 'stored'
      ? hosts.some((each) => each.id === host && isNodeReachable(each))
      : state === 'acked',
  ).length;

export function groupQuorumStatus(
  view: ClusterView,
  group: GroupView,
  write: WriteLifecycle | null,
): GroupQuorumStatus {
  const { healthy: reachable, copies, writesOk, meter } = group;
  const minAcks = meter?.needed ?? minQuorumSize(group.write);
  // Three acks are enough only if they come from the three full segments (SIGMOD'18 §4.2).
  const writeQuorum = view.volume.model === 'full-tail' ? 4 : minAcks;
  const isInFlight = write !== null && write.stages.length > 1 && write.stages.length < 4;
  const isWriteStalled =
    isInFlight && meter !== null && !meter.durable && countExpectedAcks(view, meter) < minAcks;
  const [readQuorum, readsOk] = [minQuorumSize(group.read), canGroupServeReads(view, group)];
  return { reachable, copies, writeQuorum, readQuorum, readsOk, writesOk, isWriteStalled };
}
