import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const TABLE = `LSN  group  A1 A2 B1 B2 C1 C2  end
501  0      x  x  x  x  x  x
502  1      x  x  x  x  x  .   yes
503  1      x  x  x  x  x  .
504  0      x  x  x  x  .  .
505  1      x  x  x  .  .  .
506  0      x  x  x  x  x  x   yes
507  1      x  x  x  x  x  x   yes`;
const TABLE_POINTS = 'PG 0’s PGCL 506 · PG 1’s PGCL 503 · VCL 504 · VDL 502';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const send = (page: Page, type: 'paste' | 'drop', text: string) =>
  page.evaluate(
    ([type, text]) => {
      const data = new DataTransfer();
      if (type === 'paste') data.setData('text/plain', text);
      else data.items.add(new File([text], 'log.csv'));
      const event = new Event(type, { bubbles: true, cancelable: true });
      document.body.dispatchEvent(
        Object.assign(event, { clipboardData: data, dataTransfer: data }),
      );
    },
    [type, text] as const,
  );

test('a log can be edited, crashed and reloaded by keyboard', async ({ page }) => {
  await openPage(page, '#q=log');
  const headline = page.locator('#headline');
  await button(page, 'A1 has 501').focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'Space']) await page.keyboard.press(key);
  await expect(button(page, 'A2 has 502')).toHaveAttribute('aria-pressed', 'false');
  await expect(headline).toHaveText('The log is durable up to 502.');
  await page.keyboard.press('Control+z');
  await expect(headline).toHaveText('The log is durable up to 505.');
  await button(page, 'Crash the writer').press('Enter');
  for (const name of ['A1', 'B1', 'B2']) await page.getByRole('checkbox', { name }).press('Space');
  await expect(page.locator('#detail')).toContainText('reopening for writes takes four');
  await expectAccessibleInBothThemes(page);
  await expect(page).toHaveURL(/&silent=a1\.b1\.b2$/);
  await page.reload();
  await expect(headline).toHaveText('Recovery keeps the log up to 505.');
});

test('a table can be pasted, dropped or typed, and a bad one changes nothing', async ({ page }) => {
  await openPage(page, '#q=log');
  const points = page.locator('#points');
  await expect(points).toHaveText('VCL 507 · VDL 505');
  const bad = TABLE.replace('504', '<b>');
  await send(page, 'paste', bad);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Line 5');
  await expect(points).toHaveText('VCL 507 · VDL 505');
  await page.keyboard.press('Escape');
  await button(page, 'Type a log').click();
  await expect(page.getByRole('textbox', { name: 'Table' })).toHaveValue(bad);
  await page.reload();
  await button(page, 'Type a log').click();
  await expect(page.getByRole('textbox', { name: 'Table' })).toHaveValue(bad);
  const isPasted = await page.getByRole('textbox', { name: 'Table' }).evaluate((box) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', '1 x x x x x x\n'.repeat(70_000));
    const event = new Event('paste', { bubbles: true, cancelable: true });
    return box.dispatchEvent(Object.assign(event, { clipboardData }));
  });
  expect(isPasted).toBe(false);
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('100 kB');
  await page.getByRole('textbox', { name: 'Table' }).fill(TABLE);
  await button(page, 'Use this log').click();
  await expect(points).toHaveText(TABLE_POINTS);
  await send(page, 'drop', 'LSN,copies\r\n7,6\r\n9,3\r\n');
  await expect(points).toHaveText('VCL 7 · VDL 7');
  await button(page, 'Undo').click();
  await expect(points).toHaveText(TABLE_POINTS);
});

test('one click says what the marks below a doubtful title mean', async ({ page }) => {
  await openPage(page, '#q=log');
  await expect(page.locator('#points')).toBeVisible();
  await send(
    page,
    'paste',
    'Unsent records\nLSN A1 A2 B1 B2 C1 C2\n501 . . . . . x\n502 x x x x . .',
  );
  await button(page, 'x = missing').click();
  await expect(page.locator('#points')).toHaveText('VCL 501 · VDL 501');
});

test('a table that is pasted on the first screen opens as a log', async ({ page }) => {
  await openPage(page, '');
  await send(page, 'paste', TABLE);
  await expect(page.locator('#points')).toHaveText(TABLE_POINTS);
  await button(page, 'Swap the marks').press('Enter');
  await expect(page.locator('#table-summary')).toContainText('“.” is held');
  await page.keyboard.press('Enter');
  await expect(page.locator('#points')).toHaveText(TABLE_POINTS);
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('a practice problem opens for editing, and a tap leaves its cell in place', async ({
    page,
  }) => {
    await openPage(page, '#q=practice-vdl&seed=7');
    await button(page, 'Edit this log').tap();
    await expect(button(page, 'Show the answers')).toBeVisible();
    await button(page, '1529').tap();
    await expect(page.locator('#headline')).toHaveText(
      'You chose the volume complete LSN (VCL), not the VDL.',
    );
    const cell = button(page, 'C2 has 1529');
    const box = await cell.boundingBox();
    await cell.tap();
    await expect(page.locator('#headline')).toContainText('Where is');
    expect((await cell.boundingBox())?.height).toBe(box?.height);
  });
});

test('an embedded log can be edited', async ({ page }) => {
  const body =
    '<!doctype html><script src="/redo-scope.js"></script><redo-scope src="#q=log&example=complete-to-1007"></redo-scope>';
  await page.route('**/host', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/host');
  const frame = page.frameLocator('redo-scope iframe');
  await expect(frame.locator('#points')).toHaveText('VCL 1007 · VDL 1000');
  await frame.getByRole('button', { name: '1007 ends a mini-transaction' }).click();
  await expect(frame.locator('#headline')).toHaveText('The log is durable up to 1007.');
  const modifier = process.platform === 'darwin' ? 'metaKey' : 'ctrlKey';
  // These are Ctrl+Z on the Russian layout, and Ctrl+Y on the Greek one.
  for (const [key, code, vdl] of [
    ['я', 'KeyZ', 1000],
    ['υ', 'KeyY', 1007],
  ]) {
    await frame.locator('body').dispatchEvent('keydown', { key, code, [modifier]: true });
    await expect(frame.locator('#points')).toHaveText(`VCL 1007 · VDL ${vdl}`);
  }
});
