/** Crosses the modes in random order. `mode-checks` has what must hold in all of them. */
import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import { checkExperiments, checkReloadedWord } from './mode-checks.testkit.ts';
import { modeSequence } from './mode-commands.testkit.ts';
import { Survey } from './survey.testkit.ts';

const SEQUENCE_COUNT = 12;

const open = () => openAppDriver(() => vi.dynamicImportSettled(), '', true);
const replayCommand = (seed: number): string =>
  `node scripts/test/fuzz.ts ui --modes --seed ${seed} --count 1`;

it('keeps Next, the word and the experiments across modes', { timeout: 300_000 }, async () => {
  const survey = new Survey(open, modeSequence);
  for (let seed = 1; seed <= SEQUENCE_COUNT; seed++) await survey.run(seed);
  expect(await survey.report(replayCommand)).toBe('');
  expect(survey.actionCount).toBeGreaterThan(5 * SEQUENCE_COUNT);
});

it('notices a lost word, a replaced experiment and a lost one', async () => {
  const driver = await open();
  await driver.read();
  await driver.press('Kill A1');
  await driver.read();
  await driver.press('1 TB');
  const before = { ...(await driver.read()), word: 'plum' };
  const [own = ''] = before.experiments?.['10 GB']?.runs ?? [];
  const inTour = (runs: readonly string[]) => ({
    ...before,
    tourCaption: 'A moment',
    experiments: { '10 GB': { runs, isShown: true } },
  });
  const faults = [
    ...checkReloadedWord(before, { ...before, word: 'hello' }),
    ...checkExperiments(before, inTour(['the tour’s run', own])),
    ...checkExperiments(before, inTour(['the tour’s run'])),
  ];
  expect(faults.map(({ kind }) => kind)).toEqual([
    'reload: wrong word',
    'a lesson or a tour replaces an experiment',
    'an experiment is lost',
  ]);
});
