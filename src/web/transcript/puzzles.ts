import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { PUZZLES_CHAPTER } from '../../lessons/course/contents.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';

const { id: CHAPTER_ID, title: TITLE, question: QUESTION } = PUZZLES_CHAPTER;

/** Returns the HTML of the puzzles chapter, with each puzzle's goal and rules. */
export const puzzlesChapterHtml =
  (): string => `<section class="chapter" id="${CHAPTER_ID}" aria-labelledby="${CHAPTER_ID}-title">
<header>
<h2 id="${CHAPTER_ID}-title">${TITLE}</h2>
<p class="subtitle">${QUESTION}</p>
<p class="open"><a href="./">Open Redoscope</a> to solve them. The simulator checks your solution.</p>
</header>
${PUZZLES.map(puzzleHtml).join('\n')}
</section>`;

function puzzleHtml({ id, title, goal, rules }: Puzzle): string {
  const anchor = `${CHAPTER_ID}-${id}`;
  const ruleItems = rules.map(({ message }) => `<li>${escapeXml(message)}</li>`).join('');
  return `<article class="step" id="${anchor}" aria-labelledby="${anchor}-title">
<h3 id="${anchor}-title">${escapeXml(title)}</h3>
<p>${escapeXml(goal)}</p>
<ul class="rules">${ruleItems}</ul>
</article>`;
}
