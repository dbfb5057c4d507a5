import type { ClusterView, GroupView, QuorumMeterView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { servesReads } from '../../status/components/behind.ts';
import { isNodeReachable } from '../../status/components/machines.ts';
import type { WriteLifecycle } from './write-tale.ts';

/** How a protection group stands, as far as a write to it is concerned. */
export interface GroupQuorumStatus {
  /** Copies that could answer now, and those that count. */
  readonly left: number;
  readonly copies: number;
  readonly needed: number;
  /** So many have to tell a new writer what is safe. */
  readonly toOpen: number;
  /** One of them has all that is safe: it makes any page. */
  readonly readsOk: boolean;
  readonly writesOk: boolean;
  /** The newest write stands still: too few copies have it, or will have it by themselves. */
  readonly waits: boolean;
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
  const { healthy: left, copies, writesOk, meter } = group;
  const needed = meter?.needed ?? minQuorumSize(group.write);
  const isInFlight = write !== null && write.passed.length > 1 && write.passed.length < 4;
  const waits =
    isInFlight && meter !== null && !meter.durable && countExpectedAcks(view, meter) < needed;
  const toOpen = minQuorumSize(group.read);
  return { left, copies, needed, toOpen, readsOk: servesReads(view, group), writesOk, waits };
}
