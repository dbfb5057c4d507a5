import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { WriteHop } from '../../sim/mysql/notes.ts';
import type { TimeRange } from '../events/period.ts';
import type { AckedCommit } from '../writes/acked-commits.ts';
import { countQuorumAcks } from '../writes/commit-timing.ts';
import type { MysqlCommit } from './mysql-commits.ts';

const MYSQL_LOGS = { redo: 'redo log', metadata: 'metadata', binlog: 'binlog' } as const;
export type MysqlLog = (typeof MYSQL_LOGS)[keyof typeof MYSQL_LOGS];

/** One interval of a commit's latency. Times are relative to when the commit was queued. */
export interface CommitStep extends TimeRange {
  readonly id: string;
  /**
   * On Aurora, a round trip is `counted` toward the write quorum, completes the `quorum`, or is
   * `late`. On MySQL, a step is a `hop` or the standby's `ack`. A `wait` transfers nothing.
   */
  readonly kind: 'counted' | 'quorum' | 'late' | 'hop' | 'ack' | 'wait';
  /** The storage node of a round trip, or the destination of a hop. */
  readonly name: string;
  /** The log that a MySQL step writes. */
  readonly log?: MysqlLog;
  /** True if it leads to or from a disk that the reader has slowed down. */
  readonly isSlow?: boolean;
  readonly description: string;
}

/** The number of hops that write one of MySQL's logs, and the time that they take. */
interface LogShare {
  readonly hops: number;
  readonly tookUs: Micros;
}

export interface CommitPath {
  readonly steps: readonly CommitStep[];
  readonly waitedUs: Micros;
  /** The number of sequential messages on the critical path. */
  readonly hops: number;
  /** The slots of the segments whose acks formed the write quorum. Empty on MySQL. */
  readonly quorumSlots: readonly string[];
}

export interface MysqlCommitPath extends CommitPath {
  readonly logs: Readonly<Record<MysqlLog, LogShare>>;
}

const waitBetween = (fromUs: Micros, toUs: Micros, description: string): readonly CommitStep[] =>
  toUs > fromUs ? [{ id: description, kind: 'wait', name: '', fromUs, toUs, description }] : [];

/** Returns the parallel round trips of an Aurora commit that have ended by `nowUs`. */
export function auroraCommitPath(
  { queuedUs, quorumUs, waitedUs, acks, group }: AckedCommit,
  { groups }: ClusterView,
  nowUs = Number.POSITIVE_INFINITY,
): CommitPath {
  const quorumAfterUs = quorumUs === null ? waitedUs : quorumUs - queuedUs;
  const counted = countQuorumAcks({ acks, quorumUs: queuedUs + quorumAfterUs });
  const trips = acks.map(
    ({ segment, host, atUs, completesQuorum }, i): CommitStep => ({
      id: segment,
      kind: completesQuorum ? 'quorum' : i < counted ? 'counted' : 'late',
      fromUs: 0,
      toUs: atUs - queuedUs,
      name: host,
      description: `Aurora, redo records sent to ${host} and acknowledged (ack ${i + 1})`,
    }),
  );
  const segments = groups[group ?? -1]?.segments ?? [];
  const wait = 'Aurora, waiting for earlier records in other protection groups';
  return {
    steps: [
      ...trips.filter(({ toUs }) => queuedUs + toUs <= nowUs),
      ...waitBetween(quorumAfterUs, waitedUs, wait),
    ],
    waitedUs,
    hops: 2,
    quorumSlots: acks
      .slice(0, counted)
      .map(({ segment, member }) => segments.find(({ id }) => id === segment)?.slot ?? member),
  };
}

/** The hops of one mirrored write, in order. */
export const MIRROR_HOPS: Readonly<
  Record<WriteHop['step'], readonly [name: string, text: string]>
> = {
  volume: ['disk', 'sent to the EBS volume'],
  mirror: ['mirror', 'copied to the EBS mirror'],
  'to standby': ['standby', 'sent to the standby in the other AZ'],
  'standby volume': ['disk', 'sent to the standby’s EBS volume'],
  'standby mirror': ['mirror', 'copied to the standby’s EBS mirror'],
  ack: ['ack', 'acknowledged by the standby'],
};

/** Returns the hops of a mirrored MySQL commit, each of which starts when the previous one ends. */
export function mysqlCommitPath(commit: MysqlCommit): MysqlCommitPath {
  const { queuedUs, groupStartUs, path, waitedUs } = commit;
  const steps = path.flatMap(({ block, hops }) =>
    hops.map(({ step, fromUs, toUs }): CommitStep => {
      const [name, text] = MIRROR_HOPS[step];
      const log = MYSQL_LOGS[block];
      return {
        id: `${block} ${step}`,
        kind: step === 'ack' ? 'ack' : 'hop',
        fromUs: fromUs - queuedUs,
        toUs: toUs - queuedUs,
        name,
        log,
        description: `MySQL, ${log} ${text}`,
      };
    }),
  );
  const waitText = 'MySQL, waiting for the previous group commit';
  const wait = waitBetween(0, groupStartUs - queuedUs, waitText);
  const logs = {
    'redo log': logShare(steps, 'redo log'),
    metadata: logShare(steps, 'metadata'),
    binlog: logShare(steps, 'binlog'),
  };
  return { steps: [...wait, ...steps], waitedUs, hops: steps.length, quorumSlots: [], logs };
}

function logShare(steps: readonly CommitStep[], log: MysqlLog): LogShare {
  const hops = steps.filter((step) => step.log === log);
  return { hops: hops.length, tookUs: (hops.at(-1)?.toUs ?? 0) - (hops[0]?.fromUs ?? 0) };
}
