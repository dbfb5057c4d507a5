/**
 * Uses the interface in random order, and checks that:
 * - There is no error, and always a way forward and a way home.
 * - The headline, picture, panels and accessible names agree with the engine, in played frames too.
 * - Each "survived" or "lost" agrees with a SELECT in a forked run, and each prediction comes true.
 * - No epoch goes back, and Undo on the first screen returns to the kill.
 * - A link, Back, Forward and a reload restore what the user saw.
 * - After stepping through typed SQL, the results are those that a new tab computes.
 * - Steps change the caption, reverse exactly and reach an outcome in ten clicks, and the suggested
 *   remedy frees a stuck write.
 *
 * Add shrunk failures to `regressions.slow.test.ts`, new actions to `commands.testkit.ts` and new controls
 * to `app-screens.testkit.ts`.
 */
import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import { Survey } from './survey.testkit.ts';

const SEQUENCE_COUNT = 60;

const open = () => openAppDriver(() => vi.dynamicImportSettled());
const replayCommand = (seed: number): string =>
  `node scripts/test/fuzz.ts ui --seed ${seed} --count 1`;

it('keeps every screen consistent under random user actions', { timeout: 300_000 }, async () => {
  const survey = new Survey(open);
  for (let seed = 1; seed <= SEQUENCE_COUNT; seed++) await survey.run(seed);
  expect(await survey.report(replayCommand)).toBe('');
  expect(survey.actionCount).toBeGreaterThan(5 * SEQUENCE_COUNT);
});

it('finds a planted fault, and shrinks its sequence', async () => {
  const survey = new Survey(async () => {
    const driver = await open();
    const press = driver.press.bind(driver);
    driver.press = async (name) => (name === 'Next step' ? undefined : press(name));
    return driver;
  });
  const kind = 'a step shows nothing new';
  for (let seed = 1; seed <= SEQUENCE_COUNT; seed++)
    if ((await survey.run(seed)).includes(kind)) break;
  expect(await survey.report(replayCommand)).toContain(
    `${kind}, in 1 sequence\n  1. press “Step through a write”\n  2. press “Next step”\n  Fault: `,
  );
});
