/** Finds the machines and messages of the transaction or page read that the Cluster view follows. */
import type { ClusterSource } from '../../analysis/cluster/options.ts';
import type { ClusterView, FlightView } from '../../sim/aurora/view/view.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { partsOf, type Subject } from '../../text/subject.ts';

/** A followed path is a subject without a label. */
const pathOf = (machines: readonly string[], flights: readonly FlightView[]): Subject => ({
  parts: [
    'client',
    'count',
    ...partsOf('machine', [
      ...machines,
      ...flights.flatMap(({ fromHost, toHost }) => [fromHost, toHost]),
    ]),
    ...partsOf('wire', machines),
    ...flights.map(({ id }) => `message:${id}` as const),
  ],
  label: '',
});

/** Returns the writer, the nodes of the groups that the transaction writes, and its messages. */
export function transactionPath({ view, write }: ClusterSource, txn: TxnId): Subject {
  const groupIds =
    write?.txn === txn
      ? write.groups.map(({ id }) => id)
      : (view.transactions.find((each) => each.txn === txn)?.groups ?? []);
  return pathOf(
    [
      ...view.instances.flatMap(({ id, role }) => (role === 'writer' ? id : [])),
      ...groupIds.flatMap((id) => view.groups[id]?.segments.map(({ host }) => host) ?? []),
    ],
    view.flights.filter(({ txns }) => txns.includes(txn)),
  );
}

/**
 * Returns the path of the pending page read if there is exactly one. Returns null while redo
 * records or acks are in flight, because writes take priority.
 */
export function soleReadPath({ instances, flights, rebuilds }: ClusterView): Subject | null {
  if (flights.some(({ kind }) => kind === 'redo' || kind === 'ack')) return null;
  const reads = instances.flatMap(({ id, pendingReads }) =>
    pendingReads.map(({ page }) => ({ instance: id, page })),
  );
  const [read] = reads;
  const isSame = ({ instance, page }: { instance: string; page: number | null }): boolean =>
    instance === read?.instance && page === read.page;
  if (!read || !reads.every(isSame)) return null;
  return pathOf(
    [read.instance, ...rebuilds.filter(isSame).map(({ host }) => host)],
    flights.filter(({ from, to, page }) => [from, to].some((id) => isSame({ instance: id, page }))),
  );
}
