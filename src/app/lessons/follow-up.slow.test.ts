import { expect, it } from 'vitest';
import { encodeLink } from '../../scenario/links/link.ts';
import { openLesson } from './lesson.testkit.ts';

/** Opens the question `quorum`, makes its first prediction, and steps to the follow-up. */
async function openFollowUp() {
  const lesson = await openLesson('#q=quorum');
  const { lessons } = lesson.app;
  for (let step = 0; step < 20 && !lessons.isAtFollowUp(); step++)
    await lesson.press(() => lessons.choose(1) || lessons.next());
  return lesson;
}

type OpenLesson = Awaited<ReturnType<typeof openLesson>>;
const verdictOf = ({ verdicts }: OpenLesson) => verdicts.at(-1);
const reload = ({ app }: OpenLesson) => openLesson(app.links.currentLink());

it('asks after the caption of its moment, and judges the choice from the run', async () => {
  const lesson = await openFollowUp();
  const { lessons } = lesson.app;
  await lesson.move(-1);
  expect(lesson.caption().id).toBe('quorum.read-quorum');
  expect(verdictOf(lesson)?.text).toContain('The third');
  await lesson.move(1);
  expect(lessons.progress()).toBe('asking');
  expect((await reload(lesson)).app.lessons.isAtFollowUp()).toBe(true);
  await lesson.finish(0);
  expect(verdictOf(lesson)?.text).toMatch(/^You predicted “No.*a single segment/);
  expect(verdictOf(await reload(lesson))).toEqual(verdictOf(lesson));
  await lesson.move(-1);
  await lesson.finish(2);
  expect(verdictOf(lesson)?.text).toBe('You were right: “Yes, from a single segment”.');
});

it('can be skipped, and is asked again on the way back', async () => {
  const lesson = await openFollowUp();
  await lesson.move(1);
  expect(lesson.app.lessons.progress()).toBe('finished');
  expect(verdictOf(lesson)?.text).toContain('The third');
  await lesson.move(-1);
  expect(lesson.app.lessons.isAtFollowUp()).toBe(true);
});

it('is not asked by a link without its key', async () => {
  const { player } = (await openFollowUp()).app;
  const content = { run: player.run(), at: player.position(), play: false, title: '' };
  const lesson = await openLesson(
    `${encodeLink({ ...content, ui: { q: 'quorum', choice: 1 } })}&simple=1`,
  );
  expect(lesson.caption().action?.label).toBe('Kill C1');
  await lesson.move(1);
  await lesson.move(-1);
  expect(lesson.caption().action?.label).toBe('Kill C1');
});

const missesOf = ({ app }: OpenLesson) => app.store.getState().settings.misses;

it('stores the reader’s misses until a retry gets them right', async () => {
  const lesson = await openLesson('#q=quorum');
  await lesson.finish(0);
  expect(missesOf(lesson)).toMatchObject([
    { question: 'quorum', isFollowUp: false, verdict: expect.stringContaining('“The third”') },
    { question: 'quorum', isFollowUp: true, verdict: verdictOf(lesson)?.text },
  ]);
  await lesson.press(() => lesson.app.questions.open('quorum', true));
  await lesson.finish(1);
  expect(missesOf(lesson).map(({ isFollowUp }) => isFollowUp)).toEqual([true]);
});

it('does not store a link’s choice', async () => {
  const sender = await openLesson('#q=quorum');
  await sender.press(() => sender.app.lessons.choose(0));
  const reader = await reload(sender);
  await reader.finish();
  expect(verdictOf(reader)?.kind).toBe('wrong');
  expect(missesOf(reader)).toEqual([]);
});

it('does not store an untested choice', async () => {
  const lesson = await openLesson('#q=quorum');
  for (const target of ['A1', 'B1', 'C1'])
    await lesson.press(() => lesson.app.questions.guide.act({ op: 'crash', target }));
  await lesson.press(() => lesson.app.lessons.choose(0));
  await lesson.finish();
  expect(verdictOf(lesson)?.kind).toBe('untested');
  expect(missesOf(lesson)).toEqual([]);
});
