/**
 * Derives the data of the "six logs" picture: the end of each segment's log in one protection
 * group, and what crash recovery made of it. The result depends only on the position in the run.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type {
  ClusterView,
  GroupView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import type { TruncationRangeView } from '../../sim/aurora/volume/control-views.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import {
  isDownOrDestroyed,
  isNodeReachable,
  type NodeOrInstanceView,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { hasRunningInstance, hostsInZone } from '../../status/components/zones.ts';
import {
  liveAttempt,
  type RecoveryAttempt,
  type RecoveryHistory,
  readRecoveryHistory,
} from './recovery-history.ts';
import type {
  LogColumn,
  LogInstance,
  LogNode,
  RecordState,
  SixLogs,
} from './recovery-logs-types.ts';

export interface SixLogsSource {
  readonly view: ClusterView;
  readonly group: GroupView;
  eventsNewestFirst(): Iterable<AuroraEvent>;
  /** The write to highlight. Its records get columns even if they reached no segment. */
  readonly write?: { readonly records: readonly Lsn[]; readonly client: SixLogs['client'] };
}

const MAX_COLUMNS = 12;
/** The number of the new writer's records to show, so that they do not push the recovery out. */
const MAX_NEW_COLUMNS = 3;
/** A zone with fewer segments, as under the 2 of 3 rule, also shows its other nodes. */
const MIN_NODES_PER_ZONE = 2;

const isInRanges = (ranges: readonly TruncationRangeView[], lsn: Lsn): boolean =>
  ranges.some(({ above, upTo }) => lsn > above && lsn <= upTo);

/** Chooses the LSNs to show: the end of the old writer's log, and always the highlighted write. */
function chooseLsns(
  known: readonly Lsn[],
  write: readonly Lsn[],
  firstNewLsn: Lsn,
): readonly Lsn[] {
  const lsns = [...new Set([...known, ...write])].sort((a, b) => a - b);
  const oldCount = lsns.filter((lsn) => lsn < firstNewLsn).length;
  const writeEnd = lsns.indexOf(Math.max(...write)) + 1;
  const end = (writeEnd || oldCount) + MAX_NEW_COLUMNS;
  return lsns.slice(0, end).slice(-MAX_COLUMNS);
}

function deriveColumns(
  { view, group, write }: SixLogsSource,
  history: RecoveryHistory,
  attempt: RecoveryAttempt | null,
): readonly LogColumn[] {
  const records = history.records.filter((record) => record.group === group.id);
  // The log starts where the initial data ends, at an LSN that no event has issued.
  const firstLsn = records[0]?.prevSegmentLsn ?? Math.max(...group.segments.map(({ scl }) => scl));
  // The recovering instance computes its range just before the control plane records it.
  const pending = view.instances.flatMap(({ recovery }) => recovery?.range ?? []);
  const ranges = [...view.volume.ranges, ...pending];
  const issued = records.map(({ lsn }) => lsn);
  // A recovered writer's VDL starts at the end of the annulled range, where there is no record.
  const vdls = [(attempt?.oldWriter ?? history.writer).vdl, attempt?.points?.vdl];
  const rangeEnds = ranges
    .map(({ upTo }) => upTo)
    .filter((lsn) => vdls.includes(lsn) && !issued.includes(lsn));
  const lsns = chooseLsns(
    [firstLsn, ...issued, ...rangeEnds],
    write?.records ?? [],
    attempt?.opened?.next ?? Number.POSITIVE_INFINITY,
  );
  return lsns.map((lsn, i) => ({
    lsn,
    endsMtr: records.find((record) => record.lsn === lsn)?.cpl ?? true,
    isAnnulled: isInRanges(ranges, lsn) && !rangeEnds.includes(lsn),
    isInWrite: write?.records.includes(lsn) ?? false,
    followsJump: ranges.some(({ upTo }) => upTo <= lsn && upTo > (lsns[i - 1] ?? lsn)),
  }));
}

function recordState(
  { id, scl, ahead, ranges }: SegmentView,
  { lsn, isAnnulled }: LogColumn,
  { stored }: RecoveryHistory,
): RecordState {
  const covers = ({ first, last }: { first: Lsn; last: Lsn }) => lsn >= first && lsn <= last;
  // Once a segment has truncated a range, its SCL passes over it, so only the events show what it
  // held. A batch that spans a whole range holds none of that range's records.
  if (isInRanges(ranges, lsn)) {
    const wasStored = stored.some(
      (note) => note.segment === id && covers(note) && isInRanges(ranges, note.last),
    );
    return wasStored ? 'truncated' : 'missing';
  }
  if (lsn > scl && !ahead.some(covers)) return 'missing';
  if (isAnnulled) return 'annulled';
  return lsn <= scl ? 'stored' : 'beyond gap';
}

const componentOf = (node: NodeOrInstanceView) => ({
  id: node.id,
  status: isNodeReachable(node) ? null : nodeStatus(node).label,
  isDown: isDownOrDestroyed(node),
});

function instanceRole(
  { id, status, isNew }: InstanceView,
  writer: string,
  oldWriter: string,
): LogInstance['role'] {
  if (isNew) return 'new instance';
  // The view's `role` calls a replaced writer a replica before it has rejoined as one.
  if (status !== null) return 'read replica';
  if (id !== writer) return 'old writer';
  return id === oldWriter ? 'writer' : 'new writer';
}

function deriveInstance(
  view: ClusterView,
  instance: InstanceView,
  role: LogInstance['role'],
): LogInstance {
  const component = componentOf(instance);
  const isTarget = role === 'read replica' && view.control.failover?.target === instance.id;
  return {
    ...component,
    status: component.status ?? (isTarget ? 'being promoted' : null),
    role,
    epoch: role.endsWith('writer') ? (instance.recovery?.epoch ?? instance.epoch) : null,
  };
}

function deriveRecovery(group: GroupView, attempt: RecoveryAttempt | null): SixLogs['recovery'] {
  const replies = attempt?.replies.filter((reply) => reply.group === group.id) ?? [];
  return {
    replies: new Set(replies.map(({ segment }) => segment)).size,
    hasReadQuorum: replies.at(-1)?.hasReadQuorum ?? false,
    readQuorum: minQuorumSize(group.read),
    missingWriteQuorum:
      attempt?.points && !attempt.opened && !group.writesOk ? minQuorumSize(group.write) : null,
    vcl: attempt?.points?.vcl ?? null,
    vdl: attempt?.points?.vdl ?? null,
  };
}

export function deriveSixLogs(source: SixLogsSource): SixLogs {
  const { view, group, write } = source;
  const history = readRecoveryHistory(source.eventsNewestFirst());
  const attempt = liveAttempt(view, history);
  const columns = deriveColumns(source, history, attempt);
  const before = attempt?.oldWriter ?? history.writer;
  const oldWriter = before.id ?? view.instances[0]?.id ?? view.endpoint.writer;
  const writer = history.attempt?.instance ?? oldWriter;
  const replies = attempt?.replies.filter((reply) => reply.group === group.id) ?? [];
  const nodesIn = (az: string): readonly LogNode[] => {
    const nodes = hostsInZone(view, az).map((host): LogNode => {
      const segment = group.segments.find((each) => each.host === host.id);
      if (!segment) return { ...componentOf(host), segment: null };
      const { id, slot, scl } = segment;
      const records = columns.map((column) => recordState(segment, column, history));
      const order = replies.findIndex((reply) => reply.segment === id);
      const isLateReply = replies[order - 1]?.hasReadQuorum ?? false;
      return {
        ...componentOf(host),
        segment: { slot, scl, records, hasReplied: order >= 0, isLateReply },
      };
    });
    return nodes.length > MIN_NODES_PER_ZONE ? nodes.filter(({ segment }) => segment) : nodes;
  };
  return {
    columns,
    zones: view.zones.map(({ az, state }) => ({
      az,
      isDown: state === 'down' && !hasRunningInstance(view, az),
      nodes: nodesIn(az),
      instances: view.instances
        .filter((each) => each.az === az)
        .map((each) => deriveInstance(view, each, instanceRole(each, writer, oldWriter))),
    })),
    oldWriter,
    // Until the first write is durable, the VDL is where the initial data ends.
    vdlBeforeCrash: before.vdl ?? history.records[0]?.prevVolumeLsn ?? columns[0]?.lsn ?? null,
    recovery: deriveRecovery(group, attempt),
    client: write?.client ?? null,
  };
}
