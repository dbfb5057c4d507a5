import { MISCONCEPTIONS_INTRO } from '../../lessons/contents.ts';
import { glossaryList } from '../reference/glossary-page.ts';
import { misconceptionList } from '../reference/misconceptions.ts';
import { listSection } from './section.ts';

/** Earlier releases had a recap with these anchors. Links to them now land on the pointer to the guide. */
const FORMER_ANCHORS = ['recap', 'recap-title', 'recap-writes', 'recap-storage', 'recap-passages'];

const guidePointer = (): string =>
  `${FORMER_ANCHORS.map((id) => `<span id="${id}"></span>`).join('')}
<p>The <a href="./papers.html">guide to the papers</a> lists the sections, figures and tables of the two Aurora papers, each with a link to its run. It also compares Aurora with Raft, Spanner, Socrates, Neon and Aurora DSQL.</p>`;

const misconceptions = (): string =>
  `<p>${MISCONCEPTIONS_INTRO}</p>\n${misconceptionList(({ shownIn }) => `#${shownIn.replace('.', '-')}`)}`;

/** The sections that follow the chapters. */
export const appendices = (): readonly string[] => [
  listSection('read', misconceptions()),
  listSection('papers', guidePointer()),
  listSection('glossary', glossaryList()),
];
