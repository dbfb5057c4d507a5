import { PUBLISHED_REPLICA_LAG_TEXT } from '../../scenario/published.ts';
import type { MisconceptionVerdict, QualifiedStepId } from './verdict.ts';

/** In the order in which the contents list them. */
export const MISCONCEPTION_TOPICS = [
  'Writes',
  'Storage nodes',
  'Where data lives',
  'Reads and replicas',
] as const;

export interface Misconception {
  /** Chapters refer to the misconception by this number, so it must not change. */
  readonly id: string;
  readonly topic: (typeof MISCONCEPTION_TOPICS)[number];
  /** The claim, shortened to one line of the contents. */
  readonly name: string;
  /** The misconception, as a sentence that stands alone. It is shown in quotation marks. */
  readonly claim: string;
  readonly verdict: MisconceptionVerdict;
  readonly correction: string;
  /** The citation: the paper or web page, with its section and date. */
  readonly source: string;
  /** The question or the chapter's step that demonstrates the correction. It must make sense without the steps before it. */
  readonly shownIn: 'row' | QualifiedStepId;
  /** True if the run's first caption does not answer the claim, so that the correction follows it. */
  readonly needsCorrection?: true;
}

/**
 * All misconceptions that the lessons correct, in the order in which a reader studying Aurora's
 * write path would encounter them.
 */
export const MISCONCEPTIONS: readonly Misconception[] = [
  {
    id: '1',
    topic: 'Writes',
    name: 'A commit needs one ack from each zone',
    claim: 'A commit needs three acknowledgments, one from each Availability Zone.',
    verdict: 'corrected',
    correction:
      'A commit needs a write quorum, 4 of 6 acknowledgments, for its commit record and for every redo record before it, in every protection group involved.',
    source: 'SIGMOD 2017, §2.1 and §4.2.2; SIGMOD 2018, §2.3',
    shownIn: 's05.count',
  },
  {
    id: '2',
    topic: 'Storage nodes',
    name: 'There are three copies, one in each zone',
    claim: 'Each piece of data is stored on three nodes, one per Availability Zone.',
    verdict: 'corrected',
    correction:
      'Each protection group has six segments, two in each of three Availability Zones. The data survives losing a whole AZ plus one more node.',
    source: 'SIGMOD 2017, §2.1 and §2.2',
    shownIn: 's09.two-each',
  },
  {
    id: '3',
    topic: 'Where data lives',
    name: 'Redo goes to every node in the pool',
    claim: 'Redo records go to a storage pool, where nodes that lack the page ignore them.',
    verdict: 'true with a nuance',
    correction:
      'Only the nodes that store the page process its records, but the other nodes have nothing to ignore. The writer sends each record directly to the six segments of the page’s protection group.',
    source: 'SIGMOD 2017, §3.2 and §5',
    shownIn: 's03.another-group',
  },
  {
    id: '4',
    topic: 'Where data lives',
    name: 'The whole log goes to six nodes',
    claim: 'The redo log is sent to six storage nodes.',
    verdict: 'true with a nuance',
    correction:
      'Each record goes to six nodes, but not always the same six. A volume has many protection groups on many nodes: a 64 TB volume has 6,400 groups and 38,400 segments.',
    source: 'SIGMOD 2017, §2.2; SIGMOD 2018, §4',
    shownIn: 's03.another-group',
  },
  {
    id: '5',
    topic: 'Where data lives',
    name: 'The query engine picks the group',
    claim: 'The query engine decides which protection group gets a write.',
    verdict: 'corrected',
    correction:
      'The SQL layer knows nothing about protection groups. The writer’s storage driver sends each redo record to the group that stores the changed page.',
    source: 'SIGMOD 2017, §3.2; SIGMOD 2018, §2.2',
    shownIn: 's03.another-group',
  },
  {
    id: '6',
    topic: 'Storage nodes',
    name: 'A node applies redo before it stores it',
    claim: 'A storage node applies a redo record in memory first and writes to disk later.',
    verdict: 'corrected',
    correction:
      'The node writes the record to disk first, then acknowledges it. It applies the record to the page later, in the background or when the page is read.',
    source: 'SIGMOD 2017, §3.3 and Figure 4',
    shownIn: 's04.receive',
  },
  {
    id: '7',
    topic: 'Reads and replicas',
    name: 'The instances share one cache',
    claim: 'The writer and its read replicas share one buffer cache.',
    verdict: 'corrected',
    correction:
      'They share the storage volume. Each instance has its own buffer cache, and a replica applies the writer’s redo stream to the pages that it has cached.',
    source: 'SIGMOD 2017, §4.2.4; SIGMOD 2018, §3.2',
    shownIn: 's08.private',
  },
  {
    id: '8',
    topic: 'Reads and replicas',
    name: 'The instance reconstructs the page',
    claim: 'On a cache miss, the instance reads the redo log and reconstructs the page.',
    verdict: 'corrected',
    correction:
      'The storage node reconstructs the page and returns it whole. No redo records travel back to the instance.',
    source: 'SIGMOD 2017, §3.2 and §4.2.3; SIGMOD 2018, §3.4',
    shownIn: 's07.rebuild',
  },
  {
    id: '9',
    topic: 'Reads and replicas',
    name: 'Replicas need no log',
    claim: 'Read replicas need no log, because storage applies changes for them.',
    verdict: 'corrected',
    correction:
      'The writer streams redo records, its durable LSN (VDL) and commit notices to every replica. A replica applies the records for pages in its cache and skips the rest.',
    source: 'SIGMOD 2017, §3.2 and §4.2.4; SIGMOD 2018, §3.2 and §3.4',
    shownIn: 's08.private',
  },
  {
    id: '10',
    topic: 'Reads and replicas',
    name: 'Replicas have no lag',
    claim: 'Aurora read replicas have no replica lag.',
    verdict: 'corrected',
    correction: `Replica lag is small but never zero. The 2017 paper measured ${PUBLISHED_REPLICA_LAG_TEXT} and reports 20 ms or less as typical. The User Guide says “usually much less than 100 milliseconds.”`,
    source: 'SIGMOD 2017, §4.2.4 and Table 4; Aurora User Guide, June 2023',
    shownIn: 's08.lag',
  },
  {
    id: '11',
    topic: 'Writes',
    name: 'There is no write-ahead log',
    claim: 'Aurora does not use write-ahead logging.',
    verdict: 'corrected',
    correction:
      'Aurora relies on it entirely: a commit waits for the log, and the log is all that the writer writes. The writer does no page writes, checkpoints or doublewrites.',
    source: 'SIGMOD 2017, §3.2 and §4.2.2',
    shownIn: 's02.durable',
  },
  {
    id: '12',
    topic: 'Writes',
    name: 'All copies are always in step',
    claim: 'Commits are fast because all storage nodes have the same data at the same time.',
    verdict: 'corrected',
    correction:
      'Segments often differ, because each can have temporary gaps in its log. Commits are fast because the writer sends six small log writes in parallel and waits for only four.',
    source: 'SIGMOD 2018, §2.3; SIGMOD 2017, §3.2',
    shownIn: 's06.lost',
  },
  {
    id: '13',
    topic: 'Storage nodes',
    name: 'No zone has all the data',
    claim: 'No Availability Zone has a full copy of the data.',
    verdict: 'corrected',
    correction:
      'Every Availability Zone holds two of the six segments of every protection group, so each one has all the data. An individual storage node holds only part of it.',
    source: 'SIGMOD 2017, §2.1; Aurora User Guide, June 2023',
    shownIn: 's09.two-each',
  },
  {
    id: '14',
    topic: 'Storage nodes',
    name: 'A protection group is the smallest unit',
    claim: 'The protection group is the smallest unit of storage, and it is replicated six times.',
    verdict: 'corrected',
    correction:
      'The segment is the smallest unit: each one fails, moves and is repaired on its own. A protection group is the set of six segments that store the same 10 GB.',
    source: 'SIGMOD 2017, §2.2',
    shownIn: 's10.suspect',
  },
  {
    id: '15',
    topic: 'Reads and replicas',
    name: 'A replica already has all data loaded',
    claim: 'Failover is fast because the replica already has all the data loaded.',
    verdict: 'corrected',
    correction:
      'A replica caches only the pages that it has used recently. Failover takes less than 60 seconds, often less than 30, because the volume is shared: no data has to be copied, and no log replayed.',
    source: 'Aurora User Guide, June 2023; SIGMOD 2017, §4.3; SIGMOD 2018, §3.2',
    shownIn: 's12.recover',
  },
  {
    id: '16',
    topic: 'Reads and replicas',
    name: 'Replicas see a commit at once',
    claim: 'A committed write is immediately available on the read replicas.',
    verdict: 'true with a nuance',
    correction:
      'It appears within milliseconds, but not at once. The replica first needs two updates from the writer: the new durable LSN (VDL), and a notice that the transaction committed.',
    source: 'SIGMOD 2018, §3.4',
    shownIn: 's08.at-once',
  },
  {
    id: '17',
    topic: 'Where data lives',
    name: 'A volume is limited to 128 TiB',
    claim: 'An Aurora volume is limited to 128 TiB.',
    verdict: 'true with a nuance',
    correction:
      'The limit depends on the engine version: 64 TB at first, 128 TiB later, and 256 TiB in recent versions.',
    source: 'SIGMOD 2017, §2.2; Aurora User Guide, June 2023; AWS re:Invent 2025',
    shownIn: 'row',
    needsCorrection: true,
  },
  {
    id: '18',
    topic: 'Storage nodes',
    name: 'Nodes flush modified pages to disk',
    claim: 'Storage nodes flush modified pages to disk.',
    verdict: 'true with a nuance',
    correction:
      'They do write pages, but never in place. A node applies redo records to create a new page version next to the old one, and can reconstruct any version until its log is garbage collected.',
    source: 'SIGMOD 2018, §3.4; SIGMOD 2017, §3.2',
    shownIn: 's04.coalesce',
  },
  {
    id: '19',
    topic: 'Where data lives',
    name: 'A group holds only certain databases',
    claim: 'A protection group holds some of a cluster’s databases and not others.',
    verdict: 'true with a nuance',
    correction:
      'That can happen, but only by chance. All of a cluster’s databases share its volume, page by page, and storage sees only page numbers.',
    source: 'Aurora User Guide, June 2023; SIGMOD 2017, §2.2',
    shownIn: 'row',
    needsCorrection: true,
  },
  {
    id: '20',
    topic: 'Writes',
    name: 'Applying redo in storage saves the traffic',
    claim: 'Aurora saves network traffic because storage nodes apply the redo log.',
    verdict: 'true with a nuance',
    correction:
      'The saving comes from what the writer no longer has to send: data pages, doublewrites and checkpoints. In the 2017 paper, Aurora needed 0.95 I/Os per transaction and mirrored MySQL 7.4.',
    source: 'SIGMOD 2017, §3.2 and Table 1',
    shownIn: 's02.change',
  },
  {
    id: '21',
    topic: 'Writes',
    name: 'Replication alone keeps it consistent',
    claim: 'Replicating the log is what keeps Aurora consistent.',
    verdict: 'true with a nuance',
    correction:
      'Replication alone is not enough. A single writer assigns every log sequence number (LSN) and tracks how far the log is durable, so writes and commits need no consensus among nodes.',
    source: 'SIGMOD 2018, §2.3',
    shownIn: 's05.together',
  },
  {
    id: '22',
    topic: 'Reads and replicas',
    name: 'Every read returns at once',
    claim: 'Reads return immediately, without waiting for replication.',
    verdict: 'true with a nuance',
    correction:
      'A read never waits for replication, and a cache hit is immediate. A cache miss costs a round trip to one storage node, which may first have to apply redo records to the page.',
    source: 'SIGMOD 2017, §4.2.3; SIGMOD 2018, §3.1',
    shownIn: 's07.change',
  },
];
