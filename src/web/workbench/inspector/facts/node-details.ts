import { findSegments, segmentStatusText } from '../../../../app/selectors/segments.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import { capacityOfSize } from '../../../../sim/aurora/settings/instance-size.ts';
import type { ClusterView, InstanceView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import type { RecoveryPhase } from '../../../../sim/aurora/volume/control-views.ts';
import { INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import { countIssuedLsns } from '../../../../status/components/issued-lsns.ts';
import {
  findHostView,
  findInstanceView,
  isUp,
  nodeStatus,
} from '../../../../status/components/nodes.ts';
import { nodeStatusWithSegments } from '../../../../status/components/segments.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails, InspectorFact } from './fact.ts';

export function storageNodeDetails(view: ClusterView, id: string): EntityDetails | null {
  const host = findHostView(view, id);
  if (!host) return null;
  const segments = findSegments(view, host.segments);
  return {
    kind: 'Storage node',
    name: host.id,
    location: `AZ ${host.az}, ${groupsText(segments)}`,
    status: nodeStatusWithSegments(view, host),
    description: '',
    statePath: host.chart,
    facts: [
      { label: 'Disk queue depth', value: formatNumber(host.diskQueue) },
      { label: 'Disk', value: host.slow ? '10× slower' : 'normal' },
      { label: 'Network', value: host.isolated ? 'partitioned' : 'connected' },
      {
        label: 'Next incoming message',
        value: host.dropNext ? 'will be dropped' : 'will be delivered',
      },
      ...(host.cutFrom.length > 0
        ? [{ label: 'Cannot reach', value: host.cutFrom.join(', ') }]
        : []),
    ],
    tables: [
      {
        caption: 'Segments on this node',
        columns: ['Segment', 'SCL', 'Gaps', 'State'],
        rows: segments.map((segment) => [
          `PG ${segment.group} · ${segment.slot}`,
          formatLsn(segment.scl),
          segment.ahead.length > 0 ? formatNumber(segment.ahead.length) : 'none',
          segmentStatusText(view, segment),
        ]),
      },
    ],
  };
}

const groupsText = ([first, ...more]: readonly SegmentView[]): string => {
  if (!first) return 'no segments';
  return more.length === 0 ? `PG ${first.group}` : formatCount(more.length + 1, 'segment');
};

const ROLE_LABELS: Readonly<Record<InstanceView['role'], string>> = {
  writer: 'Writer',
  zombie: 'Old writer',
  replica: 'Read replica',
};

export function instanceDetails(view: ClusterView, id: string): EntityDetails | null {
  const instance = findInstanceView(view, id);
  if (!instance) return null;
  // Show an instance that is restarting for a patch as the writer, not as a replica, even though it
  // does not have the volume open while it claims its next epoch.
  const role = instance.patching ? 'writer' : instance.role;
  const writer = role !== 'replica';
  const isFirstWriter = role === 'writer' && id === INITIAL_WRITER_ID;
  return {
    kind: isFirstWriter ? null : ROLE_LABELS[role],
    name: isFirstWriter ? 'Writer' : id,
    location: `AZ ${instance.az}${instance.size ? `, tier ${instance.tier}, ${instance.size}` : ''}`,
    status: nodeStatus(instance),
    description: describeInstance(instance),
    statePath: instance.chart,
    facts: [
      ...deploymentFacts(instance),
      ...recoveryFacts(instance),
      ...(writer ? writerFacts(view, instance) : replicaFacts(instance)),
    ],
    tables: [
      ...recoveryRepliesTable(instance),
      cacheTable(instance),
      ...(role === 'writer' ? [driverTable(view)] : []),
      ...waitingCommitsTable(instance),
      ...sessionsTable(instance),
    ],
  };
}

function describeInstance(instance: InstanceView): string {
  const { name } = nodeStatus(instance);
  const { refusedBy, recovery, stalled } = instance;
  if (instance.role === 'zombie')
    return 'This writer has been replaced but is still running. Storage nodes that have the new epoch reject its writes.';
  if (name === 'fenced')
    return `This instance is fenced by ${refusedBy === null ? 'a newer epoch' : `epoch ${refusedBy}`}. It cannot commit, and its reads may be stale.`;
  if (name === 'attaching')
    return 'This replica is attaching to the volume and learning the current VDL.';
  if (recovery) return RECOVERY_PHASE_TEXT[recovery.phase];
  return (isUp(instance) && stalled) || '';
}

const RECOVERY_PHASE_TEXT: Readonly<Record<RecoveryPhase, string>> = {
  claiming:
    'The writer is requesting a new volume epoch from the control plane, which fences older writers.',
  polling:
    'To find the end of the log, the writer is collecting SCLs from a read quorum of each protection group.',
  truncating:
    'The writer is recording the truncated LSN range on a write quorum of each protection group.',
  completing: 'Segments are copying under-replicated redo records until a write quorum has them.',
  opening:
    'The writer is opening the volume. Uncommitted transactions are rolled back in the background.',
};

function deploymentFacts({ size, tier }: InstanceView): readonly InspectorFact[] {
  if (size === undefined) return [];
  return [
    {
      label: 'Instance class',
      value: `db.${size}, ${formatCount(capacityOfSize(size).vcpus, 'vCPU')}`,
    },
    { label: 'Promotion tier', term: 'tier', value: String(tier) },
  ];
}

function recoveryFacts({ recovery }: InstanceView): readonly InspectorFact[] {
  if (!recovery) return [];
  const { epoch, vcl, vdl, range } = recovery;
  const formatOptionalLsn = (lsn: number | null): string =>
    lsn === null ? 'not known yet' : formatLsn(lsn);
  return [
    { label: 'Recovery epoch', term: 'recovery', value: formatNumber(epoch) },
    { label: 'Recovered VCL', term: 'VCL', value: formatOptionalLsn(vcl) },
    { label: 'Recovered VDL', term: 'VDL', value: formatOptionalLsn(vdl) },
    ...(range
      ? [
          {
            label: 'LSNs to truncate',
            term: 'truncated' as const,
            value: `(${range.above}, ${range.upTo}]`,
          },
        ]
      : []),
  ];
}

const recoveryRepliesTable = ({ recovery }: InstanceView) =>
  recovery
    ? [
        {
          caption: 'Replies from segments',
          columns: ['PG', 'Replies', 'Needed', 'Quorum met'],
          rows: recovery.groups.map(({ id, answered, needed, complete }) => [
            String(id),
            String(answered.length),
            String(needed),
            complete ? 'yes' : 'not yet',
          ]),
        },
      ]
    : [];

/**
 * Returns a table of the storage nodes that the writer sends redo records to, by page range. No
 * other nodes receive those records.
 */
const driverTable = ({ groups }: ClusterView) => ({
  caption: 'Where the storage driver sends redo records',
  columns: ['Pages', 'Group', 'Storage nodes'],
  rows: groups.map(({ id, firstPage, lastPage, segments }) => [
    `${firstPage}–${lastPage}`,
    `PG ${id}`,
    segments.map(({ host }) => host).join(' '),
  ]),
});

function writerFacts(view: ClusterView, instance: InstanceView): readonly InspectorFact[] {
  const { volume } = view;
  return [
    { label: 'Next LSN', term: 'LSN', value: String(volume.allocated + 1) },
    { label: 'Volume durable LSN (VDL)', term: 'VDL', value: formatLsn(volume.vdl) },
    { label: 'Volume complete LSN (VCL)', term: 'VCL', value: formatLsn(volume.vcl) },
    {
      label: 'Records not yet durable',
      value: formatNumber(countIssuedLsns(volume.ranges, volume.vdl, volume.allocated)),
    },
    {
      label: 'LSN allocation limit',
      term: 'LAL',
      value: formatLsn(volume.allocationLimit),
    },
    { label: 'Volume epoch', term: 'epoch', value: formatNumber(instance.epoch) },
    ...(instance.undoLeft > 0
      ? [
          {
            label: 'Transactions to roll back',
            term: 'undo' as const,
            value: formatNumber(instance.undoLeft),
          },
        ]
      : []),
    { label: 'Min read point (PGMRPL)', term: 'PGMRPL', value: formatLsn(volume.pgmrpl) },
    ...(instance.undoOverflow
      ? [
          {
            label: 'Undo overflow entries',
            value: formatNumber(instance.undoOverflow.entries),
          },
        ]
      : []),
    ...volume.ranges.map(({ epoch, above, upTo }) => ({
      label: `LSNs truncated in epoch ${epoch}`,
      term: 'truncated' as const,
      value: `(${above}, ${upTo}]`,
    })),
    { label: 'Buffer cache', term: 'buffer cache', value: cacheText(instance) },
  ];
}

function replicaFacts(instance: InstanceView): readonly InspectorFact[] {
  return [
    { label: 'Read point LSN', term: 'read point', value: formatLsn(instance.readPoint) },
    { label: 'Oldest read view LSN', value: formatLsn(instance.oldestReadView) },
    { label: 'Highest LSN received', value: formatLsn(instance.highestReceived) },
    { label: 'Replica lag', term: 'replica lag', value: formatShortDuration(instance.lagUs) },
    ...statusFacts(instance.status),
    { label: 'Records applied to cache', value: formatNumber(instance.applied) },
    { label: 'Records skipped (page not cached)', value: formatNumber(instance.skipped) },
    { label: 'Buffer cache', term: 'buffer cache', value: cacheText(instance) },
    { label: 'Cache hit rate', value: hitRateText(instance) },
  ];
}

/** Returns the additional replica facts that Aurora's own status function reports. */
function statusFacts(status: InstanceView['status']): readonly InspectorFact[] {
  if (status === null) return [];
  return [
    { label: 'Last VDL received', term: 'VDL', value: formatLsn(status.durableLsn) },
    { label: 'Replay latency', value: formatShortDuration(status.replayUs) },
    {
      label: 'Redo stream rate',
      term: 'log stream',
      value: `${formatNumber(status.streamKibPerSecond)} KiB/s`,
    },
    { label: 'Pending page reads', value: formatNumber(status.pendingReads) },
    { label: 'Active transactions', value: formatNumber(status.activeTransactions) },
  ];
}

const cacheText = ({ cache, cacheCapacity }: InstanceView): string =>
  `${formatNumber(cache.length)} of ${formatCount(cacheCapacity, 'page')}`;

function hitRateText({ hits, misses }: InstanceView): string {
  const all = hits + misses;
  return all === 0
    ? 'no reads yet'
    : `${Math.round((100 * hits) / all)}% of ${formatCount(all, 'read')}`;
}

const cacheTable = (instance: InstanceView) => ({
  caption: 'Cached pages, most recently used first',
  columns: ['Page', 'PG', 'Page LSN', 'Evictable'],
  rows: instance.cache
    .slice(0, 12)
    .map(({ page, group, lsn, durable }) => [
      String(page),
      String(group),
      formatLsn(lsn),
      durable ? 'yes' : 'not yet durable',
    ]),
});

const waitingCommitsTable = ({ waitingCommits }: InstanceView) =>
  waitingCommits.length === 0
    ? []
    : [
        {
          caption: 'Commits waiting',
          columns: ['Transaction', 'Commit LSN'],
          rows: waitingCommits.map(({ txn, lsn }) => [String(txn), formatLsn(lsn)]),
        },
      ];

const sessionsTable = ({ sessions: open }: InstanceView) =>
  open.length === 0
    ? []
    : [
        {
          caption: 'Sessions',
          columns: ['Session', 'State', 'Transaction'],
          rows: open.map(({ session, state, txn }) => [
            String(session),
            state,
            txn === null ? '–' : String(txn),
          ]),
        },
      ];
