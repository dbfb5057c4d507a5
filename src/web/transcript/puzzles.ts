import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { PUZZLES_CHAPTER } from '../../lessons/course/contents.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { sectionHtml } from './section.ts';

const { id: CHAPTER_ID, title: TITLE, question: QUESTION } = PUZZLES_CHAPTER;

const INTRO_HTML = `<p class="subtitle">${QUESTION}</p>
<p class="open"><a href="./">Open Redoscope</a> to solve them. The simulator checks your solution.</p>`;

/** Returns the HTML of the puzzles chapter, with each puzzle's goal and rules. */
export const puzzlesChapterHtml = (): string =>
  sectionHtml(CHAPTER_ID, TITLE, PUZZLES.map(puzzleHtml).join('\n'), INTRO_HTML);

function puzzleHtml({ id, title, goal, rules }: Puzzle): string {
  const anchor = `${CHAPTER_ID}-${id}`;
  const ruleItems = rules.map(({ message }) => `<li>${escapeXml(message)}</li>`).join('');
  return `<article class="step" id="${anchor}" aria-labelledby="${anchor}-title">
<h3 id="${anchor}-title">${escapeXml(title)}</h3>
<p>${escapeXml(goal)}</p>
<ul class="rules">${ruleItems}</ul>
</article>`;
}
