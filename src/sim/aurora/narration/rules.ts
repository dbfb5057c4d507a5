/**
 * A general rule of Aurora's behavior, and where it is published. Sources are listed in
 * docs/sources.md.
 */
export interface PublishedRule {
  readonly text: string;
  readonly source: string;
}

/**
 * The source label for a rule that is the simulator's own choice, because Aurora's behavior is not
 * published.
 */
export const UNPUBLISHED_SOURCE_LABEL = 'Our choice';

/**
 * Returns the source label for a page of the AWS documentation, using the page's name in
 * docs/sources.md.
 */
const awsDocsSource = (page: string): string => `AWS documentation: ${page}`;

const rule = (source: string, text: string): PublishedRule => ({ source, text });

/** Every rule that narration cites. */
export const PUBLISHED_RULES = {
  engineDecides: rule(
    "SIGMOD'18 §2.3",
    'The database instance handles locks, constraints and deadlocks. Storage takes no part in this, and accepts every valid write.',
  ),
  isolationInEngine: rule(
    "SIGMOD'17 §5",
    'The database engine alone provides isolation. Storage deals in pages and redo records, not transactions.',
  ),
  cacheFirst: rule(
    "SIGMOD'17 §4.2.3",
    'An instance runs statements against its own buffer cache, and reads from storage only on a cache miss.',
  ),
  forwarding: rule(
    awsDocsSource('Write forwarding'),
    'A replica forwards row changes to the writer, which cancels a forwarded transaction that is idle for a minute.',
  ),
  readConsistency: rule(
    awsDocsSource('Write forwarding'),
    'A read waits for nothing (eventual), for its own session’s writes (session), or for all earlier commits (global).',
  ),
  miniTransaction: rule(
    "SIGMOD'17 §4.1",
    'The records of a mini-transaction have contiguous LSNs and take effect atomically. The last one is a consistency point.',
  ),
  redoOnly: rule(
    "SIGMOD'17 §3.2",
    'The writer sends only redo records to storage. It never writes pages.',
  ),
  boxcar: rule(
    "SIGMOD'18 §2.2",
    'A batch is queued as soon as it has one record, and keeps filling until it is sent, so batching adds no delay.',
  ),
  allocationLimit: rule(
    "SIGMOD'17 §4.2.1",
    'The writer cannot allocate an LSN more than a fixed distance above the VDL, so slow storage throttles the writer.',
  ),
  foreground: rule(
    "SIGMOD'17 §3.3",
    'The writer waits for only two steps on a storage node: queuing the records in memory, then persisting and acknowledging them.',
  ),
  background: rule(
    "SIGMOD'17 §3.3",
    'Sorting, gossip, coalescing, backup, garbage collection and scrubbing run in the background. Commits never wait for them.',
  ),
  segmentComplete: rule(
    "SIGMOD'18 §2.3",
    'The segment complete LSN (SCL) is the last record that a segment’s chain of backlinks reaches without a gap.',
  ),
  groupDurable: rule(
    "SIGMOD'18 §2.3",
    'The protection group complete LSN (PGCL) is the highest LSN up to which four of its six segments are complete.',
  ),
  volumeComplete: rule(
    "SIGMOD'18 §2.3",
    'The volume complete LSN (VCL) is the highest LSN up to which every record, in every protection group, has reached a write quorum.',
  ),
  volumeDurable: rule(
    "SIGMOD'17 §4.1",
    'The volume durable LSN (VDL) is the end of the last mini-transaction at or below the VCL.',
  ),
  commit: rule(
    "SIGMOD'17 §4.2.2",
    'A commit is acknowledged once the VDL reaches its commit record. The worker thread does not block on it.',
  ),
  streamToReplicas: rule(
    "SIGMOD'17 §4.2.4",
    'The writer streams redo to replicas in whole mini-transactions, and acknowledges commits without waiting for replicas.',
  ),
  streamResumes: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'The writer buffers the redo stream until every replica has received it, so a replica can resume after a short interruption.',
  ),
  fallsBehind: rule(
    awsDocsSource('Zero-downtime restart'),
    'A replica that falls too far behind the writer is restarted. No data is copied to it.',
  ),
  ddlInterruptsReplicas: rule(
    awsDocsSource('Replication'),
    'DDL on the writer interrupts any client connection that is using the table on a replica.',
  ),
  survivableCache: rule(
    awsDocsSource('Survivable page cache'),
    'The buffer cache runs in a process separate from the database engine, so it survives a restart of the engine.',
  ),
  readAvailability: rule(
    awsDocsSource('Read availability'),
    'Replicas stay up while the writer restarts.',
  ),
  controlRecords: rule(
    "SIGMOD'18 §3.4",
    'Replicas do not receive acks from storage, so the writer sends them the VDL and the transactions that have committed.',
  ),
  replicaApplies: rule(
    "SIGMOD'17 §4.2.4",
    'A replica applies redo records in LSN order, only up to the VDL, and only to pages in its buffer cache.',
  ),
  replicaReadView: rule(
    "SIGMOD'18 §3.3",
    'Every read view on a replica corresponds to a recent VDL of the writer.',
  ),
  gap: rule(
    "SIGMOD'18 §2.3",
    'The network can drop redo records, so gaps in a segment’s log are normal. Each record links to the previous one, which reveals any gap.',
  ),
  gossip: rule(
    "SIGMOD'18 §2.3",
    'The segments of a protection group compare their SCLs, and the one that is ahead sends the missing records.',
  ),
  copyBlocks: rule(
    "SIGMOD'18 §4.2",
    'If a segment is missing redo that its peers no longer have, it copies whole pages first, then catches up from the log.',
  ),
  materialize: rule(
    "SIGMOD'17 §3.2",
    'Stored pages are only a cache of applied redo. A node materializes a page when its chain of redo records grows long.',
  ),
  collect: rule(
    "SIGMOD'18 §3.4",
    'Old page versions are garbage-collected once they are below the minimum read point of all instances.',
  ),
  growth: rule(
    "SIGMOD'17 §2.2",
    'A volume is a sequence of 10 GB protection groups, and grows by adding one when it is full.',
  ),
  placement: rule(
    "SIGMOD'17 §2.1",
    'The six segments of a protection group are on six storage nodes, two in each of three Availability Zones.',
  ),
  geometry: rule(
    "SIGMOD'18 §4.1",
    'Adding a protection group raises the geometry epoch. A request with an older epoch is rejected, and its sender fetches the new geometry.',
  ),
  noWriteQuorum: rule(
    "SIGMOD'17 §2.1",
    'Without a write quorum (4 of 6), no new record becomes durable and commits wait. No committed data is lost.',
  ),
  noReadQuorum: rule(
    "SIGMOD'17 §2.1",
    'A read quorum (3 of 6) is enough to find every durable record and rebuild the other segments. With fewer, repair must wait.',
  ),
  backup: rule(
    "SIGMOD'17 §3.3",
    'Storage nodes continuously back up redo records and page versions to S3. Database instances are not involved.',
  ),
  scrub: rule(
    "SIGMOD'17 §3.3",
    'Storage nodes continuously verify page checksums. A corrupted page is never returned, and is replaced with a peer’s copy.',
  ),
  backgroundYields: rule(
    "SIGMOD'17 §3.3",
    'Background work uses the disk only when reads and writes leave spare capacity.',
  ),
  throttle: rule(
    "SIGMOD'17 §3.3",
    'A node that falls too far behind on background work throttles writes. The 4-of-6 quorum hides the delay, as with any slow node.',
  ),
  restore: rule(
    awsDocsSource('Backup'),
    'A restore creates a new cluster from the continuous backup. The original cluster is not affected.',
  ),
  purge: rule(
    "SIGMOD'18 §3.1",
    'Undo records are kept until no read view needs the row versions in them.',
  ),
  schemaVersions: rule(
    "SIGMOD'17 §7.3",
    'Each page has a schema version. Reads interpret it through the schema history, and the next write upgrades it.',
  ),
  oneSegment: rule(
    "SIGMOD'18 §3.1",
    'The writer tracks the SCL of each segment, so it reads a page from one up-to-date segment instead of a read quorum.',
  ),
  hedge: rule(
    "SIGMOD'18 §3.1",
    'If a page read takes longer than expected, the instance also asks a second segment and uses the first reply.',
  ),
  acceptRead: rule(
    "SIGMOD'18 §3.4",
    'A segment serves a read only if the read point is between the minimum read point still in use and its own SCL.',
  ),
  buildOnDemand: rule(
    "SIGMOD'17 §3.2",
    'Storage can reconstruct any version of a page by applying its redo records in LSN order.',
  ),
  readPoint: rule(
    "SIGMOD'17 §4.2.3",
    'A page is read as of a read point, which is the VDL at the time of the request.',
  ),
  evict: rule(
    "SIGMOD'18 §3.1",
    'A page can be evicted from the buffer cache only when all its changes are durable. It is never written to storage.',
  ),
  nodeFails: rule(
    "SIGMOD'17 §2.1",
    'With six segments and a write quorum of four, writes survive two failures and data survives three.',
  ),
  zoneFails: rule(
    "SIGMOD'17 §2.1",
    'Each Availability Zone has two of the six segments, so if a whole AZ fails, the other four still form a write quorum.',
  ),
  slowNode: rule(
    "SIGMOD'17 §3.3",
    'A slow node does not delay writes, because a write needs only the four fastest of six acks.',
  ),
  restartedNode: rule(
    "SIGMOD'17 §2.3",
    'A brief outage of a storage node needs no special handling: the node gets the records that it missed from its peers.',
  ),
  instanceFails: rule(
    "SIGMOD'18 §2.4",
    'The redo log and the pages are in storage, so a failed instance loses only in-memory state, never committed data.',
  ),
  volumeEpoch: rule(
    "SIGMOD'18 §2.4",
    'Opening the volume raises its epoch, and storage rejects requests with an older one. There is no lease to wait out.',
  ),
  fenceOnRecoveryRead: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'Recovery’s first request carries the new epoch, so the old writer cannot make more records durable during recovery.',
  ),
  recoverPoints: rule(
    "SIGMOD'17 §4.3",
    'Recovery contacts a read quorum of every protection group, and computes the VCL and VDL from the replies.',
  ),
  truncate: rule(
    "SIGMOD'17 §4.3",
    'Recovery discards all records after the VDL by durably recording a truncation range that covers every LSN the old writer could have allocated.',
  ),
  completeFirst: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'Before it serves queries, a recovered writer copies the surviving records to a write quorum of every protection group.',
  ),
  onlineUndo: rule(
    "SIGMOD'17 §4.3",
    'The volume opens without redo replay. Unfinished transactions are rolled back while the database is already online.',
  ),
  failover: rule(
    "SIGMOD'17 §5",
    'An agent monitors the health of each instance. When the writer fails, the control plane replaces it.',
  ),
  endpoints: rule(
    awsDocsSource('Endpoints'),
    'The cluster endpoint leads to the writer, and the reader endpoint to one replica per connection. Both are DNS names.',
  ),
  connectionPool: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'The application keeps a fixed number of connections open, and finds out that one is unusable only when it uses it.',
  ),
  promote: rule(
    "SIGMOD'18 §3.2",
    'A promoted replica loses no acknowledged commit, because it shares the writer’s volume.',
  ),
  endpoint: rule(
    awsDocsSource('High availability'),
    'After a failover, the cluster endpoint points to the new writer, and clients must reconnect.',
  ),
  suspicion: rule(
    "SIGMOD'18 §4.1",
    'An instance or a monitor suspects a segment whose acks are overdue. Replacing it early is cheap, because a membership change is reversible.',
  ),
  quorumSets: rule(
    "SIGMOD'18 §4.1",
    'During a membership change, writes need a quorum of both the old and new members, and reads need a quorum of either. I/O is never blocked.',
  ),
  membershipEpoch: rule(
    "SIGMOD'18 §4.1",
    'Each step of a membership change records a new epoch on a write quorum. A request with an older epoch is rejected, and its sender fetches the current one.',
  ),
  hydration: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'A new segment counts toward the read quorum only once it has all that was durable when it joined. Otherwise, a read quorum could miss a durable record.',
  ),
  repairTime: rule(
    "SIGMOD'17 §2.2",
    'A segment is 10 GB, so a repair over a 10 Gbit/s link takes ten seconds. That keeps the window for further failures short.',
  ),
  extendedLoss: rule(
    "SIGMOD'18 §4.1",
    'During a long AZ outage, a new geometry epoch changes the write quorum from 4 of 6 to 3 of 4.',
  ),
  patching: rule(
    "SIGMOD'17 §2.3",
    'Storage is patched one AZ at a time, and never more than one segment of a protection group at a time.',
  ),
  zeroDowntime: rule(
    "SIGMOD'17 §7.4",
    'A patch replaces the database engine at a moment when no transaction is open. Sessions are saved and then reloaded.',
  ),
  fullAndTail: rule(
    "SIGMOD'18 §4.2",
    'In a protection group with full and tail segments, only the full segments store pages. Tail segments store only redo records.',
  ),
  injectedFault: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'The user or the scenario chose this fault or setting, to show its effects.',
  ),
  gossipPeriod: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'Aurora’s gossip interval is not published. In the simulator, each segment gossips with one peer about every 100 ms.',
  ),
  messages: rule(
    "SIGMOD'18 §2.3",
    'Messages can be delayed, duplicated or lost. Receiving one twice does no harm.',
  ),
  driverRoutesReads: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'A driver that knows the replicas spreads reads over them. Aurora’s reader endpoint balances only connections.',
  ),
  simulatorDesign: rule(
    UNPUBLISHED_SOURCE_LABEL,
    'Aurora’s messages and timeouts are not published in this detail, so this step is the simulator’s own design.',
  ),
} as const satisfies Readonly<Record<string, PublishedRule>>;
