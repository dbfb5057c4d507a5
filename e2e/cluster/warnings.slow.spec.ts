import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { findPreset } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';

const linkTo = (run: Run, timeUs: number): string =>
  `/${encodeLink({ run, at: { timeUs, n: 0 }, play: false, title: '', ui: {} })}`;

test('an embed reports a failing application', async ({ page }) => {
  await page.goto(`${linkTo(INCIDENTS['read-only'].run, 50_000_000)}&embed=1`);
  await expect(page.getByText('The application is getting error 1290.').first()).toBeVisible();
});

test('the warning about an older engine is accessible, and an embed offers a replay', async ({
  page,
}) => {
  const preset = findPreset('quiet')!;
  const scenario = { ...preset, config: { ...preset.config, replicas: 0, engine: 6 as const } };
  const crash = { at: { timeUs: 1_000, n: 0 }, act: { op: 'crash-zone', az: 'A' } } as const;
  const link = linkTo({ scenario, seed: 1, interventions: [crash] }, 10_000_000);
  const notice = page.getByText('made with an older version');
  for (const parameter of ['', '&simple=1', '&embed=1']) {
    await page.goto('about:blank');
    await page.goto(link + parameter);
    if (parameter === '&embed=1') await page.getByText('Older engine', { exact: true }).click();
    await expect(notice).toBeVisible();
    await expectAccessible(page);
  }
  await page.getByRole('button', { name: 'Replay with the current engine' }).click();
  await expect(notice).toHaveCount(0);
});
