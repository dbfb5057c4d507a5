import { beforeAll, expect, it } from 'vitest';
import { courseLink } from '../../../app/course/course-rows.ts';
import { openStory, walkStory } from './story.testkit.ts';

const WORD = 'zebra';

let screens: Awaited<ReturnType<typeof walkStory>>;
beforeAll(async () => {
  screens = await walkStory(WORD);
}, 120_000);

/** Another word can take another row, whose record a node discards a little sooner. */
const idsOf = (some: typeof screens) => some.map(({ id }) => id.replace('-and-discarded', ''));

it.each(['book', 'WWWWWWWW’🦋'])('takes the same steps with the word “%s”', async (word) => {
  const others = await walkStory(word);
  expect(idsOf(others)).toEqual(idsOf(screens));
  expect(
    others.flatMap(({ mismatches }) => mismatches.filter((text) => text.startsWith('illegible'))),
  ).toEqual([]);
});

it('steps back from the ending through every screen, and forward again', async () => {
  const { move, caption } = await openStory(WORD);
  for (let k = 0; k <= screens.length; k++) await move(1);
  for (const { headline } of screens.toReversed()) {
    await move(-1);
    expect(caption().headline).toBe(headline);
  }
  for (const { headline } of screens.slice(1)) {
    await move(1);
    expect(caption().headline).toBe(headline);
  }
});

it('returns to the story from a part’s depth, and reopens a finished part at its start', async () => {
  const { app, move, finish, caption } = await openStory();
  const { questions, lessons, store } = app;
  await questions.open('failures');
  await finish();
  questions.markFinished();
  await questions.open('quorum');
  await finish();
  expect(lessons.bar()?.mainLabel).toBe('Back to the story');
  await move(1);
  expect(store.getState().lesson).toBe('sooner');
  await courseLink(app, 'failures').open();
  expect(caption().id).toBe('failures.start');
});

it('shows the reader’s choice until its verdict', async () => {
  const { app, press, move } = await openStory();
  const { guide } = app.questions;
  await app.questions.open('quorum');
  await press(() => guide.choose(1));
  expect(guide.step()).toMatchObject({ pendingChoice: 'The third', verdict: null });
  await move(1);
  expect(guide.step()).toMatchObject({ pendingChoice: undefined, verdict: { kind: 'right' } });
  await move(1);
  expect(guide.step().pendingChoice).toBeUndefined();
});
