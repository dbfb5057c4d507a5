import { escapeXml } from '../../graphics/render/escape-xml.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { withSubjectLabel } from '../../graphics/scene/lesson-diagrams/figure-subject.ts';
import { createQuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import { lessonScreenOf, questionFragment } from '../../lessons/questions/names.ts';
import type { QuestionRow } from '../../lessons/questions/table.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import {
  FIGURE_WIDTH_PX,
  type FigurePicture,
  type FigureRenderContext,
  figureHtml,
} from './figure.ts';
import { estimateTextWidth } from './font-metrics.ts';
import { captionHtml } from './prose-markup.ts';
import { type QuestionScreen, readQuestion } from './read-question.ts';
import { sectionHtml } from './section.ts';

const VIEWPORT = { ...createQuestionViewport(FIGURE_WIDTH_PX, 460), isReadOnly: true };

export const questionAnchor = ({ name }: QuestionRow): string => `q-${name}`;

/** Plays a question, and returns its captions and pictures as a section of the article. */
export async function questionHtml(
  row: QuestionRow,
  context: FigureRenderContext,
): Promise<string> {
  const [anchor, name] = [questionAnchor(row), lessonScreenOf(row.name)];
  const title = escapeXml(row.question);
  const linkedTerms = new Set<string>();
  const passages: string[] = [];
  const printed = new Set<string>();
  let lastScene: Scene | undefined;
  for await (const screen of readQuestion(name)) {
    const draw = (theme: ColorScheme): FigurePicture => drawScreen(screen, theme);
    const { scene } = draw('light');
    const figure = deepEqual(scene, lastScene)
      ? ''
      : figureHtml(draw, '<small>simulated</small>', context);
    lastScene = scene;
    const text = paragraphsHtml(screen, linkedTerms).filter((each) => !printed.has(each));
    for (const each of text) printed.add(each);
    passages.push(`<div class="passage">${text.join('')}${figure}</div>`);
  }
  const intro = `<p class="open"><a href="./${questionFragment(name)}" aria-label="Run it yourself: ${title}">Run it yourself</a></p>`;
  passages.push(`<p class="prediction"><b>In short:</b> ${escapeXml(row.answer)}</p>`);
  return sectionHtml(anchor, row.question, passages.join('\n'), intro);
}

function paragraphsHtml(
  { question, caption, moment }: QuestionScreen,
  linkedTerms: Set<string>,
): readonly string[] {
  const { headline, detail, more = [], assumptions = [], inputs = [] } = caption;
  const html = (text: string): string => captionHtml(text, linkedTerms);
  const warning = question.warning?.(moment.run);
  return [
    warning ? `<p class="warning">${escapeXml(warning)}.</p>` : '',
    `<p><b>${html(headline)}</b> ${html(detail)}</p>`,
    ...inputs
      .filter((input) => input.kind === 'slider')
      .map(
        ({ label, steps, selectedIndex }) => `<p>${html(`${label} ${steps[selectedIndex]}.`)}</p>`,
      ),
    ...more.concat(assumptions).map((text) => `<p class="more">${html(text)}</p>`),
  ];
}

function drawScreen(
  { question, moment, caption }: QuestionScreen,
  theme: ColorScheme,
): FigurePicture {
  const display = { theme, shownUs: moment.position.timeUs, rateUs: 1, reducedMotion: false };
  const render = withSubjectLabel(question.createRenderer(estimateTextWidth), estimateTextWidth);
  return render(moment, VIEWPORT, { ...display, subject: caption.subject });
}
