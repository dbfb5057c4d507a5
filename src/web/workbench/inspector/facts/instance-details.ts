import { type AccountAt, formatLag } from '../../../../analysis/metrics/moment.ts';
import { readLags } from '../../../../analysis/metrics/replica-lag.ts';
import { capacityOfSize } from '../../../../sim/aurora/settings/instance-size.ts';
import type { ClusterView, InstanceView } from '../../../../sim/aurora/view/view.ts';
import type { RecoveryPhase, RecoveryView } from '../../../../sim/aurora/volume/control-views.ts';
import { INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import { countIssuedLsns } from '../../../../status/components/issued-lsns.ts';
import { findInstanceView, isUp, nodeStatus } from '../../../../status/components/nodes.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails, InspectorFact, OptionalFact } from './fact.ts';
import { countFact, fact, lsnFact } from './fact.ts';
import { durableLsnFact, latestLsnFact, truncationFact } from './volume-facts.ts';

const ROLE_LABELS: Readonly<Record<InstanceView['role'], string>> = {
  writer: 'Writer',
  zombie: 'Old writer',
  replica: 'Read replica',
};

export function instanceDetails(
  view: ClusterView,
  id: string,
  at: AccountAt | null,
): EntityDetails | null {
  const instance = findInstanceView(view, id);
  if (!instance) return null;
  // Show an instance that is restarting for a patch as the writer, not as a replica, even though it
  // does not have the volume open while it claims its next epoch.
  const role = instance.patching ? 'writer' : instance.role;
  const { recovery, waitingCommits, sessions } = instance;
  const isFirstWriter = role === 'writer' && id === INITIAL_WRITER_ID;
  return {
    kind: isFirstWriter ? undefined : ROLE_LABELS[role],
    name: isFirstWriter ? 'Writer' : id,
    location: `AZ ${instance.az}${instance.size ? `, tier ${instance.tier}, ${instance.size}` : ''}`,
    status: nodeStatus(instance),
    description: describeInstance(instance),
    keyFacts: recovery ? recoveryKeyFacts(recovery) : instanceKeyFacts(view, instance, at),
    facts: [
      ...deploymentFacts(instance),
      ...recoveryFacts(instance),
      readShareFact(instance),
      ...(role === 'replica' ? replicaFacts(instance) : writerFacts(view, instance)),
    ],
    tables: [
      recovery && recoveryRepliesTable(recovery),
      cacheTable(instance),
      role === 'writer' && driverTable(view),
      waitingCommits.length > 0 && waitingCommitsTable(instance),
      sessions.length > 0 && sessionsTable(instance),
    ],
  };
}

function instanceKeyFacts(
  view: ClusterView,
  instance: InstanceView,
  at: AccountAt | null,
): readonly InspectorFact[] {
  const { id, role, readPoint, waitingCommits } = instance;
  const lag = at && readLags(at.account, at.us).find((each) => each.id === id);
  if (role === 'replica')
    return [
      fact('Replica lag', lag ? formatLag(lag) : '–', 'replica lag'),
      lsnFact('Read point LSN', readPoint, 'read point'),
      cachedPagesFact(instance),
    ];
  return [
    durableLsnFact(view),
    latestLsnFact(view),
    countFact('Commits waiting', waitingCommits.length, 'commit queue'),
    cachedPagesFact(instance),
  ];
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
  completing:
    'Storage nodes are copying under-replicated redo records until a write quorum has them.',
  opening:
    'The writer is opening the volume. Uncommitted transactions are rolled back in the background.',
};

/** Among many replicas, the picture has no space for this. */
const readShareFact = ({ readShare }: InstanceView): OptionalFact =>
  readShare &&
  fact(
    'Share of the workload’s reads',
    readShare.total > 0
      ? `${formatNumber(readShare.reads)} of ${formatNumber(readShare.total)}`
      : 'no reads yet',
  );

function deploymentFacts({ size, tier }: InstanceView): readonly InspectorFact[] {
  if (size === undefined) return [];
  return [
    fact('Instance class', `db.${size}, ${formatCount(capacityOfSize(size).vcpus, 'vCPU')}`),
    fact('Promotion tier', String(tier), 'tier'),
  ];
}

function recoveryKeyFacts({ epoch, groups, vcl }: RecoveryView): readonly InspectorFact[] {
  const replies = groups.map(({ answered, needed }) => `${answered.length} of ${needed}`);
  return [
    countFact('New epoch', epoch, 'epoch'),
    fact('Read quorum replies', replies.join(', ') || 'none yet', 'read quorum'),
    lsnFact('Complete LSN (VCL)', vcl ?? 0, 'VCL'),
  ];
}

function recoveryFacts({ recovery }: InstanceView): readonly OptionalFact[] {
  if (!recovery) return [];
  const { vdl, range } = recovery;
  return [
    fact('Recovered VDL', vdl === null ? 'not known yet' : formatLsn(vdl), 'VDL'),
    range && { ...truncationFact(range), label: 'LSNs to truncate' },
  ];
}

const recoveryRepliesTable = ({ groups }: RecoveryView) => ({
  caption: 'Replies from copies',
  columns: ['Group', 'Replies', 'Needed', 'Quorum met'],
  rows: groups.map(({ id, answered, needed, complete }) => [
    String(id),
    String(answered.length),
    String(needed),
    complete ? 'yes' : 'not yet',
  ]),
});

/** No other nodes receive a page's redo records. */
const driverTable = ({ groups }: ClusterView) => ({
  caption: 'Where the storage driver sends redo records',
  columns: ['Pages', 'Group', 'Storage nodes'],
  rows: groups.map(({ id, firstPage, lastPage, segments }) => [
    `${firstPage}–${lastPage}`,
    `Group ${id}`,
    segments.map(({ host }) => host).join(' '),
  ]),
});

function writerFacts({ volume }: ClusterView, instance: InstanceView): readonly OptionalFact[] {
  const { epoch, undoLeft, undoOverflow } = instance;
  return [
    fact('Next LSN', `${volume.allocated + 1}`, 'LSN'),
    lsnFact('Volume complete LSN (VCL)', volume.vcl, 'VCL'),
    countFact(
      'Records not yet durable',
      countIssuedLsns(volume.ranges, volume.vdl, volume.allocated),
    ),
    lsnFact('LSN allocation limit', volume.allocationLimit, 'LAL'),
    countFact('Volume epoch', epoch, 'epoch'),
    undoLeft > 0 && countFact('Transactions to roll back', undoLeft, 'undo'),
    lsnFact('Min read point (PGMRPL)', volume.pgmrpl, 'PGMRPL'),
    undoOverflow && countFact('Undo overflow entries', undoOverflow.entries),
    ...volume.ranges.map(truncationFact),
  ];
}

function replicaFacts(instance: InstanceView): readonly InspectorFact[] {
  return [
    lsnFact('Oldest read view LSN', instance.oldestReadView),
    lsnFact('Highest LSN received', instance.highestReceived),
    ...statusFacts(instance.status),
    countFact('Records applied to cache', instance.applied),
    countFact('Records skipped (page not cached)', instance.skipped),
    fact('Cache hit rate', hitRateText(instance)),
  ];
}

/** Returns the additional replica facts that Aurora's own status function reports. */
function statusFacts(status: InstanceView['status']): readonly InspectorFact[] {
  if (status === null) return [];
  return [
    lsnFact('Last VDL received', status.durableLsn, 'VDL'),
    fact('Replay latency', formatShortDuration(status.replayUs)),
    fact('Redo stream rate', `${formatNumber(status.streamKibPerSecond)} KiB/s`, 'log stream'),
    countFact('Pending page reads', status.pendingReads),
    countFact('Active transactions', status.activeTransactions),
  ];
}

const cachedPagesFact = ({ cache, cacheCapacity }: InstanceView): InspectorFact =>
  fact('Cached pages', `${cache.length} of ${cacheCapacity}`, 'buffer cache');

function hitRateText({ hits, misses }: InstanceView): string {
  const all = hits + misses;
  return all === 0
    ? 'no reads yet'
    : `${Math.round((100 * hits) / all)}% of ${formatCount(all, 'read')}`;
}

const cacheTable = (instance: InstanceView) => ({
  caption: 'Cached pages, most recently used first',
  columns: ['Page', 'Group', 'Page LSN', 'Evictable'],
  rows: instance.cache
    .slice(0, 12)
    .map(({ page, group, lsn, durable }) => [
      String(page),
      String(group),
      formatLsn(lsn),
      durable ? 'yes' : 'not yet durable',
    ]),
});

const waitingCommitsTable = ({ waitingCommits }: InstanceView) => ({
  caption: 'Commits waiting',
  columns: ['Transaction', 'Commit LSN'],
  rows: waitingCommits.map(({ txn, lsn }) => [String(txn), formatLsn(lsn)]),
});

const sessionsTable = ({ sessions }: InstanceView) => ({
  caption: 'Sessions',
  columns: ['Session', 'State', 'Transaction'],
  rows: sessions.map(({ session, state, txn }) => [
    String(session),
    state,
    txn === null ? '–' : String(txn),
  ]),
});
