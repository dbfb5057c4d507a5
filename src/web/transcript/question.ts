import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { deepEqual } from '../../base/json-values.ts';
import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { withSubjectLabel } from '../../graphics/scene/lesson-diagrams/figure-subject.ts';
import { createQuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import type { QuestionCaption } from '../../lessons/kit/question.ts';
import type { QuestionRow } from '../../lessons/kit/question-row.ts';
import type { LessonName } from '../../lessons/names.ts';
import {
  FIGURE_WIDTH_PX,
  type FigurePicture,
  type FigureRenderContext,
  figureHtml,
} from './figure.ts';
import { estimateTextWidth } from './font-metrics.ts';
import { captionHtml } from './prose-markup.ts';
import { readFirstPart, readQuestion } from './read-question.ts';
import { formerAnchorsHtml, sectionHtml } from './section.ts';

const VIEWPORT = { ...createQuestionViewport(FIGURE_WIDTH_PX, 460), isReadOnly: true };

interface Passage {
  readonly caption: QuestionCaption;
  readonly warning?: string | undefined;
  draw(theme: ColorScheme): FigurePicture;
}

export const questionAnchor = ({ name }: QuestionRow): string => `q-${name}`;

/** Plays a question, and returns its captions and pictures as a section of the article. */
export async function questionHtml(
  row: QuestionRow,
  context: FigureRenderContext,
): Promise<string> {
  const [anchor, name] = [questionAnchor(row), row.name];
  const title = escapeXml(row.question);
  const linkedTerms = new Set<string>();
  const passages: string[] = [];
  const printed = new Set<string>();
  let lastScene: Scene | undefined;
  for await (const screen of row.name === 'your-write'
    ? firstPartPassages()
    : questionPassages(name)) {
    const { draw } = screen;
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
  return sectionHtml(anchor, row.question, passages.join('\n'), formerAnchorsHtml(name) + intro);
}

function paragraphsHtml(
  { caption, warning }: Passage,
  linkedTerms: Set<string>,
): readonly string[] {
  const { headline, detail, more = [], assumptions = [], inputs = [] } = caption;
  const html = (text: string): string => captionHtml(text, linkedTerms);
  return [
    warning ? `<p class="warning">${escapeXml(warning)}.</p>` : '',
    `<p><b>${html(headline)}</b> ${html(detail)}</p>`,
    caption.sql ? `<p><code translate="no">${escapeXml(caption.sql)}</code></p>` : '',
    ...inputs.map(
      ({ label, steps, selectedIndex }) => `<p>${html(`${label} ${steps[selectedIndex]}.`)}</p>`,
    ),
    ...more.concat(assumptions).map((text) => `<p class="more">${html(text)}</p>`),
  ];
}

const displayAt = (shownUs: number, theme: ColorScheme) => ({
  theme,
  shownUs,
  rateUs: 1,
  reducedMotion: false,
});

async function* firstPartPassages(): AsyncGenerator<Passage> {
  const viewport = clusterViewportIn(VIEWPORT);
  for await (const { caption, model, moment } of readFirstPart()) {
    const render = createClusterRenderer(estimateTextWidth);
    yield {
      caption,
      draw: (theme) => render(model, viewport, displayAt(moment.view.timeUs, theme)),
    };
  }
}

async function* questionPassages(name: LessonName): AsyncGenerator<Passage> {
  for await (const { question, moment, caption } of readQuestion(name)) {
    const draw = (theme: ColorScheme): FigurePicture => {
      const render = withSubjectLabel(
        question.createRenderer(estimateTextWidth),
        estimateTextWidth,
      );
      const display = displayAt(moment.position.timeUs, theme);
      return render(moment, VIEWPORT, { ...display, subject: caption.subject });
    };
    yield { caption, warning: question.warning?.(moment.run), draw };
  }
}
