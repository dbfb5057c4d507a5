import { citeSigmod2017, citeSigmod2018, type GlossaryEntry } from './entry.ts';

export const LOG_TERMS = {
  'redo record': {
    term: 'Redo record',
    definition:
      'A log entry that describes one change to one page, usually in far fewer bytes than the page itself. Redo records are the only thing that the writer writes to storage.',
    source: citeSigmod2017('3.2'),
    demoLink: '#q=only-log',
  },
  LSN: {
    term: 'Log sequence number',
    acronym: 'LSN',
    definition:
      'A log sequence number (LSN) is a redo record’s position in the log. The writer assigns LSNs in increasing order, so every node can apply the records in the same order.',
    source: citeSigmod2017('4.1'),
    demoLink: '#ch=s02.number',
  },
  acknowledgement: {
    term: 'Acknowledgment',
    acronym: 'ack',
    definition:
      'An acknowledgment (ack) is a storage node’s reply that it has written a batch of redo records to disk. A write is durable after acks from 4 of the 6 nodes.',
    source: citeSigmod2018('2.3'),
    demoLink: '#q=quorum',
  },
  'write quorum': {
    term: 'Write quorum',
    definition:
      'A write is durable once 4 of the 6 storage nodes have acknowledged it. Any two sets of four overlap, and four nodes remain even if a whole Availability Zone fails.',
    source: citeSigmod2017('2.1'),
    demoLink: '#ch=s05.count',
  },
  'read quorum': {
    term: 'Read quorum',
    definition:
      'Any 3 of the 6 storage nodes, which always include one that has each durable write. Crash recovery and repair need a read quorum, but a normal read needs just one node that is up to date.',
    source: citeSigmod2017('2.1'),
    demoLink: '#q=writer',
  },
  SCL: {
    term: 'Segment complete LSN',
    acronym: 'SCL',
    definition:
      'The segment complete LSN (SCL) is the log sequence number up to which one segment (a storage node’s copy of the data) has received every redo record, with no gaps. Each ack reports it to the writer.',
    source: citeSigmod2018('2.3'),
    demoLink: '#q=vdl',
  },
  PGCL: {
    term: 'Protection group complete LSN',
    acronym: 'PGCL',
    definition:
      'The protection group complete LSN (PGCL) is the highest log sequence number up to which 4 of a group’s 6 segments have every redo record. It is the fourth highest segment complete LSN (SCL) in their acks.',
    source: citeSigmod2018('2.3'),
    demoLink: '#ch=s17.drawn',
  },
  VCL: {
    term: 'Volume complete LSN',
    acronym: 'VCL',
    definition:
      'The volume complete LSN (VCL) is the log sequence number up to which every redo record has reached its write quorum: with one protection group, the fourth highest segment complete LSN (SCL). Crash recovery instead starts from the highest SCL among the replies.',
    source: citeSigmod2017('4.1'),
    demoLink: '#q=vdl',
  },
  VDL: {
    term: 'Volume durable LSN',
    acronym: 'VDL',
    definition:
      'The volume durable LSN (VDL) is the last end of a mini-transaction (an atomic group of records) at or below the volume complete LSN (VCL), up to which four segments have every record. A commit returns once the VDL reaches its commit record.',
    source: citeSigmod2017('4.1'),
    demoLink: '#q=vdl',
  },
  LAL: {
    term: 'LSN allocation limit',
    acronym: 'LAL',
    definition:
      'The LSN allocation limit (LAL) stops the writer from assigning log sequence numbers more than 10 million beyond the durable point. If storage falls that far behind, new writes wait.',
    source: citeSigmod2017('4.2.1'),
    demoLink: '#ch=s11.cut',
  },
  MTR: {
    term: 'Mini-transaction',
    acronym: 'MTR',
    definition:
      'A mini-transaction (MTR) is a group of consecutive redo records that must be applied together or not at all, such as a B-tree page split. A transaction consists of one or more of them.',
    source: citeSigmod2017('4.1'),
    demoLink: '#ch=s02.change',
  },
  CPL: {
    term: 'Consistency point LSN',
    acronym: 'CPL',
    definition:
      'A consistency point LSN (CPL) is the log sequence number of the last record of a mini-transaction (an atomic group of records). The volume durable LSN (VDL) is always a CPL, so a crash never leaves half of such a group.',
    source: citeSigmod2017('4.1'),
    demoLink: '#ch=s02.number',
  },
  batch: {
    term: 'Batch',
    definition:
      'Redo records for one protection group that travel in one message. A batch leaves as soon as the network can take it, so it never waits to fill up.',
    source: citeSigmod2018('2.2'),
    demoLink: '#ch=s02.change',
  },
  'previous record': {
    term: 'Backlink',
    definition:
      'Each redo record holds the log sequence number of the previous record in its protection group. A segment follows these links to detect missing records.',
    source: citeSigmod2017('4.2.1'),
    demoLink: '#ch=s04.gossip',
  },
  gap: {
    term: 'Gap',
    definition:
      'A redo record that a segment is missing although it has later ones, usually because a message was lost. The segment fetches the missing record from a peer.',
    source: citeSigmod2018('2.3'),
    demoLink: '#ch=s06.gap',
  },
  'commit record': {
    term: 'Commit record',
    definition:
      'The last redo record of a transaction. The commit returns to the client once this record and all earlier ones are durable.',
    source: citeSigmod2018('2.3'),
    demoLink: '#ch=s02.durable',
  },
  'commit queue': {
    term: 'Commit queue',
    definition:
      'The writer’s list of commits that are waiting to become durable. Worker threads move on to other requests, and one dedicated thread replies to the clients.',
    source: citeSigmod2017('4.2.2'),
    demoLink: '#ch=s05.three',
  },
  'two-phase commit': {
    term: 'Two-phase commit',
    acronym: '2PC',
    definition:
      'In two-phase commit (2PC), a coordinator asks every participant to vote on a transaction, and then announces the result. Aurora needs no vote, because one writer orders all redo records and decides from the acknowledgments alone that a commit is durable.',
    source: citeSigmod2018('2.3'),
    demoLink: '#ch=s03.two-groups',
  },
  'read point': {
    term: 'Read point',
    definition:
      'The log sequence number as of which a page is read, normally the durable point when the read began. Storage returns the page with all changes up to that point applied.',
    source: citeSigmod2017('4.2.3'),
    demoLink: '#ch=s07.rebuild',
  },
  PGMRPL: {
    term: 'Minimum read point',
    acronym: 'PGMRPL',
    definition:
      'The protection group minimum read point LSN (PGMRPL) is the oldest point in the log that any instance may still read. Storage can garbage-collect the records and page versions that only earlier reads would need.',
    source: citeSigmod2017('4.2.3'),
    demoLink: '#ch=s04.back-up',
  },
  truncated: {
    term: 'Truncation range',
    definition:
      'The range of log sequence numbers above the durable point, which crash recovery annuls. Records in it are ignored even if they arrive later, and their numbers are never reused.',
    source: citeSigmod2017('4.3'),
    demoLink: '#ch=s11.cut',
  },
} as const satisfies Readonly<Record<string, GlossaryEntry>>;
