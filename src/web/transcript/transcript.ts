import '../../scenario/load-all-modules.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { chaptersWithPuzzles } from '../../lessons/contents.ts';
import { appendixSectionsHtml } from './appendices.ts';
import { chapterHtml } from './chapter.ts';
import { tableOfContentsHtml } from './contents.ts';
import { puzzlesChapterHtml } from './puzzles.ts';
import { SvgFragmentPool } from './svg-fragment-pool.ts';
import { ThemeVariables } from './theme-variables.ts';

/** The whole story as markup, to be read where nothing runs. */
interface Transcript {
  /** Style rules that its pictures are drawn by. */
  readonly css: string;
  /** What its pictures refer to, then everything there is to read. */
  readonly body: string;
}

/** Runs every chapter and writes down what it says, what it does and what comes of it. Always the same. */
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
