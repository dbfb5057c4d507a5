import { expect, test } from '../fixtures.ts';
import { openPage, openRun, seek } from '../page-api.ts';
import {
  advanceMs,
  expectEventsListed,
  openWarmedUpRun,
  readTableColumn,
  waitForViewReady,
} from '../workbench-page.ts';

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;

test('a segment that is ten times slower acknowledges last and does not change the median commit latency', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.keyboard.press('Escape');
  const source = { id: 'one-group', config: { workload: { perSecond: 100 } } };
  const measureMedianLatency = async (slow: boolean): Promise<number> => {
    await openRun(page, source);
    if (slow)
      await page.evaluate(() =>
        window.redoscope!.intervene({ op: 'slow', target: 'C1', on: true }),
      );
    await seek(page, 1_500_000);
    await page.getByRole('tab', { name: 'Metrics', exact: true }).click();
    await waitForViewReady(page);
    if ((await page.getByRole('main').getByRole('table').count()) === 0)
      await page.keyboard.press('Shift+T');
    await expect(page.getByRole('main').getByRole('table')).toBeVisible();
    return median((await readTableColumn(page, 'Latency')).map(Number));
  };
  const before = await measureMedianLatency(false);
  const after = await measureMedianLatency(true);
  expect(Math.abs(after - before) / before).toBeLessThan(0.15);
  const sixth = (await readTableColumn(page, 'Ack 6')).filter((cell) => cell !== '–');
  expect(sixth.length).toBeGreaterThan(20);
  // C1 hosts the segment in slot e.
  expect(sixth.filter((cell) => cell.endsWith('e')).length / sixth.length).toBeGreaterThan(0.9);
});

test('a cache miss reads the page from storage, which reconstructs it from redo records', async ({
  page,
}) => {
  await openWarmedUpRun(page, { id: 'tiny-cache', config: { workload: { perSecond: 100 } } });
  await page.keyboard.press('r');
  await advanceMs(page, 200);
  const reads = await page.evaluate(() => window.redoscope!.events({ type: 'READ_PAGE' }));
  expect(reads.length).toBeGreaterThan(0);
  await expectEventsListed(page, 'reconstructs', [
    /reconstructs page \d+ from its version at LSN \d+ and \d+ redo record/,
  ]);
});
