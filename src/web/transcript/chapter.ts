import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import { playedStepPicture, stepPicture } from '../../lessons/adapters/chapter/step-picture.ts';
import { MISCONCEPTIONS, type Misconception } from '../../lessons/articles/misconceptions.ts';
import { VERDICT_LABELS } from '../../lessons/articles/verdict.ts';
import { resolvePlaceholders } from '../../lessons/chapters/model/placeholders.ts';
import type { Chapter, PredictionQuiz } from '../../lessons/chapters/model/step.ts';
import { formatStepRef } from '../../lessons/chapters/model/step-ref.ts';
import { brokenRuleWarning } from '../../lessons/chapters/model/step-setup.ts';
import { paragraphsOf } from '../../lessons/glossary/step-texts.ts';
import { formatCount } from '../../text/format.ts';
import { formatClockTime } from '../../text/time.ts';
import {
  FIGURE_WIDTH_PX,
  type FigurePicture,
  type FigureRenderContext,
  figureHtml,
} from './figure.ts';
import { estimateTextWidth } from './font-metrics.ts';
import { proseHtml } from './prose-markup.ts';
import { type RecordedStep, recordChapter } from './recorder.ts';
import { formerAnchorsHtml, sectionHtml } from './section.ts';

/** Returns the URL that opens a chapter's step in the app. */
const stepUrl = (chapter: string, step: string): string =>
  `./#ch=${formatStepRef({ chapter, step })}`;

/** Simulates a chapter and returns its HTML, with numbers and figures taken from the run. */
export function chapterHtml(chapter: Chapter, context: FigureRenderContext): string {
  const { id, title, question, minutes, steps } = chapter;
  const articles = recordChapter(chapter).map((recorded) => stepHtml(chapter, recorded, context));
  const intro = `<p class="subtitle">${escapeXml(question)}</p>
<p class="open"><a href="${stepUrl(id, steps[0].id)}">Run “${escapeXml(title)}” yourself</a> (about ${formatCount(minutes, 'minute')})</p>`;
  return sectionHtml(id, title, articles.join('\n'), intro);
}

function stepHtml({ id }: Chapter, recorded: RecordedStep, context: FigureRenderContext): string {
  const { step, watch, end } = recorded;
  const warning = brokenRuleWarning(end.run);
  const anchor = `${id}-${step.id}`;
  const place = formatStepRef({ chapter: id, step: step.id });
  const related = MISCONCEPTIONS.filter(({ shownIn }) => shownIn === place);
  return `<article class="step" id="${anchor}" aria-labelledby="${anchor}-title">
<h3 id="${anchor}-title">${formerAnchorsHtml(place)}${escapeXml(step.title)}</h3>
${warning ? `<p class="warning">${warning}.</p>` : ''}
<p>${proseHtml(paragraphsOf(step.intro).join(' '))}</p>
${step.prediction ? predictionHtml(step.prediction) : ''}
${actionHtml(step.action.label)}
${midpointHtml(step)}
<div class="passage">
<p class="outcome">${proseHtml(paragraphsOf(step.outcome).join(' '), resolvePlaceholders(step, watch))}</p>
${figureHtml((theme) => drawStep(recorded, theme), figureCaptionHtml(id, recorded), context)}
</div>
${misconceptionLinksHtml(related)}
</article>`;
}

const actionHtml = (label: string): string =>
  `<p class="action"><span>Action</span> ${proseHtml(label)}.</p>`;

const midpointHtml = ({ midpoint }: RecordedStep['step']): string =>
  midpoint
    ? `<p>${proseHtml(paragraphsOf(midpoint.text).join(' '))}</p>\n${actionHtml(midpoint.label)}`
    : '';

function predictionHtml({ question, choices }: PredictionQuiz): string {
  const options = choices.map(({ text }) => `<li>${proseHtml(text)}</li>`).join('');
  const answers = choices.map(
    ({ text, feedback, correct }) =>
      `<dt${correct ? ' class="correct"' : ''}>${proseHtml(text)}${correct ? ' <em>Correct.</em>' : ''}</dt><dd>${proseHtml(feedback)}</dd>`,
  );
  return `<div class="prediction">
<p class="question">${proseHtml(question)}</p>
<ul>${options}</ul>
<details><summary>Show the answer</summary><dl>${answers.join('')}</dl></details>
</div>`;
}

const figureCaptionHtml = (chapter: string, { step, view }: RecordedStep): string =>
  `<span>At <time translate="no">${formatClockTime(view.timeUs)}</time> <small>simulated</small></span>
<a href="${stepUrl(chapter, step.id)}" aria-label="Open this step: ${escapeXml(step.title)}">Open this step</a>`;

const misconceptionLinksHtml = (related: readonly Misconception[]): string =>
  related
    .map(
      ({ id, claim, verdict }) =>
        `<p class="misconception" data-verdict="${verdict}">Common misconception: “${escapeXml(claim)}” <a href="#read-${id}">${VERDICT_LABELS[verdict]}: see why</a></p>`,
    )
    .join('\n');

const HEIGHT_PX = { cluster: 400, opened: 600 };

/** Draws the end of a chapter's step. A comparison with MySQL shows Aurora's cluster. */
function drawStep(
  { step, start, view, recorder }: RecordedStep,
  theme: ColorScheme,
): FigurePicture {
  const source = recorder.clusterSource(view, 0);
  const choice = playedStepPicture(step, source, start.at.timeUs);
  const model = deriveClusterModel(
    { ...source, ...choice },
    { showsSpares: true, ...choice, subject: step.outcome.subject },
  );
  const heightPx = HEIGHT_PX[stepPicture(step, view).opened ? 'opened' : 'cluster'];
  const viewport = clusterViewportIn({ widthPx: FIGURE_WIDTH_PX, heightPx, isReadOnly: true });
  // The rate matters only while a picture plays.
  const display = { theme, shownUs: view.timeUs, rateUs: 1, reducedMotion: false };
  return createClusterRenderer(estimateTextWidth)(model, viewport, display);
}
