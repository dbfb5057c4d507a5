import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { APPENDIX_TITLES, PUZZLES_CHAPTER } from '../../lessons/course/contents.ts';
import { PART_DEPTHS, type PartDepths } from '../../lessons/course/depths.ts';
import { questionRowOf, questionScreenTitle } from '../../lessons/course/question-text.ts';
import { isStepName, type LessonName } from '../../lessons/names.ts';
import { questionAnchor } from './question.ts';

const LAST_SECTIONS = { [PUZZLES_CHAPTER.id]: PUZZLES_CHAPTER.title, ...APPENDIX_TITLES };

/** Returns the table of contents: the story's parts with their depths, the puzzles and the appendixes. */
export const tableOfContentsHtml =
  (): string => `<nav class="contents" aria-labelledby="contents-title">
<h2 id="contents-title">Contents</h2>
<p>The story is above. Everything below goes deeper, and is optional.</p>
<ol>
${PART_DEPTHS.map(partHtml).join('\n')}
${Object.entries(LAST_SECTIONS).map(sectionItemHtml).join('\n')}
</ol>
</nav>`;

const sectionItemHtml = ([id, title]: readonly [id: string, title: string]): string =>
  `<li><a href="#${id}">${escapeXml(title)}</a></li>`;

/** A lesson that the article cannot play opens in the app. */
export function lessonUrl(name: LessonName): string {
  if (isStepName(name)) return `#${name.replace('.', '-')}`;
  const row = questionRowOf(name);
  return row ? `#${questionAnchor(row)}` : `./${questionFragment(name)}`;
}

const linkHtml = (name: LessonName): string =>
  `<a href="${lessonUrl(name)}">${escapeXml(questionScreenTitle(name))}</a>`;

const partHtml = ({ part, depths }: PartDepths): string =>
  `<li>${linkHtml(part)}<p class="depths">${depths.map(({ name }) => linkHtml(name)).join(' · ')}</p></li>`;
