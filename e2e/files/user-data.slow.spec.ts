import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { NO_LINK_IN_FILE_MESSAGE } from '../../src/scenario/files/file.ts';
import { decodeLink } from '../../src/scenario/links/link.ts';
import { expect, expectAccessible, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, readFingerprint } from '../page-api.ts';
import { openShareTab, shareDialog } from '../share-panel.ts';
import { runSql } from '../sql.ts';

test.use(REDUCED_MOTION);

const PEOPLE = Array.from({ length: 30 }, (_, i) => `${i + 1},Person ${i},user${i}@example.com`);
const INCLUDES = 'Includes 30 imported rows and 4 SQL statements.';

const dropFile = (page: Page, name: string, bytes: Uint8Array): Promise<void> =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      const content = Uint8Array.from(atob(file.base64), (char) => char.charCodeAt(0));
      dataTransfer.items.add(new File([content], file.name));
      dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
    },
    { name, base64: Buffer.from(bytes).toString('base64') },
  );

/** Imports 30 people, and deletes ten of them. */
async function importPeople(page: Page): Promise<void> {
  await openPage(page, '#q=own');
  await dropFile(page, 'people.csv', Buffer.from(['id,name,email', ...PEOPLE].join('\n')));
  await page.getByRole('dialog', { name: 'Import report' }).getByText('Done').click();
  await runSql(page, 'DELETE FROM people WHERE id > 20');
}

/** Counts the addresses in a file's bytes, in the links that it holds, and in an archive's files. */
function countEmails(bytes: Uint8Array): number {
  const text = Buffer.from(bytes).toString('latin1');
  if (text.startsWith('PK')) return Math.max(...Object.values(unzipSync(bytes)).map(countEmails));
  const links = (text.match(/#v1\.[\w.-]+/g) ?? []).map((link) => JSON.stringify(decodeLink(link)));
  return new Set([text, ...links].join().match(/user\d+@/g)).size;
}

async function download(page: Page, name: string | RegExp) {
  const saved = page.waitForEvent('download');
  await shareDialog(page).getByRole('button', { name, exact: true }).click();
  const file = await saved;
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

const selectTab = (page: Page, name: string) =>
  shareDialog(page).getByRole('tab', { name }).click();
const linkBox = (page: Page) => shareDialog(page).getByRole('checkbox', { name: INCLUDES });

const TABLES = ['Events', 'Metrics', 'Cost'].flatMap((each) => [
  `${each} as CSV`,
  `${each} as JSON`,
]);
const BUTTONS_BY_TAB = {
  Picture: ['PNG', 'SVG'],
  Data: [...TABLES, 'Sequence diagram for Mermaid', 'Trace for Perfetto', 'Log for ShiViz'],
  Video: [/^Create video/, 'Save subtitles'],
};

for (const [tab, buttons] of Object.entries(BUTTONS_BY_TAB))
  test(`the files of the ${tab} tab hold the imported rows only with the box checked`, async ({
    page,
  }) => {
    test.slow();
    await importPeople(page);
    await openShareTab(page, tab);
    if (tab === 'Video') {
      await shareDialog(page).getByRole('textbox', { name: 'From' }).fill('1ms');
      await shareDialog(page).getByRole('textbox', { name: 'To' }).fill('1.1ms');
    }
    const plain = [];
    for (const button of buttons) plain.push(await download(page, button));
    for (const { name, bytes } of plain) {
      expect.soft(bytes.includes('#v1.'), name).toBe(false);
      expect.soft(countEmails(bytes), name).toBe(0);
    }
    await linkBox(page).check();
    await expectAccessible(page);
    for (const button of buttons)
      expect.soft(countEmails((await download(page, button)).bytes), `${button}`).toBe(30);
    await page.keyboard.press('Escape');
    const before = await readFingerprint(page);
    for (const { name, bytes } of plain) {
      await dropFile(page, name, bytes);
      const notice = page.getByRole('region', { name: /^Notices/ });
      await expect(notice, name).toContainText(NO_LINK_IN_FILE_MESSAGE);
      await notice.getByRole('button', { name: 'Dismiss' }).last().click();
      await expect(notice.getByText(NO_LINK_IN_FILE_MESSAGE)).toBeHidden();
    }
    expect(await readFingerprint(page)).toEqual(before);
  });

test('the pictures of all views hold no link, and a picture with one reopens its run', async ({
  page,
}) => {
  test.slow();
  await importPeople(page);
  const before = await readFingerprint(page);
  await openShareTab(page, 'Picture');
  await shareDialog(page).getByLabel('Export').selectOption({ index: 1 });
  const files = unzipSync((await download(page, 'SVG')).bytes);
  for (const [name, bytes] of Object.entries(files)) expect(countEmails(bytes), name).toBe(0);
  await shareDialog(page).getByLabel('Export').selectOption({ index: 0 });
  await linkBox(page).check();
  const { name, bytes } = await download(page, 'PNG');
  await openPage(page, '#q=home');
  await dropFile(page, name, bytes);
  await expect.poll(() => readFingerprint(page)).toEqual(before);
});

test('whatever carries the run says what it includes', async ({ page }) => {
  await importPeople(page);
  const note = shareDialog(page).getByText(INCLUDES, { exact: true }).filter({ visible: true });
  await openShareTab(page, 'Link');
  for (const tab of ['Data', 'Web page', 'Embed', 'Link']) {
    await selectTab(page, tab);
    await expect(note, tab).toBeVisible();
  }
  await selectTab(page, 'Embed');
  const code = await shareDialog(page).getByRole('textbox', { name: 'Embed code' }).inputValue();
  expect(countEmails(Buffer.from(code))).toBe(30);
  await selectTab(page, 'Link');
  await shareDialog(page).getByRole('button', { name: 'Add this moment' }).click();
  await page.keyboard.type('Look');
  await expect(shareDialog(page)).toContainText(
    '30 imported rows, 4 SQL statements, and 1 caption.',
  );
});

test('the address that a printed page shows has no run', async ({ page }) => {
  await importPeople(page);
  await expect.poll(() => countEmails(Buffer.from(page.url()))).toBe(30);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  expect(await evaluateWhenSettled(page, () => location.hash)).toBe('');
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect.poll(() => countEmails(Buffer.from(page.url()))).toBe(30);
});
