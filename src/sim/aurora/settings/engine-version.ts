/**
 * By whose rules a run is played. Links and files say it: one of an earlier engine shows for ever what it showed
 * when it was made.
 */
export type EngineVersion = 2 | 3 | 4 | 5 | 6 | 7;

/** The engine of today, which everything new is played by. */
export const ENGINE_VERSION: EngineVersion = 7;

/** The engine that plays what some version made: the oldest one kept for those before it, ours for those to come. */
export const supportedEngineVersion = (savedVersion: number): EngineVersion =>
  ([2, 3, 4, 5, 6] as const).find((engine) => savedVersion < engine + 1) ?? ENGINE_VERSION;

/** Every rule that changed the events of a run, and the engine that brought it. */
const RULE_INTRODUCED_IN = {
  /** Groups that nobody writes to hear when no read needs their log any more. */
  'read floor told to idle groups': 3,
  /** Replicas bring their caches up to date when the volume has a new writer, and go on with them. */
  'caches outlive the writer': 3,
  /** A segment that leaves a read waiting counts as that slow, also when another answers first. */
  'silence counts as slow': 3,
  /** A recovery goes by what copies have in pages where none of them has heard of a VDL. */
  'pages tell what is durable': 4,
  /** What joined and was replaced again is erased only when others have recorded that, whatever it says meanwhile. */
  'a late word erases no former member': 4,
  /** A member that is suspected has to answer anew: what it said before may be lost with it. */
  'old words clear nobody': 4,
  /** A writer that hears of a group before the one that lies between asks for both. */
  'groups are taken in their order': 4,
  /** A new member that has caught up says so, and a second suspect is looked after at once: neither waits for a round. */
  'repair waits for no round': 5,
  /** A page of which a copy has no version that old is not there, rather than empty. */
  'no version is no page': 5,
  /** Batches of all groups leave an instance one after another. */
  'one sender': 5,
  /** A statement waits while all processors of its instance are busy. */
  'sessions share vCPUs': 5,
  /** Mirrored MySQL's redo log is as small beside its data as the service's. */
  'scaled redo log': 5,
  /** A replica forwards the writes of a session that asks for it, and tells people so when it refuses one. */
  'writes forwarded': 5,
  /** A page that is taken again is read first, so that its next record points back to its last. */
  'free pages are read': 5,
  /** A recovery whose read quorum is replaced before it has decided asks the new members. */
  'the read quorum is of now': 5,
  /** What people type does what MySQL's manual says: see `sim/database/mysql-semantics.ts`. */
  'statements by the manual': 6,
  /** A replica tells the writer how far it lags. */
  'lag is reported': 6,
  /** Feedback that confirms no more of the stream than before does not end a replica's silence. */
  'repeated feedback is silence': 6,
  /** A transaction lives on one connection to one instance, and no other instance or connection can continue it. */
  'transactions belong to connections': 7,
  /** The buffer cache survives a restart of the database engine, but not of the host. */
  'cache survives an engine restart': 7,
  /** A rollback ends where a damaged undo chain stops leading to older entries, instead of following a cycle. */
  'rollback checks undo order': 7,
  /** Undo grows while purge is held back, instead of making writes wait. */
  'undo grows': 7,
  /** A segment thins out the versions of a page that pile up while garbage collection is held back. */
  'page versions are thinned out': 7,
  /** A client also gives up on a replaced writer when the statement was already a retry. */
  'retried statements time out': 7,
  /** A console session looks the cluster endpoint up without a delay when its statement is first refused. */
  'console reconnects at once': 7,
  /** The volume also grows while a zone is down. The missing segments are created when their nodes return. */
  'a write quorum founds a group': 7,
  /** With write forwarding, a session never reads the partial changes of its own failed statement. */
  'reads wait for a statement rollback': 7,
  /** Recovery counts its quorums again when a protection group's membership changes. */
  'recovery recounts quorums': 7,
  /** While no writer is open, the control plane checks the storage nodes and repairs their segments. */
  'repair needs no writer': 7,
  /** No instance starts in an Availability Zone that is down or partitioned. */
  'no instance in a failed zone': 7,
  /** A query of `replica_host_status` probes the other instances, so that it shows which of them are in contact. */
  'replica status is probed': 7,
  /** A replica ignores READ COMMITTED unless the session has set `aurora_read_replica_read_committed`. */
  'replicas stay at repeatable read': 7,
  /** A replica closes the connections that use a table when it applies DDL on that table. */
  'DDL ends replica transactions': 7,
  /** The workload gives up a read at a replica that holds up its writes. */
  'replica reads time out': 7,
  /** A client that gave up on a replaced writer does not take its late reply for the reply to a later statement. */
  'late replies are dropped': 7,
} as const satisfies Readonly<Record<string, EngineVersion>>;

/** Asked wherever such a rule takes effect. */
export const engineHasRule = (
  engine: EngineVersion,
  rule: keyof typeof RULE_INTRODUCED_IN,
): boolean => engine >= RULE_INTRODUCED_IN[rule];
