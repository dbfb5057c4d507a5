/** Checks that the questions' pictures show what their captions teach. */

import { describe, expect, it } from 'vitest';
import { openTestQuestion } from '../../../app/questions/question-controller.testkit.ts';
import { releasedLink } from '../../../app/questions/released/links.testkit.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import {
  findIllegibleTexts,
  findUnlabeledCounts,
  sceneItems,
  sceneTexts,
} from '../../../graphics/scene/texts.testkit.ts';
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

describe('a released link to #q=row', () => {
  it('shows all 42 segments, and highlights none before the insert', async () => {
    const { redo } = sceneColors('light');
    const [large, laptop, , , phone] = pictures(
      await openTestQuestion('row', true, releasedLink('row')),
    );
    for (const picture of [large, laptop, phone]) {
      const chips = sceneItems(picture!.scene).filter(({ id }) =>
        /segment-\d\/\w(?:@\w+)?$/.test(id),
      );
      expect(chips).toHaveLength(42);
      expect(chips.filter((item) => 'fill' in item && item.fill === redo)).toEqual([]);
    }
  });

  it('shows the word on its page in the writer', async () => {
    const question = await openTestQuestion('row', true, releasedLink('row'));
    await question.runAction();
    const [large, laptop, , , phone] = pictures(question);
    for (const picture of [large, laptop, phone])
      expect(sceneTexts(picture!.scene).join()).toMatch(/page 13.*sun,(#\d+ )?tea,(#\d+ )?tiger/);
  });

  it('wires only the six nodes of the row’s group, out of twelve', async () => {
    const question = await openTestQuestion('row', true, releasedLink('row'));
    await actUntil(question, ({ view }) => view.hosts.length === 12);
    expect(question.caption().id).toBe('row.recipients');
    const members = question.player.view().groups[3]!.segments.map(({ host }) => host);
    for (const { scene, description } of pictures(question)) {
      expect(description).toMatch(
        /A2: got nothing\. A3: has the row.*page \d+, protection group 3\.$/,
      );
      const wired = sceneItems(scene).flatMap(
        ({ id }) => /^wire:W-([ABC]\d)\./.exec(id)?.[1] ?? [],
      );
      expect(wired).toEqual(members);
    }
    expect((await question.reload()).caption().headline).toBe(question.caption().headline);
  });

  it('is legible at every step, and ends with both databases changed in one segment', async () => {
    const question = await openTestQuestion('row', true, releasedLink('row'));
    await actUntil(question, ({ view }) => view.hosts.length === 12);
    await actUntil(question, () => {
      for (const { scene } of pictures(question)) expect(findIllegibleTexts(scene)).toEqual([]);
      return question.caption().isAnswered;
    });
    for (const { scene, description } of pictures(question)) {
      expect(description).toContain(
        'group 0 holds page 5 of shop, page 6 of shop (changed), and page 7 of blog (changed)',
      );
      expect(sceneTexts(scene)).toEqual(expect.arrayContaining(['shop', 'blog']));
    }
    const { card, pageStroke } = sceneColors('light');
    const [large, laptop, , , phone] = pictures(question);
    for (const picture of [large, laptop, phone]) {
      const pages = sceneItems(picture!.scene).filter(({ id }) => /page-\d+-of-0\/a$/.test(id));
      expect(pages).toMatchObject([{ fill: card }, { fill: card }, { fill: pageStroke }]);
    }
  });
});

it('#q=growth draws the second group as large as the first, and the pages of each', async () => {
  const question = await openTestQuestion('growth', true);
  await actUntil(question, ({ view }) => view.groups.length > 1);
  for (const { boxes, scene } of pictures(question)) {
    expect(boxes['group:1']!.h).toBe(boxes['group:0']!.h);
    expect(findIllegibleTexts(scene)).toEqual([]);
  }
  const [large, laptop, , , phone] = pictures(question);
  for (const picture of [large, laptop, phone]) {
    const count = (id: RegExp) =>
      sceneItems(picture!.scene).filter((item) => id.test(item.id)).length;
    expect(sceneTexts(picture!.scene).filter((text) => text === '10 GB')).toHaveLength(2);
    expect(count(/-page-\d$/)).toBe(16);
    expect(count(/free-page-\d$/)).toBe(3);
    expect(count(/^group:1\.free-page-\d$/)).toBe(3);
  }
});
