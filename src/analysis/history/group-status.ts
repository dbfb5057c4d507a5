import type { ClusterView, GroupView, QuorumMeterView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import { canGroupServeReads } from '../../status/components/segment-lag.ts';
import type { WriteLifecycle } from './write-lifecycle.ts';

/** How a protection group stands, as far as a write to it is concerned. */
export interface GroupQuorumStatus {
  /** Copies that could answer now, and those that count. */
  readonly reachable: number;
  readonly copies: number;
  readonly writeQuorum: number;
  /** So many have to tell a new writer what is safe. */
  readonly readQuorum: number;
  /** One of them has all that is safe: it makes any page. */
  readonly readsOk: boolean;
  readonly writesOk: boolean;
  /** The newest write stands still: too few copies have it, or will have it by themselves. */
  readonly isWriteStalled: boolean;
}

/** Copies that have answered, have the write, or are about to have it. */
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
  const writeQuorum = meter?.needed ?? minQuorumSize(group.write);
  const isInFlight = write !== null && write.stages.length > 1 && write.stages.length < 4;
  const isWriteStalled =
    isInFlight && meter !== null && !meter.durable && countExpectedAcks(view, meter) < writeQuorum;
  const readQuorum = minQuorumSize(group.read);
  return {
    reachable,
    copies,
    writeQuorum,
    readQuorum,
    readsOk: canGroupServeReads(view, group),
    writesOk,
    isWriteStalled,
  };
}
