import { expect, expectAccessible, test } from '../fixtures.ts';
import {
  evaluateWhenSettled,
  openPage,
  openRun,
  pressKeys,
  readFingerprint,
  readState,
  readStateWhilePlaying,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { runButton, runSql, sqlInput, sqlResult } from '../sql.ts';
import { openPanel } from '../workbench-page.ts';

const INSERT = "INSERT INTO orders VALUES (123, 'book')";
const SELECT = 'SELECT * FROM orders WHERE id = 123';

test('an inserted row can be read from the writer and later from a lagging replica', async ({
  page,
}) => {
  test.slow();
  await openPage(page);
  await openPanel(page, 'SQL');
  await page.evaluate(() => window.redoscope!.play(5_000));
  await sqlInput(page).fill(INSERT);
  await runButton(page).click();
  await expect(sqlResult(page, INSERT)).toContainText('1 row inserted.');
  await expect(sqlInput(page)).toHaveValue('');

  await sqlInput(page).fill(SELECT);
  await sqlInput(page).press('Control+Enter');
  const row = sqlResult(page, SELECT).getByRole('row', { name: '123 book' });
  await expect(row).toBeVisible();
  await expect(sqlResult(page, SELECT)).toContainText('from the writer’s buffer cache');
  await expect(sqlResult(page, SELECT)).toContainText('1 row');

  await page.getByRole('combobox', { name: 'Send to', exact: true }).selectOption('R1');
  await sqlInput(page).fill(SELECT);
  await sqlInput(page).press('Enter');
  await expect(sqlResult(page, SELECT)).toContainText('from R1’s buffer cache');
  await expect(row).toBeVisible();
  const { instances } = await readStateWhilePlaying(page);
  expect(instances.find(({ id }) => id === 'R1')!.lagUs).toBeGreaterThan(0);
});

test('a missing trailing value takes its default', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await runSql(page, 'INSERT INTO orders VALUES (123)');
  await expect(sqlResult(page, 'INSERT INTO orders VALUES (123)')).toContainText('1 row inserted.');
  await runSql(page, SELECT);
  await expect(sqlResult(page, SELECT).getByRole('row', { name: '123 NULL' })).toBeVisible();
});

test('the latest result stays visible when the window becomes narrow', async ({ page }) => {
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

test('a statement is saved in the link, which reproduces its effect in another browser', async ({
  page,
  openInNewContext,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await runSql(page, INSERT);
  const { link, hash } = await evaluateWhenSettled(page, () => {
    const { url, hash } = window.redoscope!;
    return { link: url(), hash: hash() };
  });
  const other = await openInNewContext(link, { reducedMotion: 'reduce' });
  expect(await evaluateWhenSettled(other, () => window.redoscope!.hash())).toBe(hash);
  await runSql(other, SELECT);
  await expect(sqlResult(other, SELECT).getByRole('row', { name: '123 book' })).toBeVisible();
});

test('a statement entered while paused stays pending and can be undone', async ({ page }) => {
  await openPage(page);
  await openRun(page, 'quiet');
  await openPanel(page, 'SQL');
  // Set a playback speed so slow that the statement stays pending for the whole test.
  await page.evaluate(async () => {
    await window.redoscope!.play(100);
    await window.redoscope!.pause();
  });
  await sqlInput(page).fill(INSERT);
  await runButton(page).click();
  await expect(sqlResult(page, INSERT)).toContainText('waiting for a response');
  // The statement is added to the run only after the SQL parser has loaded.
  const countInterventions = () =>
    page.evaluate(() => window.redoscope!.run().interventions.length);
  await expect.poll(countInterventions).toBe(1);
  await page.keyboard.press('Control+z');
  await expect(sqlResult(page, INSERT)).toContainText('This statement was undone');
  const after = await readFingerprint(page);
  await openRun(page, 'quiet');
  await seek(page, after.position);
  expect(await readFingerprint(page)).toEqual(after);
});

const INVALID_SQL: readonly (readonly [label: string, sql: string, message: RegExp])[] = [
  ['broken SQL', 'INSERT INTO orders VALUES (1,, 2', /Syntax error near .* at line 1, column \d+/],
  ['a truncated statement', 'SELECT * FROM', /ends unexpectedly|Syntax error/],
  ['text that is not SQL', 'please add a book', /is not a known statement: use /],
  [
    'an unsupported statement',
    'GRANT ALL ON orders TO me',
    /GRANT is not supported in Redoscope: /,
  ],
  ['only a comment', '-- nothing', /No SQL statement found/],
  ['an oversized statement', `SELECT '${'x'.repeat(4_000)}'`, /the limit is 4,000\)\. Split it/],
];

test('SQL that cannot be parsed shows an error and stays in the input for editing', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await openPanel(page, 'SQL');
  for (const [label, sql, message] of INVALID_SQL) {
    await test.step(label, async () => {
      await sqlInput(page).fill(sql);
      await runButton(page).click();
      const last = page.getByRole('log', { name: 'Results' }).getByRole('article').last();
      await expect(last).toContainText(message);
      await expect(sqlInput(page)).toHaveValue(sql);
    });
  }
  await runSql(page, INSERT);
  await expect(sqlResult(page, INSERT)).toContainText('1 row inserted.');
});

test('a statement that fails shows an error, and the up arrow recalls it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  const missing = 'SELECT * FROM parcels';
  await runSql(page, missing);
  await expect(sqlResult(page, missing)).toContainText(/Table parcels does not exist .* orders/);
  await runSql(page, INSERT);
  await runSql(page, INSERT);
  await expect(sqlResult(page, INSERT)).toContainText(/already has a row with id 123/);
  await sqlInput(page).press('ArrowUp');
  await expect(sqlInput(page)).toHaveValue(INSERT);
  // The session remains usable after the errors.
  await runSql(page, SELECT);
  await expect(sqlResult(page, SELECT)).toContainText('1 row');
});

test('a write to one protection group sends one redo batch to each of its six segments and none to others', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await page.getByRole('button', { name: /^Writer,/ }).click({ position: { x: 20, y: 6 } });
  // Use the API, because the keyboard shortcut would also play the run until the write commits.
  await page.evaluate(() => window.redoscope!.intervene({ op: 'write', count: 1 }));
  await page.getByRole('tab', { name: 'Network' }).click();
  await waitUntilSettled(page);
  const redo = page
    .getByRole('tabpanel', { name: 'Network' })
    .getByRole('row', { name: /^redo (?!stream)/ });
  for (let step = 0; step < 30 && (await redo.count()) === 0; step++) {
    await pressKeys(page, '.');
  }
  await expect(redo).toHaveCount(6);

  const { flights, groups, hosts } = await readState(page);
  const batches = flights.filter(({ kind }) => kind === 'redo');
  const [group] = new Set(batches.map((batch) => batch.group));
  const segmentHosts = groups.find(({ id }) => id === group)!.segments.map(({ host }) => host);
  expect(batches.map(({ toHost }) => toHost).toSorted()).toEqual(segmentHosts.toSorted());
  expect(hosts.length).toBeGreaterThan(6);
  for (const host of segmentHosts)
    await expect(redo.filter({ hasText: `→ ${host}` })).toHaveCount(1);

  // Skip to the commit and check that no other protection group received the write.
  await page.keyboard.press('}');
  const { counters } = await readState(page);
  expect(counters.commits).toBe(1);
  const written = await page.evaluate(() => window.redoscope!.events({ type: 'WRITE' }));
  expect(written.map(({ to }) => to).filter((to) => !to.startsWith(`${group}/`))).toEqual([]);
});

test('a result row links to its page, its segments and the transaction that wrote it', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await runSql(page, INSERT);
  await runSql(page, SELECT);
  const locationButton = sqlResult(page, SELECT).getByRole('button', {
    name: /^The row is on page \d+, in protection group \d/,
  });
  const rowLocation = sqlResult(page, SELECT).getByRole('list', { name: 'Row location' });
  const countInterventions = () =>
    page.evaluate(() => window.redoscope!.run().interventions.length);
  expect(await countInterventions()).toBe(2);
  await locationButton.click();
  const leaf = rowLocation.getByRole('button', { name: /^Page \d+$/ }).last();
  const pageNo = Number((await leaf.textContent())!.replace('Page ', ''));
  const { groups } = await readState(page);
  const group = groups.find(
    ({ firstPage, lastPage }) => firstPage <= pageNo && pageNo <= lastPage,
  )!;
  for (const { host } of group.segments)
    await expect(rowLocation.getByRole('button', { name: host, exact: true })).toBeVisible();
  // Showing a row's location must not send another statement to the cluster.
  expect(await countInterventions()).toBe(2);

  await leaf.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: `Page ${pageNo}` })).toBeVisible();
  // The result is still expanded after switching panels and back.
  await openPanel(page, 'SQL');
  await rowLocation.getByRole('button', { name: /^transaction \d+$/ }).click();
  const timeline = inspector.getByRole('list', { name: /^Timeline of transaction/ });
  await expect(timeline).toContainText(INSERT);
  await expect(timeline.getByRole('listitem').filter({ hasText: /^[ABC]\d/ })).toHaveCount(6);
  await expect(timeline.getByRole('img', { name: 'completes the write quorum' })).toHaveCount(1);
  await expectAccessible(page);

  await timeline.getByRole('button', { name: `page ${pageNo}` }).click();
  await expect(inspector.getByRole('heading', { name: `Page ${pageNo}` })).toBeVisible();
});
