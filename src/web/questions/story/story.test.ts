import { median, rollups } from 'd3-array';
import { beforeAll, expect, it } from 'vitest';
import { courseLink } from '../../../app/course/course-rows.ts';
import { STORY } from '../../../lessons/story/order.ts';
import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import { openStory, walkStory } from './story.testkit.ts';

const WORD = 'zebra';
const MAX_PRESSES = 36;

let screens: Awaited<ReturnType<typeof walkStory>>;
beforeAll(async () => {
  screens = await walkStory(WORD);
}, 120_000);

/** Another word can take another row, whose record a node discards a little sooner. */
const idsOf = (some: typeof screens) => some.map(({ id }) => id.replace('-and-discarded', ''));

it('leads through every part to the ending, and repeats no headline', () => {
  expect([...new Set(screens.map(({ lesson }) => lesson))]).toEqual(STORY.map(({ name }) => name));
  expect(screens.length + 1).toBeLessThanOrEqual(MAX_PRESSES);
  expect(new Set(screens.map(({ headline }) => headline)).size).toBe(screens.length);
});

it('crashes the writer and reads the word back within 12 presses', () => {
  const readBack = screens.slice(0, 12).find(({ claim }) => claim.valueRead === WORD);
  expect(readBack?.run.interventions.map(({ act }) => act)).toContainEqual({
    op: 'crash',
    target: 'W',
  });
});

it('keeps each caption short, and true of its run and its picture', () => {
  for (const { id, headline, detail, mismatches } of screens) {
    expect.soft(`${headline} ${detail}`.split(' ').length, id).toBeLessThanOrEqual(32);
    expect.soft(mismatches, id).toEqual([]);
  }
});

it('leaves the papers’ abbreviations to the optional questions', () => {
  for (const { id, headline, detail, labels } of screens)
    expect
      .soft([headline, detail, ...labels].join(' '), id)
      .not.toMatch(/\b(LSN|SCL|VCL|VDL|epoch|read point)/);
});

it('gives every step a subject, which the caption names, and draws its label', () => {
  for (const { id, headline, detail, subject, labels } of screens) {
    expect.soft(`${headline} ${detail}`, id).toContain(subject?.phrase);
    for (const text of labels) expect.soft(text, id).toContain(subject?.label ?? '');
  }
});

it('has a median of at most 65 words in a picture, apart from node names and numbers', () => {
  expect(
    median(screens, ({ labels }) => labels[0]!.match(/\p{L}{2,}/gu)?.length),
  ).toBeLessThanOrEqual(65);
});

it('draws only the labels that are on record', async () => {
  const entries = screens.map(({ id, headline, subject, texts }, k) => {
    const labels = rollups(
      texts,
      ({ length }) => length,
      (text) => text,
    ).map(([text, count]) => (count > 1 ? `${text} ×${count}` : text));
    return [
      `${k + 1}. ${headline} (${id})`,
      `subject: ${subject?.label ?? 'no label'} (${subject?.parts.join(', ')})`,
      `labels: ${labels.toSorted().join(' | ')}\n`,
    ].join('\n   ');
  });
  await expect(entries.join('\n')).toMatchFileSnapshot('story.snapshot.txt');
});

it.each(STORY.map(({ name }) => name))('%s writes the reader’s word, and draws it', (name) => {
  const own = screens.filter(({ lesson }) => lesson === name);
  expect(own.at(-1)!.run.interventions.map(({ act }) => wordOfAct(act))).toContain(WORD);
  expect(own.some(({ labels }) => labels.every((text) => text.includes(WORD)))).toBe(true);
  expect(own.flatMap(({ labels }) => labels).join()).not.toContain('hello');
});

it.each([
  ['failures.read', WORD],
  ['reader.stale', 'book'],
  ['reader.fresh', WORD],
])('%s shows “%s” at the client', (id, value) => {
  const { labels } = screens.find((screen) => screen.id === id)!;
  for (const text of labels) expect(text).toContain(`read “${value}”`);
});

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
