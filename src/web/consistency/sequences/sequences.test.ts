import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import { Survey } from './survey.testkit.ts';

const SEQUENCE_COUNT = 60;

const open = () => openAppDriver(() => vi.dynamicImportSettled());
const replayCommand = (seed: number): string => `npm run fuzz:ui -- --seed ${seed} --count 1`;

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
    `${kind}, in 1 sequence\n  1. type “plum”\n  2. press “Step through a write”\n  3. press “Next step”\n  Fault: `,
  );
});
