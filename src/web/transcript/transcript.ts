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
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { DEPTHS } from '../../lessons/course/outline.ts';
import { questionRowOf, questionScreenTitle } from '../../lessons/course/question-text.ts';
import { appendixSectionsHtml } from './appendices.ts';
import { chapterHtml } from './chapter.ts';
import { tableOfContentsHtml } from './contents.ts';
import { puzzlesChapterHtml } from './puzzles.ts';
import { questionHtml } from './question.ts';
import { SvgFragmentPool } from './svg-fragment-pool.ts';
import { ThemeVariables } from './theme-variables.ts';

const LESSONS = [...PART_DEPTHS.map(({ part }) => part), ...DEPTHS.map(({ name }) => name)];

/** The generated markup and styles of the transcript page. */
interface Transcript {
  /** The CSS variable declarations that the figures use. */
  readonly css: string;
  /** The shared SVG definitions, followed by the page content. */
  readonly body: string;
}

/** Plays the course and returns the transcript. The output is deterministic. */
export async function transcript(): Promise<Transcript> {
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
