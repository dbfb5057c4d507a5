import { findSegment, findSegments } from '../../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import {
  isRecordAnnulled,
  isRecordDurable,
  segmentsStoring,
} from '../../../../sim/aurora/view/record-state.ts';
import type { ClusterView, InstanceView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { DNS_ID } from '../../../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../../../sim/database/statements/connections.ts';
import { countIssuedLsns } from '../../../../status/components/issued-lsns.ts';
import { findHostView, findInstanceView, isUp } from '../../../../status/components/nodes.ts';
import { hostsInZone } from '../../../../status/components/zones.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import { applicationKeyFacts } from './application-details.ts';
import { findGroupOfRecord } from './data-details.ts';
import type { InspectorFact } from './fact.ts';
import { durableLsnFact, latestLsnFact } from './volume-facts.ts';

type KeyFacts = readonly InspectorFact[];

/**
 * Returns the few facts that the inspector always shows for an entity. The rest are in the Details
 * tab.
 */
export function entityKeyFacts(view: ClusterView, { kind, id }: EntityRef): KeyFacts {
  switch (kind) {
    case 'node':
      return nodeKeyFacts(view, id);
    case 'segment':
      return segmentKeyFacts([findSegment(view, id)].flatMap((segment) => segment ?? []));
    case 'instance':
      return instanceKeyFacts(view, findInstanceView(view, id));
    case 'group':
      return groupKeyFacts(view, Number(id));
    case 'zone':
      return zoneKeyFacts(view, id);
    case 'client':
      return view.application && id === APPLICATION_ID
        ? applicationKeyFacts(view.application)
        : clientKeyFacts(view, id);
    case 'service':
      return serviceKeyFacts(view, id);
    case 'page':
      return pageKeyFacts(view, Number(id));
    case 'record':
      return recordKeyFacts(view, Number(id));
    // A transaction shows its timeline instead.
    case 'transaction':
      return [];
  }
}

const formatSum = <T>(items: readonly T[], amount: (each: T) => number): string =>
  formatNumber(items.reduce((total, each) => total + amount(each), 0));

const segmentKeyFacts = (segments: readonly SegmentView[]): KeyFacts => [
  {
    label: 'Gaps in log',
    term: 'gap',
    value: segments.some(({ ahead }) => ahead.length > 0)
      ? formatSum(segments, ({ ahead }) => ahead.length)
      : 'none',
  },
  {
    label: 'Pages with pending redo',
    term: 'coalescing',
    value: formatSum(segments, ({ pages }) => pages.filter(({ chain }) => chain > 0).length),
  },
  {
    label: 'Redo records in log',
    term: 'redo record',
    value: formatSum(segments, ({ hotRecords }) => hotRecords),
  },
];

function nodeKeyFacts(view: ClusterView, id: string): KeyFacts {
  const host = findHostView(view, id);
  if (!host) return [];
  return [
    { label: 'Disk queue depth', value: formatNumber(host.diskQueue) },
    ...segmentKeyFacts(findSegments(view, host.segments)).slice(0, 2),
  ];
}

function instanceKeyFacts(view: ClusterView, instance: InstanceView | undefined): KeyFacts {
  if (!instance) return [];
  const { role, recovery, lagUs, readPoint, cache, cacheCapacity, waitingCommits } = instance;
  if (recovery)
    return [
      { label: 'New epoch', term: 'epoch', value: formatNumber(recovery.epoch) },
      {
        label: 'Read quorum replies',
        term: 'read quorum',
        value:
          recovery.groups.map((each) => `${each.answered.length} of ${each.needed}`).join(', ') ||
          'none yet',
      },
      { label: 'Complete LSN (VCL)', term: 'VCL', value: formatLsn(recovery.vcl ?? 0) },
    ];
  const pages: InspectorFact = {
    label: 'Cached pages',
    term: 'buffer cache',
    value: `${cache.length} of ${cacheCapacity}`,
  };
  return role === 'replica'
    ? [
        { label: 'Replica lag', term: 'replica lag', value: formatShortDuration(lagUs) },
        { label: 'Read point LSN', term: 'read point', value: formatLsn(readPoint) },
        pages,
      ]
    : [
        durableLsnFact(view),
        latestLsnFact(view),
        {
          label: 'Commits waiting',
          term: 'commit queue',
          value: formatNumber(waitingCommits.length),
        },
        pages,
      ];
}

function groupKeyFacts({ groups }: ClusterView, id: number): KeyFacts {
  const group = groups[id];
  if (!group) return [];
  return [
    { label: 'Complete LSN (PGCL)', term: 'PGCL', value: formatLsn(group.pgcl) },
    { label: 'Latest LSN', term: 'LSN', value: formatLsn(group.tail) },
  ];
}

function zoneKeyFacts(view: ClusterView, az: string): KeyFacts {
  const hosts = hostsInZone(view, az);
  const instances = view.instances.filter((each) => each.az === az);
  return [
    {
      label: 'Storage nodes up',
      term: 'node',
      value: `${hosts.filter(isUp).length} of ${hosts.length}`,
    },
    {
      label: 'Segments',
      term: 'segment',
      value: formatSum(hosts, ({ segments }) => segments.length),
    },
    { label: 'Instances', value: instances.map(({ id }) => id).join(', ') || 'none' },
  ];
}

function clientKeyFacts({ clients, timeUs, endpoint }: ClusterView, id: string): KeyFacts {
  const client = clients.find((each) => each.id === id);
  if (!client) return [];
  const { waitingSinceUs: sinceUs, queued } = client;
  return [
    {
      label: 'Connected to',
      value: client.endpoint === endpoint.writer ? 'the writer' : client.endpoint,
    },
    {
      label: 'Current wait',
      value: sinceUs === null ? 'none' : formatShortDuration(timeUs - sinceUs),
    },
    { label: 'Queued requests', value: formatNumber(queued) },
  ];
}

function serviceKeyFacts({ control, volume, store, restored }: ClusterView, id: string): KeyFacts {
  if (id === 'control')
    return [
      { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
      { label: 'Suspected failures', value: control.suspects.join(', ') || 'none' },
      { label: 'Failover', term: 'failover', value: control.failover?.phase ?? 'none' },
    ];
  if (id === 'S3' && store)
    return [
      { label: 'Backed up to LSN', term: 'backup', value: formatLsn(store.backedUpTo) },
      {
        label: 'Records not backed up',
        value: formatNumber(countIssuedLsns(volume.ranges, store.backedUpTo, volume.vdl)),
      },
    ];
  if (!restored || id === DNS_ID) return [];
  return [
    { label: 'Restore point', term: 'PITR', value: formatClockTime(restored.asOfUs) },
    { label: 'Progress', value: `${restored.percent}%` },
  ];
}

function pageKeyFacts({ instances, groups }: ClusterView, page: number): KeyFacts {
  const cached = instances.flatMap(({ id, cache }) =>
    cache.flatMap((each) => (each.page === page ? [{ id, lsn: each.lsn }] : [])),
  );
  const materialized = groups.flatMap(({ segments }) =>
    segments.filter(({ pages }) => pages.some((each) => each.page === page)),
  );
  const newest = Math.max(0, ...cached.map(({ lsn }) => lsn));
  return [
    {
      label: 'Cached on',
      term: 'buffer cache',
      value: cached.map(({ id }) => id).join(', ') || 'none',
    },
    { label: 'Page LSN', term: 'page version', value: formatLsn(newest) },
    {
      label: 'Materialized on',
      term: 'coalescing',
      value: materialized.map(({ host }) => host).join(' ') || 'none',
    },
  ];
}

function recordKeyFacts(view: ClusterView, lsn: number): KeyFacts {
  const group = findGroupOfRecord(view, lsn);
  const holders = group ? segmentsStoring(view, group, lsn).length : 0;
  const notDurable = isRecordAnnulled(view, lsn, group?.id) ? 'no, annulled' : 'not yet';
  return [
    {
      label: 'Durable',
      term: 'VDL',
      value: isRecordDurable(view, lsn, group?.id) ? 'yes' : notDurable,
    },
    ...(group ? [{ label: 'Segments that have it', value: `${holders} of ${group.copies}` }] : []),
  ];
}
