import { describe, expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { CHAPTERS } from '../../../lessons/chapters/chapters.ts';
import type { Claim } from '../../../text/caption.ts';
import { findPictureMismatches } from './picture.testkit.ts';
import { findRunMismatches } from './run-checks.testkit.ts';
import { findUnclaimedFigures } from './words.testkit.ts';

type Reader = Awaited<ReturnType<typeof openLesson>>;

function findMismatches({ app, caption }: Reader, claim = caption().claim): readonly string[] {
  const { moment } = app.questions.guide.step();
  const display = {
    theme: 'light',
    shownUs: moment.view.timeUs,
    rateUs: 500,
    reducedMotion: true,
  } as const;
  const draw = app.questions.question!.createRenderer(estimateTextWidth);
  const picture = draw(moment, questionViewportInWindow(1_440, 900), display);
  return [
    ...findRunMismatches(claim, moment),
    ...findPictureMismatches({ ...caption(), claim }, false, picture, moment),
  ];
}

describe('the checks', () => {
  it.each<[Claim, Claim]>([
    [{ liveSegments: 6 }, { liveSegments: 5 }],
    [{ groups: { max: 1 } }, { groups: { min: 2 } }],
    [{ up: ['A1'] }, { down: ['A1'] }],
    [{ canWrite: true }, { canWrite: false }],
    [{ writer: 'W' }, { writer: undefined }],
    [{ showsInside: false }, { showsInside: true }],
    [{ showsText: ['replica R1'] }, { showsText: ['replica R'] }],
  ])('accept %o and reject %o in a healthy cluster', async (right, wrong) => {
    const reader = await openLesson('#q=own');
    await reader.press(() => reader.app.questions.zoom.showGroup());
    expect(findMismatches(reader, right)).toEqual([]);
    expect(findMismatches(reader, wrong)).toHaveLength(1);
  });

  it.each([
    ['A1 is down, and five of six nodes are up.', []],
    ['Without A1, 5 nodes remain.', []],
    ['Without A2, four nodes remain.', ['A2', '4']],
  ])('compare the figures in “%s” with the claim', (headline, unclaimed) => {
    const claim = { down: ['A1'], liveSegments: 5 };
    expect(findUnclaimedFigures({ id: 'test', headline, detail: '', claim })).toEqual(unclaimed);
  });
});

const STEPS_WITH_CLAIMS = CHAPTERS.flatMap((chapter) =>
  chapter.steps
    .filter(({ intro, prediction, midpoint, outcome }) =>
      [intro, prediction, midpoint?.text, outcome].some((text) => text?.claim),
    )
    .map(({ id }) => `#ch=${chapter.id}.${id}`),
);

it.each([...STEPS_WITH_CLAIMS, '#q=lose'])(
  'each screen of %s shows what it claims',
  async (link) => {
    const reader = await openLesson(link);
    for (let presses = 0; ; presses++) {
      expect(presses).toBeLessThan(20);
      expect.soft(findMismatches(reader), reader.caption().id).toEqual([]);
      if (reader.app.lessons.progress() === 'finished') break;
      await reader.move(1);
    }
  },
);
