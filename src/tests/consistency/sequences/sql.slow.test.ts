import { expect, it, vi } from 'vitest';
import { openAppDriver } from './app-driver.testkit.ts';
import { sqlSequence } from './sql-commands.testkit.ts';
import { Survey } from './survey.testkit.ts';

/** Set the `SEEDS` environment variable, for example to 100, to try more. */
const SEED_COUNT = Number(process.env['SEEDS'] ?? 12);
const SHRINK_MS = 5_000;

it('keeps typed statements, their steps and their results consistent', {
  timeout: 600_000,
}, async () => {
  const survey = new Survey(() => openAppDriver(() => vi.dynamicImportSettled()), sqlSequence);
  for (let seed = 1; seed <= SEED_COUNT; seed++) await survey.run(seed);
  const replayCommand = (seed: number) => `SEEDS=${seed} npx vitest run sequences/sql`;
  expect(await survey.report(replayCommand, SHRINK_MS)).toBe('');
  expect(survey.actionCount).toBeGreaterThan(10 * SEED_COUNT);
});
