import { PUBLISHED_FAILOVER } from '../../text/failover-time.ts';
import { citeSigmod2017, citeSigmod2018, citeUserGuide, type GlossaryEntry } from './entry.ts';

/** Glossary entries for database instances, failover and the comparison with MySQL. */
export const INSTANCE_TERMS = {
  instance: {
    term: 'Database instance',
    definition:
      'A server that runs SQL and caches pages in memory: the writer or a read replica. The data itself is on the storage nodes, which all of a cluster’s instances share.',
    source: citeSigmod2017('3.2'),
    demoLink: '#q=reader',
  },
  writer: {
    term: 'Writer',
    definition:
      'The one database instance in a cluster that can change data. It runs the SQL and sends the resulting redo records to the storage nodes.',
    source: citeSigmod2017('3.2'),
    demoLink: '#q=your-write',
  },
  replica: {
    term: 'Read replica',
    definition:
      'A read-only database instance that shares the writer’s storage and keeps its own cache current from the writer’s redo records. A cluster can have up to 15, and one is promoted if the writer fails.',
    source: citeSigmod2017('4.2.4'),
    demoLink: '#q=reader',
  },
  'replica lag': {
    term: 'Replica lag',
    definition:
      'The time between a commit on the writer and the moment it becomes visible on a read replica. It is typically 20 ms or less, and the writer never waits for it.',
    source: citeSigmod2017('4.2.4'),
    demoLink: '#ch=s08.lag',
  },
  'log stream': {
    term: 'Redo stream',
    definition:
      'The redo records, durable points and commit notices that the writer sends to each read replica. The stream is asynchronous, so a slow replica does not delay commits.',
    source: citeSigmod2018('3.4'),
    demoLink: '#ch=s08.lag',
  },
  'buffer cache': {
    term: 'Buffer cache',
    definition:
      'The pages that a database instance holds in memory; MySQL calls it the buffer pool. Each instance has its own, and reads from storage only when a page is not in it.',
    source: citeSigmod2017('4.2.3'),
    demoLink: '#ch=s07.change',
  },
  miss: {
    term: 'Cache miss',
    definition:
      'A query needs a page that is not in the instance’s buffer cache. The instance reads the page from one up-to-date storage node.',
    source: citeSigmod2017('4.2.3'),
    demoLink: '#ch=s07.change',
  },
  eviction: {
    term: 'Eviction',
    definition:
      'Dropping a page from the buffer cache to make room. Aurora never writes the page out, so it evicts only pages whose redo records are already durable.',
    source: citeSigmod2018('3.1'),
    demoLink: '#ch=s07.evict',
  },
  failover: {
    term: 'Failover',
    definition: `When the writer fails, a read replica restarts as the writer on the same storage, so no committed write is lost. On AWS this is ${PUBLISHED_FAILOVER.range}, including the wait for DNS that most runs here omit.`,
    source: citeUserGuide('High availability', 'Concepts.AuroraHighAvailability'),
    demoLink: '#q=failover',
  },
  recovery: {
    term: 'Crash recovery',
    definition:
      'A new writer asks every protection group how far the log is complete, and truncates it there, without replaying it. Finding every commit takes 3 of 6 segments, and reopening for writes takes 4.',
    source: citeSigmod2017('4.3'),
    demoLink: '#q=failover',
  },
  epoch: {
    term: 'Epoch',
    definition:
      'A counter that every request to storage carries, and that each new writer increases. Storage nodes reject requests with an older epoch, so the old writer can no longer write.',
    source: citeSigmod2018('2.4'),
    demoLink: '#q=writer',
  },
  fencing: {
    term: 'Fencing',
    definition:
      'Preventing a replaced writer from changing data, even if it is still running. The new writer records a higher epoch on the storage nodes, which then reject the old writer’s requests.',
    source: citeSigmod2018('2.4'),
    demoLink: '#ch=s12.zombie',
  },
  zombie: {
    term: 'Zombie writer',
    definition:
      'A writer that is still running after it has been replaced, for example because of a network partition. Storage rejects its writes, so it cannot commit anything.',
    source: citeSigmod2018('2.4'),
    demoLink: '#ch=s12.zombie',
  },
  undo: {
    term: 'Background undo',
    definition:
      'Rolling back the changes of transactions that did not commit. After a crash, Aurora does this in the background while the database already accepts queries.',
    source: citeSigmod2017('4.3'),
    demoLink: '#ch=s11.undo',
  },
  MVCC: {
    term: 'Multi-version concurrency control',
    acronym: 'MVCC',
    definition:
      'With multi-version concurrency control (MVCC), a query sees a snapshot of the database, called a read view, and takes no locks. The instance rebuilds older versions of rows from undo records.',
    source: citeSigmod2018('3.1'),
    demoLink: '#ch=s08.lag',
  },
  purge: {
    term: 'Purge',
    definition:
      'The background task in which the writer removes the old row versions that no query’s snapshot needs anymore. A long query on any instance, even a read replica, holds it back.',
    source: citeUserGuide('History list length', 'proactive-insights.history-list'),
    demoLink: '#q=history-list',
  },
  'control plane': {
    term: 'Control plane',
    definition:
      'The AWS services that monitor instances and storage nodes and record where each segment is. They start failovers and repairs, but take no part in normal reads and writes.',
    source: citeSigmod2017('5'),
    demoLink: '#ch=s10.suspect',
  },
  endpoint: {
    term: 'Cluster endpoint',
    definition:
      'The DNS name that clients use to connect to the writer. After a failover, it points to the new writer.',
    source: citeUserGuide('High availability', 'Concepts.AuroraHighAvailability'),
    demoLink: '#ch=s12.endpoint',
  },
  tier: {
    term: 'Promotion tier',
    definition:
      'A failover promotes the read replica with the lowest tier (0 to 15), then the largest. In a scenario without tiers, Redoscope promotes the lowest-numbered replica.',
    source: citeUserGuide('High availability', 'Concepts.AuroraHighAvailability'),
    demoLink: '#ch=s12.crash',
  },
  'Multi-AZ': {
    term: 'RDS Multi-AZ',
    definition:
      'Amazon RDS can mirror MySQL’s disks to a standby in a second Availability Zone (AZ). The standby serves no queries, and must replay the redo log before it takes over.',
    source: citeSigmod2017('3.1'),
    demoLink: '#q=failover',
  },
  checkpoint: {
    term: 'Checkpoint',
    definition:
      'The point in MySQL’s redo log up to which every change is in the pages on disk. InnoDB writes pages in the background, which moves it forward, and after a crash it replays the backlog that follows it.',
    source: citeSigmod2017('4.3'),
    demoLink: '#q=failover',
  },
  binlog: {
    term: 'Binary log',
    acronym: 'binlog',
    definition:
      'The binary log (binlog) is MySQL’s record of statements or row changes, used for replication and point-in-time restore. Mirrored MySQL writes it at every commit, in addition to the redo log, and its read replica applies it to a separate copy of the database.',
    source: citeSigmod2017('3.1'),
    demoLink: '#q=only-log',
  },
  'double-write': {
    term: 'Double-write',
    definition:
      'MySQL writes each changed page to disk twice, so that a crash during one write leaves an intact copy. Aurora does not need this, because its instances never write pages.',
    source: citeSigmod2017('3.1'),
    demoLink: '#ch=s14.load',
  },
} as const satisfies Readonly<Record<string, GlossaryEntry>>;
