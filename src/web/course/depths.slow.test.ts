import { describe, expect, it } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { courseLink } from '../../app/course/course-rows.ts';
import { openLesson } from '../../app/lessons/lesson.testkit.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { DEPTHS } from '../../lessons/course/outline.ts';
import { logContent } from '../../lessons/edited-log/log-content.ts';
import { proseToPlainText } from '../../lessons/glossary/prose.ts';
import { type LessonName, lessonKindOf } from '../../lessons/names.ts';
import { walkStory } from '../questions/story/story.testkit.ts';
import { watchQuestion } from '../questions/use-question-content.ts';

const WORD = 'zebra';
const PARTS = PART_DEPTHS.map(({ part }) => part);
const NAMES = DEPTHS.map(({ name }) => name);

/** Another node or another number does not make a headline new. */
const gist = (headline: string): string => headline.replace(/[A-C]?\d[\d.]*/g, '#');
const STORY_HEADLINES = (await walkStory(WORD)).map(({ headline }) => gist(headline));
const isRepeat = (headline: string): boolean => STORY_HEADLINES.includes(gist(headline));

async function openFromContents(name: LessonName, reducedMotion = true) {
  const lesson = await openLesson('#q=answers', reducedMotion);
  lesson.app.playing.word.setState(WORD);
  await lesson.press(courseLink(lesson.app, name).open);
  return lesson;
}

it('opens each depth at its first new point', async () => {
  const openings: string[] = [];
  for (const { name, title } of DEPTHS) {
    const { app, caption } = await openFromContents(name);
    expect(app.store.getState().lesson).toBe(name);
    const log = app.lessons.log.editor()?.state();
    const { headline, detail } = log ? logContent(log).caption : caption();
    const plain = (text: string) => proseToPlainText(text, new Map());
    expect(isRepeat(plain(headline)), headline).toBe(false);
    openings.push(`${title} (${name})\n  ${plain(headline)}\n  ${plain(detail)}\n`);
  }
  await expect(openings.join('\n')).toMatchFileSnapshot('depths.snapshot.txt');
});

it.each(NAMES.filter((name) => lessonKindOf(name) === 'question'))(
  '%s repeats no headline of the story later on',
  async (name) => {
    const { app, move, caption } = await openFromContents(name);
    const headlines: string[] = [];
    while (app.lessons.progress() !== 'finished' && headlines.length < 20) {
      await move(1);
      headlines.push(caption().headline);
    }
    expect(caption().isAnswered).toBe(true);
    expect(headlines.filter(isRepeat)).toEqual([]);
  },
);

it('repeats no headline of the story later in a chapter', () => {
  const headlines = CHAPTERS.flatMap(({ id, steps }) => {
    const first = steps.findIndex((step) => NAMES.some((name) => name === `${id}.${step.id}`));
    return first < 0 ? [] : steps.slice(first).flatMap(({ intro, outcome }) => [intro, outcome]);
  }).map(({ headline }) => proseToPlainText(headline, new Map()));
  expect(headlines.length).toBeGreaterThan(DEPTHS.length);
  expect(headlines.filter(isRepeat)).toEqual([]);
});

it.each(DEPTHS.filter(({ opensAt }) => opensAt))(
  '$name opens with the reader’s word, at a place that links and Previous keep',
  async ({ name, opensAt }) => {
    const { app, caption } = await openFromContents(name, false);
    expect(caption().id).toBe(opensAt);
    expect(app.questions.question?.wordIn?.(app.player.run())).toBe(WORD);
    expect(app.questions.isAtOpening()).toBe(false);
    const shared = await openLesson(app.links.currentLink());
    expect(shared.caption().headline).toBe(caption().headline);
    await shared.move(-1);
    expect(shared.caption().id).toMatch(new RegExp(`^(?!${opensAt})${name}\\.`));
    await shared.move(1);
    expect(shared.caption().id).toBe(opensAt);
    expect((await openLesson(`#q=${name}`)).caption().id).toBe(`${name}.prompt`);
  },
);

it.each(DEPTHS.filter(({ opensAt }) => opensAt))(
  '$name is one Back away from the contents',
  async (depth) => {
    const { app, address, frames } = await createTestApp({
      hash: '#q=course',
      reducedMotion: true,
    });
    await app.questions.openDepth(depth);
    frames.advance(2_000);
    address.back();
    await app.links.settled();
    expect(app.store.getState().course).toBe('course');
  },
);

it.each(DEPTHS.filter(({ opensAt }) => opensAt))(
  '$name shows no skipped step, even on a slow machine',
  async (depth) => {
    const { app, frames, caption } = await openLesson('#q=answers', false);
    await app.questions.load(depth.name);
    const shown = new Set<string>();
    watchQuestion(app, () => shown.add(caption().id));
    app.onAnnouncement(() => shown.add(caption().id));
    frames.costMs = 100;
    // No frame passes, so the browser would have no chance to paint.
    await app.questions.openDepth(depth);
    expect([...shown]).toEqual([depth.opensAt]);
  },
);

describe('the way on', () => {
  it('leads from the ending through every depth once, and then to the sandbox', () => {
    const path: LessonName[] = ['answers'];
    while (path.length < NAMES.length + 3)
      path.push(adjacentLesson(path.at(-1)!, 1, [...PARTS, ...path])!);
    expect(path).toEqual(['answers', ...NAMES, 'answers', 'own']);
  });

  it.each<[LessonName, readonly LessonName[], LessonName]>([
    ['page', ['your-write'], 'only-log'],
    ['s02.durable', ['your-write', 'only-log', 'row'], 'failures'],
    ['page', [...PARTS, 'vdl'], 's04.receive'],
    ['answers', [...PARTS, 'page'], 'vdl'],
    ['lose', [], 'three'],
    ['lose', ['failures'], 'sooner'],
  ])('leads from %s, with %j finished, to %s', (name, finished, expected) => {
    expect(adjacentLesson(name, 1, finished)).toBe(expected);
  });
});
