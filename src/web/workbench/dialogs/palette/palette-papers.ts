import type { LinkSync } from '../../../../app/url/link-sync.ts';
import { RELATED_SYSTEM_COMPARISONS } from '../../../../lessons/papers/comparisons.ts';
import { PAPER_GUIDE, type PaperGuideRow } from '../../../../lessons/papers/guide.ts';
import type { PaletteEntry } from './palette-entries.ts';

/**
 * Ranks claims from the papers below lessons and commands on the same subject. A claim is a whole
 * sentence, so it matches many queries.
 */
const CLAIM_WEIGHT = 0.7;

function claimEntry(row: PaperGuideRow, links: LinkSync): PaletteEntry {
  const { id, paper, section, exhibits = [], claim, caveat } = row;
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
    ],
    weight: CLAIM_WEIGHT,
    onSelect: () => void links.open(row.fragment),
  };
}

/**
 * Entries for the guide to the papers: the guide itself, the run for each claim, and the
 * comparisons with other systems.
 */
export const paperGuideEntries = (links: LinkSync): readonly PaletteEntry[] => [
  {
    id: 'paper guide',
    name: 'Guide to the papers',
    category: 'page',
    description: 'Every section, figure and table of the two Aurora papers that Redoscope can run.',
    keywords: ['paper', 'papers', 'SIGMOD', 'Verbitski', 'sources', 'references', 'recap'],
    onSelect: () => location.assign('papers.html'),
  },
  ...PAPER_GUIDE.map((row) => claimEntry(row, links)),
  ...RELATED_SYSTEM_COMPARISONS.map(({ id, title }) => ({
    id: `system ${id}`,
    name: `How Aurora differs from ${title}`,
    category: 'guide to the papers',
    description: 'Opens a short comparison. Redoscope simulates only Aurora.',
    keywords: [title],
    onSelect: () => location.assign(`papers.html#${id}`),
  })),
];
