import { citeSigmod2017, citeSigmod2018, citeUserGuide, type GlossaryEntry } from './entry.ts';

export const STORAGE_TERMS = {
  node: {
    term: 'Storage node',
    definition:
      'A server with local SSDs that stores redo records and builds pages from them. Each piece of the database is stored on six storage nodes, two in each of three Availability Zones.',
    source: citeSigmod2017('2.2'),
    demoLink: '#q=page',
  },
  AZ: {
    term: 'Availability Zone',
    acronym: 'AZ',
    definition:
      'An Availability Zone (AZ) is a part of an AWS Region with its own power and network, so it fails independently of the others. Aurora keeps two of its six copies in each of three AZs.',
    source: citeSigmod2017('2.1'),
    demoLink: '#ch=s09.two-each',
  },
  'AZ+1': {
    term: 'Availability Zone plus one',
    acronym: 'AZ+1',
    definition:
      'The loss of a whole Availability Zone (AZ) and one more storage node. That leaves 3 of 6 copies: no data is lost, but writes stop until a fourth copy is back.',
    source: citeSigmod2017('2.1'),
    demoLink: '#ch=s09.one-more',
  },
  segment: {
    term: 'Segment',
    definition:
      'One copy of a 10 GB piece of the volume, stored on one storage node. It is the unit of failure and repair, and six segments form a protection group.',
    source: citeSigmod2017('2.2'),
    demoLink: '#q=row',
  },
  PG: {
    term: 'Protection group',
    acronym: 'PG',
    definition:
      'A protection group (PG) is the set of six segments that hold the same 10 GB of the volume, two in each of three Availability Zones. Each group has its own write quorum (4 of 6) and read quorum (3 of 6).',
    source: citeSigmod2017('2.2'),
    demoLink: '#q=row',
  },
  volume: {
    term: 'Volume',
    definition:
      'All of a cluster’s storage, shared by the writer and its read replicas. It grows by one 10 GB protection group at a time.',
    source: citeSigmod2017('2.2'),
    demoLink: '#q=row',
  },
  page: {
    term: 'Page',
    definition:
      'The fixed-size block in which the database keeps rows and indexes: 16 KB in Aurora MySQL and 8 KB in Aurora PostgreSQL. Storage nodes build pages by applying redo records.',
    source: { label: 'Amazon Aurora FAQs', url: 'https://aws.amazon.com/rds/aurora/faqs/' },
    demoLink: '#q=page',
  },
  'page version': {
    term: 'Page version',
    definition:
      'The contents of a page as of one log sequence number. A segment writes new versions next to the old ones and keeps an old one while a read may need it.',
    source: citeSigmod2018('3.4'),
    demoLink: '#ch=s04.coalesce',
  },
  coalescing: {
    term: 'Coalescing',
    definition:
      'Applying a page’s redo records to produce a new version of the page. Storage nodes do this in the background, so commits never wait for it.',
    source: citeSigmod2017('3.3'),
    demoLink: '#ch=s04.coalesce',
  },
  gossip: {
    term: 'Gossip',
    definition:
      'The six segments of a protection group regularly compare how much of the log they have. A segment that missed redo records copies them from a peer, without involving the writer.',
    source: citeSigmod2017('3.3'),
    demoLink: '#ch=s06.gossip',
  },
  'garbage collection': {
    term: 'Garbage collection',
    definition:
      'A background task in which a storage node cleans up old redo records and page versions. It keeps those that an instance may still read, and those that are not backed up yet.',
    source: citeSigmod2017('3.3'),
    demoLink: '#ch=s04.back-up',
  },
  scrub: {
    term: 'Scrubbing',
    definition:
      'A background task in which a storage node verifies the checksums of its pages. A corrupt page is repaired from another segment.',
    source: citeSigmod2017('3.3'),
    demoLink: '#ch=s04.scrub',
  },
  'F/T': {
    term: 'Full and tail segments',
    acronym: 'F/T',
    definition:
      'A full segment (F) stores the redo log and pages, and a tail segment (T) stores only the log. With three of each, six copies take little more space than three.',
    source: citeSigmod2018('4.2'),
    demoLink: '#ch=s14.load',
  },
  'quorum set': {
    term: 'Membership change (quorum set)',
    definition:
      'Replacing one of a protection group’s six segments without stopping I/O. In the meantime, a write needs 4 of 6 in both the old and the new membership, a combined rule called a quorum set.',
    source: citeSigmod2018('4.1'),
    demoLink: '#ch=s10.both',
  },
  hydration: {
    term: 'Hydration',
    definition:
      'Filling a new segment with data copied from its peers. The segment accepts new redo records at once, but Redoscope does not count it toward a read quorum until it is full.',
    source: citeSigmod2018('4.1'),
    demoLink: '#ch=s10.filled',
  },
  MTTR: {
    term: 'Mean time to repair',
    acronym: 'MTTR',
    definition:
      'The mean time to repair (MTTR) is how long a failed copy stays missing, and the mean time to failure (MTTF) is how long a copy lasts. Aurora keeps segments small so that a repair takes about 10 seconds, which leaves little time for more failures.',
    source: citeSigmod2017('2.2'),
    demoLink: '#q=odds',
  },
  'membership epoch': {
    term: 'Membership epoch',
    definition:
      'A counter that increases at each step of replacing a segment in a protection group. Storage nodes reject requests that carry an older value, so the sender has to fetch the current member list.',
    source: citeSigmod2018('4.1'),
    demoLink: '#ch=s10.suspect',
  },
  'geometry epoch': {
    term: 'Geometry epoch',
    definition:
      'A counter that increases when the volume gains a protection group or changes its quorum sizes. Storage nodes reject requests that carry an older value, so the sender has to fetch the current layout.',
    source: citeSigmod2018('4.1'),
    demoLink: '#q=row',
  },
  backup: {
    term: 'Continuous backup',
    definition:
      'Storage nodes continuously copy their redo log and pages to Amazon S3. The database instances are not involved, so backups do not slow them down.',
    source: citeSigmod2017('3.3'),
    demoLink: '#ch=s04.back-up',
  },
  PITR: {
    term: 'Point-in-time restore',
    acronym: 'PITR',
    definition:
      'A point-in-time restore (PITR) builds a new volume from the backup, as the database was at a chosen time. The original volume is not changed.',
    source: citeUserGuide('Backups', 'Aurora.Managing.Backups'),
    demoLink: '#ch=s04.back-up',
  },
} as const satisfies Readonly<Record<string, GlossaryEntry>>;
