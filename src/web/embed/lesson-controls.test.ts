import { describe, expect, it } from 'vitest';
import { openLesson } from '../../app/lessons/lesson.testkit.ts';
import { SAMPLE_TOUR, tourFragment } from '../../app/tours/tour.testkit.ts';
import { currentAppLink, prepareForHost, stepAlone } from './lesson-controls.ts';

const MAX_PRESSES = 80;

/** Opens a lesson. `pressAll` presses a key until it would go to the host page, and returns the count. */
async function openAlone(link: string) {
  const lesson = await openLesson(link);
  const pressAll = async (direction: 1 | -1): Promise<number> => {
    for (let count = 0; count < MAX_PRESSES; count++) {
      let isUsed = false;
      await lesson.press(() => {
        const outcome = stepAlone(lesson.app, direction);
        isUsed = outcome !== false;
        return outcome;
      });
      if (!isUsed) return count;
    }
    throw new Error('the lesson never gives the key back');
  };
  /** Presses Forward to the end, and answers each question with its first choice. */
  const answerAll = async (): Promise<void> => {
    await pressAll(1);
    while (lesson.app.lessons.progress() === 'asking') {
      await lesson.press(() => lesson.app.lessons.choose(0));
      await pressAll(1);
    }
  };
  return { ...lesson, pressAll, answerAll };
}

describe('the keys of an embedded lesson', () => {
  it('finish an answered question, and never open another one', async () => {
    const { app, pressAll, answerAll } = await openAlone('#q=quorum');
    expect(await pressAll(-1)).toBe(0);
    await pressAll(1);
    expect(app.lessons.progress()).toBe('asking');
    await answerAll();
    expect(app.lessons.progress()).toBe('finished');
    expect(await pressAll(-1)).toBeGreaterThan(1);
    expect(app.store.getState().lesson).toBe('quorum');
  });

  it('cross a chapter’s steps, and stop at its ends', async () => {
    const { app, pressAll, answerAll } = await openAlone('#ch=s04');
    const steps = app.questions.question!.chapter!.steps.map(({ name }) => name);
    await answerAll();
    expect(app.store.getState().lesson).toBe(steps.at(-1));
    await pressAll(-1);
    expect(app.store.getState().lesson).toBe(steps[0]);
  });

  it('finish a started “Show me”', async () => {
    const { app, pressAll } = await openAlone('#q=practice-vdl&seed=7&step=1');
    expect(await pressAll(1)).toBe(app.practice.current()!.problem.steps.length - 1);
  });
});

describe('a request from the host page', () => {
  it('skips the prediction of a lesson that was opened from its start', async () => {
    const { app } = await openLesson('#q=quorum');
    prepareForHost(app, 'lesson');
    expect([app.store.getState().lesson, app.questions.guide.isAtStart()]).toEqual([
      'quorum',
      false,
    ]);
  });

  it('moves a linked run to the sandbox', async () => {
    const { app } = await openLesson('#q=quorum');
    const [run, at] = [app.player.run(), app.player.position()];
    prepareForHost(app, 'moment');
    expect(app.store.getState().screen.kind).toBe('first');
    expect([app.player.run(), app.player.position()]).toEqual([run, at]);
  });

  it('is refused by a practice problem', async () => {
    const { app } = await openLesson('#q=practice-vdl&seed=7');
    expect(() => prepareForHost(app, 'lesson')).toThrow('A practice problem controls its own run');
  });
});

it('links to a tour with what the reader has changed', async () => {
  const fragment = tourFragment(SAMPLE_TOUR, 1);
  const { app, press } = await openLesson(fragment);
  expect(new URL(currentAppLink(app)).hash).toBe(fragment);
  await press(() => app.player.executeAct({ op: 'crash', target: 'A1' }));
  expect(currentAppLink(app)).toContain(`${fragment}&own=`);
});
