import { type RecordState, recordState } from '../../../../sim/aurora/view/record-state.ts';
import type { ClusterView, GroupView, TransactionView } from '../../../../sim/aurora/view/view.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails } from './fact.ts';

export function clientDetails(view: ClusterView, id: string): EntityDetails | null {
  const client = view.clients.find((each) => each.id === id);
  if (!client) return null;
  return {
    kind: client.kind === 'console' ? 'Console session' : 'Application connection',
    name: client.id,
    location: '',
    description: '',
    statePath: client.chart,
    facts: [
      {
        label: 'Connected to',
        value: client.endpoint === view.endpoint.writer ? 'the writer' : client.endpoint,
      },
      { label: 'Queued requests', value: formatNumber(client.queued) },
    ],
    tables: [],
  };
}

/** Returns only a transaction's name and state. `TransactionTimeline` shows the rest. */
export function transactionDetails(view: ClusterView, txn: number): EntityDetails {
  const open = view.transactions.find((each) => each.txn === txn);
  return {
    kind: null,
    name: `Transaction ${txn}`,
    location: '',
    description: open ? describeOpenTransaction(open) : '',
    statePath: null,
    facts: [],
    tables: [],
  };
}

const describeOpenTransaction = ({ state, commitLsn }: TransactionView): string =>
  state === 'active'
    ? 'This transaction is active and has not requested a commit.'
    : `The commit is waiting for the VDL to reach ${formatLsn(commitLsn ?? 0)}.`;

export function recordDetails(view: ClusterView, lsn: number): EntityDetails {
  const group = findGroupOfRecord(view, lsn);
  return {
    kind: 'Redo record',
    name: `LSN ${lsn}`,
    location: group ? `PG ${group.id}` : '',
    description: '',
    statePath: null,
    facts: [
      // Segment views list only recent records, so the group of an older record is unknown here.
      // `RedoRecordOrigin` shows it instead.
      ...(group
        ? [{ label: 'Protection group', term: 'PG', value: `PG ${group.id}` } as const]
        : []),
      { label: 'Volume durable LSN (VDL)', term: 'VDL', value: formatLsn(view.volume.vdl) },
      { label: 'Volume complete LSN (VCL)', term: 'VCL', value: formatLsn(view.volume.vcl) },
    ],
    tables: group
      ? [
          {
            caption: 'Segments',
            columns: ['Slot', 'Node', 'Stored', 'Acked'],
            rows: group.segments.map((segment) => {
              const state = recordState(view, segment, lsn);
              return [segment.slot, segment.host, storedText(state), state.isAcked ? 'yes' : 'no'];
            }),
          },
        ]
      : [],
  };
}

/** Returns the protection group of a redo record, or undefined if the record is not recent. */
export const findGroupOfRecord = ({ groups }: ClusterView, lsn: number): GroupView | undefined =>
  groups.find(
    ({ segments, tail }) => tail === lsn || segments.some(({ recent }) => recent.includes(lsn)),
  );

export const findGroupOfPage = ({ groups }: ClusterView, page: number): GroupView | undefined =>
  groups.find(({ firstPage, lastPage }) => firstPage <= page && page <= lastPage);

function storedText({ isStored, isAnnulled, isBeyondGap }: RecordState): string {
  if (!isStored) return 'no';
  if (isAnnulled) return 'yes, but annulled';
  return isBeyondGap ? 'yes, after a gap' : 'yes';
}

export function pageDetails(view: ClusterView, page: number): EntityDetails {
  const group = findGroupOfPage(view, page);
  const caches = view.instances.flatMap(({ id, cache }) => {
    const entry = cache.find((each) => each.page === page);
    return entry ? [[id, formatLsn(entry.lsn), entry.durable ? 'yes' : 'no']] : [];
  });
  const stored = (group?.segments ?? []).flatMap(({ host, slot, pages }) => {
    const entry = pages.find((each) => each.page === page);
    return entry ? [[`${host} · ${slot}`, formatLsn(entry.lsn), formatNumber(entry.chain)]] : [];
  });
  return {
    kind: null,
    name: `Page ${page}`,
    location: group ? `PG ${group.id}` : '',
    description: group ? '' : 'This page is not part of the volume.',
    statePath: null,
    facts: [
      {
        label: 'Instances caching this page',
        term: 'buffer cache',
        value: formatNumber(caches.length),
      },
    ],
    tables: [
      { caption: 'Cached versions', columns: ['Instance', 'Page LSN', 'Durable'], rows: caches },
      {
        caption: 'Materialized versions',
        columns: ['Segment', 'Page LSN', 'Pending redo'],
        rows: stored,
      },
    ],
  };
}
