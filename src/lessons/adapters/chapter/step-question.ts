/**
 * Plays one step of a chapter as a question. Its caption is the step's introduction until the run has
 * reached the outcome. If the reader's own acts prevent that, it describes the cluster instead.
 */

import type { TextPiece } from '../../../text/terms.ts';
import { MISCONCEPTIONS } from '../../articles/misconceptions.ts';
import { CHAPTERS } from '../../chapters/chapters.ts';
import { resolvePlaceholders } from '../../chapters/model/placeholders.ts';
import type { Chapter, ChapterStep, PredictionQuiz, StepText } from '../../chapters/model/step.ts';
import { type StepRange, stepRangeOf } from '../../chapters/model/step-range.ts';
import { formatStepRef, parseStepRef, type StepName } from '../../chapters/model/step-ref.ts';
import { brokenRuleWarning, stepPlaybackRate } from '../../chapters/model/step-setup.ts';
import { escapeRegExp, parseProseWithAutoTerms } from '../../glossary/auto-terms.ts';
import { isTermKey, type TermKey } from '../../glossary/glossary.ts';
import { parseProse, proseToPlainText } from '../../glossary/prose.ts';
import { stepTexts } from '../../glossary/step-texts.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { isCrashAct, isRestartAct } from '../../kit/observations.ts';
import type {
  CaptionText,
  ChapterPlace,
  Prediction,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { clusterStatusCaption } from '../../kit/status-caption.ts';
import { playedStepPicture } from './step-picture.ts';
import { StepProgress } from './step-progress.ts';

const NO_FIGURES: ReadonlyMap<string, string> = new Map();

function captionTextOf(
  id: string,
  { headline, detail, more, subject, claim = {} }: StepText,
  figures = NO_FIGURES,
): CaptionText {
  const plain = (text: string): string => proseToPlainText(text, figures);
  return {
    id,
    headline: plain(headline),
    detail: plain(detail),
    claim,
    subject,
    more: more ? [plain(more)] : [],
  };
}

function createPrediction(
  name: StepName,
  step: ChapterStep,
  { question, choices, claim = {} }: PredictionQuiz,
  { end }: StepRange,
  progress: StepProgress,
): Prediction {
  const plain = (text = ''): string => proseToPlainText(text, NO_FIGURES);
  const shown = step.intro.subject;
  const subject = shown && { parts: shown.parts, label: shown.label };
  return {
    leadIn: [captionTextOf(`${name}.intro`, step.intro)],
    prompt: { id: `${name}.prompt`, headline: plain(question), detail: '', claim, subject },
    choices: choices.map(({ text }) => plain(text)),
    explanations: choices.map(({ feedback }) => plain(feedback)),
    plannedActs: end.run.interventions
      .map(({ act }) => act)
      .filter((act) => isCrashAct(act) || isRestartAct(act)),
    test: () => (step.until ? undefined : { label: step.action.label }),
    // The step's claims, which the run must meet, are what make this choice the right one.
    observe: (_, moment) =>
      progress.isDone(moment) ? plain(choices.find(({ correct }) => correct)?.text) : null,
  };
}

const misconceptionsOf = ({ corrections }: Chapter): readonly string[] =>
  MISCONCEPTIONS.filter(({ id }) => corrections.includes(id)).map(
    ({ claim, correction, source }) =>
      `A common claim: “${claim}” ${correction} Source: ${source}.`,
  );

function placeOf(chapter: Chapter, step: ChapterStep): ChapterPlace {
  const nameOf = ({ id }: ChapterStep) => formatStepRef({ chapter: chapter.id, step: id });
  return {
    id: chapter.id,
    title: chapter.title,
    step: nameOf(step),
    steps: chapter.steps.map((each) => ({ name: nameOf(each), title: each.title })),
    presenterNotes: step.presenterNotes,
  };
}

/** The step's own words may be false for a run that the reader has changed. */
function changedRunCaption(moment: QuestionMoment, action: QuestionAction): QuestionCaption {
  const {
    headline = 'The cluster is healthy.',
    claim = { canWrite: true },
    subject,
  } = clusterStatusCaption(moment) ?? {};
  const id = action.opensLesson ? 'chapter.off-course' : 'chapter.changed';
  const detail = action.opensLesson
    ? 'This run no longer leads to the step’s result.'
    : 'You have changed this run, so the step may end differently.';
  return { id, headline, detail, claim, subject, action };
}

/** Returns a function that finds any glossary term in a caption, also in the words that a step marks for it. */
function splitAtMarkedTerms(step: ChapterStep) {
  const marked = stepTexts(step)
    .flatMap(parseProse)
    .flatMap((token) => (token.kind === 'term' ? [token] : []))
    .toSorted((a, b) => b.text.length - a.text.length);
  const termOf = new Map(marked.map(({ text, term }) => [text, term]));
  const labels = marked.map(({ text }) => escapeRegExp(text));
  const pattern = new RegExp(`(?<![\\w-])(?:${labels.join('|') || '(?!)'})(?![\\w-])`, 'g');
  return (caption: string, seen: Set<string>): readonly TextPiece<TermKey>[] =>
    parseProseWithAutoTerms(
      caption.replace(pattern, (label) => `[[${label}|${termOf.get(label)}]]`),
    ).map((token) => {
      if (token.kind === 'figure') return { text: `{${token.name}}` };
      if (token.kind === 'text' || !isTermKey(token.term) || seen.has(token.term))
        return { text: token.text };
      seen.add(token.term);
      return { text: token.text, term: token.term };
    });
}

function createStepQuestion(chapter: Chapter, index: number): Question {
  const [step, range] = [chapter.steps[index], stepRangeOf(chapter, index)];
  if (!step || !range) throw new Error(`step ${index} of ${chapter.id} has no recorded end`);
  const progress = new StepProgress(step, range);
  const place = placeOf(chapter, step);
  const next = place.steps[index + 1];
  const restart: QuestionAction = { label: 'Start this step again', opensLesson: place.step };
  const intro = captionTextOf(`${place.step}.intro`, step.intro);

  const outcomeCaption = (moment: QuestionMoment): QuestionCaption => {
    const text = captionTextOf(
      `${place.step}.outcome`,
      step.outcome,
      resolvePlaceholders(step, progress.watch(moment)),
    );
    return {
      ...text,
      // After the reader's own acts, other machines may have played the parts that the step names.
      ...(!progress.followsScript(moment) && { subject: clusterStatusCaption(moment)?.subject }),
      isAnswered: true,
      ...(!step.until && !step.prediction && { leadIn: [intro] }),
      ...(next
        ? { action: { label: 'Next step', opensLesson: next.name } }
        : { more: [...(text.more ?? []), ...misconceptionsOf(chapter)] }),
    };
  };

  const scriptedCaption = (moment: QuestionMoment, action: QuestionAction): QuestionCaption => {
    const { midpoint } = step;
    return midpoint && progress.isPastMidpoint(moment)
      ? {
          ...captionTextOf(`${place.step}.midpoint`, midpoint.text),
          action: { ...action, label: midpoint.label },
        }
      : { ...intro, action };
  };

  /**
   * The caption for a position outside the step. A seek to the step's start can take several
   * frames, so the introduction is shown during a seek.
   */
  const outsideCaption = (moment: QuestionMoment): QuestionCaption =>
    moment.seeksTo
      ? { ...intro, action: { ...restart, label: step.action.label } }
      : changedRunCaption(moment, restart);

  const caption = (moment: QuestionMoment): QuestionCaption => {
    if (!progress.isInStep(moment)) return outsideCaption(moment);
    if (progress.isDone(moment)) return outcomeCaption(moment);
    const until = progress.pauseCondition(moment);
    if (!until) return changedRunCaption(moment, restart);
    const acts = progress.pendingActs(moment);
    const isWhole = acts.length === (step.action.acts?.length ?? 0);
    const action = { label: isWhole ? step.action.label : 'Continue', acts, until };
    return (progress.followsScript(moment) ? scriptedCaption : changedRunCaption)(moment, action);
  };

  const { view, prediction } = step;
  return {
    chapter: place,
    ...(prediction && {
      prediction: createPrediction(place.step, step, prediction, range, progress),
    }),
    ...(view && { view: { tab: view, group: step.group ?? null } }),
    isGuided: true,
    warning: brokenRuleWarning,
    opening: () => ({ ...range.start, rateUs: stepPlaybackRate(range) }),
    caption,
    splitAtTerms: splitAtMarkedTerms(step),
    createRenderer: (measure) =>
      createQuestionRenderer(measure, (moment) =>
        playedStepPicture(step, moment, range.start.at.timeUs),
      ),
  };
}

export function findStepQuestion(name: StepName): Question | null {
  const place = parseStepRef(name);
  const chapter = CHAPTERS.find(({ id }) => id === place?.chapter);
  const index = chapter?.steps.findIndex(({ id }) => !place?.step || id === place.step) ?? -1;
  return chapter && index >= 0 ? createStepQuestion(chapter, index) : null;
}
