import { groupOfPage } from '../../../../analysis/requests/row/latest-page.ts';
import {
  isRecordAnnulled,
  isRecordDurable,
  type RecordState,
  recordState,
  segmentsStoring,
} from '../../../../sim/aurora/view/record-state.ts';
import type { ClusterView, GroupView } from '../../../../sim/aurora/view/view.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails } from './fact.ts';
import { countFact, fact, lsnFact } from './fact.ts';
import { consistencyPointFacts } from './volume-facts.ts';

export function clientDetails(view: ClusterView, id: string): EntityDetails | null {
  const client = view.clients.find((each) => each.id === id);
  if (!client) return null;
  const waitUs = client.waitingSinceUs === null ? null : view.timeUs - client.waitingSinceUs;
  return {
    kind: client.kind === 'console' ? 'Console session' : 'Application connection',
    name: client.id,
    keyFacts: [
      fact(
        'Connected to',
        client.endpoint === view.endpoint.writer ? 'the writer' : client.endpoint,
      ),
      fact('Current wait', waitUs === null ? 'none' : formatShortDuration(waitUs)),
      countFact('Queued requests', client.queued),
    ],
  };
}

export function recordDetails(view: ClusterView, lsn: number): EntityDetails {
  // Segment views list only recent records, so the group of an older record is unknown here.
  // `RedoRecordOrigin` shows it instead.
  const group = view.groups.find(
    ({ segments, tail }) => tail === lsn || segments.some(({ recent }) => recent.includes(lsn)),
  );
  const holders = group && `${segmentsStoring(view, group, lsn).length} of ${group.copies}`;
  const notDurable = isRecordAnnulled(view, lsn, group?.id) ? 'no, annulled' : 'not yet';
  const isDurable = isRecordDurable(view, lsn, group?.id);
  return {
    kind: 'Redo record',
    name: `LSN ${lsn}`,
    location: group ? `group ${group.id}` : '',
    keyFacts: [
      fact('Durable', isDurable ? 'yes' : notDurable, 'VDL'),
      ...(holders ? [fact('Copies that have it', holders)] : []),
    ],
    facts: consistencyPointFacts(view),
    tables: group ? [recordTable(view, group, lsn)] : [],
  };
}

const recordTable = (view: ClusterView, { segments }: GroupView, lsn: number) => ({
  caption: 'Copies',
  columns: ['Slot', 'Node', 'Stored', 'Acked'],
  rows: segments.map((segment) => {
    const state = recordState(view, segment, lsn);
    return [segment.slot, segment.host, storedText(state), state.isAcked ? 'yes' : 'no'];
  }),
});

function storedText({ isStored, isAnnulled, isBeyondGap }: RecordState): string {
  if (!isStored) return 'no';
  if (isAnnulled) return 'yes, but annulled';
  return isBeyondGap ? 'yes, after a gap' : 'yes';
}

export function pageDetails(view: ClusterView, page: number): EntityDetails {
  const group = groupOfPage({ view }, page);
  const cached = view.instances.flatMap(({ id, cache }) =>
    cache.filter((each) => each.page === page).map((each) => ({ ...each, id })),
  );
  const stored = (group?.segments ?? []).flatMap(({ host, slot, pages }) =>
    pages.filter((each) => each.page === page).map((each) => ({ ...each, host, slot })),
  );
  const instances = cached.map(({ id }) => id).join(', ');
  const hosts = stored.map(({ host }) => host).join(' ');
  const newestLsn = Math.max(0, ...cached.map(({ lsn }) => lsn));
  return {
    name: `Page ${page}`,
    location: group ? `group ${group.id}` : '',
    description: group ? '' : 'This page is not part of the volume.',
    keyFacts: [
      fact('Cached on', instances || 'none', 'buffer cache'),
      lsnFact('Page LSN', newestLsn, 'page version'),
      fact('Materialized on', hosts || 'none', 'coalescing'),
    ],
    tables: [
      {
        caption: 'Cached versions',
        columns: ['Instance', 'Page LSN', 'Durable'],
        rows: cached.map(({ id, lsn, durable }) => [id, formatLsn(lsn), durable ? 'yes' : 'no']),
      },
      {
        caption: 'Materialized versions',
        columns: ['Copy', 'Page LSN', 'Pending redo'],
        rows: stored.map(({ host, slot, lsn, chain }) => [
          `${host} · ${slot}`,
          formatLsn(lsn),
          formatNumber(chain),
        ]),
      },
    ],
  };
}
