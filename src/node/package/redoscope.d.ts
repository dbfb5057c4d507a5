/** Which events are wanted; a time alone, in microseconds, includes all of its events. */
export interface EventQuery {
  readonly from?: number | Position;
  readonly to?: number | Position;
  /** A type of message, of timer, or of what was reported. */
  readonly type?: string;
  /** Who sent it or received it. */
  readonly actor?: string;
  readonly limit?: number;
}

/**
 * A place in a run: after the n-th event of the microsecond `timeUs`. Several events can share one
 * microsecond, so a time alone does not name a moment.
 */
export interface Position {
  readonly timeUs: Micros;
  readonly n: number;
}

/** A moment or duration of simulated time: whole microseconds since the run began. */
type Micros = number;

/** One line of the story: what happened, why, by which rule, and where that is published. */
export interface Sentence {
  readonly sentence: string;
  readonly why: string;
  readonly rule: string;
  readonly source: string;
}

/** A run that is open, at some position. */
export interface Redoscope {
  /** What could not be taken as it was when the run was opened, one sentence each. */
  readonly remarks: readonly string[];
  /** Everything that decides what happens. */
  run(): Run;
  position(): Position;
  /** Goes to a time in microseconds, after all of its events, or to a position; either way. */
  seek(at: number | Position): void;
  /** To the next (1) or previous (-1) event, beat or commit. False when there is none, and nothing has changed. */
  step(grain: Grain, direction: 1 | -1): boolean;
  /** Does something to the cluster, here or at a place of its own, and says what in a sentence. */
  intervene(what: Act | Intervention): string;
  /** The whole cluster at the position. */
  state(): ClusterView;
  /** Events played so far, oldest first. */
  events(query?: EventQuery): Iterable<EventRow>;
  /** An event in words. */
  narrate(event: Pick<EventRow, 'count'>): readonly Sentence[];
  /** The first violation of each invariant up to the position: plays the run once more to find them. */
  violations(): readonly Violation[];
  /** 64 bits over all events up to the position; the same on every machine. */
  hash(): string;
  /** The link of this moment, from its "#" on: it goes behind the address of any Redoscope page. */
  url(): string;
}

/** Everything that decides what happens: same run, same events, on every machine. */
export interface Run {
  readonly scenario: Scenario;
  /** Unsigned 32-bit. */
  readonly seed: number;
  /** In order of position. */
  readonly interventions: readonly Intervention[];
}

/** Where a run starts from: a named preset, or a file's own configuration. */
interface Scenario {
  readonly id: string;
  readonly title: string;
  /** One sentence: what this scenario is for. */
  readonly says: string;
  readonly config: ClusterConfig;
  /** How long it plays when nobody says otherwise. */
  readonly lengthUs: number;
}

interface ClusterConfig {
  /** No setting: a run keeps the engine that it was made with. */
  readonly engine: EngineVersion;
  /** What the workload is made of: SQL through the whole database, or single bare records. */
  readonly source: 'sql' | 'records';
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly hostsPerZone: number;
  readonly replicas: number;
  readonly connections: number;
  /** Processors of each instance: 2 for an r3.large, up to 32 for an r3.8xlarge (SIGMOD'17 §6.1.1). */
  readonly vcpus: number;
  /** Changes of rows that one undo page remembers. */
  readonly undoEntries: number;
  readonly cachePages: number;
  /** Built pages each segment keeps. */
  readonly builtPages: number;
  /** LSN Allocation Limit: no LSN above VDL + this (SIGMOD'17 §4.2.1). */
  readonly allocationLimit: number;
  readonly pgclRule: PgclRule;
  /** Chance that any one message to or from a segment is lost, in parts per million. */
  readonly lossPpm: number;
  /** Chance that one disk write or page read takes `tailUs` longer, in parts per million. */
  readonly tailPpm: number;
  readonly tailUs: Micros;
  /** Chance that a message to or from a segment arrives twice, in parts per million. */
  readonly duplicatePpm: number;
  /** Every time the network, disks and processors take, in thousandths of the usual. */
  readonly latencyPermille: number;
  readonly quorumModel: QuorumModelName;
  readonly detection: FailureDetectionConfig;
  /** The volume grows up to so many groups. */
  readonly maxGroups: number;
  /** What a segment weighs when it is copied, whatever its toy pages do: 10 GB (SIGMOD'17 §2.2). */
  readonly segmentBytes: number;
  /** Speed of copying a segment, in megabits a second: 10 Gbit/s (SIGMOD'17 §2.2). */
  readonly copyMbps: number;
  /** After so long a repair asks again whoever has not answered (protocol choice: 200 ms). */
  readonly repairRoundUs: Micros;
  /** How often a segment stages log and pages to the object store; 0 for never. */
  readonly backupEveryUs: Micros;
  /** How often a segment checks what it stores; 0 for never. */
  readonly scrubEveryUs: Micros;
  /** A replica that lags more than this starts over (protocol choice: 30 s; no figure is published). */
  readonly replicaBehindUs: Micros;
  /** Rules that are broken on purpose. */
  readonly mutations: readonly MutationName[];
  readonly workload: WorkloadConfig;
  readonly volume: VolumeSpec;
}

/**
 * By whose rules a run is played. Links and files say it: one of an earlier engine shows for ever what it showed
 * when it was made.
 */
type EngineVersion = 2 | 3 | 4 | 5 | 6 | 7;

/** How PGCL is decided: from SCLs (the definition) or by counting each record's acks (Figure 3 as printed). */
type PgclRule = 'scl' | 'perRecord';

/**
 * Which sets of copies make a write durable. `4/6` is Aurora's; `3/4` is what an extended loss of a zone
 * leaves (SIGMOD'18 §4.1), `full-tail` three full and three log-only copies (§4.2); the others are there
 * to be compared. Reads use the dual expression.
 */
type QuorumModelName = '4/6' | '3/4' | '2/3' | '6/6' | 'full-tail';

/** Who notices failures by itself, and after how long. Off: only what a person asks for is done. */
interface FailureDetectionConfig {
  readonly on: boolean;
  /** How often an instance tells the control plane that it lives. */
  readonly heartbeatUs: Micros;
  /** An instance that was not heard of for this long is taken for dead. */
  readonly instanceUs: Micros;
  /** A member that leaves writes unacknowledged for this long is suspected (protocol choice: 1 s). */
  readonly segmentUs: Micros;
  /** How long clients go on using an address of the cluster endpoint that they know. */
  readonly endpointUs: Micros;
}

type MutationName = 'commit-at-four-acks' | 'vcl-is-least-pgcl' | 'per-record-with-max-scl' | 'three-writes' | '2017-eviction-as-printed' | 'replica-beyond-vdl' | 'replica-record-by-record' | 'no-volume-epoch-check' | 'epoch-after-recovery-read' | 'no-truncation' | 'count-empty-member' | 'retire-before-hydrated' | 'collect-ignores-replicas' | 'no-completion-before-opening' | 'three-of-any-with-tails' | 'ack-before-persist' | 'scl-over-holes' | 'answer-behind' | 'vdl-is-vcl' | 'no-allocation-limit' | 'every-record-a-point' | 'page-without-meanwhile' | 'no-checksum' | 'collect-before-backup' | 'collect-ignores-reads' | 'keep-annulled' | 'purge-ignores-views' | 'never-resend' | 'silent-gossip' | 'shrink-before-complete' | 'tail-drops-first' | 'erase-before-recorded' | 'replica-invents-session' | 'patch-drops-transactions' | 'snapshot-per-select' | 'forward-runs-twice';

/** A steady load from the application's connections. */
interface WorkloadConfig extends WorkloadOptions {
  readonly on: boolean;
  /** Transactions a second, over all connections. */
  readonly perSecond: number;
}

/** What transactions of the built-in workload are like. */
interface WorkloadOptions {
  /** Share of read-only transactions, 0–1000. */
  readonly readPermille: number;
  /** 0 spreads keys evenly, 1000 sends every access to a few hot ones. */
  readonly skewPermille: number;
  readonly statementsPerTransaction: number;
}

/** What a volume holds before a run begins. */
interface VolumeSpec {
  readonly databases: readonly DatabaseSpec[];
}

interface DatabaseSpec {
  readonly name: string;
  readonly tables: readonly TableSpec[];
}

/** A table with the rows it starts with, in ascending key order if its leaves are to be well filled. */
interface TableSpec {
  readonly create: CreateTable;
  readonly rows: readonly (readonly Value[])[];
}

interface CreateTable {
  readonly kind: 'create-table';
  readonly name: TableName;
  readonly columns: readonly ColumnDefinition[];
  readonly primaryKey: string;
  readonly ifMissing: boolean;
  /** Columns of the indexes asked for. There are none but the primary key's: the answer says so. */
  readonly indexes?: readonly (readonly string[])[];
  /** The collation asked for, where text here is compared otherwise: the answer says so. */
  readonly collate?: string;
  readonly comment?: string;
  /** What AUTO_INCREMENT begins with; 1 when it is left out. */
  readonly countsFrom?: number;
}

/** A table's name; without a database it is looked up in the session's current one. */
interface TableName {
  readonly database: string | null;
  readonly table: string;
}

interface ColumnDefinition {
  readonly name: string;
  readonly type: ColumnType;
  readonly notNull: boolean;
  /** What DEFAULT says, if it is there. */
  readonly default?: DefaultValue | undefined;
  /** AUTO_INCREMENT. */
  readonly counts?: true;
  /** ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
  readonly comment?: string;
}

/**
 * What a column holds. How a row keeps it: a decimal as a whole number of its last digit, dates and
 * times as ISO text of a fixed length, so that every kind is in order as numbers and texts are.
 */
type ColumnType =
  | { readonly kind: IntegerKind; readonly unsigned?: true }
  /** TINYINT(1), which MySQL means by BOOLEAN. */
  | { readonly kind: 'boolean' }
  | { readonly kind: 'decimal'; readonly digits: number; readonly scale: number }
  | { readonly kind: 'double' }
  | { readonly kind: 'varchar' | 'char'; readonly length: number }
  | { readonly kind: 'text' }
  | { readonly kind: 'date' }
  /** `fraction`: digits after the second, none when it is left out. */
  | { readonly kind: 'datetime' | 'timestamp'; readonly fraction?: number };

type IntegerKind = 'tinyint' | 'smallint' | 'mediumint' | 'int' | 'bigint';

/** What DEFAULT says: a value, or the time of the INSERT. */
type DefaultValue = Value | { readonly is: 'now' };

type Value = number | string | null;

export interface Intervention {
  /** Applied as the event after position `at`: number n + 1 of that microsecond. */
  readonly at: Position;
  readonly act: Act;
}

/**
 * What a person can do to a running cluster. Data with a place in the run: part of the run value, the
 * link, undo and the trace. A target is a storage node (B2) or an instance (W, R1).
 */
export type Act =
  | { readonly op: 'crash'; readonly target: ActorId }
  | { readonly op: 'restore'; readonly target: ActorId }
  | { readonly op: 'crash-zone'; readonly az: Az }
  | { readonly op: 'restore-zone'; readonly az: Az }
  | { readonly op: 'slow'; readonly target: ActorId; readonly on: boolean }
  | { readonly op: 'isolate'; readonly target: ActorId; readonly on: boolean }
  /** A zone as an island: its machines hear each other, and nobody else. */
  | { readonly op: 'isolate-zone'; readonly az: Az; readonly on: boolean }
  /** The next message to the target, which may also be a segment (0/c), is lost. */
  | { readonly op: 'drop-next'; readonly target: ActorId }
  /** Loss rate of messages to and from segments, in parts per million. */
  | { readonly op: 'loss'; readonly ppm: number }
  /** One statement list for one console session, at the writer (`W`) or a replica. `text` is for display only. */
  | {
      readonly op: 'sql';
      readonly session: SessionId;
      readonly endpoint: ActorId;
      readonly statements: readonly Statement[];
      readonly text: string;
    }
  /** One write transaction of the built-in workload, `count` times. */
  | { readonly op: 'write'; readonly count: number }
  /** One mini-transaction of bare records, one for each group named, in order: the log without a database. */
  | { readonly op: 'records'; readonly groups: readonly GroupId[] }
  /** One read of the built-in workload at the instance named. */
  | { readonly op: 'read'; readonly target: ActorId }
  | { readonly op: 'workload'; readonly workload: WorkloadConfig }
  /** Chance that messages to and from segments arrive twice, in parts per million. */
  | { readonly op: 'duplicate'; readonly ppm: number }
  /** Nothing that `from` sends reaches `to`; both are hosts or instances. */
  | {
      readonly op: 'partition';
      readonly from: readonly ActorId[];
      readonly to: readonly ActorId[];
      readonly on: boolean;
    }
  /** The control plane answers nobody while it is down. */
  | { readonly op: 'control'; readonly on: boolean }
  /** A host and everything on its disk is gone for good; restored, it comes back empty. */
  | { readonly op: 'lose'; readonly target: ActorId }
  /** One stored page of a segment is damaged on its disk. */
  | { readonly op: 'corrupt'; readonly target: ActorId; readonly page: number }
  /** A replica becomes the writer; with no target, the lowest-numbered one that is alive. */
  | { readonly op: 'promote'; readonly target: ActorId | null }
  /** Creates an instance in a zone. It starts as a replica, or as the writer if the cluster has none. */
  | { readonly op: 'add-instance'; readonly az: Az }
  /** A segment, or all of a host, is to be replaced: because it is suspected, or because its disk is hot. */
  | {
      readonly op: 'replace';
      readonly target: ActorId;
      readonly reason: 'suspected' | 'hot';
    }
  /** New software for a host, for those of a zone one after another, or for the writer, which keeps its sessions. */
  | { readonly op: 'patch'; readonly target: ActorId }
  /** A zone is given up for long: 3 of 4 instead of 4 of 6 (SIGMOD'18 §4.1), or taken back in. */
  | { readonly op: 'extended-loss'; readonly az: Az; readonly on: boolean }
  /** The volume gets one more protection group. */
  | { readonly op: 'grow' }
  /** A new volume is made from the backup, as it was at a time. */
  | { readonly op: 'restore-volume'; readonly toUs: Micros };

/** Names one actor for the whole run: `W`, `R1`, `B2`, `0/c`, `app1`. */
type ActorId = string;

type Az = 'A' | 'B' | 'C';

/** A connection to an instance; negative for the transactions that recovery rolls back. */
type SessionId = number;

/**
 * What a session may ask for: a closed tree, so that a run never depends on a parser's version.
 * Rows come in key order.
 */
type Statement =
  | Select
  | Explain
  | DdlStatement
  | ShowStatement
  | SystemStatement
  | { readonly kind: 'use'; readonly database: string }
  | {
      readonly kind: 'insert';
      readonly table: TableName;
      /** null: the table's own order; missing trailing values take their default. */
      readonly columns: readonly string[] | null;
      readonly rows: readonly (readonly ValueExpr[])[];
      /** ON DUPLICATE KEY UPDATE; empty: a duplicate is an error. Or INSERT IGNORE, or REPLACE. */
      readonly onDuplicate: readonly Assignment[] | 'ignore' | 'replace';
    }
  | (RowSelection & { readonly kind: 'update'; readonly set: readonly Assignment[] })
  | (RowSelection & { readonly kind: 'delete' })
  | SelectValues
  | {
      readonly kind: 'begin';
      readonly readOnly?: true;
      /** WITH CONSISTENT SNAPSHOT: its read view is taken at once, not by the first SELECT. */
      readonly snapshot?: true;
    }
  /** SAVEPOINT, ROLLBACK TO and RELEASE SAVEPOINT. */
  | { readonly kind: 'savepoint' | 'rollback-to' | 'release-savepoint'; readonly name: string }
  /** SET SESSION TRANSACTION ISOLATION LEVEL: for the session's next transactions. */
  | { readonly kind: 'set-isolation'; readonly level: IsolationLevel }
  /** SET aurora_replica_read_consistency: a replica forwards the session's writes, unless it is empty. */
  | { readonly kind: 'set-consistency'; readonly level: ReadConsistency | '' }
  /** SET aurora_read_replica_read_committed: lets the session use READ COMMITTED on a replica. */
  | { readonly kind: 'set-read-committed'; readonly on: boolean }
  /** SET innodb_lock_wait_timeout. */
  | { readonly kind: 'set-lock-wait'; readonly seconds: number }
  | { readonly kind: 'commit' }
  | { readonly kind: 'rollback' };

interface Select {
  readonly kind: 'select';
  readonly table: TableName;
  readonly columns: 'all' | 'count' | readonly SelectItem[];
  readonly where: readonly WhereCondition[];
  readonly limit: number | null;
  readonly offset?: number;
  readonly order?: readonly OrderByItem[];
  readonly distinct?: true;
  /** FOR UPDATE, or LOCK IN SHARE MODE: it reads the newest versions, and keeps others from changing them. */
  readonly lock?: 'update' | 'share';
}

/** What a SELECT answers in one place: a column, all of them, something made of them, or a value. */
type SelectItem =
  | string
  | { readonly column: string; readonly as: string }
  | { readonly all: true }
  | Aggregate
  | { readonly value: Value; readonly as?: string };

/** One number for all rows. Values that are NULL do not count. */
interface Aggregate {
  readonly of: AggregateName;
  /** null: the rows themselves are counted. */
  readonly column: string | null;
  readonly distinct?: true;
  readonly as?: string;
}

type AggregateName = 'count' | 'min' | 'max' | 'sum' | 'avg';

/** One condition of a WHERE; all of them must hold. Those on the primary key narrow the scan. */
type WhereCondition =
  | { readonly column: string; readonly is: ComparisonOperator; readonly value: number | string }
  | { readonly column: string; readonly is: 'null' | 'not-null' }
  /** `%` stands for any text, `_` for one character, and what follows a backslash for itself. */
  | { readonly column: string; readonly is: 'like' | 'not-like'; readonly value: string }
  | OrCondition;

type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** All conditions of at least one alternative hold. Without alternatives nothing does. */
interface OrCondition {
  readonly is: 'any';
  readonly of: readonly (readonly WhereCondition[])[];
}

interface OrderByItem {
  readonly by: string;
  readonly descending: boolean;
}

/** Asks which pages another statement would look at, without doing it. */
interface Explain {
  readonly kind: 'explain';
  readonly of: Extract<Statement, { readonly kind: 'select' | 'update' | 'delete' }>;
}

/** What changes the catalogue. */
type DdlStatement = CreateDatabase | CreateTable | AlterTable | DropOrTruncate;

interface CreateDatabase {
  readonly kind: 'create-database';
  readonly name: string;
  readonly ifMissing: boolean;
}

/** ALTER TABLE … ADD COLUMN. */
interface AlterTable {
  readonly kind: 'alter-table';
  readonly name: TableName;
  readonly add: readonly AddedColumn[];
}

interface AddedColumn extends ColumnDefinition {
  /** AFTER: it has to name the column that is the last until then. */
  readonly after?: string;
}

/** What takes tables away, or their rows. */
type DropOrTruncate = DropDatabase | DropTables | TruncateTable;

interface DropDatabase {
  readonly kind: 'drop-database';
  readonly name: string;
  /** IF EXISTS: without it there is nothing to do. */
  readonly ifThere: boolean;
}

interface DropTables {
  readonly kind: 'drop-table';
  readonly names: readonly TableName[];
  readonly ifThere: boolean;
}

interface TruncateTable {
  readonly kind: 'truncate-table';
  readonly name: TableName;
}

/** What only reads the catalogue. */
type ShowStatement =
  | { readonly kind: 'show-databases'; readonly like?: string }
  | { readonly kind: 'show-tables'; readonly database?: string; readonly like?: string }
  /** DESCRIBE, and SHOW COLUMNS. */
  | { readonly kind: 'describe'; readonly table: TableName }
  | { readonly kind: 'show-create-table'; readonly table: TableName };

/** What is asked of an instance about itself, or done to it: no page is looked at. */
type SystemStatement = { readonly kind: 'system' } & (
  | {
      readonly does: 'select-variables';
      readonly columns: readonly {
        readonly value:
          | Value
          | { readonly is: 'default' | 'now' | 'today' | 'last-id' | 'database' }
          | SystemVariable;
        readonly as: string;
      }[];
    }
  | { readonly does: 'show-variables'; readonly like: string; readonly global?: true }
  | { readonly does: 'show-volume-status' }
  /** Of `information_schema.replica_host_status`. */
  | { readonly does: 'select-replicas'; readonly select: Select }
  | { readonly does: 'crash'; readonly what: 'instance' | 'dispatcher' | 'node' }
  | {
      readonly does: 'simulate';
      readonly fault: FaultInjection;
      /** How much fails, in parts per million. */
      readonly ppm: number;
      readonly seconds: number;
    }
);

/** `@@name`, or `@@GLOBAL.name`: what new sessions begin with. */
interface SystemVariable {
  readonly is: 'variable';
  readonly name: string;
  readonly global?: true;
}

/** What `ALTER SYSTEM SIMULATE` can ask for (AWS documentation: Fault injection). */
type FaultInjection =
  /** Of all replicas, or of one. */
  | { readonly is: 'replica-failure'; readonly replica: string | null }
  | { readonly is: 'disk-failure'; readonly in: DiskFaultTarget }
  | {
      readonly is: 'disk-congestion';
      readonly in: DiskFaultTarget;
      readonly fromMs: number;
      readonly toMs: number;
    };

/** A protection group or a storage node by its number from 0; null for the whole volume. */
type DiskFaultTarget = { readonly of: 'disk' | 'node'; readonly index: number } | null;

/** What a statement gives for a column: a value, or one that is known only when it runs. */
type ValueExpr = Value | { readonly is: 'default' | 'now' | 'today' | 'last-id' };

/**
 * `column = value`, or `column = of + plus`, where what is added may be a decimal, as text. VALUES(…) in
 * ON DUPLICATE KEY UPDATE is what would have been inserted.
 */
type Assignment =
  | { readonly column: string; readonly value: ValueExpr }
  | { readonly column: string; readonly of: string; readonly plus: number | string }
  | { readonly column: string; readonly inserted: string }
  | { readonly column: string; readonly term: ArithmeticExpr };

/** Arithmetic with values, the row's columns, and those that VALUES(…) names. */
type ArithmeticExpr =
  | Value
  | { readonly of: string }
  | { readonly inserted: string }
  | {
      readonly op: ArithmeticOperator;
      readonly left: ArithmeticExpr;
      readonly right: ArithmeticExpr;
    };

type ArithmeticOperator = '+' | '-' | '*' | '/';

/** Which rows an UPDATE or DELETE changes. */
interface RowSelection {
  readonly table: TableName;
  readonly where: readonly WhereCondition[];
  readonly order?: readonly OrderByItem[];
  readonly limit?: number;
}

/** SELECT without a table. */
interface SelectValues {
  readonly kind: 'values';
  readonly columns: readonly {
    readonly value: ValueExpr | { readonly is: 'database' };
    readonly as: string;
  }[];
}

/**
 * Which commits the SELECTs of one transaction see: those at its first SELECT, or at each one's own start.
 */
type IsolationLevel = 'repeatable-read' | 'read-committed';

/** What reads at a replica wait for: nothing, their session's writes, or all commits before them. */
type ReadConsistency = 'eventual' | 'session' | 'global';

/** A protection group's number, from 0: one 10 GB slice of the volume, kept as six segments. */
type GroupId = number;

export type Grain = 'event' | 'beat' | 'commit';

/**
 * What may be shown of a moment: plain data derived from the actors and from messages in flight.
 * The scene, the inspector, the accessible mirror and `window.redoscope.state()` read only this.
 */
export interface ClusterView {
  readonly timeUs: Micros;
  readonly volume: VolumeView;
  readonly zones: readonly ZoneView[];
  readonly instances: readonly InstanceView[];
  readonly hosts: readonly HostView[];
  /** One entry per protection group, in order. */
  readonly groups: readonly GroupView[];
  readonly flights: readonly FlightView[];
  readonly transactions: readonly TransactionView[];
  readonly rebuilds: readonly PageRebuildView[];
  readonly clients: readonly ClientView[];
  readonly endpoint: EndpointView;
  readonly control: ControlPlaneView;
  /** Null while nothing is backed up. */
  readonly store: ObjectStoreView | null;
  /** Null while no volume has been restored. */
  readonly restored: RestoredVolumeView | null;
  readonly counters: Counters;
  /** Only while there are any; whoever one of them meets says so, too. */
  readonly simulated?: readonly SimulatedFaultView[];
}

interface VolumeView {
  readonly allocated: Lsn;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  readonly allocationLimit: Lsn;
  readonly epoch: number;
  /** Raised when the volume grows or changes its quorum model. */
  readonly geometryEpoch: number;
  readonly model: QuorumModelName;
  /** What recoveries have annulled, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** The lowest read point any instance may still use. */
  readonly pgmrpl: Lsn;
}

/** A log sequence number: one increasing space for the whole volume (SIGMOD'17 §4.1). One per record. */
type Lsn = number;

/** LSNs above `above` up to `upTo` were annulled when epoch `epoch` began; they never come back. */
interface TruncationRangeView {
  readonly epoch: number;
  readonly above: Lsn;
  readonly upTo: Lsn;
}

interface ZoneView {
  readonly az: Az;
  readonly state: 'up' | 'down' | 'partly down';
  /** Present while the whole zone is down or partitioned, so that no instance can be created in it. */
  readonly unavailable?: 'outage' | 'partition';
  /** Present when the zone has as many replicas as it may have. */
  readonly isFull?: true;
}

interface InstanceView {
  readonly id: ActorId;
  /** A zombie still takes itself for the writer: another has opened the volume in a newer epoch. */
  readonly role: 'writer' | 'replica' | 'zombie';
  readonly az: Az;
  /** `open` serves its clients; the others do not. */
  readonly state: 'open' | 'recovering' | 'attaching' | 'fenced' | 'restarting' | 'down';
  /** True while a newly created instance boots for the first time; its `state` is then `restarting`. */
  readonly isNew?: boolean;
  /** The volume epoch it works in. */
  readonly epoch: number;
  /** 0 is promoted first, 15 last. */
  readonly tier: number;
  readonly isolated: boolean;
  /** Hosts and instances that hear nothing of it although it is not isolated. */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  /** The newer epoch that it was refused for; null when nobody refused it. */
  readonly refusedBy: number | null;
  readonly recovery: RecoveryView | null;
  readonly patch?: PatchView;
  /** It restarts for its patch. */
  readonly patching?: boolean;
  /** Transactions found open at recovery, still to be undone; their locks are held until then. */
  readonly undoLeft: number;
  /** The oldest read point that a read here may still need. */
  readonly oldestReadView: Lsn;
  /** XState value as a path, e.g. `open`. */
  readonly chart: string;
  readonly cacheCapacity: number;
  /** Most recently used first. */
  readonly cache: readonly CachedPageView[];
  /** Writer: VDL. Replica: the VDL it knows and has applied up to. */
  readonly readPoint: Lsn;
  readonly highestReceived: Lsn;
  readonly lagUs: Micros;
  readonly applied: number;
  readonly skipped: number;
  readonly hits: number;
  readonly misses: number;
  readonly waitingCommits: readonly {
    readonly txn: TxnId;
    readonly lsn: Lsn;
    readonly sinceUs: Micros;
  }[];
  readonly pendingReads: readonly {
    readonly page: PageNo;
    readonly readPoint: Lsn;
    readonly segment: SegmentId;
  }[];
  readonly sessions: readonly SessionView[];
  /** What Aurora's own status function tells of a replica; null for a writer. */
  readonly status: ReplicaStatus | null;
  /** Sentence when the instance cannot make progress: LSN allocation limit, cache full, undo full. */
  readonly stalled: string | null;
  /** Only while sessions wait for room in the undo: the replicas whose read points keep purge from making it. */
  readonly undoHeldBy?: readonly ActorId[];
  /** Only while undo has grown beyond its fixed pages: the entries in overflow pages, and their limit. */
  readonly undoOverflow?: {
    readonly entries: number;
    readonly limit: number;
    /** No further page fits, so a write that needs one fails. */
    readonly isAtLimit: boolean;
  };
}

/** A fault that `ALTER SYSTEM SIMULATE` has asked for. */
interface SimulatedFaultView {
  readonly is: 'replica-failure' | 'disk-failure' | 'disk-congestion';
  readonly untilUs: Micros;
}

/** An instance that opens the volume: which step, and who of each group has answered it. */
interface RecoveryView {
  readonly phase: RecoveryPhase;
  readonly sinceUs: Micros;
  /** The volume epoch it opens. */
  readonly epoch: number;
  readonly groups: readonly {
    readonly id: GroupId;
    /** Members whose answer to the present step is in. */
    readonly answered: readonly SegmentId[];
    /** The least number of answers that can be enough. */
    readonly needed: number;
    readonly complete: boolean;
  }[];
  /** Engines before 7 only: a membership change completed the quorum, and recovery will never notice. */
  readonly hangs: boolean;
  /** Known once the log has been read. */
  readonly vcl: Lsn | null;
  readonly vdl: Lsn | null;
  readonly range: TruncationRangeView | null;
}

/** The steps in which a volume is opened for writing, in their order (SIGMOD'18 §2.4). */
type RecoveryPhase = 'claiming' | 'polling' | 'truncating' | 'completing' | 'opening';

/**
 * Segment actors are named `group/member`. Members that a group begins with have the letter of their
 * place, as in `0/c`; later ones go on with g, h, … and name their host as well, as in `0/g@B4`. A name
 * is never used again, so it says for ever which copy is meant and where it is.
 */
type SegmentId = `${number}/${string}`;

/** A writer's patch that is under way, or has just ended. */
interface PatchView {
  readonly phase: 'waiting' | 'given up' | 'restarting' | 'done';
  /** Before the restart those with an open transaction; from then on those that are kept. */
  readonly sessions: number;
  /** Statements that wait for the new engine. */
  readonly held: number;
}

interface CachedPageView {
  readonly page: PageNo;
  readonly group: GroupId;
  readonly lsn: Lsn;
  /** May be evicted: every change of it is durable (page LSN ≤ VDL). */
  readonly durable: boolean;
  readonly kind: string;
}

/** A page's place in the volume, from 0; its protection group follows from it (`layout.ts`). */
type PageNo = number;

/** A transaction, numbered when it first changes something. Never above the LSN of its first record. */
type TxnId = number;

interface SessionView {
  readonly session: SessionId;
  readonly state:
    | 'idle'
    | 'running'
    | 'reading a page'
    | 'waiting for a row lock'
    | 'waiting for the writer'
    | 'waiting for the stream'
    | 'waiting for durability'
    | 'stalled';
  readonly txn: TxnId | null;
  /** Whose transaction has locked the row that it waits for. */
  readonly heldBy: SessionId | null;
  readonly detail: string;
}

/** What Aurora tells of a replica, with the names its own status function has. */
interface ReplicaStatus {
  /** durable_lsn: the VDL it has been told. */
  readonly durableLsn: Lsn;
  /** highest_lsn_rcvd */
  readonly highestReceivedLsn: Lsn;
  /** current_read_lsn: where new read views stand. */
  readonly currentReadLsn: Lsn;
  /** oldest_read_view_lsn: what its statements and transactions still hold. */
  readonly oldestReadViewLsn: Lsn;
  /** replica_lag_in_msec, in microseconds. */
  readonly lagUs: Micros;
  /** cur_replay_latency_in_usec: from a record's arrival to its being applied. */
  readonly replayUs: Micros;
  /** log_stream_speed_in_kib_per_second, over the last full second. */
  readonly streamKibPerSecond: number;
  /** pending_read_ios */
  readonly pendingReads: number;
  /** active_txns: transactions begun here and not ended. */
  readonly activeTransactions: number;
}

interface HostView {
  readonly id: HostId;
  readonly az: Az;
  /** `lost` with everything on its disk: it would come back empty. */
  readonly state: 'up' | 'down' | 'restarting' | 'lost';
  readonly slow: boolean;
  readonly isolated: boolean;
  /** Hosts and instances that hear nothing of it although it is not isolated. */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  readonly dropNext: boolean;
  /** Taken down for new software, and on its way back. */
  readonly patching: boolean;
  readonly diskQueue: number;
  readonly chart: string;
  readonly segments: readonly SegmentId[];
}

/** Storage hosts are named zone + number: A1…A4. Instances: W, R1…R15. */
type HostId = string;

interface GroupView {
  readonly id: GroupId;
  readonly pgcl: Lsn;
  /** LSN of the newest record issued for this group. */
  readonly tail: Lsn;
  /** Over member letters: one expression, or several joined by and / or during a change. */
  readonly write: Quorum;
  readonly read: Quorum;
  /** The same as text: `4/6 of abcdef AND 4/6 of abcdeg`. */
  readonly writeText: string;
  readonly readText: string;
  readonly writesOk: boolean;
  readonly readsOk: boolean;
  /** Raised by every step of a membership change. */
  readonly membershipEpoch: number;
  /** The six places in slot order. */
  readonly places: readonly QuorumSlotView[];
  /** Members of the six places in slot order, then replacements that are on their way. */
  readonly segments: readonly SegmentView[];
  /** Places that count: six, or four while a zone is given up. */
  readonly copies: number;
  /** Of them, those whose copy could acknowledge or answer now. */
  readonly healthy: number;
  readonly health: 'writes continue' | 'writes wait' | 'reads only' | 'data at risk';
  readonly firstPage: PageNo;
  readonly lastPage: PageNo;
  /** The newest record of the group and who holds and has acknowledged it: the quorum meter. */
  readonly meter: QuorumMeterView | null;
}

/** A quorum set: a Boolean expression over members (SIGMOD'18 §4.1). `M` names a member. */
type Quorum<M = string> =
  | { readonly k: number; readonly of: readonly M[] }
  | { readonly and: readonly Quorum<M>[] }
  | { readonly or: readonly Quorum<M>[] };

/** One of a group's six places: who holds it, and who is to take it over. */
interface QuorumSlotView {
  readonly slot: Slot;
  /** The letter of its member: a…f at the start, g and on for those that came later. */
  readonly member: string;
  readonly segment: SegmentId;
  /** Not counted while a zone is given up for long: four places are left. */
  readonly struck: boolean;
  readonly replacement: ReplacementView | null;
}

/** The six places of a quorum: a b in zone A, c d in zone B, e f in zone C. */
type Slot = 'a' | 'b' | 'c' | 'd' | 'e' | 'f';

/** A new copy on its way to a place. It counts for writes at once, for reads when it is filled. */
interface ReplacementView {
  readonly member: string;
  readonly segment: SegmentId;
  readonly host: HostId;
  /** Of the nominal 10 GB, 0–100. */
  readonly percent: number;
  readonly hydrated: boolean;
  /** When the copying will be done, if nothing comes between; null when that is not known. */
  readonly doneAtUs: Micros | null;
  /** The peer it is being filled from. */
  readonly source: SegmentId | null;
}

interface SegmentView {
  readonly simulated?: SimulatedFaultView['is'];
  readonly id: SegmentId;
  readonly group: GroupId;
  /** The place in the quorum that it holds or is to take. */
  readonly slot: Slot;
  /** Its letter: the slot's own for those the volume starts with, g and on for later ones. */
  readonly member: string;
  readonly host: HostId;
  readonly az: Az;
  readonly state: SegmentState;
  readonly chart: string;
  /** A full copy keeps log and pages, a tail keeps the log only (SIGMOD'18 §4.2). */
  readonly kind: 'full' | 'tail';
  /** How much of a new copy has arrived, 0–100; null for one that is not being filled. */
  readonly percent: number | null;
  readonly epochs: Epochs;
  /** What it was told is annulled, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** Lowest read point that may still be asked for, as it knows. */
  readonly pgmrpl: Lsn;
  /** Its log and pages up to here are in the object store. */
  readonly backedUpTo: Lsn;
  readonly damage: readonly CorruptPageView[];
  readonly scl: Lsn;
  /** Records up to here are only in base pages; log below is gone. */
  readonly floor: Lsn;
  readonly highest: Lsn;
  /** Held above the first gap. */
  readonly ahead: readonly LsnRange[];
  /** Newest LSNs held at or below SCL, oldest first, at most 12: the ruler's ticks. */
  readonly recent: readonly Lsn[];
  /** Of them, those that compensate: they take a change back. */
  readonly undoes: readonly Lsn[];
  readonly hotRecords: number;
  /** What the writer believes this segment is complete to. */
  readonly ackedScl: Lsn;
  /** Stored page versions, newest first. */
  readonly pages: readonly { readonly page: PageNo; readonly lsn: Lsn; readonly chain: number }[];
  /** How many times each of the eight steps ran: index 0 is step ①. Steps not built yet stay 0. */
  readonly steps: readonly number[];
  readonly gossipKnown: number;
}

/** `suspected`: a replacement is on its way. `retired`: replaced, and counted no more. */
type SegmentState =
  | 'absent'
  | 'hydrating'
  | 'catching up'
  | 'complete'
  | 'suspected'
  | 'retired'
  | 'down';

/**
 * What a request claims to know (SIGMOD'18 §2.4, §4.1). A segment refuses a claim older than its own and
 * adopts a newer one; nobody ever waits for a lease to run out.
 */
interface Epochs {
  /** Raised each time the volume is opened for writing after recovery: shuts out old writers. */
  readonly volume: number;
  /** Raised by every step of a group's membership change: shuts out old member lists. */
  readonly membership: number;
  /** Raised when the volume grows or changes its quorum model: shuts out old maps. */
  readonly geometry: number;
}

/** A stored page that does not match its checksum, and what is done about it. */
interface CorruptPageView {
  readonly page: PageNo;
  readonly state: 'unnoticed' | 'found' | 'repairing';
}

/** A run of LSNs, both ends included. */
interface LsnRange {
  readonly first: Lsn;
  readonly last: Lsn;
}

interface QuorumMeterView {
  readonly lsn: Lsn;
  /** One for each member, in the order of the group's segments. */
  readonly slots: readonly {
    readonly slot: Slot;
    readonly member: string;
    readonly host: HostId;
    readonly state: 'acked' | 'stored' | 'sent' | 'missing' | 'down';
  }[];
  readonly acked: number;
  readonly needed: number;
  readonly durable: boolean;
}

/** A message on its way. Its place at time t is (t − sentUs) / (dueUs − sentUs) of its path: linear. */
interface FlightView {
  readonly id: number;
  readonly kind: FlightKind;
  /** Actor ids; a segment's host is in `fromHost` / `toHost` (instances and clients: their own id). */
  readonly from: ActorId;
  readonly to: ActorId;
  readonly fromHost: HostId;
  readonly toHost: HostId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  /** A lost message ends in a cross at `dueUs`, part of the way: it travels only `reach` (0–1) of its path. */
  readonly lost: string | null;
  readonly reach: number;
  readonly group: GroupId | null;
  readonly first: Lsn | null;
  readonly last: Lsn | null;
  readonly count: number;
  /** How many of its records compensate: they take a change back. */
  readonly undoes: number;
  readonly txns: readonly TxnId[];
  readonly page: PageNo | null;
  /** For acks: would be the k-th acknowledgement of the record at hand, if it were to arrive now. */
  readonly label: string;
}

/** What may be shown of messages on their way and of pages being built. Part of `ClusterView`. */
type FlightKind =
  | 'query'
  | 'reply'
  | 'redo'
  | 'ack'
  | 'stream'
  | 'feedback'
  | 'page-request'
  | 'page'
  | 'refusal'
  | 'gossip'
  | 'gossip-fill'
  /** Questions of recovery to segments, and what they answer. */
  | 'recovery'
  | 'recovery-answer'
  /** Base pages and log for a copy that is being filled. */
  | 'hydration'
  | 'backup'
  | 'heartbeat'
  /** What the control plane tells, and what it is told. */
  | 'order';

interface TransactionView {
  readonly txn: TxnId;
  readonly session: SessionId | null;
  readonly state: 'active' | 'waiting for durability';
  readonly first: Lsn | null;
  readonly last: Lsn | null;
  readonly commitLsn: Lsn | null;
  readonly groups: readonly GroupId[];
}

/** A page being built from redo on a storage node, record by record (SIGMOD'17 §4.2.3, '18 §3.4). */
interface PageRebuildView {
  readonly segment: SegmentId;
  readonly host: HostId;
  readonly instance: ActorId;
  readonly page: PageNo;
  readonly readPoint: Lsn;
  readonly baseLsn: Lsn;
  readonly hit: boolean;
  readonly phase: 'reading base' | 'applying';
  readonly startedUs: Micros;
  readonly nextUs: Micros;
  /** LSNs still to apply, in order, and those already applied. */
  readonly left: readonly RebuildRecord[];
  readonly done: readonly RebuildRecord[];
  readonly pageLsn: Lsn;
  readonly rows: readonly Row[];
  readonly kind: string;
}

interface RebuildRecord {
  readonly lsn: Lsn;
  readonly what: string;
  /** The key of the row that the record writes, if it writes one. */
  readonly rowKey?: Row['key'];
}

/** One version of a row, as a leaf page or an undo entry holds it. */
interface Row {
  readonly key: Key;
  /** Every column that the table had then, in its order, the key's included. */
  readonly values: readonly Value[];
  /** Who wrote this version. */
  readonly txn: TxnId;
  /** The version before; null for the first. Meaningless once `txn` is settled for every reader. */
  readonly undo: UndoPointer | null;
  /** Marked as deleted; the row goes away for good when purge finds that nobody can see it. */
  readonly deleted: boolean;
}

/** What a primary key may hold. All keys of one table are of one type. */
type Key = number | string;

/** Where the version before this one is kept: an entry of an undo page. */
interface UndoPointer {
  readonly page: PageNo;
  readonly slot: number;
}

interface ClientView {
  readonly id: ActorId;
  /** Console sessions are typed by a person, application sessions by the workload. */
  readonly kind: 'console' | 'application';
  readonly endpoint: ActorId;
  readonly chart: string;
  readonly waitingSinceUs: Micros | null;
  readonly queued: number;
}

/** Where the cluster endpoint leads, and since when. */
interface EndpointView {
  readonly writer: ActorId;
  readonly sinceUs: Micros;
  /** The writer is gone and no other has opened the volume yet: clients get no answer. */
  readonly moving: boolean;
}

/** The control plane: who is watched, what is being changed. */
interface ControlPlaneView {
  readonly state: 'available' | 'unavailable';
  readonly chart: string;
  readonly failover: FailoverView | null;
  /** Hosts and instances that it has not heard of for too long. */
  readonly suspects: readonly ActorId[];
  /** All instances, in the order in which a failover considers them. */
  readonly failoverOrder: readonly ActorId[];
  /** Instances that the user added and that are still being created; absent if there are none. */
  readonly launching?: readonly ActorId[];
  /** A patch in progress: the hosts still to come, the first one under way. */
  readonly patching: readonly HostId[];
  /** A zone given up for long: 3 of 4 instead of 4 of 6. */
  readonly withoutZone: Az | null;
  /** A group being added: its number, and the geometry epoch it will bring. */
  readonly growing: { readonly group: GroupId; readonly epoch: number } | null;
}

interface FailoverView {
  readonly phase: FailoverPhase;
  /** The writer that was given up. */
  readonly from: ActorId;
  /** Who takes over; null while that is open. */
  readonly target: ActorId | null;
  readonly sinceUs: Micros;
  readonly phaseSinceUs: Micros;
  /** True while there is no instance to promote and none can be created. */
  readonly isBlocked?: boolean;
}

/** A failover's steps, as its phases are published (SIGMOD'17 §5; times are a protocol choice). */
type FailoverPhase = 'detecting' | 'electing' | 'recovering' | 'reconnecting';

/** The object store: the continuous backup (SIGMOD'17 §3.3, §5). */
interface ObjectStoreView {
  /** Up to here the whole volume could be restored. */
  readonly backedUpTo: Lsn;
  /** Latest moment to which the volume could be restored. */
  readonly restorableToUs: Micros;
  /** Volume durable up to, minus backed up to, in records of the log. */
  readonly behind: number;
}

/** A volume made from the backup. */
interface RestoredVolumeView {
  readonly state: 'copying' | 'replaying' | 'open';
  readonly asOfUs: Micros;
  /** Where it ends: a consistency point; null while that is being found. */
  readonly vdl: Lsn | null;
  readonly percent: number;
}

interface Counters {
  readonly events: number;
  readonly messages: number;
  readonly commits: number;
  readonly batches: number;
  readonly lost: number;
}

/** One event as `events()` gives it: plain data. */
export interface EventRow {
  readonly count: number;
  readonly timeUs: number;
  readonly n: number;
  readonly type: string;
  readonly from: string;
  readonly to: string;
  readonly sentUs: number;
  readonly timer: string | null;
  readonly lost: string | null;
  readonly accepted: boolean;
  /** What was reported, each with its own fields. */
  readonly notes: readonly { readonly type: string; readonly [field: string]: unknown }[];
  /** What a statement answered, where this is its answer. */
  readonly result: QueryResult | null;
  readonly sent: number;
}

/** What a finished statement answers. */
type QueryResult =
  | {
      readonly kind: 'rows';
      readonly columns: readonly string[];
      readonly rows: readonly (readonly Value[])[];
    }
  | {
      readonly kind: 'done';
      readonly changed: number;
      readonly says: string;
      /** A SET was accepted but has no effect. */
      readonly ignored?: true;
    };

/** A statement of the protocol that did not hold, and where in the run that was first seen. */
export interface Violation extends Breach {
  /** I1 to I38, H1 to H8, L1 to L6. */
  readonly invariant: string;
  readonly title: string;
  /** The position after the event that broke it, and that event's number. */
  readonly at: Position;
  readonly count: number;
}

/** How a statement was found not to hold: a sentence, and what shows it. */
interface Breach {
  readonly says: string;
  readonly evidence: Evidence;
}

/** What a violation can be shown by. */
interface Evidence {
  readonly lsns?: readonly Lsn[];
  readonly pages?: readonly PageNo[];
  readonly segments?: readonly ActorId[];
  readonly instances?: readonly ActorId[];
}

/**
 * Opens a preset by its name, a link, a scenario file by its text, bytes or content, or what `run()` gave; at its
 * beginning, or where the link says. Throws a TypeError that says in a sentence what is wrong with it.
 */
export declare function open(source: string | Uint8Array | object): Redoscope;

export {};
