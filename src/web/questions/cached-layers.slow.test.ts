import { expect, it } from 'vitest';
import { IncidentControls } from '../../app/questions/incident-controls.ts';
import { openTestQuestion } from '../../app/questions/question-controller.testkit.ts';
import { changedItems, coveringRegions } from '../../graphics/render/damage.ts';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import type { QuestionPicture } from '../../lessons/kit/question.ts';

const VIEWPORT = questionViewportInWindow(1_440, 900);

type TestQuestion = Awaited<ReturnType<typeof openTestQuestion>>;

/**
 * Returns a function that plays until the player pauses, and returns each frame's picture. Every
 * picture must equal that of a new renderer, which has nothing cached.
 */
function createCheckedPlayback({ player, questions, frames }: TestQuestion) {
  const createRenderer = () => {
    if (!questions.question) throw new Error('no question is open');
    return questions.question.createRenderer(estimateTextWidth);
  };
  const draw = createRenderer();
  return (): readonly QuestionPicture[] => {
    const pictures: QuestionPicture[] = [];
    while (player.state() !== 'paused') {
      frames.advance(100);
      const time = { shownUs: player.shownUs(), rateUs: player.rateUs(), reducedMotion: false };
      const moment = questions.moment();
      const args = [VIEWPORT, { ...time, theme: 'light' }] as const;
      const picture = draw(moment, ...args);
      const uncached = createRenderer()(moment, ...args);
      const [actual, expected] = [picture, uncached].map((each) => ({
        ...each,
        dirty: null,
        explainAt: null,
        messages: null,
        messageTargets: each.messageTargets?.(),
        openedDescription: each.openedDescription?.(),
      }));
      expect(actual).toEqual(expected);
      pictures.push(picture);
    }
    return pictures;
  };
}

/** Returns the share of frames that did not recompute the hit targets, nor the layer under them. */
const reusedShare = (pictures: readonly QuestionPicture[]): number =>
  pictures.filter((each, i) => each.hitTargets === pictures[i - 1]?.hitTargets).length /
  pictures.length;

it('repaints little more than the end of an incident’s strip in most frames', async () => {
  const test = await openTestQuestion('hang');
  const controls = new IncidentControls(test);
  const play = createCheckedPlayback(test);
  controls.play();
  const withoutFix = play();
  expect(reusedShare(withoutFix)).toBeGreaterThan(0.5);

  const [before, after] = withoutFix.slice(-5).map(({ scene }) => scene);
  if (!before || !after) throw new Error('the incident played too few frames');
  expect(after.front.filter(({ id }) => id.includes('hanging-')).length).toBeLessThanOrEqual(1);
  const regions = coveringRegions(changedItems(before.actors, after.actors));
  expect(regions.length).toBeGreaterThan(0);
  expect(regions.reduce((sum, { w }) => sum + w, 0)).toBeLessThan(80);

  const fix = controls.question?.replay.fixes[0];
  if (!fix) throw new Error('the incident has no fix');
  controls.tryFix(fix);
  expect(reusedShare(play())).toBeGreaterThan(0.2);
});
