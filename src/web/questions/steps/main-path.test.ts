import { beforeAll, expect, it } from 'vitest';
import { wordOfAct } from '../../../lessons/stepping/word-acts.ts';
import { walkMainPath } from './main-path.testkit.ts';

const WORD = 'zebra';
const LESSONS = ['write', 'page', 'row', 'quorum', 'writer', 'reader'];

let screens: Awaited<ReturnType<typeof walkMainPath>>;
beforeAll(async () => {
  screens = await walkMainPath(WORD);
}, 120_000);

const idsOf = (some: typeof screens) => some.map(({ id }) => id);
const labelsOf = (id: string) => screens.find((screen) => screen.id === id)!.labels;

it('takes at most 39 screens before the ending, and repeats none', () => {
  expect([...new Set(screens.map(({ lesson }) => lesson))]).toEqual(LESSONS);
  expect(screens.length).toBeLessThanOrEqual(39);
  expect(new Set(idsOf(screens)).size).toBe(screens.length);
});

it.each([
  [
    'whether a write goes to memory or to disk',
    ['write.stored', 'write.page-saved', 'page.reconstructed'],
  ],
  ['whether redo goes to every node', ['row.recipients']],
  ['where several databases are stored', ['row.databases']],
])('answers %s within 20 screens', (_, ids) => {
  expect(idsOf(screens.slice(0, 20))).toEqual(expect.arrayContaining(ids));
});

it('keeps each caption short, and true of its run and its picture', () => {
  for (const { id, headline, detail, mismatches } of screens) {
    expect.soft(`${headline} ${detail}`.split(' ').length, id).toBeLessThanOrEqual(38);
    expect.soft(mismatches, id).toEqual([]);
  }
});

it('changes the picture at every screen that offers no choice of actions', () => {
  const unchanged = screens.filter(
    ({ labels, options }, k) => !options && labels[0] === screens[k - 1]?.labels[0],
  );
  expect(idsOf(unchanged)).toEqual([]);
});

it.each(LESSONS)('%s updates the row on page 25 to the reader’s word, and draws it', (name) => {
  const own = screens.filter(({ lesson }) => lesson === name);
  expect(own.at(-1)!.run.interventions.map(({ act }) => wordOfAct(act))).toContain(WORD);
  const showsRow = (text: string) => text.includes(WORD) && text.includes('page 25');
  expect(own.some(({ labels }) => labels.every(showsRow))).toBe(true);
  expect(own.flatMap(({ labels }) => labels).join()).not.toContain('hello');
});

it.each([
  ['page.reconstructed', WORD],
  ['page.cache-hit', WORD],
  ['quorum.one-segment', WORD],
  ['writer.lost', 'book'],
  ['reader.stale', 'book'],
  ['reader.fresh', WORD],
])('%s shows “%s” at the client', (id, value) => {
  for (const text of labelsOf(id)) expect(text).toContain(`read “${value}”`);
});

it('spells out “protection group” in the picture that first has one', () => {
  for (const text of labelsOf('row.groups')) expect(text).toContain('protection group');
});

it('shows no page read before the prediction about quorums', () => {
  expect(labelsOf('quorum.prompt').join()).not.toMatch(/page \d/);
});

it.each(['book', 'WWWWWWWW’🦋'])('takes the same steps with the word “%s”', async (word) => {
  const others = await walkMainPath(word);
  expect(idsOf(others)).toEqual(idsOf(screens));
  expect(
    others.flatMap(({ mismatches }) => mismatches.filter((text) => text.startsWith('illegible'))),
  ).toEqual([]);
});
