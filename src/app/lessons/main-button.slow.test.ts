import { expect, it } from 'vitest';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { PRACTICE_NAMES, QUESTION_NAMES } from '../../lessons/names.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { openLesson } from './lesson.testkit.ts';

const MAX_PRESSES = 40;
const QUESTION_LINKS = QUESTION_NAMES.map((name) => `#q=${name}`);

type OpenLesson = Awaited<ReturnType<typeof openLesson>>;

/** Presses the main button until it would leave the lesson, and checks the bar after each press. */
async function pressToEnd({ app: { lessons }, move }: OpenLesson): Promise<void> {
  const bar = () => lessons.bar()!;
  for (let presses = 0; !bar().leadsOn && bar().mainLabel !== 'Try another'; presses++) {
    const { index, mainLabel } = bar();
    expect(presses, mainLabel).toBeLessThan(MAX_PRESSES);
    await move(1);
    expect(bar().index, mainLabel).toBeGreaterThanOrEqual(index);
  }
  expect(bar().index).toBe(bar().steps.length - 1);
}

it.each([
  ...QUESTION_LINKS,
  ...['#q=lose', '#q=vdl'],
  ...CHAPTERS.map(({ id }) => `#ch=${id}`),
  ...PUZZLES.map(({ id }) => `#ch=s15.${id}`),
  ...PRACTICE_NAMES.map((name) => `#q=${name}&seed=1`),
])('the main button alone finishes %s, answers nothing, and leads on', async (link) => {
  const lesson = await openLesson(link);
  const { lessons, questions, practice, store } = lesson.app;
  expect(lessons.bar()).toMatchObject({ index: 0, canGoBack: false, leadsOn: false });
  await pressToEnd(lesson);
  expect(lessons.progress()).toBe('finished');
  const { choice, followUp } = questions.guide.state;
  expect([choice, followUp]).not.toContainEqual(expect.any(Number));
  expect(practice.current()?.answer ?? null).toBeNull();
  const place = () => [store.getState().lesson, store.getState().course, practice.current()?.seed];
  const end = place();
  await lesson.move(1);
  expect(place()).not.toEqual(end);
});

it.each(['W', 'B1'])(
  'the bar keeps its step after the reader kills %s, in a link too',
  async (target) => {
    const lesson = await openLesson('#q=quorum');
    const { lessons, questions, links } = lesson.app;
    for (let k = 0; k < MAX_PRESSES && lessons.bar()?.index === 0; k++) await lesson.move(1);
    await lesson.press(() => questions.guide.act({ op: 'crash', target }));
    expect(lessons.bar()?.index).toBeGreaterThan(0);
    expect((await openLesson(links.currentLink())).app.lessons.bar()).toEqual(lessons.bar());
    await pressToEnd(lesson);
  },
);

it.each(['#q=quorum', '#q=three'])(
  '%s shows each verdict on one screen, also going back and in a link',
  async (link) => {
    const { app, press, move } = await openLesson(link);
    const { lessons, questions, links } = app;
    const verdictOf = (each = app) => each.questions.guide.step().verdict?.text;
    const shown = [verdictOf()];
    while (lessons.progress() !== 'finished' && shown.length < MAX_PRESSES) {
      await press(() => lessons.choose(0) || lessons.next());
      shown.push(verdictOf());
      expect(verdictOf((await openLesson(links.currentLink())).app)).toBe(verdictOf());
    }
    expect(shown.filter(Boolean)).toHaveLength(questions.question?.followUp ? 2 : 1);
    for (const expected of shown.toReversed().slice(1)) {
      await move(-1);
      expect(verdictOf()).toBe(expected);
    }
  },
);
