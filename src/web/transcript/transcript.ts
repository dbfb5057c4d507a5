/**
 * The transcript is the course as one static article that can be read or printed without JavaScript.
 * It is generated at build time by playing every question and chapter, so its numbers and figures
 * come from real runs.
 *
 * To keep the page small, `theme-variables.ts` merges each figure's light and dark versions, and
 * `svg-fragment-pool.ts` deduplicates markup across figures.
 */

import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { parseStepRef } from '../../lessons/chapters/model/step-ref.ts';
import { APPENDIX_TITLES, MISCONCEPTIONS_INTRO } from '../../lessons/course/contents.ts';
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { DEPTHS } from '../../lessons/course/outline.ts';
import { questionRowOf, questionScreenTitle } from '../../lessons/course/question-text.ts';
import { glossaryListHtml } from '../reference/glossary-page.ts';
import { misconceptionListHtml } from '../reference/misconceptions.ts';
import { chapterHtml } from './chapter.ts';
import { lessonUrl, tableOfContentsHtml } from './contents.ts';
import { puzzlesChapterHtml } from './puzzles.ts';
import { questionHtml } from './question.ts';
import { formerAnchorsHtml, sectionHtml } from './section.ts';
import { SvgFragmentPool } from './svg-fragment-pool.ts';
import { ThemeVariables } from './theme-variables.ts';

const LESSONS = [...PART_DEPTHS.map(({ part }) => part), ...DEPTHS.map(({ name }) => name)];

/** Plays the course, and returns the figures' CSS variables and the page's content. The output is deterministic. */
export async function transcript() {
  const variables = new ThemeVariables();
  const shared = new SvgFragmentPool();
  const lessons: string[] = [];
  for (const name of LESSONS) {
    const row = questionRowOf(name);
    const chapter = CHAPTERS.find(({ id }) => id === parseStepRef(name)?.chapter);
    const title = questionScreenTitle(name);
    if (row) lessons.push(await questionHtml({ ...row, question: title }, { variables, shared }));
    else if (chapter) lessons.push(chapterHtml({ ...chapter, title }, { variables, shared }));
  }
  // The contents follow the story, so that the article starts at the top of the page.
  const text = [
    ...lessons.toSpliced(PART_DEPTHS.length, 0, tableOfContentsHtml()),
    puzzlesChapterHtml(),
    ...appendixSectionsHtml(),
  ].join('\n');
  const html = shared.inlineUnshared(text);
  return {
    css: `@supports not (color:light-dark(red,red)){html:root{${variables.fallbackCss}}}:root{${variables.css}}`,
    body: `<svg class="shared" aria-hidden="true" width="0" height="0" stroke-linecap="round" stroke-linejoin="round">${shared}</svg>\n${html}`,
  };
}

const guideLinkHtml = (): string =>
  `${formerAnchorsHtml('papers')}
<p>The <a href="./papers.html">guide to the papers</a> lists the sections, figures and tables of the two Aurora papers, each with a link to its run. It also compares Aurora with Raft, Spanner, Socrates, Neon and Aurora DSQL.</p>`;

const misconceptionsHtml = (): string =>
  `<p>${MISCONCEPTIONS_INTRO}</p>\n${misconceptionListHtml(({ shownIn }) => lessonUrl(shownIn))}`;

const appendixSectionsHtml = (): readonly string[] => [
  sectionHtml('read', APPENDIX_TITLES.read, misconceptionsHtml()),
  sectionHtml('papers', APPENDIX_TITLES.papers, guideLinkHtml()),
  sectionHtml('glossary', APPENDIX_TITLES.glossary, glossaryListHtml()),
];
