import { SYSTEM_COMPARISONS } from '../../../../lessons/papers/comparisons.ts';
import { PAPER_GUIDE, type PaperGuideRow } from '../../../../lessons/papers/guide.ts';
import type { PaletteLine } from './palette-lines.ts';

/** A claim is a whole sentence, so it matches many words. Lessons and commands on the same subject come first. */
const CLAIM_WEIGHT = 0.7;

function claimLine(row: PaperGuideRow): PaletteLine {
  const { id, paper, section, exhibits = [], claim, caveat } = row;
  const cited = `SIGMOD ${paper} §${section}`;
  return {
    item: `paper ${id}`,
    name: claim,
    is: cited,
    description: caveat,
    others: [
      ...exhibits.flatMap((each) => [each, `${each}, ${paper}`]),
      cited,
      `section ${section}`,
    ],
    weight: CLAIM_WEIGHT,
    choose: () => location.assign(row.fragment),
  };
}

/** The guide to the papers: the page, each claim's run, and the comparisons with other systems. */
export const PAPER_LINES: readonly PaletteLine[] = [
  {
    item: 'paper guide',
    name: 'Guide to the papers',
    is: 'page',
    description: 'Every section, figure and table of the two Aurora papers that Redoscope can run.',
    others: ['paper', 'papers', 'SIGMOD', 'Verbitski', 'sources', 'references', 'recap'],
    choose: () => location.assign('papers.html'),
  },
  ...PAPER_GUIDE.map(claimLine),
  ...SYSTEM_COMPARISONS.map(({ id, title }) => ({
    item: `system ${id}`,
    name: `How Aurora differs from ${title}`,
    is: 'guide to the papers',
    description: 'Opens a short comparison. Redoscope simulates only Aurora.',
    others: [title],
    choose: () => location.assign(`papers.html#${id}`),
  })),
];
