import type { SourceCitation } from '../glossary/entry.ts';

/** How Aurora differs from another system. None of these systems is simulated. */
export interface RelatedSystemComparison {
  /** The comparison's anchor in `papers.html`. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
  /** Sources for the other system. Statements about Aurora come from the two Aurora papers. */
  readonly sources: readonly Required<SourceCitation>[];
}

export const RELATED_SYSTEM_COMPARISONS: readonly RelatedSystemComparison[] = [
  {
    id: 'raft-paxos',
    title: 'Raft or Paxos replication',
    text: 'In Raft and Multi-Paxos, the replicas elect a leader from among themselves, and an entry commits once a majority has stored it. Aurora also commits after one round trip to a quorum, but its storage nodes hold no elections. The control plane picks the writer, and an epoch fences off the old one, much like a Raft term. A Raft follower rejects an entry that would leave a gap in its log; an Aurora segment accepts it and fills the gap later by gossip. Each segment also holds only the log of its own 10 GB, not the whole log.',
    sources: [
      {
        label: 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5',
        url: 'https://raft.github.io/raft.pdf',
      },
      {
        label: 'Lamport, Paxos Made Simple, §3',
        url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
      },
    ],
  },
  {
    id: 'spanner',
    title: 'Spanner',
    text: 'Spanner shards the data across many Paxos groups, each with its own leader and lock table, so writes scale across machines and regions. A transaction that spans groups needs two-phase commit, and commit timestamps come from TrueTime, a clock with a known error bound. Aurora shards only storage. One writer holds every lock and assigns every LSN, so a transaction that spans protection groups needs neither two-phase commit nor synchronized clocks. In exchange, that one instance limits write throughput.',
    sources: [
      {
        label:
          'Corbett et al., Spanner: Google’s Globally-Distributed Database, OSDI 2012, §1 and §2',
        url: 'https://www.usenix.org/system/files/conference/osdi12/osdi12-final-16.pdf',
      },
    ],
  },
  {
    id: 'socrates',
    title: 'Socrates (Azure SQL Hyperscale)',
    text: 'Like Aurora, Socrates has one primary that sends log records, and a storage tier that applies them to pages. But it splits that tier into separate services. A log service takes the primary’s records and forwards them to replicas and page servers. Each page server keeps a range of pages up to date on local SSDs, and Azure Storage holds the durable copy. In Aurora, the same storage nodes make the log durable and serve the pages, and the writer streams the log to its replicas itself.',
    sources: [
      {
        label:
          'Antonopoulos et al., Socrates: The New SQL Server in the Cloud, SIGMOD 2019, abstract',
        url: 'https://doi.org/10.1145/3299869.3314047',
      },
      {
        label: 'Microsoft, Hyperscale distributed functions architecture',
        url: 'https://learn.microsoft.com/azure/azure-sql/database/hyperscale-architecture',
      },
    ],
  },
  {
    id: 'neon',
    title: 'Neon',
    text: 'Neon separates compute from storage for PostgreSQL, and also separates the log from the pages. The primary streams its write-ahead log (WAL) to nodes called safekeepers, and a record is durable once a majority has it on disk, under a protocol based on Paxos. Pageservers read the WAL from the safekeepers and serve pages, and S3 is the long-term store. Aurora instead splits the log by protection group and sends each part straight to the six segments that store those pages. Its segments gossip with each other, while safekeepers communicate only through the primary.',
    sources: [
      {
        label: 'Neon, WAL service',
        url: 'https://github.com/neondatabase/neon/blob/399dd12daf4ccbc6ecda9b063312faf5ec948eee/docs/walservice.md',
      },
    ],
  },
  {
    id: 'aurora-dsql',
    title: 'Aurora DSQL',
    text: 'Despite its name, Aurora DSQL is a different design, with no single writer. Each transaction runs in a query processor, which reads from a snapshot and buffers its writes without taking locks. At commit, a service called the adjudicator checks for write conflicts; the transaction then either aborts or is appended to a replicated journal, from which storage applies it. So DSQL scales out writes and can span regions, but clients must retry commits that conflict. In the Aurora simulated here, conflicting transactions wait for row locks on the one writer.',
    sources: [
      {
        label: 'Brooker, DSQL Vignette: Transactions and Durability, 2024',
        url: 'https://brooker.co.za/blog/2024/12/05/inside-dsql-writes.html',
      },
    ],
  },
];
