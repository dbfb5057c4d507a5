import type { Locator, Page } from '@playwright/test';
import { center, overlaps, rect } from '../../src/graphics/scene/drawing/geometry.ts';
import { drawnBox, expectToggles, POINTERS, pressAt } from '../drawn-machines.ts';
import {
  expect,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { cell, findLayoutProblems } from '../frame-layout.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';
import { shareDialog } from '../share-panel.ts';
import { actionButton, questionCaption } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const picker = (page: Page) => page.getByRole('slider', { name: 'Protection group' });
const readPlaces = (page: Page) =>
  Promise.all(
    [page.locator('[data-frame=picture]'), button(page, '1 TB')].map((each) => each.boundingBox()),
  );

async function boxOf(element: Locator) {
  await expect(element).toBeVisible();
  const { x, y, width, height } = (await element.boundingBox())!;
  return rect(x, y, width, height);
}

for (const [name, options] of Object.entries(POINTERS))
  test.describe(name, () => {
    test.use(options);

    test('picks and opens a group on the map, by pointer and by key', async ({ page }) => {
      await page.goto('/#q=terabyte');
      await expect(picker(page)).toBeVisible();
      await waitUntilSettled(page);
      const { x, y, w } = await drawnBox(page, 'map.number-40');
      const column = { x: x + w / 2, y: y - 12 };
      await pressAt(page, column, options.hasTouch);
      await expect(button(page, 'Open group 40')).toBeVisible();
      await pressAt(page, column, options.hasTouch);
      await button(page, 'Next group').click();
      await expect(button(page, 'Close group 41')).toBeVisible();
      for (const [key, label] of [
        ['Enter', 'Open group 41'],
        ['End', 'Open group 99'],
        ['PageDown', 'Open group 89'],
        ['ArrowLeft', 'Open group 88'],
        ['Home', 'Open group 0'],
        ['Escape', 'Open a group'],
        ['PageDown', 'Open group 90'],
        ['Escape', 'Open a group'],
      ] as const) {
        await picker(page).press(key);
        await expect(button(page, label)).toBeVisible();
      }
      await button(page, 'Kill B5').press('ArrowRight');
      await expect(page.getByRole('tooltip')).toContainText('B6 has a copy of 13 groups');
      expect(await page.evaluate(() => window.redoscope!.run().interventions)).toEqual([]);

      await page.setViewportSize({ width: 734, height: 343 });
      await page.getByRole('combobox', { name: 'Protection group' }).selectOption('7');
      await expect(questionCaption(page)).toContainText('Group 7');
    });

    test('switches to the terabyte, experiments there, and switches back', async ({ page }) => {
      await openPage(page);
      await button(page, 'Kill B1').click();
      const places = await readPlaces(page);
      await button(page, '1 TB').press('Enter');
      await expect(page).toHaveURL(/#q=terabyte$/);
      await expect(picker(page)).toHaveAttribute('aria-valuetext', 'None');
      await waitUntilSettled(page);
      expect(await readPlaces(page)).toEqual(places);
      await expectToggles(page, 'B6', center(await drawnBox(page, 'B6.plate')), options.hasTouch);
      await button(page, '10 GB').click();
      await expect(button(page, 'Restart B1')).toBeVisible();
      await button(page, '1 TB').click();
      await picker(page).fill('41');
      await expectAccessibleInBothThemes(page);

      await button(page, 'Open group 41').click();
      await picker(page).fill('7');
      await expect(button(page, 'Close group 7')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(button(page, 'Open group 7')).toBeVisible();

      await page.getByRole('textbox', { name: 'Your word' }).fill('zebra');
      await actionButton(page).click();
      await expect(questionCaption(page)).toHaveAttribute('data-caption', 'step.in-memory');
      await page.keyboard.press('Escape');

      await button(page, 'Share').click();
      await expect(shareDialog(page)).toContainText('with B6 down');
      await page.reload();
      await expect(picker(page)).toHaveValue('7');
      await expect(button(page, '1 TB')).toHaveAttribute('aria-pressed', 'true');

      await page.evaluate(() => void window.redoscope!.seek(36_000_000_000));
      const line = await boxOf(page.getByRole('region', { name: 'Seek progress' }));
      for (const covered of [picker(page), page.locator('[data-frame=picture]')])
        expect(overlaps(line, await boxOf(covered))).toBe(false);
      await button(page, 'Stop here').click();
      await button(page, '10 GB').click();
      await expect(picker(page)).toHaveCount(0);
    });
  });

test('a low embed has a list of groups in place of the map', async ({ page }) => {
  await page.setViewportSize({ width: 393, height: 480 });
  await page.goto('/#q=terabyte&embed=1&show=controls');
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('41');
  await button(page, 'Open group 41').click();
  await expect(button(page, 'Back to all 48 nodes')).toBeVisible();
  await expect(picker(page)).toHaveCount(0);
});

test('a pick replaces the group that a step has opened, and a summary’s links keep apart', async ({
  page,
}) => {
  await page.setViewportSize(POINTERS.mouse.viewport);
  await page.goto('/#q=terabyte');
  await picker(page).fill('98');
  for (let step = 0; step < 5; step++) {
    await actionButton(page).click();
    await waitUntilSettled(page);
  }
  await expect(button(page, 'Close group 98')).toBeVisible();
  await picker(page).fill('30');
  await button(page, 'Close group 30').click();

  for (const node of ['A3', 'A6', 'B7', 'C1', 'C2'])
    await page.getByRole('button', { name: new RegExp(`^Kill ${node}(,|$)`) }).press('Enter');
  await page.getByRole('button', { name: /^Write to group/ }).click();
  await page.evaluate(() => window.redoscope!.pause());
  await button(page, 'Share').click();
  await expect(shareDialog(page)).toBeVisible();
  await page.reload();
  await expect(actionButton(page)).toHaveText('Watch it happen');
  const startOver = await boxOf(button(page, 'Start over'));
  for (const link of ['Step through a write', 'Step through a read'])
    expect(overlaps(startOver, await boxOf(button(page, link)))).toBe(false);
});

test('beside the tools, a phone shows all of a long caption, and keeps the map', async ({
  openInNewContext,
}) => {
  const page = await openInNewContext('/#q=terabyte', POINTERS.touch);
  await button(page, 'All tools').click();
  await expect(button(page, 'Open group')).toBeVisible();
  await page.evaluate(async () => {
    for (const target of ['A7', 'B6', 'C6'])
      await window.redoscope!.intervene({ op: 'crash', target });
    await window.redoscope!.seek(300_000);
  });
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('61');
  const expectUnclipped = async (text: string): Promise<void> => {
    const caption = cell(page, 'caption');
    await expect(caption).toContainText(text);
    const { x, w } = await boxOf(button(page, 'Open group'));
    await waitUntilSettled(page);
    expect.soft(x + w).toBeLessThanOrEqual(POINTERS.touch.viewport.width);
    expect(await caption.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
    expect(await page.evaluate(findLayoutProblems, 0)).toEqual([]);
    await expect(picker(page)).toBeVisible();
  };
  await expectUnclipped('three copies left');
  await page.reload();
  await expectUnclipped('No commit was lost');
});

test('beside the tools, the map picks and opens a group, and the link keeps it', async ({
  page,
}) => {
  await page.goto('/#q=terabyte');
  await button(page, 'All tools').click();
  const panelGroup = page.getByRole('combobox', { name: 'Protection group' });
  await expect(panelGroup).toBeVisible();
  for (const key of ['End', 'Enter', 'ArrowLeft']) await picker(page).press(key);
  await expect(panelGroup).toHaveValue('98');
  await openPage(page, new URL(await page.evaluate(() => window.redoscope!.url())).hash);
  await page.reload();
  await expect(button(page, 'Close group 98')).toBeVisible();
  for (const label of ['Open group 98', 'Open a group']) {
    await picker(page).press('Escape');
    await expect(button(page, label)).toBeVisible();
  }
});

test('without a pick, the group that is worst off opens', async ({ page }) => {
  await page.goto('/#q=terabyte');
  for (const id of ['A6', 'B8', 'C2']) await button(page, `Kill ${id}`).click();
  await expect(questionCaption(page)).toContainText('Group 41');
  await button(page, 'Open a group').click();
  await expect(button(page, 'Close group 41')).toBeVisible();
});

test('the list of a low window names the group that a step has opened', async ({ page }) => {
  await page.setViewportSize({ width: 734, height: 343 });
  await page.goto('/#q=terabyte');
  await button(page, 'Step through a write').click();
  await page.getByRole('slider', { name: 'Simulated time since' }).press('End');
  await expect(page.getByRole('combobox', { name: 'Protection group' })).toHaveValue('20');
  await button(page, 'Close group 20').click();
  await expect(button(page, 'Kill B6')).toBeVisible();
  await expect(button(page, 'Crash the writer')).toBeVisible();
});
