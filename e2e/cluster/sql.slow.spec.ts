import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, openRun } from '../page-api.ts';
import { runSql, sqlInput, sqlResult } from '../sql.ts';
import { openPanel, openWarmedUpRun } from '../workbench-page.ts';

const INSERT = "INSERT INTO orders VALUES (123, 'book')";
const SELECT = 'SELECT * FROM orders WHERE id = 123';

test('the latest result stays visible when the window becomes narrow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  for (const sql of ['SELECT * FROM orders LIMIT 8', INSERT]) await runSql(page, sql);
  await page.setViewportSize({ width: 390, height: 844 });
  await openPanel(page, 'SQL');
  await expect(sqlResult(page, INSERT)).toBeInViewport();
  // On a phone, the statement and one result row are visible together.
  await runSql(page, SELECT);
  await expect(sqlResult(page, SELECT).getByRole('row', { name: '123 book' })).toBeVisible();
  await expect(sqlResult(page, SELECT).getByText(SELECT)).toBeInViewport({ ratio: 1 });
});

test('a doubled Enter does not run the example, but a later one does', async ({ page }) => {
  await openPage(page, '#q=own');
  await sqlInput(page).fill(INSERT);
  // Press from inside the page, so that a busy machine cannot delay the second press.
  await sqlInput(page).evaluate(async (field) => {
    const presses = [0, 1].map(() => new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    for (const press of presses) {
      field.dispatchEvent(press);
      await new Promise((resolve) => setTimeout(resolve));
    }
  });
  const results = page.getByRole('log', { name: 'Results' }).getByRole('article');
  await expect(sqlResult(page, INSERT)).toContainText('1 row');
  await expect(results).toHaveCount(1);
  await expect(async () => {
    await sqlInput(page).press('Enter');
    await expect(results.last()).toContainText('id = 1010', { timeout: 2_000 });
  }).toPass();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test.beforeEach(({ page }) => openWarmedUpRun(page, { id: 'one-group' }));

  test('the SHOW VARIABLES table fits without being cut off', async ({ page }) => {
    const show = "SHOW VARIABLES LIKE 'innodb%'";
    await runSql(page, show);
    const table = sqlResult(page, show).getByRole('table');
    const [tableBox, resultBox] = [
      await table.boundingBox(),
      await sqlResult(page, show).boundingBox(),
    ];
    expect(tableBox!.width).toBeLessThanOrEqual(resultBox!.width);
  });
});

test.describe('on a small phone', () => {
  test.use({ hasTouch: true, isMobile: true });
  for (const viewport of [
    { width: 393, height: 659 },
    { width: 734, height: 343 },
  ])
    test(`a row, its cost and the field are in view at ${viewport.width} px`, async ({ page }) => {
      await page.setViewportSize(viewport);
      await page.goto('/#q=own');
      const run = page.getByRole('button', { name: 'Run', exact: true });
      await run.click();
      const [row, cost] = [
        page.getByRole('row', { name: /^1010/ }),
        page.getByText('Simulated cost'),
      ];
      for (const part of [row, cost, run, page.getByRole('textbox', { name: 'SQL' })])
        await expect(part).toBeInViewport({ ratio: 0.99 });
    });

  test('a long preview keeps its buttons in view, and opens no keyboard', async ({ page }) => {
    await page.setViewportSize({ width: 393, height: 659 });
    await page.goto('/#q=own');
    await sqlInput(page).fill(`mysql> ${INSERT};\nQuery OK\n${'A line of prose.\n'.repeat(60)}`);
    await page.getByRole('button', { name: 'Run', exact: true }).tap();
    const run = page.getByRole('dialog').getByRole('button', { name: 'Run' });
    await expect(run).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('textbox', { name: 'Script' })).not.toBeFocused();
    // A second tap on the same spot would count as a double tap.
    await page.getByRole('dialog').getByRole('heading').tap();
    await run.tap();
    await expect(sqlResult(page, INSERT)).toContainText('1 row');
  });
});

for (const hash of ['#q=own', '#q=own&embed=1'])
  test(`a change beside prose opens a preview before anything runs, at ${hash}`, async ({
    page,
  }) => {
    const text = `\`\`\`sql\nBEGIN; ${INSERT};\n\`\`\`\nTo undo it: ROLLBACK;`;
    const script = page.getByRole('dialog').getByRole('textbox', { name: 'Script' });
    await page.goto(`/${hash}`);
    await sqlInput(page).fill(text);
    await page.keyboard.press('Enter');
    await expect(script).toHaveValue(`BEGIN; ${INSERT};\n-- To undo it: ROLLBACK;\n-- ROLLBACK;`);
    await expect(script).toBeFocused();
    await expect(script).toHaveAccessibleDescription(/2 statements will run: BEGIN, INSERT\./);
    await expectAccessible(page);
    for (const key of ['Enter', 'Escape']) await page.keyboard.press(key);
    await expect(sqlInput(page)).toBeFocused();
    await expect(sqlInput(page)).toHaveValue(text);
    await expect(sqlResult(page, INSERT)).toBeHidden();

    await page.keyboard.press('Enter');
    await expect(script).toBeFocused();
    for (const key of ['Control+End', 'Home', 'Delete', 'Delete', 'Control+Enter'])
      await page.keyboard.press(key);
    await expect(sqlResult(page, INSERT)).toContainText(/rolled back/i);
    await expect(sqlInput(page)).toBeFocused();
  });

test.describe('the Markdown reader', () => {
  const READER = '**/assets/markdown-reader-*.js';
  const TUTORIAL = `\`\`\`bash\nnpm install\n\`\`\`\n\`\`\`sql\n${INSERT};\n\`\`\``;

  test('holds a tutorial in the field until it has loaded', async ({ page }) => {
    let release = (): void => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route(READER, (route) => released.then(() => route.continue()));
    await page.goto('/#q=own');
    await sqlInput(page).fill(TUTORIAL);
    await page.keyboard.press('Enter');
    await expect(sqlInput(page)).not.toBeEditable();
    release();
    await page.getByRole('dialog').getByRole('button', { name: 'Run' }).click();
    await expect(sqlResult(page, INSERT)).toContainText('1 row');
    await expect(sqlResult(page, INSERT)).toContainText('-- npm install');
  });

  test('loses no text if it cannot be loaded', async ({ page, pageErrors }) => {
    await page.route(READER, (route) => route.abort());
    await page.goto('/#q=own');
    await sqlInput(page).fill(TUTORIAL);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('region', { name: 'Notices' })).toContainText('not be loaded');
    await expect(sqlInput(page)).toHaveValue(TUTORIAL);
    await sqlInput(page).fill(SELECT);
    await page.keyboard.press('Enter');
    await expect(sqlResult(page, SELECT)).toBeVisible();
    expect(pageErrors.splice(0).filter((each) => !each.includes('ERR_FAILED'))).toEqual([]);
  });
});
