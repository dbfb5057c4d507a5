/** Checks that the questions' pictures show what their captions teach. */

import { expect, it } from 'vitest';
import { openTestQuestion } from '../../../app/questions/question-controller.testkit.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { findUnlabeledCounts, sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import type { QuestionMoment } from '../../../lessons/kit/question.ts';
import { QUESTION_NAMES } from '../../../lessons/names.ts';

type TestQuestion = Awaited<ReturnType<typeof openTestQuestion>>;

const VIEWPORTS = [
  questionViewportInWindow(1_440, 900),
  questionViewportInWindow(1_280, 720),
  questionViewportInWindow(1_280, 590),
  questionViewportInWindow(768, 1_024),
  questionViewportInWindow(390, 844),
  questionViewportInWindow(375, 667),
  questionViewportInWindow(734, 343),
];

/** Draws the current moment at every size. */
function pictures({ questions, player }: TestQuestion, change: Partial<QuestionMoment> = {}) {
  const draw = questions.question!.createRenderer(estimateTextWidth);
  const display = {
    theme: 'light',
    shownUs: player.shownUs(),
    rateUs: 250,
    reducedMotion: true,
  } as const;
  return VIEWPORTS.map((viewport) => ({
    ...draw({ ...questions.moment(), ...change }, viewport, display),
    viewport,
  }));
}

async function actUntil(question: TestQuestion, isDone: (moment: QuestionMoment) => unknown) {
  for (let count = 0; !isDone(question.questions.moment()); count++) {
    expect(count).toBeLessThan(10);
    await question.runAction();
  }
}

it.each(QUESTION_NAMES.slice(1))('labels the hexagon’s number in %s', async (name) => {
  for (const { scene } of pictures(await openTestQuestion(name, true)))
    expect(findUnlabeledCounts(scene)).toEqual([]);
});

it('#q=writer fills a sector for each reply, and none for the silent nodes', async () => {
  const question = await openTestQuestion('writer', true);
  await actUntil(question, ({ view }) => view.instances.some(({ recovery }) => recovery?.vdl));
  const { ack } = sceneColors('light');
  for (const { scene } of pictures(question)) {
    const sectors = sceneItems(scene).filter(({ role }) => role === 'sector');
    expect(sectors.filter((item) => 'fill' in item && item.fill === ack)).toHaveLength(4);
  }
});
