import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { LESSON_NAMES, Reader } from '../steps/reader.testkit.ts';
import { findPictureMismatches } from './picture.testkit.ts';

const FRAMES = {
  'a tour at 720p': questionViewportInWindow(1_280, 645),
  'a tour on a slide': questionViewportInWindow(960, 605),
  'a tour in an article': questionViewportInWindow(700, 585),
  'an embed on a phone': questionViewportInWindow(400, 720),
  'a landscape phone': questionViewportInWindow(844, 390),
  '200% zoom': questionViewportInWindow(640, 360),
};
const MAX_SCREENS = 30;

function findProblems({ app: { questions, player } }: Reader): readonly string[] {
  const [moment, caption] = [questions.moment(), questions.caption()];
  const text = caption?.leadIn?.[moment.leadInIndex ?? 0] ?? caption;
  const draw = questions.question!.createRenderer(estimateTextWidth);
  const display = {
    theme: 'light',
    shownUs: player.shownUs(),
    rateUs: 250,
    reducedMotion: true,
    subject: text?.subject,
  } as const;
  return Object.entries(FRAMES).flatMap(([frame, viewport]) => {
    const picture = draw(moment, viewport, display);
    const needsAllNodes =
      viewport.widthPx >= 960 || !picture.hitTargets.some(({ opens }) => opens === null);
    return [
      ...(needsAllNodes
        ? sceneTexts(picture.scene).filter((each) => /nodes? hidden/.test(each))
        : []),
      ...(text ? findPictureMismatches(text, true, picture, moment) : []),
    ].map((problem) => `${frame}, ${text?.id}: ${problem}`);
  });
}

it.each(LESSON_NAMES)('%s shows what its captions are about in a small frame', async (name) => {
  const reader = await Reader.open(name);
  const problems = [...findProblems(reader)];
  for (let count = 0; count < MAX_SCREENS && !reader.step.isAnswered; count++) {
    await reader.next();
    problems.push(...findProblems(reader));
  }
  expect(problems).toEqual([]);
});
