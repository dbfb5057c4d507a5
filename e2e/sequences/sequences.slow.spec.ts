import { sqlSequence } from '../../src/tests/consistency/sequences/sql-commands.testkit.ts';
import { Survey } from '../../src/tests/consistency/sequences/survey.testkit.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { BrowserDriver } from './browser-driver.ts';

test.use(FIRST_VISIT);

/** These seeds cover stepping, a question, the course, the workbench, Back and reloading. */
const SEEDS = (process.env['UI_SEEDS'] ?? '128,144,192').split(',').map(Number);

for (const seed of SEEDS)
  test(`random user actions keep the page consistent: seed ${seed}`, async ({ page, newPage }) => {
    const driver = await BrowserDriver.create(page, await BrowserDriver.create(await newPage()));
    const survey = new Survey(() => driver.visit());
    await survey.run(seed);
    const report = await survey.report(() => `UI_SEEDS=${seed} npm run e2e -- e2e/sequences`);
    expect(report).toBe('');
  });

for (const seed of [1, 3])
  test(`typed SQL and its steps keep the page consistent: seed ${seed}`, async ({
    page,
    newPage,
  }) => {
    const driver = await BrowserDriver.create(page, await BrowserDriver.create(await newPage()));
    const survey = new Survey(() => driver.visit(), sqlSequence);
    await survey.run(seed);
    expect(await survey.report(() => 'npm run e2e -- e2e/sequences -g "typed SQL"', 0)).toBe('');
  });
