import { expect, it } from 'vitest';
import { DEFAULT_WORD } from '../../text/word.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { HOME_FRAGMENT } from '../url/fragment.ts';
import { wordInRun } from './send-word.ts';

const visit = (hash = HOME_FRAGMENT) => createTestApp({ hash, reducedMotion: true });
const wordOf = ({ app }: TestApp): string => app.playing.word.getState();

/** Writes a word, and returns to the live cluster. */
async function write(page: TestApp, word: string): Promise<TestApp> {
  page.app.playing.word.setState(word);
  await page.app.playing.stepper.forward();
  page.app.playing.stepper.stop();
  return page;
}

const linkWith = async (word: string): Promise<string> =>
  (await write(await visit(), word)).app.links.currentFragment({});

it('writes a link’s word, and not the default', async () => {
  const { app } = await visit(await linkWith('mango'));
  await app.playing.stepper.forward();
  expect(wordInRun(app.player.run())).toBe('mango');
});

it.each([
  ['mango', 'mango'],
  [DEFAULT_WORD, 'plum'],
])('a link with “%s” leaves “%s” in a tab that had “plum”', async (linked, expected) => {
  const page = await write(await visit(), 'plum');
  page.app.links.open(await linkWith(linked));
  await page.app.links.settled();
  expect(wordOf(page)).toBe(expected);
});

it('is not replaced by what a lesson writes to other rows', async () => {
  const page = await write(await visit(), 'plum');
  await page.app.questions.open('page');
  expect(wordOf(page)).toBe('plum');
});

it('returns with each size’s experiment', async () => {
  const page = await write(await visit(), 'plum');
  await page.app.sizes.open('1 TB');
  await write(page, 'mango');
  await page.app.sizes.open('10 GB');
  expect(wordOf(page)).toBe('plum');
});

it('keeps a word that was typed since, through a kill, Undo and a reload', async () => {
  const page = await write(await visit(), 'plum');
  page.app.playing.word.setState('mango');
  page.app.player.executeAct({ op: 'crash', target: 'A1' });
  page.app.player.undo();
  expect([wordOf(page), wordOf(await page.reload())]).toEqual(['mango', 'mango']);
});
