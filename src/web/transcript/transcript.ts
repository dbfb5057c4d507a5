/**
 * The transcript is every chapter as one static HTML page that can be read or printed without
 * JavaScript. It is generated at build time by simulating every chapter, so its numbers and figures
 * come from real runs.
 *
 * `recorder.ts` runs each chapter, `chapter.ts` and `prose-markup.ts` produce its HTML, and
 * `step-figure.ts` renders each step as SVG. To keep the page small, `theme-variables.ts` merges
 * each figure's light and dark versions, and `svg-fragment-pool.ts` deduplicates markup across
 * figures.
 */
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { chaptersWithPuzzles } from '../../lessons/course/contents.ts';
import { appendixSectionsHtml } from './appendices.ts';
import { chapterHtml } from './chapter.ts';
import { tableOfContentsHtml } from './contents.ts';
import { puzzlesChapterHtml } from './puzzles.ts';
import { SvgFragmentPool } from './svg-fragment-pool.ts';
import { ThemeVariables } from './theme-variables.ts';

/** The generated markup and styles of the transcript page. */
interface Transcript {
  /** The CSS variable declarations that the figures use. */
  readonly css: string;
  /** The shared SVG definitions, followed by the page content. */
  readonly body: string;
}

/** Simulates every chapter and returns the transcript. The output is deterministic. */
export function transcript(): Transcript {
  const variables = new ThemeVariables();
  const shared = new SvgFragmentPool();
  const chapters = chaptersWithPuzzles(CHAPTERS).map((chapter) =>
    'steps' in chapter ? chapterHtml(chapter, { variables, shared }) : puzzlesChapterHtml(),
  );
  const text = [tableOfContentsHtml(), ...chapters, ...appendixSectionsHtml()].join('\n');
  const html = shared.inlineUnshared(text);
  return {
    css: `:root{${variables.css}}`,
    body: `<svg class="shared" aria-hidden="true" width="0" height="0" stroke-linecap="round" stroke-linejoin="round">${shared}</svg>\n${html}`,
  };
}
