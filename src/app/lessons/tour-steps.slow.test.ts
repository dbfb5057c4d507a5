import { describe, expect, it, vi } from 'vitest';
import { QUESTION_NAMES } from '../../lessons/names.ts';
import { tourFragment } from '../tours/tour.testkit.ts';
import { openLesson } from './lesson.testkit.ts';

const QUORUM_PROBLEM = '#q=practice-quorum&seed=7';
const MAX_PRESSES = 400;

/** Opens a tour, and operates it as a remote does. */
async function openTour(links: readonly string[], suffix = '&present', reducedMotion = true) {
  const tour = { title: '', moments: links.map((link) => ({ link, caption: '' })) };
  const { app, press, verdicts } = await openLesson(tourFragment(tour) + suffix, reducedMotion);
  const { tours } = app.links;
  const move = async (direction: 1 | -1): Promise<void> => {
    await press(() => app.director.remote(direction));
    // `quorum` opens without a link, so only its import shows that it is still loading.
    await Promise.all([app.links.settled(), vi.dynamicImportSettled()]);
    await press(() => {});
  };
  const index = () => tours.state.getState()?.index;
  /** Presses Forward until the tour moves on, and returns what `read` saw last before that. */
  const finishMoment = async <T>(read: () => T, choice = -1): Promise<T> => {
    const start = index();
    for (let count = 0; count < MAX_PRESSES; count++) {
      await press(() => app.lessons.choose(choice));
      const last = read();
      if (app.lessons.progress() === 'asking' && choice >= 0) continue;
      await move(1);
      if (index() !== start) return last;
    }
    throw new Error(`the tour does not leave ${links[start ?? 0]}`);
  };
  /** Answers the moment's question, and returns the first verdict that appears. */
  const reachVerdict = async (): Promise<string | undefined> => {
    const earlier = verdicts.length;
    await finishMoment(index, 0);
    return verdicts[earlier]?.kind;
  };
  return { app, press, move, index, finishMoment, reachVerdict };
}

describe('Forward in a tour', () => {
  it.each([true, false])('runs a question to its verdict (reduced motion: %s)', async (reduced) => {
    const tour = await openTour(['#q=quorum', QUORUM_PROBLEM], '&present', reduced);
    expect(await tour.reachVerdict()).toMatch(/right|wrong/);
    expect(tour.app.practice.current()?.seed).toBe(7);
  });

  it('passes a question that the reader has not answered', async () => {
    const { app, finishMoment } = await openTour(['#q=quorum', QUORUM_PROBLEM]);
    expect(await finishMoment(app.lessons.progress)).toBe('asking');
  });

  it('leads up to a question that the author added with “Add this moment”', async () => {
    const author = await openLesson('#q=page');
    const tour = await openTour([author.app.links.currentLink(), QUORUM_PROBLEM]);
    expect(await tour.reachVerdict()).toMatch(/right|wrong/);
  });

  it('moves straight between the moments that the author chose within a question', async () => {
    const author = await openLesson('#q=page');
    const first = author.app.links.currentLink();
    await author.move(1);
    const { move, index } = await openTour([first, author.app.links.currentLink()]);
    await move(1);
    expect(index()).toBe(1);
  });

  it('finishes a chapter’s step, and no more of the chapter', async () => {
    const { app, finishMoment } = await openTour(['#ch=s04.receive', QUORUM_PROBLEM]);
    const read = () => [app.store.getState().lesson, app.lessons.progress()];
    expect(await finishMoment(read, 0)).toEqual(['s04.receive', 'finished']);
  });

  it('reaches the verdicts of all questions that ask for a prediction', {
    timeout: 120_000,
  }, async () => {
    const questions = QUESTION_NAMES.flatMap((name) =>
      name === 'failures' || name === 'sooner' ? [] : `#q=${name === 'quorum' ? 1 : name}`,
    );
    const tour = await openTour([...questions, QUORUM_PROBLEM]);
    for (const link of questions)
      expect(['right', 'possible', 'wrong'], link).toContain(await tour.reachVerdict());
  });
});

describe('a practice problem in a tour', () => {
  it('takes an answer by number, and then plays all of “Show me”', async () => {
    const { app, finishMoment } = await openTour(['#q=practice-vdl&seed=7', '#q=quorum']);
    const last = await finishMoment(app.practice.current, 9);
    expect(last).toMatchObject({
      answer: last?.problem.choices[9],
      step: last?.problem.steps.length,
    });
  });

  it('offers “Show me” to a remote, in both directions', async () => {
    const { app, move } = await openTour([QUORUM_PROBLEM]);
    const steps = [];
    for (const direction of [1, 1, 1, 1, -1] as const) {
      await move(direction);
      steps.push(app.practice.current()?.step);
    }
    expect(steps).toEqual([1, 2, 3, 3, 2]);
  });

  it.each([
    ['in homework', '#q=quorum', ''],
    ['if the next moment shows the same problem', QUORUM_PROBLEM, '&present'],
  ])('keeps its solution hidden %s', async (_, next, suffix) => {
    const { move, index } = await openTour([QUORUM_PROBLEM, next], suffix);
    await move(1);
    expect(index()).toBe(1);
  });

  it('finishes a “Show me” that the reader has started', async () => {
    const { app, press, finishMoment } = await openTour([QUORUM_PROBLEM, '#q=quorum'], '');
    await press(() => app.practice.step(1));
    expect((await finishMoment(app.practice.current))?.step).toBe(3);
  });
});
