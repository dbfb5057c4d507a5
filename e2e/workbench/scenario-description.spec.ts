import type { Page } from '@playwright/test';
import { serializeScenarioFile } from '../../src/scenario/files/file.ts';
import { DEFAULT_RUN, findPreset } from '../../src/scenario/presets.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { selectBySearch } from '../workbench-page.ts';

const description = (page: Page) => page.getByRole('region', { name: 'Scenario description' });

async function expectDescribed(page: Page, text: string): Promise<void> {
  await expect(description(page)).toContainText(text);
  const gapToPicture = async (): Promise<number> => {
    const strip = (await description(page).boundingBox())!;
    const picture = (await page.locator('#stage canvas:visible').first().boundingBox())!;
    return picture.y - strip.y - strip.height;
  };
  await expect.poll(gapToPicture).toBeGreaterThan(-1);
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('a scenario from the menu or Search is described above the picture', async ({ page }) => {
  const [lossy, rough] = [findPreset('lossy')!, findPreset('rough-day')!];
  await page.getByRole('button', { name: /^Scenario: / }).click();
  await expect(description(page)).toHaveCount(0);
  await page.getByRole('option', { name: lossy.title }).click();
  await expectDescribed(page, lossy.says);
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Hide the description' }).click();
  await expect(description(page)).toHaveCount(0);
  await expect(page.getByRole('main')).toBeFocused();

  await page.getByRole('button', { name: 'Simple view' }).click();
  await page.setViewportSize({ width: 390, height: 844 });
  await selectBySearch(page, rough.title);
  await expectDescribed(page, rough.says);
});

test('a file’s own description is shown as plain text', async ({ page }) => {
  const says = 'Homework 3: <b>kill</b> two nodes. <img src="x">';
  const file = serializeScenarioFile(
    { ...DEFAULT_RUN, scenario: { ...DEFAULT_RUN.scenario, says } },
    '',
  );
  const choosing = page.waitForEvent('filechooser');
  await selectBySearch(page, 'Open a scenario file');
  const buffer = Buffer.from(file);
  await (await choosing).setFiles({ name: 'homework.json', mimeType: 'application/json', buffer });
  await expectDescribed(page, says);
  await expect(description(page).locator('b, img')).toHaveCount(0);
});
