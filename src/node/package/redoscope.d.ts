/**
 * A filter for `events()`. `from` and `to` are inclusive. A plain number is a time in microseconds,
 * and includes every event at that time.
 */
export interface EventQuery {
  readonly from?: number | Position;
  readonly to?: number | Position;
  /** Matches events with this message type, timer type or note type. */
  readonly type?: string;
  /** Matches events that this actor sent or received. */
  readonly actor?: string;
  readonly limit?: number;
}

/**
 * A position in a run: just after the `n`-th event of the microsecond `timeUs`. Several events can
 * occur in one microsecond, so a time alone does not identify a position.
 */
export interface Position {
  readonly timeUs: Micros;
  readonly n: number;
}

/**
 * A simulated time or duration, in integer microseconds. Times are measured from the start of the
 * run.
 */
type Micros = number;

/**
 * One line of narration: what happened, why, the protocol rule that applied, and the published
 * source of that rule.
 */
export interface Sentence {
  readonly sentence: string;
  readonly why: string;
  readonly rule: string;
  readonly source: string;
}

/** A handle to an open run, which has a current position. */
export interface Redoscope {
  /**
   * Warnings from opening the run, such as values that had to be adjusted. Each is one sentence.
   */
  readonly remarks: readonly string[];
  /** Returns the scenario, seed and interventions, which fully determine the run. */
  run(): Run;
  position(): Position;
  /**
   * Moves forward or backward to a position, or to a time in microseconds. Seeking to a time
   * includes all events at that time.
   */
  seek(at: number | Position): void;
  /**
   * Moves to the next (1) or previous (-1) event, key event (`'beat'`) or commit. Returns false and
   * does not move if there is none.
   */
  step(grain: Grain, direction: 1 | -1): boolean;
  /**
   * Applies an act at the current position, or seeks to an intervention's position and applies it
   * there. Returns a one-sentence description of the act.
   */
  intervene(what: Act | Intervention): string;
  /** Returns a snapshot of the whole cluster at the current position. */
  state(): ClusterView;
  /** Returns the events simulated so far that match `query`, oldest first. */
  events(query?: EventQuery): Iterable<EventRow>;
  /** Returns a plain-English explanation of an event returned by `events()`. */
  narrate(event: Pick<EventRow, 'count'>): readonly Sentence[];
  /**
   * Returns the first violation of each invariant up to the current position. Each call replays the
   * run from the start.
   */
  violations(): readonly Violation[];
  /**
   * Returns a 64-bit hash of all events up to the current position. It is identical on every
   * machine.
   */
  hash(): string;
  /**
   * Returns a URL fragment, starting with "#", that opens the run at the current position. Append
   * it to the URL of any Redoscope page.
   */
  url(): string;
}

/**
 * Everything that determines a simulation. The same run produces the same events on every machine.
 */
export interface Run {
  readonly scenario: Scenario;
  /** The random seed, an unsigned 32-bit integer. */
  readonly seed: number;
  /** The faults and commands to apply, sorted by position. */
  readonly interventions: readonly Intervention[];
  /** What “Without it” has taken out of `interventions`. The simulation ignores it. */
  readonly leftOut?: readonly LeftOutAct[];
}

/** The starting point of a run: a named preset, or a custom configuration from a file. */
interface Scenario {
  readonly id: string;
  readonly title: string;
  /** A short description of what the scenario shows. */
  readonly says: string;
  readonly config: ClusterConfig;
  /** The default length of the run, in simulated microseconds. */
  readonly lengthUs: number;
}

interface ClusterConfig {
  /**
   * The version of the simulator's behavior. It is not a user setting: a run keeps the version that
   * created it.
   */
  readonly engine: EngineVersion;
  /**
   * The kind of workload: SQL statements that run through the whole database, or single raw log
   * records.
   */
  readonly source: 'sql' | 'records';
  readonly groups: number;
  readonly pagesPerGroup: number;
  readonly hostsPerZone: number;
  /** How the groups' segments are spread over the hosts. The default is `paired`. */
  readonly placement?: PlacementName;
  readonly replicas: number;
  readonly connections: number;
  /**
   * The number of vCPUs per instance, from 2 for an r3.large to 32 for an r3.8xlarge (SIGMOD'17
   * §6.1.1).
   */
  readonly vcpus: number;
  /** The number of row changes that fit in one undo page. */
  readonly undoEntries: number;
  readonly cachePages: number;
  /**
   * If above 0, a replica evicts a leaf page this long after fetching it. This stands in for other
   * queries that compete for its cache.
   */
  readonly replicaEvictsAfterUs?: Micros;
  /** If true, replicas start with no leaf page in their buffer caches, and read rows from storage. */
  readonly replicasStartCold?: boolean;
  /** The number of reconstructed pages that each segment caches. */
  readonly builtPages: number;
  /**
   * The LSN allocation limit: the writer allocates no LSN more than this far above the VDL
   * (SIGMOD'17 §4.2.1).
   */
  readonly allocationLimit: number;
  readonly pgclRule: PgclRule;
  /** The probability that a message to or from a segment is lost, in parts per million. */
  readonly lossPpm: number;
  /**
   * The probability that a disk write or page read is delayed by `tailUs`, in parts per million.
   */
  readonly tailPpm: number;
  readonly tailUs: Micros;
  /** The probability that a message to or from a segment is duplicated, in parts per million. */
  readonly duplicatePpm: number;
  /**
   * A scale factor for all network, disk and CPU latencies, in thousandths. The normal value is
   * 1,000.
   */
  readonly latencyPermille: number;
  readonly quorumModel: QuorumModelName;
  readonly detection: FailureDetectionConfig;
  /** The maximum number of protection groups that the volume can grow to. */
  readonly maxGroups: number;
  /**
   * The nominal size of a segment, used to compute copy times regardless of its simulated contents.
   * The default is 10 GB (SIGMOD'17 §2.2).
   */
  readonly segmentBytes: number;
  /** The bandwidth for copying a segment, in Mbit/s. The default is 10 Gbit/s (SIGMOD'17 §2.2). */
  readonly copyMbps: number;
  /** How long a repair waits before it retries unanswered requests (protocol choice: 200 ms). */
  readonly repairRoundUs: Micros;
  /**
   * How often a segment backs up its log and pages to the object store, or 0 to disable backups.
   */
  readonly backupEveryUs: Micros;
  /** How often a segment verifies the checksums of its pages, or 0 to disable scrubbing. */
  readonly scrubEveryUs: Micros;
  /**
   * A replica that lags by more than this is restarted (protocol choice: 30 s; no figure is
   * published).
   */
  readonly replicaBehindUs: Micros;
  /** The protocol rules that are deliberately broken in this run. */
  readonly mutations: readonly MutationName[];
  readonly workload: WorkloadConfig;
  readonly volume: VolumeSpec;
  /** Each instance's zone, tier and size, and the timing of a managed failover. */
  readonly deployment?: DeploymentConfig;
  /** An application with connection pools, which runs in addition to `workload`. */
  readonly application?: ApplicationConfig;
}

/**
 * The version of the simulator's behavior. Links and saved files record their version, so that an
 * older run always replays exactly as it did when it was created.
 */
type EngineVersion = 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13;

/**
 * `paired` gives each group the next two hosts, and the same two in every zone, so groups share a few
 * sets of six hosts. `scattered` shuffles each zone's hosts, so nearly every group has its own set
 * (SIGMOD'17 §3.3: high-entropy placement; the shuffle is a protocol choice).
 */
type PlacementName = 'paired' | 'scattered';

/**
 * How the PGCL is computed: from the segments' SCLs, as the paper defines it, or by counting each
 * record's acks, as its Figure 3 shows (SIGMOD'18).
 */
type PgclRule = 'scl' | 'perRecord';

/**
 * Determines which sets of segments form a write quorum. `4/6` is Aurora's model. `3/4` applies
 * during the extended loss of an AZ (SIGMOD'18 §4.1), and `full-tail` has three full and three
 * log-only segments (§4.2). The others exist for comparison. The read quorum is the dual of the
 * write quorum.
 */
type QuorumModelName = '4/6' | '3/4' | '2/3' | '6/6' | 'full-tail';

/**
 * Settings for automatic failure detection. If `on` is false, failover and repair happen only at
 * the user's request.
 */
interface FailureDetectionConfig {
  readonly on: boolean;
  /** How often an instance sends a heartbeat to the control plane. */
  readonly heartbeatUs: Micros;
  /** An instance that sends no heartbeat for this long is considered down. */
  readonly instanceUs: Micros;
  /**
   * A segment that leaves writes unacknowledged for this long is suspected of having failed
   * (protocol choice: 1 s).
   */
  readonly segmentUs: Micros;
  /**
   * If true, the control plane checks every storage node, and replaces all segments of one that has
   * been silent for `segmentUs`. Otherwise a segment is suspected only once it has missed a write.
   */
  readonly checksNodes?: boolean;
  /** How long clients cache the address of the cluster endpoint. */
  readonly endpointUs: Micros;
}

type MutationName = 'commit-at-four-acks' | 'vcl-is-least-pgcl' | 'per-record-with-max-scl' | 'three-writes' | '2017-eviction-as-printed' | 'replica-beyond-vdl' | 'replica-record-by-record' | 'no-volume-epoch-check' | 'epoch-after-recovery-read' | 'no-truncation' | 'count-empty-member' | 'retire-before-hydrated' | 'collect-ignores-replicas' | 'no-completion-before-opening' | 'three-of-any-with-tails' | 'ack-before-persist' | 'scl-over-holes' | 'answer-behind' | 'vdl-is-vcl' | 'no-allocation-limit' | 'every-record-a-point' | 'page-without-meanwhile' | 'no-checksum' | 'collect-before-backup' | 'collect-ignores-reads' | 'keep-annulled' | 'purge-ignores-views' | 'never-resend' | 'silent-gossip' | 'shrink-before-complete' | 'tail-drops-first' | 'erase-before-recorded' | 'replica-invents-session' | 'patch-drops-transactions' | 'snapshot-per-select' | 'forward-runs-twice' | 'failover-ignores-tiers';

/** The settings of the steady load that the application's connections generate. */
interface WorkloadConfig extends WorkloadOptions {
  readonly on: boolean;
  /** Transactions per second, summed over all connections. */
  readonly perSecond: number;
}

/** The shape of the built-in workload's transactions. */
interface WorkloadOptions {
  /** The share of read-only transactions, in thousandths (0–1000). */
  readonly readPermille: number;
  /** 0 spreads accesses evenly over the keys, and 1000 sends every access to a few hot keys. */
  readonly skewPermille: number;
  readonly statementsPerTransaction: number;
  /** The ID of a single order that replaces the hot keys. Each write gives it a new item. */
  readonly hotRowId?: number;
  /** The tables that are read and updated, instead of the 120 initial rows of `shop.orders`. */
  readonly tables?: readonly WorkloadTable[];
}

/** A table with the columns `id` and `item`, and with `rows` rows whose IDs are 1000, 1010, and so on. */
interface WorkloadTable {
  readonly database: string;
  readonly table: string;
  readonly rows: number;
}

/** The databases and tables that a volume contains at the start of a run. */
interface VolumeSpec {
  readonly databases: readonly DatabaseSpec[];
}

interface DatabaseSpec {
  readonly name: string;
  readonly tables: readonly TableSpec[];
}

/** A table and its initial rows. List the rows in ascending key order to get well-filled leaves. */
interface TableSpec {
  readonly create: CreateTable;
  readonly rows: readonly (readonly Value[])[];
}

interface CreateTable extends AdaptedDefinition {
  readonly kind: 'create-table';
  readonly name: TableName;
  readonly columns: readonly ColumnDefinition[];
  readonly primaryKey: string;
  readonly ifMissing: boolean;
  /**
   * The columns of each requested secondary index. Secondary indexes are not created, and the
   * result message reports that.
   */
  readonly indexes?: readonly (readonly string[])[];
  /**
   * The requested collation, if it differs from the simulated one. It is ignored, and the result
   * message reports that.
   */
  readonly collate?: string;
  readonly comment?: string;
  /** The initial AUTO_INCREMENT value (default 1). */
  readonly countsFrom?: number;
  readonly constraints?: readonly Constraint[];
}

interface AdaptedDefinition {
  /** Describes how the statement differs from the SQL that was typed. The result repeats them. */
  readonly warnings?: readonly string[];
}

/**
 * A table name. If `database` is null, the table is looked up in the session's current database.
 */
interface TableName {
  readonly database: string | null;
  readonly table: string;
}

interface ColumnDefinition {
  readonly name: string;
  readonly type: ColumnType;
  readonly notNull: boolean;
  /** The value of the DEFAULT clause, if there is one. */
  readonly default?: DefaultValue | undefined;
  /** Set if the column is AUTO_INCREMENT. */
  readonly counts?: true;
  /** Set if the column has ON UPDATE CURRENT_TIMESTAMP. */
  readonly renews?: true;
  /** Set if the column is INVISIBLE. */
  readonly invisible?: true;
  /** The column's collation, which also names its character set. */
  readonly collate?: string;
  readonly comment?: string;
}

/**
 * The SQL type of a column. Rows store a DECIMAL as a scaled integer (19.99 as 1999) and dates and
 * times as fixed-length ISO strings, so that all values sort correctly as plain numbers or strings.
 */
type ColumnType =
  | { readonly kind: IntegerKind; readonly unsigned?: true }
  /** TINYINT(1), for which BOOLEAN is a synonym in MySQL. */
  | { readonly kind: 'boolean' }
  | { readonly kind: 'decimal'; readonly digits: number; readonly scale: number }
  | { readonly kind: 'double' }
  /** With `members`, the column is an ENUM. It stores the member's text. */
  | {
      readonly kind: 'varchar' | 'char';
      readonly length: number;
      readonly members?: readonly string[];
    }
  | { readonly kind: 'text' }
  | { readonly kind: 'date' }
  /** `fraction` is the number of fractional second digits (default 0). */
  | { readonly kind: 'datetime' | 'timestamp'; readonly fraction?: number };

type IntegerKind = 'tinyint' | 'smallint' | 'mediumint' | 'int' | 'bigint';

/** The value of a DEFAULT clause: a constant, CURRENT_TIMESTAMP or CURRENT_DATE. */
type DefaultValue = Value | { readonly is: 'now' | 'today' };

type Value = number | string | null;

/** A rule for a table's rows, beyond the primary key and the types of its columns. */
type Constraint = UniqueKey | Check | ForeignKey;

interface UniqueKey extends NamedConstraint {
  readonly kind: 'unique';
  /** For each column, the number of leading characters that count, or 0 for all. */
  readonly prefixLengths?: readonly number[];
}

interface NamedConstraint {
  /** `PRIMARY` for a primary key that the rows are not stored by. */
  readonly name: string;
  /** The definition as SQL, without the name. It is empty if a column's type implies it. */
  readonly sql: string;
  /** An UPDATE checks the constraint only if it changes one of these columns. */
  readonly columns: readonly string[];
}

interface Check extends NamedConstraint {
  readonly kind: 'check';
  /** The conditions under which the check is false. A check that yields NULL passes. */
  readonly violatedIf: readonly WhereCondition[];
  /** Replaces MySQL's error, if MySQL has no such check or it cannot be evaluated. */
  readonly refusal?: string;
  /** A row also passes if its text in the first column has this format. */
  readonly format?: 'json' | 'time' | 'ascii' | 'latin1' | 'utf8mb3';
  /** Set if the check stands in for a trigger. It applies to every such change, and to no other. */
  readonly on?: 'insert' | 'update' | 'delete';
  /** Set if the check stands in for a MySQL type or attribute that Redoscope lacks. */
  readonly isImplied?: true;
}

/**
 * One condition of a WHERE clause. Conditions in a list are combined with AND, and those on the
 * primary key narrow the scan.
 */
type WhereCondition =
  | { readonly column: string; readonly is: ComparisonOperator; readonly value: number | string }
  | { readonly column: string; readonly is: 'null' | 'not-null' }
  /**
   * In the pattern, `%` matches any string, `_` matches one character, and a backslash escapes the
   * next character.
   */
  | { readonly column: string; readonly is: 'like' | 'not-like'; readonly value: string }
  | ExpressionComparison
  | OrCondition;

type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/**
 * A comparison of two expressions over a row's columns, such as `v % 3 = 0` or `v > id`. It never
 * narrows the scan. `<=>` is equality that treats two NULLs as equal, and `not <=>` is its negation.
 */
interface ExpressionComparison {
  readonly is: 'compare';
  readonly left: ArithmeticExpr;
  readonly op: ComparisonOperator | '<=>' | 'not <=>';
  readonly right: ArithmeticExpr;
}

/**
 * An arithmetic expression over constants, columns of the row (`of`) and VALUES(col) references
 * (`inserted`).
 */
type ArithmeticExpr =
  | Value
  | { readonly of: string }
  | { readonly inserted: string }
  | {
      readonly op: ArithmeticOperator;
      readonly left: ArithmeticExpr;
      readonly right: ArithmeticExpr;
    };

type ArithmeticOperator = '+' | '-' | '*' | '/' | '%' | 'DIV';

/**
 * An OR of alternatives, each a list of conditions combined with AND. It is false if there are no
 * alternatives.
 */
interface OrCondition {
  readonly is: 'any';
  readonly of: readonly (readonly WhereCondition[])[];
}

interface ForeignKey extends NamedConstraint {
  readonly kind: 'foreign-key';
  readonly parent: TableName;
  readonly parentColumns: readonly string[];
  /** Set for an action that changes the child rows. A write that needs it fails with this reason. */
  readonly deleteRefusal?: string;
  readonly updateRefusal?: string;
}

interface DeploymentConfig {
  /** The instances that the cluster starts with, in the order W, R1, R2 and so on. */
  readonly instances: readonly InstanceSpec[];
  /** The time from the start of a failover until its target has restarted as the writer. */
  readonly promotionUs: Micros;
  /** The time from the start of a failover until the old writer has restarted as a reader. */
  readonly demotionUs: Micros;
  /** The time from when a new writer opens the volume until the DNS records change. */
  readonly dnsDelayUs: Micros;
  /** How long a resolver caches an endpoint's address. */
  readonly dnsTtlUs: Micros;
  /**
   * Multiplies the CPU time of every statement, so that a load that a browser can simulate
   * saturates an instance.
   */
  readonly statementCostFactor: number;
  /** How long a replica takes to apply one redo record. */
  readonly replayCostUs: Micros;
}

interface InstanceSpec {
  readonly az: 'A' | 'B' | 'C';
  /** The promotion tier, from 0 (promoted first) to 15. */
  readonly tier: number;
  /** The instance class without its `db.` prefix, such as `r6g.2xlarge`. */
  readonly size: string;
}

/** The settings of an application, its connection pools and its database driver. */
interface ApplicationConfig {
  readonly requestsPerSecond: number;
  /**
   * What each request does. `update-then-read` checks that it can read its own write, and `checkout`
   * inserts one order.
   */
  readonly request: 'update' | 'read' | 'update-then-read' | 'checkout';
  readonly writeEndpoint: Endpoint;
  readonly readEndpoint: Endpoint;
  /** The number of connections to each endpoint that the requests use. */
  readonly poolSize: number;
  /** A request fails if no connection becomes free for this long. Null waits forever. */
  readonly acquireTimeoutUs: Micros | null;
  /** How long the process caches an address, in addition to the resolver's TTL. */
  readonly dnsCacheUs: Micros;
  /** An idle connection is replaced when it is about this old. Null keeps it forever. */
  readonly maxLifetimeUs: Micros | null;
  /** A connection is closed if a statement gets no reply for this long. Null waits forever. */
  readonly readTimeoutUs: Micros | null;
  /** What the pool does with a connection that returns error 1290. */
  readonly onReadOnlyError: 'keep' | 'discard';
  /** How many times a request is retried after a connection error or a read-only error. */
  readonly maxRetries: number;
  readonly retryDelayUs: Micros;
  /** If true, a checkout chooses its order's primary key, so a retry cannot insert it twice. */
  readonly usesIdempotencyKey: boolean;
  /** The pause between the write and the read of an `update-then-read` request. */
  readonly readDelayUs: Micros;
  /** If true, every connection enables write forwarding at `SESSION` consistency. */
  readonly forwardsWrites: boolean;
  /** A `topology-aware` driver asks the instances for their roles instead of relying on DNS. */
  readonly driver: 'plain' | 'topology-aware';
}

/** `cluster`, `reader`, or the ID of an instance for its instance endpoint. */
type Endpoint = string;

/** An act together with the position in a run at which it is applied. */
export interface Intervention {
  /**
   * The act is applied immediately after this position. If the position is event n of a
   * microsecond, the act becomes event n + 1.
   */
  readonly at: Position;
  readonly act: Act;
}

/**
 * A fault or user command applied to a running cluster. Acts are plain data, so they are stored in
 * runs, links, the undo history and traces. A `target` is a storage node ("B2") or an instance
 * ("W", "R1").
 */
export type Act =
  | { readonly op: 'crash'; readonly target: ActorId }
  | { readonly op: 'restore'; readonly target: ActorId }
  | { readonly op: 'crash-zone'; readonly az: Az }
  | { readonly op: 'restore-zone'; readonly az: Az }
  | { readonly op: 'slow'; readonly target: ActorId; readonly on: boolean }
  | { readonly op: 'isolate'; readonly target: ActorId; readonly on: boolean }
  /**
   * Partitions a zone from the rest of the network. Nodes within the zone can still reach each
   * other.
   */
  | { readonly op: 'isolate-zone'; readonly az: Az; readonly on: boolean }
  /** Drops the next message to the target, which may also be a segment such as "0/c". */
  | { readonly op: 'drop-next'; readonly target: ActorId }
  /** Drops the redo records in flight that were sent to a storage node's segment at `sentUs`. */
  | {
      readonly op: 'drop-redo';
      readonly target: ActorId;
      readonly group: GroupId;
      readonly sentUs: Micros;
    }
  /** Drops the ack in flight that a storage node's segment sent at `sentUs`. */
  | {
      readonly op: 'drop-ack';
      readonly target: ActorId;
      readonly group: GroupId;
      readonly sentUs: Micros;
    }
  /** Sets the loss rate of messages to and from segments, in parts per million. */
  | { readonly op: 'loss'; readonly ppm: number }
  /**
   * Submits statements on a console session to `endpoint`: an instance or the cluster endpoint.
   * `text` is for display only.
   */
  | {
      readonly op: 'sql';
      readonly session: SessionId;
      readonly endpoint: ActorId;
      readonly statements: readonly Statement[];
      readonly text: string;
    }
  /**
   * Runs `count` write transactions of the built-in workload. With `perSecond`, they are instead
   * updates of 24 orders over 64 connections, at that rate. `appliers` sets how many transactions
   * MySQL's replica applies at a time from then on, and `logMb` the size of MySQL's redo log, in
   * megabytes. Aurora ignores both.
   */
  | {
      readonly op: 'write';
      readonly count: number;
      readonly perSecond?: number;
      readonly appliers?: number;
      readonly logMb?: number;
    }
  /**
   * Writes one mini-transaction of raw redo records, one per listed protection group in order,
   * bypassing the database layer.
   */
  | { readonly op: 'records'; readonly groups: readonly GroupId[] }
  /** Runs one read of the built-in workload on the target instance. */
  | { readonly op: 'read'; readonly target: ActorId }
  | { readonly op: 'workload'; readonly workload: WorkloadConfig }
  /** Keeps the built-in workload away from one row of `orders`, until another is reserved. */
  | { readonly op: 'reserve-row'; readonly id: number }
  /**
   * Sets the probability that a message to or from a segment is delivered twice, in parts per
   * million.
   */
  | { readonly op: 'duplicate'; readonly ppm: number }
  /**
   * Blocks messages from the nodes in `from` to the nodes in `to`, in that direction only. Nodes
   * may be storage hosts or instances.
   */
  | {
      readonly op: 'partition';
      readonly from: readonly ActorId[];
      readonly to: readonly ActorId[];
      readonly on: boolean;
    }
  /** Starts or stops the control plane. It does not respond to requests while it is down. */
  | { readonly op: 'control'; readonly on: boolean }
  /** Destroys a storage host and the data on its disk. If the host is restored, it starts empty. */
  | { readonly op: 'lose'; readonly target: ActorId }
  /** Corrupts one page on a segment's disk. */
  | { readonly op: 'corrupt'; readonly target: ActorId; readonly page: number }
  /** Promotes a replica to writer. If `target` is null, uses the first live replica in the failover order. */
  | { readonly op: 'promote'; readonly target: ActorId | null }
  /**
   * Creates an instance in a zone. It starts as a replica, or as the writer if the cluster has none.
   * `tier` and `size` need a deployment, and default to 1 and the writer's size. `launchUs` is the
   * time that it takes to start, which defaults to two minutes. In zone C, `mysqlReplica` gives
   * MySQL a replica too, in the Compare view.
   */
  | {
      readonly op: 'add-instance';
      readonly az: Az;
      readonly tier?: number;
      readonly size?: string;
      readonly launchUs?: Micros;
      readonly mysqlReplica?: true;
    }
  /** Deletes an instance of a deployment. If it is the writer, a failover comes first. */
  | { readonly op: 'remove-instance'; readonly target: ActorId }
  /** Changes the promotion tier of an instance of a deployment. This causes no failover. */
  | { readonly op: 'set-tier'; readonly target: ActorId; readonly tier: number }
  /**
   * Replaces a segment, or every segment on a host, because it is suspected of failure or its disk
   * is hot.
   */
  | {
      readonly op: 'replace';
      readonly target: ActorId;
      readonly reason: 'suspected' | 'hot';
    }
  /**
   * Applies a software patch to one storage host, to a zone's hosts one at a time, or to the
   * writer. A patched writer keeps its sessions.
   */
  | { readonly op: 'patch'; readonly target: ActorId }
  /**
   * Marks a zone as lost for an extended period, which changes the write quorum from 4 of 6 to 3 of
   * 4 (SIGMOD'18 §4.1). `on: false` readmits the zone.
   */
  | { readonly op: 'extended-loss'; readonly az: Az; readonly on: boolean }
  /** Adds a protection group to the volume. */
  | { readonly op: 'grow' }
  /** Restores a new volume from backup, as of time `toUs`. */
  | { readonly op: 'restore-volume'; readonly toUs: Micros };

/** The ID of an actor, stable for the whole run. Examples: `W`, `R1`, `B2`, `0/c`, `app1`. */
type ActorId = string;

type Az = 'A' | 'B' | 'C';

/**
 * The zero-based number of a protection group: a 10 GB slice of the volume, stored as six segments.
 */
type GroupId = number;

/**
 * Identifies a connection to an instance. Recovery uses negative IDs for the transactions that it
 * rolls back.
 */
type SessionId = number;

/**
 * The syntax tree of an SQL statement. Runs store these trees rather than SQL text, so a replay
 * does not depend on the parser's version. Queries return rows in primary key order by default.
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
      /**
       * The listed columns, or null for all columns in table order. With null, omitted trailing
       * values take their defaults, unless `isComplete` is set.
       */
      readonly columns: readonly string[] | null;
      readonly rows: readonly (readonly ValueExpr[])[];
      /**
       * How to handle a duplicate key: the assignments of ON DUPLICATE KEY UPDATE, INSERT IGNORE,
       * or REPLACE. An empty list makes a duplicate an error.
       */
      readonly onDuplicate: readonly Assignment[] | 'ignore' | 'replace';
      /** Set for typed SQL, in which a row must have a value for every column, as in MySQL. */
      readonly isComplete?: true;
      /** Set if an import has found that no row repeats a unique value, which saves a scan per row. */
      readonly isDistinct?: true;
    }
  | (RowSelection & { readonly kind: 'update'; readonly set: readonly Assignment[] })
  | (RowSelection & { readonly kind: 'delete' })
  | SelectValues
  | {
      readonly kind: 'begin';
      readonly readOnly?: true;
      /**
       * WITH CONSISTENT SNAPSHOT: takes the read view immediately instead of at the first SELECT.
       */
      readonly snapshot?: true;
    }
  /** SAVEPOINT, ROLLBACK TO and RELEASE SAVEPOINT. */
  | { readonly kind: 'savepoint' | 'rollback-to' | 'release-savepoint'; readonly name: string }
  /**
   * SET SESSION TRANSACTION ISOLATION LEVEL, which applies to the session's subsequent
   * transactions.
   */
  | { readonly kind: 'set-isolation'; readonly level: IsolationLevel }
  /**
   * SET aurora_replica_read_consistency. A non-empty level makes a replica forward the session's
   * writes to the writer.
   */
  | { readonly kind: 'set-consistency'; readonly level: ReadConsistency | '' }
  /** SET aurora_read_replica_read_committed: lets the session use READ COMMITTED on a replica. */
  | { readonly kind: 'set-read-committed'; readonly on: boolean }
  /** SET innodb_lock_wait_timeout. */
  | { readonly kind: 'set-lock-wait'; readonly seconds: number }
  /**
   * SET foreign_key_checks. An import also skips the CHECK constraints that cannot be evaluated or
   * are implied, which the file's own server has already enforced.
   */
  | { readonly kind: 'set-foreign-key-checks'; readonly on: boolean; readonly isImport?: true }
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
  /**
   * FOR UPDATE or LOCK IN SHARE MODE. A locking read returns the newest row versions and blocks
   * other transactions from changing them.
   */
  readonly lock?: 'update' | 'share';
}

/** One item of a select list: a column with an optional alias, `*`, an aggregate or a constant. */
type SelectItem =
  | string
  | { readonly column: string; readonly as: string }
  | { readonly all: true }
  | Aggregate
  | { readonly value: Value; readonly as?: string };

/** An aggregate function over all selected rows. NULL values are ignored. */
interface Aggregate {
  readonly of: AggregateName;
  /** The column to aggregate, or null for COUNT(*). */
  readonly column: string | null;
  readonly distinct?: true;
  readonly as?: string;
}

type AggregateName = 'count' | 'min' | 'max' | 'sum' | 'avg';

interface OrderByItem {
  readonly by: string;
  readonly descending: boolean;
}

/** EXPLAIN: lists the pages that a statement would read, without executing it. */
interface Explain {
  readonly kind: 'explain';
  readonly of: Extract<Statement, { readonly kind: 'select' | 'update' | 'delete' }>;
}

/** A statement that modifies the catalog. */
type DdlStatement = CreateDatabase | CreateTable | AlterTable | DropOrTruncate;

interface CreateDatabase extends AdaptedDefinition {
  readonly kind: 'create-database';
  readonly name: string;
  readonly ifMissing: boolean;
}

/** An ALTER TABLE that adds columns, or adds or drops constraints. */
interface AlterTable extends AdaptedDefinition {
  readonly kind: 'alter-table';
  readonly name: TableName;
  readonly add: readonly AddedColumn[];
  /** The columns of the requested keys. They must exist, although the keys are not created. */
  readonly keyColumns?: readonly string[];
  /** The constraints to add. */
  readonly constraints?: readonly Constraint[];
  /** The constraints to drop. A name that none of them has is taken for that of a plain index. */
  readonly drop?: readonly { readonly name: string; readonly kind?: Constraint['kind'] }[];
}

interface AddedColumn extends ColumnDefinition {
  /**
   * The column named by AFTER. It must be the current last column, because columns can only be
   * appended.
   */
  readonly after?: string;
}

type DropOrTruncate = DropDatabase | DropTables | TruncateTable;

interface DropDatabase {
  readonly kind: 'drop-database';
  readonly name: string;
  /** Set by IF EXISTS: a missing database is then not an error. */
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

/** A statement that only reads the catalog. */
type ShowStatement =
  | { readonly kind: 'show-databases'; readonly like?: string }
  | { readonly kind: 'show-tables'; readonly database?: string; readonly like?: string }
  /** DESCRIBE or SHOW COLUMNS. */
  | { readonly kind: 'describe'; readonly table: TableName }
  | { readonly kind: 'show-create-table'; readonly table: TableName };

/** A statement that inspects the instance itself or injects a fault. It reads no pages. */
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
  /** A SELECT from `information_schema.replica_host_status`. */
  | { readonly does: 'select-replicas'; readonly select: Select }
  /** Any other SELECT from `information_schema`, or one that computes with system variables. */
  | { readonly does: 'query'; readonly query: SystemQuery }
  /** `CALL mysql.rds_kill(connection)`. */
  | { readonly does: 'kill'; readonly connection: SessionId }
  /** MySQL's COM_QUIT, which a driver sends to close its connection. It has no SQL syntax. */
  | { readonly does: 'quit' }
  | { readonly does: 'crash'; readonly what: 'instance' | 'dispatcher' | 'node' }
  | {
      readonly does: 'simulate';
      readonly fault: FaultInjection;
      /** The failure rate, in parts per million. */
      readonly ppm: number;
      readonly seconds: number;
    }
);

/**
 * A system variable: `@@name` for the session's value, or `@@GLOBAL.name` for the value that new
 * sessions start with.
 */
interface SystemVariable {
  readonly is: 'variable';
  readonly name: string;
  readonly global?: true;
}

interface SystemQuery {
  readonly from: readonly { readonly table: SystemTableName; readonly as?: string }[];
  readonly columns: readonly SystemOutput[];
  readonly where?: SystemExpr;
  /** As in MySQL, an integer refers to a position in the select list. */
  readonly order?: readonly { readonly by: SystemExpr; readonly descending: boolean }[];
  readonly distinct?: true;
  readonly limit?: number;
  readonly offset?: number;
}

type SystemTableName =
  | 'replica_host_status'
  | 'innodb_trx'
  | 'innodb_metrics'
  | 'processlist';

/** One item of the select list: `*`, or an expression that `of` may aggregate over all rows. */
type SystemOutput =
  | { readonly all: true }
  | { readonly value: SystemExpr; readonly of?: AggregateName; readonly as?: string };

type SystemExpr =
  | Value
  | SystemVariable
  | { readonly is: 'column'; readonly name: string; readonly table?: string }
  | { readonly is: 'call'; readonly name: OperationName; readonly args: readonly SystemExpr[] }
  /** `DATE_ADD(a, INTERVAL b unit)` or `TIMESTAMPDIFF(unit, a, b)`. */
  | {
      readonly is: 'date-add' | 'date-diff';
      readonly unit: TimeUnit;
      readonly args: readonly [SystemExpr, SystemExpr];
    }
  | { readonly is: 'subquery'; readonly query: SystemQuery };

type OperationName = FunctionName | BinaryOperator | OtherOperator;

type FunctionName =
  | 'IF'
  | 'IFNULL'
  | 'COALESCE'
  | 'CONCAT'
  | 'ROUND'
  | 'NOW'
  | 'TIMEDIFF'
  | 'TIME_TO_SEC'
  | 'CONNECTION_ID';

type BinaryOperator = ComparisonOperator | '+' | '-' | '*' | '/' | 'LIKE';

/**
 * `CASE` takes pairs of a condition and a result, followed by the ELSE result. `CASE OF` takes the
 * value to compare first.
 */
type OtherOperator =
  | 'AND'
  | 'OR'
  | 'NOT'
  | 'IS NULL'
  | 'IN'
  | 'BETWEEN'
  | 'CASE'
  | 'CASE OF';

type TimeUnit = 'SECOND' | 'MINUTE' | 'HOUR' | 'DAY';

/** A fault that `ALTER SYSTEM SIMULATE` can inject (AWS documentation: Fault injection). */
type FaultInjection =
  /** Fails the named replica, or all replicas if `replica` is null. */
  | { readonly is: 'replica-failure'; readonly replica: string | null }
  | { readonly is: 'disk-failure'; readonly in: DiskFaultTarget }
  | {
      readonly is: 'disk-congestion';
      readonly in: DiskFaultTarget;
      readonly fromMs: number;
      readonly toMs: number;
    };

/**
 * The zero-based index of a protection group (`disk`) or a storage node (`node`), or null for the
 * whole volume.
 */
type DiskFaultTarget = { readonly of: 'disk' | 'node'; readonly index: number } | null;

/**
 * A column value in a statement: a constant, or DEFAULT, NOW(), CURDATE() or LAST_INSERT_ID(),
 * which are evaluated at execution time.
 */
type ValueExpr = Value | { readonly is: 'default' | 'now' | 'today' | 'last-id' };

/**
 * One assignment of a SET clause, in one of these forms:
 * - `value`: a constant or a function call.
 * - `of` and `plus`: a column plus a number. A decimal number is given as a string.
 * - `inserted`: VALUES(col) in ON DUPLICATE KEY UPDATE, the value that would have been inserted.
 * - `term`: an arithmetic expression.
 */
type Assignment =
  | { readonly column: string; readonly value: ValueExpr }
  | { readonly column: string; readonly of: string; readonly plus: number | string }
  | { readonly column: string; readonly inserted: string }
  | { readonly column: string; readonly term: ArithmeticExpr };

/** The clauses that select the rows of an UPDATE or DELETE. */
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
 * With `repeatable-read`, all SELECTs of a transaction use the snapshot taken by the first. With
 * `read-committed`, each SELECT takes a new snapshot.
 */
type IsolationLevel = 'repeatable-read' | 'read-committed';

/**
 * The writes that a read on a replica waits for: none (`eventual`), those of its own session
 * (`session`), or all earlier commits (`global`).
 */
type ReadConsistency = 'eventual' | 'session' | 'global';

interface LeftOutAct extends Intervention {
  /** The user chose it, or it undoes the chosen act, or it no longer applies without that act. */
  readonly reason: 'chosen' | 'opposite' | 'inapplicable';
  /** Its index among all the acts, because acts can share a position. */
  readonly index: number;
}

/** How far one step moves: to the adjacent event, key event (`beat`) or commit. */
export type Grain = 'event' | 'beat' | 'commit';

/**
 * A plain-data snapshot of the cluster at one simulated instant, derived from the actors and the
 * in-flight messages. The scene, the inspector, the accessible mirror of the canvas and
 * `window.redoscope.state()` all read this snapshot.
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
  /** Null if backups are disabled. */
  readonly store: ObjectStoreView | null;
  /** Null until a restore from the backup starts. */
  readonly restored: RestoredVolumeView | null;
  readonly counters: Counters;
  /** Present if the scenario has an application. */
  readonly application?: ApplicationView;
  /** Present if every write of the workload gets this error, such as a missing table. */
  readonly workloadProblem?: string;
  /**
   * The active injected faults; absent if there are none. Each affected instance, host and segment
   * also has a `simulated` field.
   */
  readonly simulated?: readonly SimulatedFaultView[];
}

interface VolumeView {
  readonly allocated: Lsn;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  readonly allocationLimit: Lsn;
  readonly epoch: number;
  /** Incremented when the volume grows or changes its quorum model. */
  readonly geometryEpoch: number;
  readonly model: QuorumModelName;
  /** The LSN ranges annulled by recoveries, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** For each of `ranges`, the LSN of the last record that each protection group kept. */
  readonly groupTails?: readonly (readonly Lsn[])[];
  /** The lowest read point that any instance may still use. */
  readonly pgmrpl: Lsn;
  /**
   * The first record above the VCL. Present only if it has been sent, but cannot reach a write quorum
   * without a retransmission, gossip or a restart. Until it does, the VDL cannot advance.
   */
  readonly blockingRecord?: {
    readonly lsn: Lsn;
    readonly group: GroupId;
    readonly acked: number;
  };
}

/**
 * A log sequence number. Each redo record has its own, from one increasing sequence for the whole
 * volume (SIGMOD'17 §4.1).
 */
type Lsn = number;

/**
 * The LSNs in (`above`, `upTo`], which were permanently annulled when volume epoch `epoch` began.
 */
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
  /** Present if the zone already has the maximum number of replicas. */
  readonly isFull?: true;
}

interface InstanceView {
  readonly id: ActorId;
  /**
   * A `zombie` still acts as the writer although another instance has opened the volume in a newer
   * epoch.
   */
  readonly role: 'writer' | 'replica' | 'zombie';
  readonly az: Az;
  /** Only an `open` instance serves clients. */
  readonly state: 'open' | 'recovering' | 'attaching' | 'fenced' | 'restarting' | 'down';
  /** True while a newly created instance boots for the first time; its `state` is then `restarting`. */
  readonly isNew?: boolean;
  /** Present while a failover's target restarts as the writer. Its `state` is then `restarting`. */
  readonly promotion?: { readonly sinceUs: Micros; readonly untilUs: Micros };
  /** The volume epoch that the instance uses, or that it had claimed when it stopped. */
  readonly epoch: number;
  /**
   * The promotion tier, on AWS's scale from 0 (promoted first) to 15. Without a deployment, it is
   * 0 for a writer and 1 for a replica. `failoverOrder` in the control plane view has the full order.
   */
  readonly tier: number;
  /** The instance class, such as `r6g.2xlarge`. Present if the scenario has a deployment. */
  readonly size?: string;
  /** Present while the `slow` act applies to the instance. */
  readonly slow?: boolean;
  readonly isolated: boolean;
  /**
   * The hosts and instances to which this instance's messages are blocked. Independent of
   * `isolated`.
   */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  /** The newer volume epoch that fenced this writer, or null if the instance is not fenced. */
  readonly refusedBy: number | null;
  readonly recovery: RecoveryView | null;
  readonly patch?: PatchView;
  /** True while the instance is restarting to apply a patch. */
  readonly patching?: boolean;
  /**
   * The number of transactions that recovery found open and that have not been rolled back yet.
   * They hold their locks until then.
   */
  readonly undoLeft: number;
  /** The oldest read point that a query on this instance may still need. */
  readonly oldestReadView: Lsn;
  /** The current state chart path, such as `open`. */
  readonly chart: string;
  readonly cacheCapacity: number;
  /** The pages in the buffer cache, most recently used first. */
  readonly cache: readonly CachedPageView[];
  /** On the writer, the VDL. On a replica, the VDL up to which it has applied the redo stream. */
  readonly readPoint: Lsn;
  readonly highestReceived: Lsn;
  /**
   * A replica's lag: how long after its commit it could show the last change that it applied, or,
   * with `isBehind`, the age of the oldest change that it lacks. 0 if it has none.
   */
  readonly lagUs: Micros;
  /** True if a replica has lacked a durable change for 50 ms or more. */
  readonly isBehind?: boolean;
  readonly applied: number;
  readonly skipped: number;
  readonly hits: number;
  readonly misses: number;
  /**
   * Present if the workload now sends reads to this instance. Of the `total` that it has sent since
   * its choice of instances last changed, `reads` went here.
   */
  readonly readShare?: { readonly reads: number; readonly total: number };
  /** When the instance last confirmed a commit. Absent if it has not since it became the writer. */
  readonly lastCommitUs?: Micros;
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
  /** The values that Aurora's replica status function reports, or null for a writer. */
  readonly status: ReplicaStatus | null;
  /**
   * A sentence that explains why the instance is stalled (LSN allocation limit, full cache or full
   * undo pages), or null if it is not stalled.
   */
  readonly stalled: string | null;
  /**
   * The replicas whose read points prevent purge from freeing undo space. Present only while
   * sessions are waiting for that space.
   */
  readonly undoHeldBy?: readonly ActorId[];
  /** Present while the workload or the application waits for a lock of an idle console session. */
  readonly blockingLock?: {
    readonly table: string;
    readonly key: Key;
    /** The session's number in the SQL console, from 1. */
    readonly holder: number;
    /** The number of connections that wait for such locks, directly or behind one another. */
    readonly waiters: number;
  };
  /**
   * The number of undo entries in overflow pages, and its limit. Present only while the undo log
   * has outgrown its fixed pages.
   */
  readonly undoOverflow?: {
    readonly entries: number;
    readonly limit: number;
    /** True if no more overflow pages can be added, so a write that needs another page fails. */
    readonly isAtLimit: boolean;
  };
}

/** A fault injected with `ALTER SYSTEM SIMULATE`. */
interface SimulatedFaultView {
  readonly is: 'replica-failure' | 'disk-failure' | 'disk-congestion';
  readonly untilUs: Micros;
}

/**
 * The progress of a recovering writer: its current phase and the responses from each protection
 * group.
 */
interface RecoveryView {
  readonly phase: RecoveryPhase;
  readonly sinceUs: Micros;
  /** The volume epoch that the writer is opening. */
  readonly epoch: number;
  readonly groups: readonly {
    readonly id: GroupId;
    /** The segments that have responded in the current phase. */
    readonly answered: readonly SegmentId[];
    /** The minimum number of responses that can form a quorum. */
    readonly needed: number;
    readonly complete: boolean;
  }[];
  /**
   * True if recovery is stuck: a membership change turned the responses already received into a
   * quorum, but recovery checks for a quorum only when a new response arrives. Occurs only in
   * engine versions before 7.
   */
  readonly hangs: boolean;
  /** True if the control plane tries another instance when this one cannot reach healthy storage. */
  readonly timesOut?: boolean;
  /** The recovered VCL, or null until the segments' logs have been read. */
  readonly vcl: Lsn | null;
  readonly vdl: Lsn | null;
  readonly range: TruncationRangeView | null;
}

/** The phases of opening a volume for writing, in order (SIGMOD'18 §2.4). */
type RecoveryPhase = 'claiming' | 'polling' | 'truncating' | 'completing' | 'opening';

/**
 * A segment's actor ID, in the form `group/member`. A group's initial members use their slot
 * letter, as in `0/c`. Later members continue with g, h, … and include their host, as in `0/g@B4`.
 * IDs are never reused, so an ID always identifies one segment and its host.
 */
type SegmentId = `${number}/${string}`;

/** A writer patch that is in progress or has just ended. */
interface PatchView {
  readonly phase: 'waiting' | 'given up' | 'restarting' | 'done';
  /**
   * Before the restart, the number of sessions with an open transaction. From the restart on, the
   * number of preserved sessions.
   */
  readonly sessions: number;
  /** The number of statements waiting for the engine to restart. */
  readonly held: number;
}

interface CachedPageView {
  readonly page: PageNo;
  readonly group: GroupId;
  readonly lsn: Lsn;
  /** True if every change to the page is durable (page LSN ≤ VDL), so the page can be evicted. */
  readonly durable: boolean;
  readonly kind: string;
}

/**
 * A zero-based page number in the volume. It determines the page's protection group (see
 * `layout.ts`).
 */
type PageNo = number;

/**
 * A transaction ID, assigned at the transaction's first change. It never exceeds the LSN of the
 * transaction's first record.
 */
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
  /**
   * The session that holds the row lock this session is waiting for, or null if it is not waiting
   * for a lock.
   */
  readonly heldBy: SessionId | null;
  /** When the session's latest statement started. Present on a writer. */
  readonly sinceUs?: Micros;
  readonly detail: string;
}

/** A replica's status. Each field corresponds to a column of Aurora's replica status function. */
interface ReplicaStatus {
  /** The column durable_lsn: the latest VDL received from the writer. */
  readonly durableLsn: Lsn;
  /** The column highest_lsn_rcvd: the highest LSN received from the writer. */
  readonly highestReceivedLsn: Lsn;
  /** The column current_read_lsn: the LSN at which new read views are taken. */
  readonly currentReadLsn: Lsn;
  /**
   * The column oldest_read_view_lsn: the oldest LSN that a statement or transaction still needs.
   */
  readonly oldestReadViewLsn: Lsn;
  /** The column replica_lag_in_msec, but in microseconds. */
  readonly lagUs: Micros;
  /**
   * The column cur_replay_latency_in_usec: the time from a record's arrival until it is applied.
   */
  readonly replayUs: Micros;
  /** The column log_stream_speed_in_kib_per_second, measured over the last full second. */
  readonly streamKibPerSecond: number;
  /** The column pending_read_ios: the number of page reads in flight. */
  readonly pendingReads: number;
  /** The column active_txns: the number of open transactions on this replica. */
  readonly activeTransactions: number;
}

/** A primary key value. All keys in a table have the same type. */
type Key = number | string;

interface HostView {
  readonly id: HostId;
  readonly az: Az;
  /** `lost` means that the host and its disk contents are gone: if restored, it starts empty. */
  readonly state: 'up' | 'down' | 'restarting' | 'lost';
  readonly slow: boolean;
  readonly isolated: boolean;
  /**
   * The hosts and instances to which this host's messages are blocked. Independent of `isolated`.
   */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  /** Present if a simulated disk failure spares some of the host's segments. */
  readonly failsPartly?: boolean;
  readonly dropNext: boolean;
  /** True while the host is down or restarting for a software patch. */
  readonly patching: boolean;
  readonly diskQueue: number;
  readonly chart: string;
  readonly segments: readonly SegmentId[];
}

/**
 * A host's name. Storage hosts are named by zone and number (A1…A4), and instances are W and
 * R1…R15.
 */
type HostId = string;

interface GroupView {
  readonly id: GroupId;
  readonly pgcl: Lsn;
  /** LSN of the newest record issued for this group. */
  readonly tail: Lsn;
  /**
   * The write quorum, over member letters. During a membership change, it combines several
   * expressions with `and` or `or`.
   */
  readonly write: Quorum;
  readonly read: Quorum;
  /** The write quorum of a change that storage is adopting, and that has yet to reach the writer. */
  readonly nextWrite?: Quorum;
  /** The write quorum as text, such as `4/6 of abcdef AND 4/6 of abcdeg`. */
  readonly writeText: string;
  readonly readText: string;
  readonly writesOk: boolean;
  readonly readsOk: boolean;
  /** Incremented by every step of a membership change. */
  readonly membershipEpoch: number;
  /** The quorum slots, in order from a to f. */
  readonly places: readonly QuorumSlotView[];
  /** The current members in slot order, followed by any replacements in progress. */
  readonly segments: readonly SegmentView[];
  /**
   * The number of slots that count toward the quorum: normally six, or four while an AZ is dropped
   * from the quorum.
   */
  readonly copies: number;
  /** The number of counted slots whose segment is up and reachable. */
  readonly healthy: number;
  /**
   * The storage nodes that get the writer's records only by gossip, and can acknowledge them.
   * Present only if the other segments are too few for a write quorum.
   */
  readonly viaGossip?: readonly HostId[];
  /** Unlike `writesOk`, `writes continue` also needs a writer that a write quorum can acknowledge. */
  readonly health: 'writes continue' | 'writes wait' | 'reads only' | 'data at risk';
  readonly firstPage: PageNo;
  readonly lastPage: PageNo;
  /**
   * The acknowledgment status of the latest record sent to the group, or null if none has been
   * sent.
   */
  readonly meter: QuorumMeterView | null;
}

/**
 * A quorum set: a Boolean expression over members (SIGMOD'18 §4.1). `M` is the type that identifies
 * a member.
 */
type Quorum<M = string> =
  | { readonly k: number; readonly of: readonly M[] }
  | { readonly and: readonly Quorum<M>[] }
  | { readonly or: readonly Quorum<M>[] };

/** One of a protection group's six quorum slots, with its current segment and any replacement. */
interface QuorumSlotView {
  readonly slot: Slot;
  /** The member letter: a to f for the initial segments, and g onward for later ones. */
  readonly member: string;
  readonly segment: SegmentId;
  /**
   * True if the slot does not count because its AZ was dropped from the quorum after a long outage,
   * leaving four slots.
   */
  readonly struck: boolean;
  readonly replacement: ReplacementView | null;
}

/**
 * One of the six positions in a quorum: a and b are in AZ A, c and d in AZ B, and e and f in AZ C.
 */
type Slot = 'a' | 'b' | 'c' | 'd' | 'e' | 'f';

/**
 * A new segment that is taking over a slot. It counts toward the write quorum immediately, and
 * toward the read quorum once it is hydrated.
 */
interface ReplacementView {
  readonly member: string;
  readonly segment: SegmentId;
  readonly host: HostId;
  /** The percentage (0–100) of the nominal 10 GB copied so far. */
  readonly percent: number;
  readonly hydrated: boolean;
  /** Present while the group's membership change waits for enough members to report their SCL. */
  readonly awaitsReports?: true;
  /** The estimated time at which copying will finish, or null if there is no estimate. */
  readonly doneAtUs: Micros | null;
  /** The peer segment that the data is being copied from. */
  readonly source: SegmentId | null;
}

interface SegmentView {
  readonly simulated?: SimulatedFaultView['is'];
  readonly id: SegmentId;
  readonly group: GroupId;
  /** The quorum slot that the segment holds, or will take over if it is a replacement. */
  readonly slot: Slot;
  /**
   * The member letter: a to f for a group's initial segments (the same as the slot), and g onward
   * for later ones.
   */
  readonly member: string;
  readonly host: HostId;
  readonly az: Az;
  readonly state: SegmentState;
  readonly chart: string;
  /**
   * A full segment stores the log and pages; a tail segment stores only the log (SIGMOD'18 §4.2).
   */
  readonly kind: 'full' | 'tail';
  /** Hydration progress from 0 to 100, or null if the segment is not hydrating. */
  readonly percent: number | null;
  readonly epochs: Epochs;
  /** The truncation ranges that the segment has received, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** The lowest read point that an instance may still request, as last reported to this segment. */
  readonly pgmrpl: Lsn;
  /** The LSN up to which the segment's log and pages are backed up in the object store. */
  readonly backedUpTo: Lsn;
  readonly damage: readonly CorruptPageView[];
  readonly scl: Lsn;
  /**
   * The LSN up to which the log has been garbage collected. Those changes exist only in the base
   * pages.
   */
  readonly floor: Lsn;
  readonly highest: Lsn;
  /** The LSN ranges that the segment holds above its first gap. */
  readonly ahead: readonly LsnRange[];
  /**
   * The latest LSNs (at most 12) at or below the SCL, oldest first. They are drawn as ticks on the
   * segment's LSN ruler.
   */
  readonly recent: readonly Lsn[];
  /** The LSNs in `recent` that are compensation records, which undo a change. */
  readonly undoes: readonly Lsn[];
  readonly hotRecords: number;
  /** The highest SCL that the writer has received from this segment. */
  readonly ackedScl: Lsn;
  /**
   * The pages that have several stored versions or unapplied redo records. `lsn` is the LSN of the
   * latest stored version, and `chain` is the number of redo records newer than that version.
   */
  readonly pages: readonly { readonly page: PageNo; readonly lsn: Lsn; readonly chain: number }[];
  /**
   * How many times each of the storage node's eight steps (SIGMOD'17 Figure 4) has run. Index 0 is
   * step ①.
   */
  readonly steps: readonly number[];
  readonly gossipKnown: number;
}

/**
 * A `suspected` segment is being replaced. A `retired` segment has been replaced and does not count
 * toward any quorum.
 */
type SegmentState =
  | 'absent'
  | 'hydrating'
  | 'catching up'
  | 'complete'
  | 'suspected'
  | 'retired'
  | 'down';

/**
 * The epochs that a request carries (SIGMOD'18 §2.4, §4.1). A segment rejects epochs older than its
 * own and adopts newer ones, so fencing never has to wait for a lease to expire.
 */
interface Epochs {
  /** Incremented each time recovery opens the volume for writing. Fences old writers. */
  readonly volume: number;
  /**
   * Incremented by every step of a group's membership change. Fences requests that use an old
   * member list.
   */
  readonly membership: number;
  /**
   * Incremented when the volume grows or changes its quorum model. Fences requests that use an old
   * volume layout.
   */
  readonly geometry: number;
}

/** A stored page that fails its checksum, and the state of its repair. */
interface CorruptPageView {
  readonly page: PageNo;
  readonly state: 'unnoticed' | 'found' | 'repairing';
}

/** An inclusive range of LSNs. */
interface LsnRange {
  readonly first: Lsn;
  readonly last: Lsn;
}

interface QuorumMeterView {
  readonly lsn: Lsn;
  /** One entry per segment, in the order of `GroupView.segments`. */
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

/**
 * An in-flight message. It moves at constant speed: at time t it has covered (t − sentUs) / (dueUs
 * − sentUs) of its path.
 */
interface FlightView {
  readonly id: number;
  readonly kind: FlightKind;
  /**
   * `from` and `to` are actor IDs. `fromHost` and `toHost` are their hosts; an instance or a client
   * is its own host.
   */
  readonly from: ActorId;
  readonly to: ActorId;
  readonly fromHost: HostId;
  readonly toHost: HostId;
  readonly sentUs: Micros;
  readonly dueUs: Micros;
  /**
   * Why the message will be lost, or null if it will arrive. A lost message travels only the
   * fraction `reach` (0–1) of its path and is drawn as a cross at `dueUs`.
   */
  readonly lost: string | null;
  readonly reach: number;
  /** Set if the user dropped it in flight. It then stays where it was at that time. */
  readonly droppedUs?: Micros;
  readonly group: GroupId | null;
  readonly first: Lsn | null;
  readonly last: Lsn | null;
  readonly count: number;
  /** The number of compensation records (records that undo a change) in the message. */
  readonly undoes: number;
  readonly txns: readonly TxnId[];
  readonly page: PageNo | null;
  /**
   * A short display label. For an ack, it shows how many acks the record would have if this one
   * arrived now, such as `4 of 6`.
   */
  readonly label: string;
  /** Set on a reply that reports an error or a lost connection. */
  readonly isError?: true;
}

/** The display category of a network message. Several message types can share a category. */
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
  /** A recovering writer's request to a segment. The response is a `recovery-answer`. */
  | 'recovery'
  | 'recovery-answer'
  /** Base pages and redo log sent to a new segment that is being hydrated. */
  | 'hydration'
  | 'backup'
  | 'heartbeat'
  /** A message to or from the control plane. */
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

/**
 * A page that a storage node is reconstructing by applying redo records one at a time (SIGMOD'17
 * §4.2.3, '18 §3.4).
 */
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
  /** The records still to be applied, in LSN order. `done` lists those already applied. */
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

/** One version of a row, as stored in a leaf page or an undo entry. */
interface Row {
  readonly key: Key;
  /**
   * The values of all columns that the table had when this version was written, in column order and
   * including the key.
   */
  readonly values: readonly Value[];
  /** The transaction that wrote this version. */
  readonly txn: TxnId;
  /**
   * The previous version, or null if there is none. The pointer may be stale once `txn` is visible
   * to all read views.
   */
  readonly undo: UndoPointer | null;
  /** True if the row is delete-marked. Purge removes it once no read view can see it. */
  readonly deleted: boolean;
}

/** The location of an undo entry, which holds the previous version of a row. */
interface UndoPointer {
  readonly page: PageNo;
  readonly slot: number;
}

interface ClientView {
  readonly id: ActorId;
  /**
   * A `console` client sends statements that the user types. An `application` client sends the
   * generated workload.
   */
  readonly kind: 'console' | 'application';
  readonly endpoint: ActorId;
  /** The instance that the client takes for the writer. */
  readonly writer?: ActorId;
  readonly chart: string;
  readonly waitingSinceUs: Micros | null;
  readonly queued: number;
}

/** The instance that the cluster endpoint points to, and when the endpoint last changed. */
interface EndpointView {
  readonly writer: ActorId;
  readonly sinceUs: Micros;
  /** True if the endpoint's target is not an open writer, so clients cannot be served. */
  readonly moving: boolean;
}

/** The control plane's state: suspected failures and operations in progress. */
interface ControlPlaneView {
  readonly state: 'available' | 'unavailable';
  readonly chart: string;
  readonly failover: FailoverView | null;
  /** The hosts and instances that have been unresponsive for too long. */
  readonly suspects: readonly ActorId[];
  /** All instances, in the order in which a failover considers them. */
  readonly failoverOrder: readonly ActorId[];
  /** The zone in which a failover creates a writer if it has no instance to promote. */
  readonly recreationZone: Az;
  /** Instances that are still being created; absent if there are none. */
  readonly launching?: readonly ActorId[];
  /** The hosts that remain in a rolling patch, starting with the one being patched. */
  readonly patching: readonly HostId[];
  /**
   * The AZ that is dropped from the quorum after a long outage, or null. Writes then need 3 of 4
   * instead of 4 of 6.
   */
  readonly withoutZone: Az | null;
  /**
   * The protection group being added and the geometry epoch that will include it, or null if the
   * volume is not growing.
   */
  readonly growing: { readonly group: GroupId; readonly epoch: number } | null;
}

interface FailoverView {
  readonly phase: FailoverPhase;
  /** The writer that is being replaced. */
  readonly from: ActorId;
  /** The instance being promoted, or null until one is selected. */
  readonly target: ActorId | null;
  readonly sinceUs: Micros;
  readonly phaseSinceUs: Micros;
  /** True while there is no instance to promote and none can be created. */
  readonly isBlocked?: boolean;
  /**
   * While the target is being created, the instances that replace it as soon as one of them is
   * running. Absent at other times.
   */
  readonly preferred?: readonly ActorId[];
}

/** The phases of a failover (SIGMOD'17 §5). Their durations are a protocol choice. */
type FailoverPhase = 'detecting' | 'electing' | 'recovering' | 'reconnecting';

/** The state of the continuous backup in the object store (SIGMOD'17 §3.3, §5). */
interface ObjectStoreView {
  /** The highest LSN to which the whole volume can be restored. */
  readonly backedUpTo: Lsn;
  /** The latest time to which the volume can be restored. */
  readonly restorableToUs: Micros;
  /** The backup lag in LSNs: the VDL minus `backedUpTo`. */
  readonly behind: number;
}

/** A volume restored from the backup. */
interface RestoredVolumeView {
  readonly state: 'copying' | 'replaying' | 'open';
  readonly asOfUs: Micros;
  /** The consistency point at which the restored volume ends, or null until it is determined. */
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

interface ApplicationView {
  readonly chart: string;
  readonly connections: readonly PooledConnectionView[];
  /** The number of requests that are waiting for a free connection. */
  readonly waitingRequests: number;
  /** The number of requests that have ended, by outcome. */
  readonly endedRequests: Readonly<Record<'succeeded' | 'failed' | 'stale', number>>;
  /** A sentence on what is currently wrong with the requests, or null if nothing is. */
  readonly problem: string | null;
  readonly dnsTtlUs: Micros;
  /** One record for each endpoint that the application uses. */
  readonly dns: readonly DnsRecordView[];
}

/** One slot of a connection pool. */
interface PooledConnectionView {
  readonly endpoint: Endpoint;
  /** The instance that the connection leads to, or null while the slot is empty. */
  readonly instance: ActorId | null;
  readonly session: SessionId | null;
  /**
   * A `failing` connection returned an error for its last statement. A `hanging` one has waited more
   * than a second for a reply.
   */
  readonly state: 'closed' | 'connecting' | 'healthy' | 'failing' | 'hanging';
  /** The MySQL error number of the slot's last statement or connection attempt, if it failed. */
  readonly error: number | null;
}

interface DnsRecordView {
  readonly endpoint: Endpoint;
  /** The instances that the DNS record leads to. */
  readonly instances: readonly ActorId[];
  /** The address that a new connection would use, if a cache still holds one. */
  readonly cached: ActorId | null;
}

/** One simulation event as plain data, as returned by `events()`. */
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
  /** The structured log entries that the event produced. Their fields depend on `type`. */
  readonly notes: readonly { readonly type: string; readonly [field: string]: unknown }[];
  /** The statement's result if this event is a reply to a SQL statement, otherwise null. */
  readonly result: QueryResult | null;
  readonly sent: number;
}

/**
 * The result of a successful statement: either rows, or the number of changed rows and a status
 * message (`says`).
 */
type QueryResult =
  | {
      readonly kind: 'rows';
      readonly columns: readonly string[];
      readonly rows: readonly (readonly Value[])[];
    }
  | {
      readonly kind: 'done';
      readonly changed: number;
      /** The number of rows written, if an UPDATE also wrote rows that it did not change. */
      readonly written?: number;
      readonly says: string;
      /** Set if a SET statement was accepted but has no effect. */
      readonly ignored?: true;
      /** Describes the parts of a definition that were adapted or ignored, if there are any. */
      readonly warnings?: readonly string[];
    };

/** A violated invariant, with the position in the run at which the violation was first detected. */
export interface Violation extends Breach {
  /**
   * The invariant's ID, such as I1 to I45 (protocol), H1 to H9 (client history) or L1 to L10
   * (liveness).
   */
  readonly invariant: string;
  readonly title: string;
  /**
   * The position just after the event that violated the invariant. `count` is that event's number.
   */
  readonly at: Position;
  readonly count: number;
}

/** The result of a failed check: a one-sentence description and the evidence. */
interface Breach {
  readonly says: string;
  readonly evidence: Evidence;
}

/** The LSNs, pages, segments and instances involved in a violation. */
interface Evidence {
  readonly lsns?: readonly Lsn[];
  readonly pages?: readonly PageNo[];
  readonly segments?: readonly ActorId[];
  readonly instances?: readonly ActorId[];
}

export interface OpenOptions {
  /** The encoding of bytes that have no byte order mark, such as "windows-1252". The default is UTF-8. */
  readonly encoding?: string;
}

/**
 * Opens a run. `source` can be a preset name, a link, a scenario file (as text, bytes or parsed
 * JSON), or the result of `run()`. The run opens at the position that the source specifies, or else
 * at its start. Throws a `TypeError` that describes the problem if the source is invalid.
 */
export declare function open(source: string | Uint8Array | object, options?: OpenOptions): Redoscope;

export {};
