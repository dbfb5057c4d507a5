/**
 * Runs axe on the workbench's less common states. It needs real styles, whereas the behavior of
 * these states is tested in `src/web/workbench/integration`.
 */
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { scheduleForSeed } from '../../src/verify/fuzz/batch.ts';
import { expect, expectAccessible, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, openRun, pressKeys, seek } from '../page-api.ts';
import { runSql, sqlInput, sqlResult } from '../sql.ts';
import {
  captionRegion,
  chooseMenuItem,
  expandVolumeDetails,
  openPanel,
  selectBySearch,
} from '../workbench-page.ts';

test.use(REDUCED_MOTION);

test('a definition, a followed write, disabled actions and a menu are accessible', async ({
  page,
}) => {
  await openPage(page);
  const inspector = await expandVolumeDetails(page);
  await inspector.getByRole('button', { name: /^Volume complete LSN/ }).hover();
  await expect(page.getByRole('tooltip')).toBeVisible();
  await expectAccessible(page);

  await pressKeys(page, 'Escape', 'w', '}');
  await selectBySearch(page, 'Follow one write');
  await selectBySearch(page, 'Control plane');
  const actions = inspector.getByRole('group', { name: 'Actions' });
  await actions.getByRole('button', { name: 'Kill' }).click();
  await expect(actions.getByRole('button', { name: 'Fail over' })).toBeDisabled();
  await expect(page.getByRole('region', { name: /^Following transaction/ })).toBeVisible();
  await expectAccessible(page);

  await chooseMenuItem(page, /^Storage node B2/, /^Inspect$/);
  await inspector.getByRole('button', { name: /^More/ }).click();
  await expect(page.getByRole('menuitem', { name: /^Replace B2/ })).toBeVisible();
  await expectAccessible(page);
});

test('a statechart is accessible, keeps its place and can be zoomed', async ({ page }) => {
  await openPage(page);
  await chooseMenuItem(page, /^Writer/, /^Show statechart/);
  await expect(page.getByRole('tree', { name: 'Statechart of Writer' })).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Full statechart' }).click();
  const dialog = page.getByRole('dialog');
  const chart = dialog.getByRole('tree');
  await chart.getByRole('treeitem', { name: /^recovering:/ }).focus();
  await expectAccessible(page);
  // A state's description must not move the chart.
  const { x } = (await chart.boundingBox())!;
  await chart.getByRole('treeitem', { name: /^open/ }).first().focus();
  expect((await chart.boundingBox())!.x).toBe(x);
  await dialog.getByRole('button', { name: 'Zoom in' }).click();
  await expect(dialog.getByText('125%')).toBeVisible();
  await dialog.getByRole('button', { name: 'Zoom to fit' }).click();
  await expect(dialog.getByText('125%')).toBeHidden();
});

test('SQL results, and the transaction and the page that they link to, are accessible', async ({
  page,
}) => {
  const runExample = async (name: string): Promise<void> => {
    await selectBySearch(page, name);
    await expect(sqlInput(page)).not.toHaveValue('');
    await runSql(page, await sqlInput(page).inputValue());
  };
  await openPage(page);
  await openRun(page, 'quiet');
  await runSql(page, "INSERT INTO orders VALUES (9999, 'book')");
  await runSql(page, 'SELECT * FROM orders WHERE id = 9999');
  await sqlResult(page, 'SELECT').getByRole('button', { name: 'Details' }).click();
  await sqlResult(page, 'SELECT')
    .getByRole('button', { name: /^transaction \d+$/ })
    .click();
  await expect(page.getByRole('list', { name: /^Timeline of transaction/ })).toBeVisible();
  await expectAccessible(page);

  await runExample('Add a column to a table');
  await runSql(page, 'EXPLAIN SELECT * FROM orders WHERE id < 1100');
  await sqlResult(page, 'EXPLAIN').getByRole('row').last().getByRole('button').click();
  await expect(page.getByText('stored without quantity')).toBeVisible();
  await expectAccessible(page);

  await openRun(page, 'one-group');
  await runExample('write forwarding');
  await expect(page.getByRole('button', { name: 'Try session' })).toBeVisible();
  await expectAccessible(page);
});

test('an empty event list, blocked writes, a violation and a stalled run are accessible', async ({
  page,
}) => {
  await openPage(page);
  await openRun(page, { id: 'first-write', config: { workload: { on: false } } });
  await openPanel(page, 'Events');
  await expect(page.getByText('No events yet.')).toBeVisible();
  await expectAccessible(page);

  await openRun(page, 'one-group');
  await runSql(page, 'ALTER SYSTEM SIMULATE 100 PERCENT DISK FAILURE FOR INTERVAL 1 SECOND');
  await expect(captionRegion(page)).toContainText('writes stop');
  await expectAccessible(page);

  await openRun(page, { id: 'busy', config: { mutations: ['three-writes'] } });
  await seek(page, 20_000);
  await expect(page.getByRole('alert', { name: 'Invariant violations' })).toBeVisible();
  await expectAccessible(page);

  const task = { faults: 'reading', mutations: ['2017-eviction-as-printed'], engine: 6 } as const;
  const { config, seed, interventions } = scheduleForSeed(task, 207);
  const run = { scenario: { ...DEFAULT_RUN.scenario, config }, seed, interventions };
  await openPage(
    page,
    encodeLink({ run, at: { timeUs: 50_000, n: 0 }, play: false, title: '', ui: {} }),
  );
  await expect(
    page.getByRole('alert').filter({ hasText: 'stopped making progress' }),
  ).toBeVisible();
  await expectAccessible(page);
});

test('blocked writes and an internal error are accessible', async ({ page }) => {
  await openPage(page);
  await openRun(page, 'one-group');
  await selectBySearch(page, 'Inject a fault with a query');
  await expect(sqlInput(page)).toHaveValue(/^ALTER SYSTEM SIMULATE/);
  await runSql(page, await sqlInput(page).inputValue());
  await expect(captionRegion(page)).toContainText('SQL injected a disk failure');
  await expectAccessible(page);

  await openRun(page, 'one-group');
  await page.evaluate(async () => {
    for (const target of ['A1', 'B1', 'C1'])
      await window.redoscope!.intervene({ op: 'crash', target });
    await window.redoscope!.seek(300_000);
  });
  await expect(captionRegion(page)).toContainText('writes stop');
  await expectAccessible(page);

  await openRun(page, 'one-group');
  // The engine calls `Math.imul` for each message's random delay.
  await page.evaluate(async () => {
    const { imul } = Math;
    Math.imul = () => {
      throw new Error('VDL above VCL');
    };
    await window.redoscope!.step('commit', 1);
    Math.imul = imul;
  });
  await expect(page.getByRole('alert').filter({ hasText: 'internal error' })).toBeVisible();
  await expectAccessible(page);
});
