import { APPENDIX_TITLES, MISCONCEPTIONS_INTRO } from '../../lessons/course/contents.ts';
import { glossaryListHtml } from '../reference/glossary-page.ts';
import { misconceptionListHtml } from '../reference/misconceptions.ts';
import { lessonUrl } from './contents.ts';
import { formerAnchorsHtml, sectionHtml } from './section.ts';

const guideLinkHtml = (): string =>
  `${formerAnchorsHtml('papers')}
<p>The <a href="./papers.html">guide to the papers</a> lists the sections, figures and tables of the two Aurora papers, each with a link to its run. It also compares Aurora with Raft, Spanner, Socrates, Neon and Aurora DSQL.</p>`;

const misconceptionsHtml = (): string =>
  `<p>${MISCONCEPTIONS_INTRO}</p>\n${misconceptionListHtml(({ shownIn }) => lessonUrl(shownIn))}`;

/**
 * Returns the HTML of the appendices: the misconceptions, a link to the paper guide, and the
 * glossary.
 */
export const appendixSectionsHtml = (): readonly string[] => [
  sectionHtml('read', APPENDIX_TITLES.read, misconceptionsHtml()),
  sectionHtml('papers', APPENDIX_TITLES.papers, guideLinkHtml()),
  sectionHtml('glossary', APPENDIX_TITLES.glossary, glossaryListHtml()),
];
