/**
 * The version of the simulator's behavior. Links and saved files record their version, so that an
 * older run always replays exactly as it did when it was created.
 */
export type EngineVersion = 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13 | 14;

/** The current engine version, used for all new runs. */
export const ENGINE_VERSION: EngineVersion = 14;

export const FIRST_ENGINE_WITH_DEPLOYMENTS: EngineVersion = 7;

/** Up to this version, a failover or a recovery could hang, or lose a commit. */
export const LAST_ENGINE_WITH_FAILOVER_BUGS: EngineVersion = 8;

/**
 * Returns the engine version that replays a run saved with `savedVersion`. Versions older than the
 * oldest supported one map to that one, and future versions map to the current one.
 */
export const supportedEngineVersion = (savedVersion: number): EngineVersion =>
  ([2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13] as const).find((engine) => savedVersion < engine + 1) ??
  ENGINE_VERSION;

/**
 * Maps each behavior change that affects a run's events to the engine version that introduced it.
 */
const RULE_INTRODUCED_IN = {
  /**
   * The writer sends its minimum read point to idle groups, so that they can garbage-collect their
   * logs.
   */
  'idle groups receive the minimum read point': 3,
  /** When the volume gets a new writer, replicas update their caches instead of discarding them. */
  'replica caches survive a failover': 3,
  /**
   * The time that a read spends waiting on a segment counts toward that segment's latency, even if
   * another segment responds first.
   */
  'pending reads count toward latency': 3,
  /**
   * If no segment has received a VDL, recovery derives a lower bound from the segments' base pages.
   */
  'recovery derives a VDL from base pages': 4,
  /**
   * A delayed `JOINED` message from a segment that has since been replaced does not cause that
   * segment to be erased before its removal is recorded.
   */
  'erasure waits for the recorded removal': 4,
  /**
   * Only a new report clears the suspicion on a segment, because the data that the segment reported
   * earlier may since have been lost.
   */
  'only a new report clears a suspect': 4,
  /**
   * A writer that receives new groups out of order requests the geometry again instead of skipping
   * a group.
   */
  'new groups are adopted in order': 4,
  /**
   * Repair proceeds without waiting for the next periodic round: a replacement segment reports as
   * soon as it has caught up, and a second suspect is handled immediately.
   */
  'repair proceeds between rounds': 5,
  /**
   * If a segment has no version of a page that is old enough, the page is treated as unavailable
   * rather than empty.
   */
  'a missing page version is unavailable': 5,
  /** An instance sends the batches of all groups sequentially, through a single sender. */
  'groups share one batch sender': 5,
  /** A statement waits while all vCPUs of its instance are busy. */
  'sessions share vCPUs': 5,
  /**
   * In the mirrored MySQL baseline, the redo log has the same size relative to the data as in the
   * real service.
   */
  'scaled redo log': 5,
  /**
   * A replica forwards the writes of sessions that enable forwarding, and suggests forwarding when
   * it rejects a write.
   */
  'replicas forward writes': 5,
  /**
   * A freed page is read before it is reused, so that its next record links back to its last one.
   */
  'freed pages are read before reuse': 5,
  /**
   * If a membership change breaks a recovery's read quorum before the VDL is computed, recovery
   * polls the new segments.
   */
  'recovery polls new members': 5,
  /** SQL statements behave as the MySQL manual specifies. See `sim/database/mysql-semantics.ts`. */
  'statements follow MySQL semantics': 6,
  /** A replica reports its lag to the writer. */
  'replicas report their lag': 6,
  /** A replica whose feedback shows no progress in the redo stream still counts as unresponsive. */
  'feedback without progress is ignored': 6,
  /**
   * A transaction belongs to one connection on one instance. No other connection or instance can
   * continue it.
   */
  'transactions belong to connections': 7,
  /**
   * Console sessions take InnoDB's row locks, and its rule chooses their deadlock victims. See
   * `sim/database/transactions/lock-ledger.ts`.
   */
  'row locks follow InnoDB': 7,
  /** The buffer cache survives a restart of the database engine, but not of the host. */
  'cache survives an engine restart': 7,
  /**
   * A rollback stops if a corrupted undo chain no longer leads to older entries, instead of
   * following a cycle.
   */
  'rollback checks undo order': 7,
  /** Text primary keys that differ only in case or accents are the same key. */
  'text keys follow the collation': 7,
  /** The undo log grows while purge is held back, instead of blocking writes. */
  'the undo log can grow': 7,
  /**
   * A segment drops some of the page versions that accumulate while garbage collection is held
   * back.
   */
  'page versions are thinned out': 7,
  /** A client times out on a replaced writer even if the statement is already a retry. */
  'retried statements time out': 7,
  /**
   * A console session resolves the cluster endpoint immediately when its statement is first
   * refused.
   */
  'console reconnects at once': 7,
  /**
   * The volume can grow while an AZ is down. The missing segments are created when their nodes are
   * restored.
   */
  'a write quorum can create a group': 7,
  /** With write forwarding, a session never reads the partial changes of its own failed statement. */
  'reads wait for a statement rollback': 7,
  /** Recovery recounts its quorums when a protection group's membership changes. */
  'recovery recounts quorums': 7,
  /**
   * While no writer has the volume open, the control plane checks the storage nodes and repairs
   * their segments.
   */
  'repair needs no writer': 7,
  /** No instance starts in an Availability Zone that is down or partitioned. */
  'no instance in a failed zone': 7,
  /**
   * A query on `replica_host_status` probes the other instances to show which of them are
   * reachable.
   */
  'replica status is probed': 7,
  /** A replica ignores READ COMMITTED unless the session has set `aurora_read_replica_read_committed`. */
  'replicas stay at repeatable read': 7,
  /** When a replica applies DDL on a table, it closes the connections that are using that table. */
  'DDL ends replica transactions': 7,
  /** The workload times out a replica read that is blocking its writes. */
  'replica reads time out': 7,
  /**
   * After a client times out on a replaced writer, it drops that writer's late reply instead of
   * matching it to a later statement.
   */
  'late replies are dropped': 7,
  /** Instances report their CPU use and `read_only`, and `mysql.rds_kill` ends a connection. */
  'operators can inspect instances': 7,
  /** A writer that missed the deletion of a replica learns of it when its redo stream is refused. */
  'deleted replicas refuse the stream': 7,
  /** If no segment that is known to be complete serves a read, the writer tries the others. */
  'reads fall back to unconfirmed segments': 7,
  /**
   * A statement that reads the newest row versions but logs nothing waits until those versions are
   * durable. See `sim/database/transactions/durability-wait.ts`.
   */
  'results wait for durability': 7,
  /** A 48xlarge instance has 192 vCPUs, and r3 and r4 have less memory than later families. */
  'instance sizes are exact': 8,
  /** A client resolves the cluster endpoint for every new connection, not only after an error. */
  'new connections resolve the endpoint': 8,
  /** Without a deployment too, a writer is recreated in its own zone instead of in zone A. */
  'a writer is recreated in its own zone': 8,
  /** A failover stops waiting for an instance that is being created once another one is running. */
  'a live instance is preferred': 8,
  /** If an instance cannot recover the volume although storage is healthy, another one is tried. */
  'a stuck recovery times out': 8,
  /** A topology-aware driver reads from the writer if it cannot connect to any reader. */
  'reads fall back to the writer': 8,
  /** The error for a transaction that a replica has lost gives the actual cause. */
  'lost snapshots name their cause': 8,
  /** A replica that was created during the run can inject a fault into itself. */
  'added replicas can inject faults': 8,
  /** Recovery ignores a VDL hint whose record is in no reply's gap-free log. */
  'recovery verifies VDL hints': 9,
  /** After a recovery, instances evict the cached pages that contain an annulled change. */
  'annulled pages are evicted': 9,
  /** A replica's gap timer restarts when the stream advances, and outlasts a slow link's delay. */
  'delayed redo is not lost redo': 10,
  /** The writer asks a silent segment for an ack before it suspects that segment. */
  'suspects are asked first': 11,
  /** The writer repeats that request, so that one lost message does not get a healthy copy replaced. */
  'suspects are asked again': 12,
  /**
   * The workload sends its reads to the replicas that are open, retries a failed read on another
   * instance, and lets reads pass a stalled write. See `client/read-routing.ts`.
   */
  'reads follow the open replicas': 12,
  /** Only the lowest-numbered open replica evicts pages after `replicaEvictsAfterUs`. */
  'one replica evicts on a timer': 12,
  /** RDS replaces MySQL's failed disks and hosts, and its instances boot as long as Aurora's. */
  'MySQL heals': 12,
  /** On MySQL, a commit returns with the group that wrote its record, instead of a later one. */
  'MySQL groups commits': 12,
  /** A replica needs as long for a redo record as a storage node does. */
  'applying redo takes time': 13,
  /** A replica that has received no redo for 30 s restarts. */
  'a replica without redo restarts': 13,
  /** A failover's target restarts as the writer, also without a deployment. See `promotion.ts`. */
  'a failover target restarts': 13,
  /** A failover on request restarts the old writer as a replica, also without a deployment. */
  'a requested failover restarts the writer': 13,
  /** RDS replaces a MySQL standby that stays down in a live zone. */
  'MySQL replaces its standby': 13,
  /** MySQL's replica is copied anew from the primary if it has lost both disks. */
  'MySQL recopies its replica': 13,
  /** MySQL's recovery rolls back a transaction whose commit is not in the binlog. */
  'MySQL recovery follows the binlog': 13,
  /** MySQL's standby needs as long as Aurora to notice a dead primary, and as long to start. */
  'MySQL waits as long as Aurora': 13,
  /** MySQL's replay takes as long as the redo that its records stand for. */
  'MySQL replay takes time': 13,
  /** One of MySQL's checkpoints frees at most half of its redo log's capacity. */
  'MySQL checkpoints gradually': 13,
  /** The workload's hot row starts with a price, which each write raises. See `database/hot-row`. */
  'the hot row holds rising prices': 14,
  /**
   * A failover's target needs one whole restart after it is chosen, on MySQL too, so a kill makes it
   * start over. Nor does a kill shorten an instance's creation.
   */
  'no promotion skips its restart': 14,
  /**
   * A console statement is refused if MySQL would wait for a gap or metadata lock, or would reject
   * its keys. It scans a table at most once for its constraints.
   */
  'locks and keys are exact or refused': 14,
  /**
   * The fuzzer's faults outlast the restart of a failover's target, and the old writer can miss its
   * shutdown. This changes the schedule that a seed generates, but no run's events.
   */
  'fuzzing allows for restarts': 14,
  /**
   * Comparisons, conversions and AUTO_INCREMENT give MySQL's result, or the statement is refused. See
   * `sim/database/exact/`.
   */
  'values are exact or refused': 14,
} as const satisfies Readonly<Record<string, EngineVersion>>;

/** True if the engine version includes the given behavior change. */
export const engineHasRule = (
  engine: EngineVersion,
  rule: keyof typeof RULE_INTRODUCED_IN,
): boolean => engine >= RULE_INTRODUCED_IN[rule];
