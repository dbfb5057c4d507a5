import { openStaticPage } from '../../../../app/browser/site.ts';
import { RELATED_SYSTEM_COMPARISONS } from '../../../../lessons/papers/comparisons.ts';
import { PAPER_GUIDE, type PaperGuideRow } from '../../../../lessons/papers/guide.ts';
import { PAPERS } from '../../../../lessons/papers/papers.ts';
import type { PaletteEntry } from './palette-entries.ts';

/**
 * Ranks claims from the papers below lessons and commands on the same subject. A claim is a whole
 * sentence, so it matches many queries.
 */
const CLAIM_WEIGHT = 0.7;

/**
 * The papers' section titles, by the section of the guide that they lead to. A chapter's title leads
 * to its first section.
 */
const SECTION_TITLES: Readonly<Record<string, readonly string[]>> = {
  '2017 1': ['1 Introduction'],
  '2017 2.1': ['2 Durability at Scale', '2.1 Replication and Correlated Failures'],
  '2017 2.2': ['2.2 Segmented Storage'],
  '2017 2.3': ['2.3 Operational Advantages of Resilience'],
  '2017 3.1': ['3.1 The Burden of Amplified Writes'],
  '2017 3.2': ['3 The Log Is the Database', '3.2 Offloading Redo Processing to Storage'],
  '2017 3.3': ['3.3 Storage Service Design Points'],
  '2017 4.1': ['4 The Log Marches Forward', '4.1 Solution Sketch: Asynchronous Processing'],
  '2017 4.2.1': ['4.2 Normal Operation', '4.2.1 Writes'],
  '2017 4.2.2': ['4.2.2 Commits'],
  '2017 4.2.3': ['4.2.3 Reads'],
  '2017 4.2.4': ['4.2.4 Replicas'],
  '2017 4.3': ['4.3 Recovery'],
  '2017 5': ['5 Putting It All Together'],
  '2017 6.1.1': [
    '6 Performance Results',
    '6.1 Results with Standard Benchmarks',
    '6.1.1 Scaling with Instance Sizes',
  ],
  '2017 6.1.3': ['6.1.3 Scaling with User Connections'],
  '2017 6.1.4': ['6.1.4 Scaling with Replicas'],
  '2017 7.1': ['7 Lessons Learned', '7.1 Multi-tenancy and Database Consolidation'],
  '2017 7.3': ['7.3 Schema Evolution'],
  '2017 7.4': ['7.4 Availability and Software Upgrades'],
  '2018 1': ['1 Introduction'],
  '2018 2.1': ['2 Making Writes Efficient', '2.1 Aurora System Architecture'],
  '2018 2.2': ['2.2 Writes in Aurora'],
  '2018 2.3': ['2.3 Storage Consistency Points and Commits'],
  '2018 2.4': ['2.4 Crash Recovery in Aurora'],
  '2018 3.1': ['3 Making Reads Efficient', '3.1 Avoiding Quorum Reads'],
  '2018 3.2': ['3.2 Scaling Reads Using Read Replicas'],
  '2018 3.3': ['3.3 Structural Consistency in Aurora Replicas'],
  '2018 3.4': ['3.4 Snapshot Isolation and Read View Anchors in Aurora Replicas'],
  '2018 4.1': ['4 Failures and Quorum Membership', '4.1 Using Quorum Sets to Change Membership'],
  '2018 4.2': ['4.2 Using Quorum Sets to Reduce Costs'],
};

/** These sections have no run, so they lead to the guide, which says what is not simulated. */
const OTHER_SECTION_TITLES = [
  '6.1.2 Throughput with Varying Data Sizes',
  '6.1.5 Throughput with Hot Row Contention',
  '6.2 Results with Real Customer Workloads',
  '6.2.1 Application Response Time with Aurora',
  '6.2.2 Statement Latencies with Aurora',
  '6.2.3 Replica Lag with Multiple Replicas',
  '7.2 Highly Concurrent Auto-scaling Workloads',
  ...['8 Related Work', '9 Conclusion', '5 Related Work', '6 Conclusions'],
];

/** The papers' terms that have no glossary entry or lesson, by the claim that uses them. */
const CLAIM_KEYWORDS: Readonly<Record<string, readonly string[]>> = {
  'sigmod17-1': ['OLTP', 'scale-out storage', 'multi-tenant storage'],
  'sigmod17-2-1': ['Vr', 'Vw', 'quorum model', 'voting protocol'],
  'sigmod17-2-3': ['heat management'],
  'sigmod17-3-2-table-1': ['PPS', 'packets per second', 'network I/O'],
  'sigmod17-4-3': ['ARIES'],
  'sigmod17-5': ['InnoDB', 'RDS', 'host manager', 'HM', 'VPC', 'EC2', 'DynamoDB', 'SWF'],
  'sigmod17-7-1': ['SaaS', 'multi-tenant'],
  'sigmod17-7-3': ['online DDL', 'modify-on-write', 'ORM', 'schema migration'],
  'sigmod17-7-4': ['zero-downtime patch', 'zero-downtime patching', 'ZDP'],
  'sigmod18-3-1': ['hedged read', 'quorum read'],
};

function claimEntry(row: PaperGuideRow): PaletteEntry {
  const { id, name, paper, section, exhibits = [], claim, caveat } = row;
  const citation = `SIGMOD ${paper} §${section}`;
  return {
    id: `paper ${id}`,
    name: claim,
    category: citation,
    description: caveat,
    keywords: [
      ...exhibits.flatMap((each) => [each, `${each}, ${paper}`]),
      citation,
      `section ${section}`,
      ...((name ? undefined : SECTION_TITLES[`${paper} ${section}`]) ?? []),
      ...(CLAIM_KEYWORDS[id] ?? []),
    ],
    weight: CLAIM_WEIGHT,
    onSelect: ({ links }) => void links.open(row.fragment),
  };
}

export const PAPER_GUIDE_ENTRIES: readonly PaletteEntry[] = [
  {
    id: 'paper guide',
    name: 'Guide to the papers',
    category: 'page',
    description: 'Every section, figure and table of the two Aurora papers that Redoscope can run.',
    keywords: [
      ...['paper', 'papers', 'SIGMOD', 'Verbitski', 'sources', 'references', 'recap', 'TPC-C'],
      ...Object.values(PAPERS).map(({ title }) => `Amazon Aurora: ${title}`),
    ],
    onSelect: ({ store }) => openStaticPage(store, 'papers.html'),
  },
  {
    id: 'paper not simulated',
    name: 'Sections of the papers that have no run',
    category: 'guide to the papers',
    keywords: OTHER_SECTION_TITLES,
    weight: CLAIM_WEIGHT,
    onSelect: ({ store }) => openStaticPage(store, 'papers.html'),
  },
  ...PAPER_GUIDE.map(claimEntry),
  ...RELATED_SYSTEM_COMPARISONS.map(
    ({ id, title }): PaletteEntry => ({
      id: `system ${id}`,
      name: `How Aurora differs from ${title}`,
      category: 'guide to the papers',
      description: 'Opens a short comparison. Redoscope simulates only Aurora.',
      // A sentence names one system, without the rest of the title.
      keywords: [title, ...title.split(/ or | replication$| ?[()]|^Aurora /).filter(Boolean)],
      onSelect: ({ store }) => openStaticPage(store, `papers.html#${id}`),
    }),
  ),
];
