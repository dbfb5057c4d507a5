import type { EntityRef } from '../../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/amount-words.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import type { ClusterView, InstanceView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { findHostView, findInstanceView, isUp } from '../../../../status/components/machines.ts';
import { hostsInZone } from '../../../../status/components/zones.ts';
import { formatNumber } from '../../../../text/format.ts';
import { segmentOf, segmentsOf } from '../../actions/segments.ts';
import { lsnText } from '../../kit/format.ts';
import type { Fact } from './fact.ts';
import { newestChange, safeUpTo } from './facts-of-volume.ts';

type Glance = readonly Fact[];

/** The few facts that are wanted first; all others are one press further. */
export function atAGlance(view: ClusterView, { kind, id }: EntityRef): Glance {
  switch (kind) {
    case 'node':
      return ofNode(view, id);
    case 'segment':
      return segmentKeyFacts([segmentOf(view, id)].flatMap((segment) => segment ?? []));
    case 'instance':
      return ofInstance(view, findInstanceView(view, id));
    case 'group':
      return ofGroup(view, Number(id));
    case 'zone':
      return ofZone(view, id);
    case 'client':
      return ofClient(view, id);
    case 'service':
      return ofService(view, id);
    case 'page':
      return ofPage(view, Number(id));
    case 'record':
      return ofRecord(view, Number(id));
    // What became of it says it all.
    case 'transaction':
      return [];
  }
}

const sum = <T>(of: readonly T[], amount: (each: T) => number): string =>
  formatNumber(of.reduce((total, each) => total + amount(each), 0));

const segmentKeyFacts = (segments: readonly SegmentView[]): Glance => [
  {
    label: 'Gaps in log',
    term: 'gap',
    value: segments.some(({ ahead }) => ahead.length > 0)
      ? sum(segments, ({ ahead }) => ahead.length)
      : 'none',
  },
  {
    label: 'Pages with pending redo',
    term: 'coalescing',
    value: sum(segments, ({ pages }) => pages.filter(({ chain }) => chain > 0).length),
  },
  {
    label: 'Redo records in log',
    term: 'redo record',
    value: sum(segments, ({ hotRecords }) => hotRecords),
  },
];

function ofNode(view: ClusterView, id: string): Glance {
  const host = findHostView(view, id);
  if (!host) return [];
  return [
    { label: 'Disk queue depth', value: formatNumber(host.diskQueue) },
    ...segmentKeyFacts(segmentsOf(view, host.segments)).slice(0, 2),
  ];
}

function ofInstance(view: ClusterView, instance: InstanceView | undefined): Glance {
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
      { label: 'Complete LSN (VCL)', term: 'VCL', value: lsnText(recovery.vcl ?? 0) },
    ];
  const pages: Fact = {
    label: 'Cached pages',
    term: 'buffer cache',
    value: `${cache.length} of ${cacheCapacity}`,
  };
  return role === 'replica'
    ? [
        { label: 'Replica lag', term: 'replica lag', value: formatShortDuration(lagUs) },
        { label: 'Read point LSN', term: 'read point', value: lsnText(readPoint) },
        pages,
      ]
    : [
        safeUpTo(view),
        newestChange(view),
        {
          label: 'Commits waiting',
          term: 'commit queue',
          value: formatNumber(waitingCommits.length),
        },
        pages,
      ];
}

function ofGroup({ groups }: ClusterView, id: number): Glance {
  const group = groups[id];
  if (!group) return [];
  return [
    { label: 'Complete LSN (PGCL)', term: 'PGCL', value: lsnText(group.pgcl) },
    { label: 'Latest LSN', term: 'LSN', value: lsnText(group.tail) },
  ];
}

function ofZone(view: ClusterView, az: string): Glance {
  const hosts = hostsInZone(view, az);
  const instances = view.instances.filter((each) => each.az === az);
  return [
    {
      label: 'Storage nodes up',
      term: 'node',
      value: `${hosts.filter(isUp).length} of ${hosts.length}`,
    },
    { label: 'Segments', term: 'segment', value: sum(hosts, ({ segments }) => segments.length) },
    { label: 'Instances', value: instances.map(({ id }) => id).join(', ') || 'none' },
  ];
}

function ofClient({ clients, timeUs, endpoint }: ClusterView, id: string): Glance {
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

function ofService({ control, volume, store, restored }: ClusterView, id: string): Glance {
  if (id === 'control')
    return [
      { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
      { label: 'Suspected failures', value: control.suspects.join(', ') || 'none' },
      { label: 'Failover', term: 'failover', value: control.failover?.phase ?? 'none' },
    ];
  if (id === 'S3' && store)
    return [
      { label: 'Backed up to LSN', term: 'backup', value: lsnText(store.backedUpTo) },
      { label: 'Records not backed up', value: formatNumber(store.behind) },
    ];
  if (!restored) return [];
  return [
    { label: 'Restore point', term: 'PITR', value: formatClockTime(restored.asOfUs) },
    { label: 'Progress', value: `${restored.percent}%` },
  ];
}

function ofPage({ instances, groups }: ClusterView, page: number): Glance {
  const cached = instances.flatMap(({ id, cache }) =>
    cache.flatMap((each) => (each.page === page ? [{ id, lsn: each.lsn }] : [])),
  );
  const built = groups.flatMap(({ segments }) =>
    segments.filter(({ pages }) => pages.some((each) => each.page === page)),
  );
  const newest = Math.max(0, ...cached.map(({ lsn }) => lsn));
  return [
    {
      label: 'Cached on',
      term: 'buffer cache',
      value: cached.map(({ id }) => id).join(', ') || 'none',
    },
    { label: 'Page LSN', term: 'page version', value: lsnText(newest) },
    {
      label: 'Materialized on',
      term: 'coalescing',
      value: built.map(({ host }) => host).join(' ') || 'none',
    },
  ];
}

function ofRecord({ groups, volume }: ClusterView, lsn: number): Glance {
  const group = groups.find(
    ({ segments, tail }) => tail === lsn || segments.some(({ recent }) => recent.includes(lsn)),
  );
  const holders = group?.segments.filter(({ scl }) => scl >= lsn).length ?? 0;
  return [
    { label: 'Durable', term: 'VDL', value: volume.vdl >= lsn ? 'yes' : 'not yet' },
    ...(group ? [{ label: 'Segments that have it', value: `${holders} of ${group.copies}` }] : []),
  ];
}
