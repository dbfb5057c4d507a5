import type { Page } from '@playwright/test';
import { expect, expectAccessible, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, readFingerprint } from '../page-api.ts';
import { runSql, sqlResult } from '../sql.ts';
import { expectInvariantsHold, openWarmedUpRun } from '../workbench-page.ts';

const dropFile = (page: Page, name: string, text: string): Promise<void> =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
    },
    { name, text },
  );

test.describe('on the sandbox', () => {
  test.use(FIRST_VISIT);

  test('a dropped file with prose opens a preview, and imports its edited text', async ({
    page,
  }) => {
    await openPage(page);
    const sql = 'CREATE TABLE t (id INT KEY); INSERT INTO t VALUES (7); BEGIN; DELETE FROM t;';
    await dropFile(
      page,
      'notes.md',
      `\`\`\`\n${sql}\n\`\`\`\nKeep it:\nCOMMIT;\nUndo it:\nROLLBACK;`,
    );
    const script = page.getByRole('textbox', { name: 'Script' });
    await script.fill((await script.inputValue()).replace('-- ROLLBACK;', 'ROLLBACK;'));
    await page.getByRole('button', { name: 'Import' }).click();
    const report = page.getByRole('dialog', { name: 'Import report' });
    await report.getByRole('button', { name: 'Done' }).click();
    await runSql(page, 'SELECT id FROM t');
    await expect(sqlResult(page, 'SELECT id FROM t').getByRole('cell')).toHaveText('7');
  });

  for (const viewport of [
    { width: 1536, height: 695 },
    { width: 393, height: 659 },
  ])
    test(`the buttons of a long preview are in view at ${viewport.width} px`, async ({ page }) => {
      await page.setViewportSize(viewport);
      await openPage(page);
      const prose = Array.from(
        { length: 2_000 },
        (_, i) => `Run INSERT INTO t VALUES (${i}); now.`,
      );
      await dropFile(page, 'a.md', ['```', 'CREATE TABLE t (id INT);', '```', ...prose].join('\n'));
      for (const name of ['Cancel', 'Import'])
        await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
    });

  test('a phone shows the first rows of an imported table', async ({ page }) => {
    await page.setViewportSize({ width: 393, height: 659 });
    await openPage(page);
    const rows = Array.from({ length: 30 }, (_, i) => `${i + 1},name${i + 1}`);
    await dropFile(page, 'people.csv', ['id,name', ...rows].join('\n'));
    for (const name of ['Done', 'Run'])
      await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByRole('cell', { name: 'name1', exact: true })).toBeInViewport({
      ratio: 1,
    });
  });

  test('the report of a dropped file offers the other reading', async ({ page }) => {
    await openPage(page);
    await dropFile(page, 'stock.csv', 'Nr;Menge;Lager\n1;1.500;7\n2;12;<b>leer</b>\n3;1;8\n');
    const report = page.getByRole('dialog', { name: 'Import report' });
    await expect(report.getByText('stock.csv: imported 1 table with 3 rows.')).toBeFocused();
    const cause = report.getByRole('row', { name: 'Lager' }).locator('[translate=no]').last();
    await expect(cause).toHaveText('“<b>leer</b>”');
    const amount = report.getByRole('row', { name: 'Menge' });
    await expect(amount).toContainText('BIGINT');
    await expectAccessible(page);

    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(amount).toContainText('DECIMAL');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: 'Show import report' })).toBeFocused();
    const query = 'SELECT SUM(Menge) FROM stock';
    await runSql(page, query);
    await expect(sqlResult(page, query).getByRole('cell')).toHaveText('14.500');
    await expectInvariantsHold(page);

    await page.getByRole('button', { name: 'Show import report' }).click();
    await expect(amount).toContainText('DECIMAL');
  });
});

test('a statement on an imported table can be stepped through, with a kill and Undo', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openWarmedUpRun(page);
  await dropFile(page, 'stock.csv', 'id,name\n1,bolt\n2,nut\n3,nail\n');
  await expect(page.getByText('stock.csv: imported 1 table with 3 rows.').first()).toBeVisible();
  await page.keyboard.press('Escape');
  const update = "UPDATE stock SET name = '<b>pin' WHERE id >= 2";
  await runSql(page, update);
  const [headline, main] = [page.locator('#headline'), page.locator('#main-button')];
  const step = sqlResult(page, update).getByRole('button', { name: 'Step through it' });
  const back = page.getByRole('button', { name: 'Back to the SQL' });
  const killWriter = async (): Promise<void> => {
    await step.click();
    await expect(main).toBeFocused();
    await expect(headline).toHaveText('“<b>pin” is only in the writer’s memory.');
    await page.getByRole('button', { name: /^Kill the writer/ }).press('Enter');
    await expect(headline).toHaveAttribute('data-caption', 'failover.writer-down');
  };

  await killWriter();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(headline).toHaveAttribute('data-caption', 'step.in-memory');
  await back.click();
  await expect(sqlResult(page, update)).toContainText('2 rows');
  await expect(step).toBeFocused();

  await killWriter();
  await back.click();
  await expect(sqlResult(page, update)).toContainText(/connection/i);
  await expect(sqlResult(page, update)).not.toContainText('2 rows');
});

test('Enter during an import does not cancel it', async ({ page }) => {
  await openWarmedUpRun(page);
  const rows = Array.from({ length: 100 }, (_, i) => `${i + 1},${'x'.repeat(1_900)}`);
  // Press the focused control from inside the page, so that the import cannot finish first.
  const pressed = page.waitForFunction(() => {
    const focused = document.querySelector<HTMLElement>('[role=dialog]:has(progress) :focus');
    focused?.click();
    return !!focused;
  });
  await dropFile(page, 'wide.csv', ['id,body', ...rows].join('\n'));
  await pressed;
  const report = page.getByRole('dialog', { name: 'Import report' });
  await expect(report).toContainText('100 rows');
  await page.keyboard.press('Escape');
  await expect(report).toBeHidden();
});

test('canceling an import leaves the run unchanged', async ({ page }) => {
  await openWarmedUpRun(page);
  const before = await readFingerprint(page);
  const rows = Array.from({ length: 600 }, (_, i) => `${i + 1},${'x'.repeat(1_900)}`);
  await dropFile(page, 'wide.csv', ['id,body', ...rows].join('\n'));
  // Click from inside the page, so that the import cannot finish during a round trip.
  await page.waitForFunction(() => {
    const bar = document.querySelector<HTMLProgressElement>('[role=dialog] progress');
    const cancel = bar?.value ? bar.parentElement?.querySelector('button') : null;
    cancel?.click();
    return cancel?.textContent === 'Cancel';
  });
  await expect(page.getByText('The import was canceled.').first()).toBeVisible();
  expect(await readFingerprint(page)).toEqual(before);
});
