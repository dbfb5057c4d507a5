/** The plain data of the picture of both databases, which `graphics/scene/compare/clusters` draws. */

import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { BlockKind } from '../../../sim/mysql/blocks.ts';
import type { Zone } from '../../../sim/mysql/topology.ts';
import type { ClusterModel, LagNote, MachineModel, Note, Wordings } from '../../cluster/model.ts';
import type { DiskValue, PageValue } from '../../cluster/value-model.ts';
import type { TimeRange } from '../../events/period.ts';
import type { Pile } from '../../failover/model.ts';
import type { RowValue } from '../../requests/row/row-value.ts';

export type Side = 'aurora' | 'mysql';

export interface MysqlMachine extends MachineModel {
  readonly names: Wordings;
  /** The Aurora machine that a click kills or restarts together with this one. */
  readonly counterpart: string | null;
  /** How far RDS has come with replacing it, or null if RDS does not. */
  readonly repair: 'planned' | 'under way' | 'done' | null;
}

export interface MysqlServer extends MysqlMachine {
  /** The followed row's page, or null if it is not in memory. */
  readonly page: PageValue | null;
}

export interface MysqlDisk extends MysqlMachine {
  /** The followed row's latest record in the redo log. A checkpoint removes it. */
  readonly record: { readonly value: RowValue; readonly isDurable: boolean } | null;
  readonly recordCount: number;
  /** Null if no row is followed. */
  readonly page: DiskValue | null;
}

export interface MysqlZone {
  readonly az: Zone;
  readonly action: ClickAction;
  readonly isDown: boolean;
  /** True if the primary has stopped writing to these disks. */
  readonly isStale: boolean;
  readonly isResyncing: boolean;
  readonly server: MysqlServer;
  readonly disks: readonly [volume: MysqlDisk, mirror: MysqlDisk];
}

/** A block on one hop of the chain, or the standby's ack for one. */
export interface MysqlFlight extends TimeRange {
  readonly id: number;
  readonly kind: BlockKind | 'ack';
  readonly from: string;
  readonly to: string;
  /** The followed row's value, if the block has the row. */
  readonly value?: RowValue | undefined;
}

/** The binlog's entries that the replica has received, but cannot show yet. */
export interface ReplicaQueue {
  readonly waiting: number;
  readonly appliers: number;
  readonly applying: number;
  /** The followed row's latest entry, and how many wait before it. `ahead` is null once an applier has it. */
  readonly marked: { readonly value: RowValue; readonly ahead: number | null } | null;
}

/** The read replica in zone C. */
export interface MysqlReplica extends Pick<MysqlZone, 'action' | 'isDown' | 'server' | 'disks'> {
  /** The size of the data, such as "10 GB". */
  readonly size: string;
  /** Set until its disks have all the data. `source` is null while no disk sends it. */
  readonly copy: {
    readonly share: number;
    readonly wordings: Wordings;
    readonly source: string | null;
  } | null;
  /** What it does before it opens. */
  readonly activity: Wordings | null;
  /** The instance whose binlog it follows, or will follow. Null while either of them is not running. */
  readonly source: string | null;
  readonly queue: ReplicaQueue;
  /** True if it is open, and cannot show a commit that the primary has confirmed. */
  readonly lacksCommits: boolean;
  readonly lag: LagNote | null;
  /** The binlog's messages to it, and its blocks to its disks. */
  readonly flights: readonly MysqlFlight[];
}

/** What MySQL has left to recover with. */
export interface MysqlRecovery {
  /** Only a current standby may take over. */
  readonly standby: 'current' | 'missed commits' | 'not resynced';
  /** True if a disk that is up holds every commit. */
  readonly hasCurrentCopy: boolean;
  /** The latest machine that RDS has replaced, of those that are still up. */
  readonly replaced: { readonly id: string; readonly atUs: Micros } | undefined;
}

/** The redo log on the disk that a recovery replays, or would replay. */
export interface MysqlBacklog {
  readonly disk: string;
  readonly pile: Pile;
  /** The largest pile to expect. It sets the scale, so that a larger log makes a larger pile. */
  readonly maxRecords: number;
  readonly wordings: Wordings;
}

export interface MysqlModel {
  readonly recovery: MysqlRecovery;
  readonly zones: readonly MysqlZone[];
  readonly replica: MysqlReplica | null;
  /** The zone of the instance that is, or last was, the primary. */
  readonly primaryAz: Zone;
  /** The hops that a block now takes, in order. */
  readonly chain: readonly (readonly [from: string, to: string])[];
  readonly flights: readonly MysqlFlight[];
  /** True if the primary accepts connections. Its writes may still be stopped. */
  readonly isOpen: boolean;
  readonly isStopped: boolean;
  /** In a race, this is the word's client. */
  readonly client: { readonly name: string; readonly state: 'idle' | 'waiting' | 'committed' };
  readonly hasRow: boolean;
  /** The number of redo records that the primary replayed before it opened, if it had to recover. */
  readonly replayed: number | null;
  /** The real log that one record stands for, unless the run's engine predates that. */
  readonly recordBytes: number | null;
  /** Set from the start of a burst before a crash, or from a crash, until a primary is open. */
  readonly backlog: MysqlBacklog | null;
}

export interface BarSpan extends TimeRange {
  readonly kind: 'redo' | 'binlog' | 'page' | 'wait';
  readonly wordings: Wordings;
}

/** What one write took on each database, on one time axis. */
export interface WriteBars {
  readonly title: string;
  readonly fromUs: Micros;
  readonly rows: Readonly<
    Record<Side, { readonly spans: readonly BarSpan[]; readonly committedUs: Micros | null }>
  >;
  /** True if the times are those of the run, so that the bars have a playhead. */
  readonly isRace: boolean;
}

/** What a real SELECT of the followed row returned on a replica. */
export interface ReplicaAnswer {
  /** Undefined if the replica could not answer. */
  readonly value: RowValue | undefined;
  /** True if its source had already committed a newer value. */
  readonly isStale: boolean;
}

export interface TwoClustersModel {
  readonly aurora: ClusterModel;
  readonly mysql: MysqlModel;
  readonly results: Readonly<Record<Side, Note>>;
  /** How Aurora writes under the run's quorum rule. */
  readonly auroraMethod: Wordings;
  /** Says that the latest action had no counterpart on MySQL. */
  readonly auroraOnly: Wordings | null;
  readonly bars: WriteBars | null;
  /** The lines that take the bars' place during and after a failover. */
  readonly caveat: readonly Wordings[] | null;
  readonly answers?: Partial<Record<Side, ReplicaAnswer>> | undefined;
  /** The raced word, which is marked in the queue of MySQL's replica. */
  readonly word?: string | undefined;
  /** Set if the caption is about the replicas. A phone then shows both replicas instead of one whole side. */
  readonly focus?: 'replicas' | undefined;
}
