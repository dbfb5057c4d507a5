/** A question during the talk is a detour, which the clicker follows to its end and back. */
import { describe, expect, it, vi } from 'vitest';
import { MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { STORY } from '../../lessons/story/order.ts';
import { TALK_FRAGMENT } from '../../scenario/tours/talk.ts';
import { momentRouteOf } from '../url/tour-route.ts';
import { openLesson } from './lesson.testkit.ts';

const MAX_PRESSES = 60;

async function presentTalk(moment: number) {
  const { app, frames, press, verdicts } = await openLesson(`${TALK_FRAGMENT}&m=${moment}&present`);
  const { tours } = app.links;
  const act = async (action: () => unknown): Promise<void> => {
    await press(action);
    await Promise.all([app.links.settled(), vi.dynamicImportSettled()]);
    await press(() => {});
  };
  const click = (direction: 1 | -1) => act(() => app.director.remote(direction));
  const isOnDetour = () => app.director.tour() === 'detour';
  const expectMoment = (): void => {
    const state = tours.state.getState()!;
    expect([state.index + 1, state.phase, isOnDetour()]).toEqual([moment, 'arrived', false]);
    expect(momentRouteOf(state)).toMatchObject({
      run: app.player.run(),
      at: app.player.position(),
    });
  };
  /** Returns the lesson's progress before each press. */
  const clickToEnd = async () => {
    const seen = [];
    while (isOnDetour() && seen.length < MAX_PRESSES) {
      seen.push(app.lessons.progress());
      await click(1);
    }
    return seen;
  };
  expectMoment();
  return { app, frames, act, click, clickToEnd, isOnDetour, expectMoment, verdicts };
}

const QUESTIONS = [
  ...new Set([...STORY.slice(1).map(({ name }) => name), ...MISCONCEPTIONS.map((m) => m.shownIn)]),
];

describe('a question during the talk', () => {
  it.each(QUESTIONS)('%s is answered to its end, and the moment returns', async (name) => {
    const talk = await presentTalk(3);
    await talk.act(() => talk.app.questions.open(name, true));
    expect(talk.isOnDetour()).toBe(true);
    expect((await talk.clickToEnd()).at(-1)).toBe('finished');
    talk.expectMoment();
  });

  it('takes back a step with Page Up, and returns from the first one', async () => {
    const talk = await presentTalk(12);
    await talk.act(() => talk.app.questions.open('failures', true));
    await talk.click(1);
    await talk.click(-1);
    expect(talk.isOnDetour()).toBe(true);
    await talk.click(-1);
    talk.expectMoment();
  });
});

describe('a kill during the talk', () => {
  it.each([1, 3, 6, 10, 11, 12, 14, 16, 18])(
    'replaces the caption of moment %i until it returns',
    async (m) => {
      const talk = await presentTalk(m);
      await talk.act(() => talk.app.player.executeAct({ op: 'crash', target: 'C2' }));
      expect(talk.isOnDetour()).toBe(true);
      await talk.clickToEnd();
      talk.expectMoment();
    },
  );

  it.each([2, 3])('does not lead on to the writer’s crash from moment %i', async (m) => {
    const talk = await presentTalk(m);
    const { player, playing } = talk.app;
    await talk.act(() => playing.stepper.act({ op: 'crash', target: 'C2' }));
    const targets = new Set<unknown>();
    player.subscribe(() => {
      for (const { act } of player.run().interventions)
        if (act.op === 'crash') targets.add(act.target);
    });
    await talk.clickToEnd();
    expect(targets).not.toContain('W');
    talk.expectMoment();
  });
});
