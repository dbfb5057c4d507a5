import { median, rollups } from 'd3-array';
import { beforeAll, expect, it } from 'vitest';
import { STORY } from '../../../lessons/story/order.ts';
import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import { walkStory } from './story.testkit.ts';

const WORD = 'zebra';
const MAX_PRESSES = 45;

let screens: Awaited<ReturnType<typeof walkStory>>;
beforeAll(async () => {
  screens = await walkStory(WORD);
}, 120_000);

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

it('corrects the claim of no lag in its last part', () => {
  const { detail } = screens.find(({ id }) => id === 'reader.fresh') ?? {};
  expect(detail).toMatch(/“No lag” is a common claim.*never zero/);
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

it('reads the reader’s word back after the failover under load', () => {
  expect(screens.find(({ id }) => id === 'faster.replay')?.claim.valueRead).toBe(WORD);
});

// The picture of the failover has no rows.
const PARTS_WITH_ROWS = STORY.flatMap(({ name }) => (name === 'failover' ? [] : name));

it.each(PARTS_WITH_ROWS)('%s writes the reader’s word, and draws it', (name) => {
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
