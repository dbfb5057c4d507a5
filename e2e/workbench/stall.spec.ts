import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { scheduleForSeed } from '../../src/verify/fuzz/batch.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, readFingerprint } from '../page-api.ts';

test('a stalled run pauses with a message, and the page stays usable', async ({ page }) => {
  const task = { faults: 'reading', mutations: ['2017-eviction-as-printed'], engine: 6 } as const;
  const { config, seed, interventions } = scheduleForSeed(task, 207);
  const run = { scenario: { ...DEFAULT_RUN.scenario, config }, seed, interventions };
  const at = { timeUs: 50_000, n: 0 };
  await openPage(page, encodeLink({ run, at, play: false, title: '', ui: {} }));
  const card = page.getByRole('alert').filter({ hasText: 'stopped making progress' });
  await expect(card).toContainText('The run with seed 207 stopped making progress at 45.052 ms');
  await expectAccessible(page);
  const { position } = await readFingerprint(page);
  expect(position.timeUs).toBe(45_042);
  await expect(page.getByText('45.042 ms').first()).toBeVisible();
  await card.getByRole('button', { name: 'Step back' }).click();
  await expect(card).toHaveCount(0);
  expect((await readFingerprint(page)).position.timeUs).toBeLessThan(position.timeUs);
});
