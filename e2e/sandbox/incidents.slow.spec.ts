import type { Page } from '@playwright/test';
import { INCIDENT_NAMES } from '../../src/lessons/incidents/names.ts';
import { HIKARI_DISCARD, MYSQL2_DISCARD } from '../../src/lessons/incidents/samples/discard.ts';
import { INCIDENT_SUMMARIES } from '../../src/lessons/incidents/summaries.ts';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';
import { countControls, countWords, questionCaption } from './question-page.ts';

test.use(FIRST_VISIT);

const BUDGET = { controls: 19, words: 102 } as const;

const codePanel = (page: Page) => page.getByRole('region', { name: 'In your code' });

async function expectWithinBudget(page: Page): Promise<void> {
  expect(await countControls(page)).toBeLessThanOrEqual(BUDGET.controls);
  // A code sample must be complete to be safe, so its words do not count toward the limit.
  const sampleWords = (await codePanel(page).allInnerTexts()).join().match(/\p{L}{2,}/gu) ?? [];
  const { around, inPicture } = await countWords(page);
  expect(around + inPicture - sampleWords.length).toBeLessThanOrEqual(BUDGET.words);
}

/** Activates a control by keyboard, because hovering over the picture adds a button per node. */
const press = (page: Page, role: 'button' | 'link', name: string | RegExp) =>
  page.getByRole(role, { name }).press('Enter');

const picture = (page: Page) => page.getByRole('img', { name: /storage nodes are up/ });

test('an operator gets from the first screen to a setting for error 1290, and back', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await press(page, 'button', 'Contents');
  await press(page, 'link', 'Incidents');
  await expect(questionCaption(page)).toHaveText('What’s wrong with your cluster?');
  await expectAccessible(page);
  await press(page, 'link', /error 1290/);
  await expect(page.getByText('ERROR 1290:')).toBeVisible();
  await expect(page.getByRole('note')).toContainText('reconnect the pool');
  await expectWithinBudget(page);

  await press(page, 'button', 'SELECT @@innodb_read_only');
  await expect(page.getByRole('dialog').getByRole('cell')).toHaveText([
    'W',
    '1',
    'R1',
    '0',
    'R2',
    '1',
  ]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'SELECT @@innodb_read_only' })).toBeFocused();

  await press(page, 'button', /^Discard/);
  await expect(page.getByText('RejectReadOnly = true')).toBeVisible();
  await expect(picture(page)).toHaveAccessibleName(
    /No fix: .*failing\. Discard on error: .*Recovered/,
  );
  await expect(page.locator('#playback')).toBeFocused();
  await expectWithinBudget(page);
  for (const [{ tool, code }, label] of [
    [HIKARI_DISCARD, 'Checked against documentation only'],
    [MYSQL2_DISCARD, `Run with ${MYSQL2_DISCARD.runWith}`],
  ] as const) {
    await codePanel(page).getByRole('combobox').selectOption({ label: tool });
    await expect(codePanel(page).getByText(label)).toBeInViewport();
    await expect(codePanel(page).getByRole('code')).toHaveJSProperty('textContent', code);
  }
  await expectAccessibleInBothThemes(page);

  await page.getByRole('slider', { name: 'Time' }).fill('22');
  await expect(questionCaption(page)).toHaveText('W crashes.');
  for (const headline of [/Requests still fail/, /What’s wrong/, /Write a word/]) {
    await page.goBack();
    await expect(questionCaption(page)).toHaveText(headline);
  }
});

test('Space pauses a replay, and a killed node stays down in the next attempt', async ({
  page,
}) => {
  await page.goto('/#q=one-zone');
  await press(page, 'button', 'Kill A1');
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
  await press(page, 'button', /AZ B/);
  await expect(picture(page)).toHaveAccessibleName(/R2 in AZ B.*[45] of 6 storage nodes are up/);
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
  // A worker that had failed would have been terminated in favor of the main thread.
  await expect.poll(() => page.workers().length).toBe(1);
});

test('evidence that opens before the recording has caught up is completed', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#q=read-only');
  await expect(page.getByText('ERROR 1290:')).toBeVisible();
  // A kill starts a new recording, which cannot advance between two clicks in one task.
  await page.getByRole('button', { name: 'Kill A1' }).evaluate((kill: HTMLElement) => {
    kill.click();
    const buttons = [...document.querySelectorAll('button')];
    buttons.find(({ textContent }) => textContent === 'RDS events')!.click();
  });
  await expect(page.getByRole('dialog').getByRole('table')).toContainText(/failover/i);
});

test('after a jump, a caption is marked busy until the outcome replaces it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#q=read-only');
  await expect(page.getByText('ERROR 1290:')).toBeVisible();
  const settled = await questionCaption(page).evaluateHandle((headline) => {
    const texts = new Set([headline.textContent]);
    new MutationObserver(() => {
      if (headline.ariaBusy !== 'true') texts.add(headline.textContent);
    }).observe(headline, { attributes: true, characterData: true, childList: true, subtree: true });
    return texts;
  });
  await press(page, 'button', /^Discard/);
  await expect(codePanel(page)).toBeVisible();
  expect(await settled.evaluate((texts) => [...texts])).toEqual([
    expect.stringContaining('Requests still fail'),
    await questionCaption(page).textContent(),
  ]);
});

test('Search opens a driver’s sample, which expands to its full length', async ({ page }) => {
  await page.goto('/#q=incidents');
  await expect(questionCaption(page)).toHaveText(/What’s wrong/);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('sequelize');
  await page.keyboard.press('Enter');
  await expect(codePanel(page).getByRole('combobox')).toHaveValue(/Sequelize/);
  await press(page, 'button', 'Expand');
  await expect(page.getByRole('dialog').getByRole('code')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Expand' })).toBeFocused();
});

test('on a phone, the fixes do not cover the evidence of any incident', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 393, height: 659 });
  for (const name of INCIDENT_NAMES) {
    await page.goto(`/#q=${name}`);
    await expect(page.getByRole('banner')).toContainText(INCIDENT_SUMMARIES[name].title);
    await expect(page.getByRole('button', { name: 'Try a fix' })).toBeVisible();
    const evidence = await page.locator('main [aria-haspopup="dialog"]').last().boundingBox();
    const bar = await page.locator('[data-frame="bar"]').boundingBox();
    expect(evidence!.y + evidence!.height, name).toBeLessThanOrEqual(bar!.y);
  }
});

test('on a phone, the buttons cover neither the error nor the result of a fix', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 393, height: 600 });
  await page.goto('/#q=duplicate');
  async function expectAboveButtons(text: string): Promise<void> {
    const detail = page.locator('#headline + p');
    await expect(detail).toContainText(text);
    const gapPx = async () => {
      const [line, bar] = [
        await detail.boundingBox(),
        await page.locator('[data-frame="bar"]').boundingBox(),
      ];
      return bar!.y - line!.y - line!.height;
    };
    await expect.poll(gapPx).toBeGreaterThanOrEqual(0);
  }
  await expectAboveButtons('ERROR 2013');
  await expect(page.getByRole('note')).toBeInViewport({ ratio: 1 });
  await press(page, 'button', 'Try a fix');
  await expectAboveButtons('only its reply was lost');
});
