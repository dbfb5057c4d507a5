/**
 * Each subject must be drawn, and its phrase must occur in the caption. Its label may cover neither
 * the subject nor a button's icon, and may not ask a question or only repeat the headline.
 */
import { expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { viewportInEmbed } from '../../../app/sandbox/picture.testkit.ts';
import { driveSandbox } from '../../../app/sandbox/stepping.testkit.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import type { DiagramPicture } from '../../../graphics/scene/lesson-diagrams/diagram.ts';
import { withSubjectLabel } from '../../../graphics/scene/lesson-diagrams/figure-subject.ts';
import { createQuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { canvasInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { CHAPTERS } from '../../../lessons/chapters/chapters.ts';
import type { Question, QuestionMoment } from '../../../lessons/kit/question.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Caption } from '../../../text/caption.ts';
import { findInternalNames, labelRepeatsHeadline } from '../../../text/subject.testkit.ts';
import { estimateTextWidth as measure } from '../../transcript/font-metrics.ts';
import { readQuestion } from '../../transcript/read-question.ts';
import { LESSON_NAMES } from '../steps/reader.testkit.ts';
import { findSubjectProblems } from './subject.testkit.ts';

const WINDOWS = [
  [1_920, 911],
  [1_536, 695],
  [1_366, 641],
  [393, 659],
  [375, 553],
  [734, 343],
] as const;
const CANVASES = WINDOWS.map(([w, h]) => canvasInWindow(w, h));
const RUN_SIZES = [...CANVASES, viewportInEmbed(720, 480), viewportInEmbed(400, 480)];
const LESSON_SIZES = [...CANVASES, canvasInWindow(720, 680), canvasInWindow(400, 720)];
const DISPLAY = { theme: 'light', rateUs: 1, reducedMotion: true } as const;

function expectShown(
  caption: Caption,
  sizes: readonly PictureSize[],
  draw: (size: PictureSize) => DiagramPicture,
): void {
  const problems = sizes.flatMap((size) => {
    const picture = draw(size);
    return [
      ...findSubjectProblems(caption, picture),
      ...findInternalNames(picture.description ?? ''),
    ].map((text) => `${text} at ${size.widthPx}×${size.heightPx}`);
  });
  expect.soft(problems, caption.id).toEqual([]);
  expect
    .soft(labelRepeatsHeadline(caption), `${caption.id}: ${caption.subject?.label}`)
    .toBe(false);
}

function expectShownIn(question: Question, caption: Caption, moment: QuestionMoment): void {
  const { subject } = caption;
  if (!subject || question.view) return;
  const render = withSubjectLabel(question.createRenderer(measure), measure);
  const display = { ...DISPLAY, subject, shownUs: moment.position.timeUs };
  // Chapters have many screens, so they are drawn only where space is short.
  const sizes = question.chapter ? CANVASES.slice(-2) : LESSON_SIZES;
  expectShown(caption, sizes, ({ widthPx, heightPx }) =>
    render(moment, createQuestionViewport(widthPx, heightPx), display),
  );
}

it.each(['', 'A1', 'W', 'C', 'C B2'])(
  'the stepper shows each subject after killing “%s”',
  async (victims) => {
    const screen = driveSandbox(createHomeRun(), HOME_START_POSITION);
    const render = createClusterRenderer(measure);
    await screen.press();
    for (let step = 0; step < 12; step++) {
      if (step === 1 && victims) await screen.click(...victims.split(' '));
      const { caption, model, steps } = screen.presenter.screen();
      const display = { ...DISPLAY, shownUs: screen.player.shownUs() };
      expect.soft(caption.subject, caption.id).toBeDefined();
      expectShown(caption, RUN_SIZES, (size) => render(model, clusterViewportIn(size), display));
      if (steps?.action === 'resume') break;
      await screen.press();
    }
  },
);

it.each(LESSON_NAMES)('the question %s shows each subject', async (name) => {
  for await (const { question, caption, moment } of readQuestion(name))
    expectShownIn(question, caption, moment);
});

it.each(CHAPTERS)('the chapter $id shows each subject', async ({ id, steps }) => {
  const { app, caption, finish, move } = await openLesson(`#ch=${id}`);
  const check = () => expectShownIn(app.questions.question!, caption(), app.questions.moment());
  for (const _ of steps) {
    check();
    await finish();
    check();
    await move(1);
  }
});
