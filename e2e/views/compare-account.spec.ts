import { createHomeRun } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { expect, test } from '../fixtures.ts';
import {
  advanceMs,
  captionRegion,
  expandSection,
  openWarmedUpRun,
  waitForViewReady,
} from '../workbench-page.ts';

test('only Compare adds MySQL to the strip and the list, and “Without it” compares both', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('5');
  await waitForViewReady(page);
  await expandSection(page, 'Faults');
  await page.getByRole('button', { name: 'Kill AZ B' }).click();
  await advanceMs(page, 100);
  const row = page.locator('[aria-valuetext*="MySQL’s writes"]');
  const list = page.getByRole('region', { name: 'What happened' });
  await expect(row).toHaveAttribute('aria-valuetext', /MySQL’s writes: stopped for \d+\sms so far/);
  await expect(list).toContainText(/MySQL: stopped for \d+\sms so far/);
  await list.getByRole('button', { name: /^Without it/ }).click();
  await expect(page.getByText(/On MySQL, writes do not stop\./).first()).toBeVisible();
  for (const name of ['Aurora without 1', 'Aurora with 1', 'MySQL without 1', 'MySQL with 1'])
    await expect(page.getByText(name, { exact: true })).toBeVisible();
  await list.getByRole('button', { name: /^Include it/ }).press('Enter');
  await expect(page.getByText('MySQL with 1')).toHaveCount(0);
  await expect(row).toHaveAttribute('aria-valuetext', /MySQL’s writes: stopped/);
  await page.keyboard.press('1');
  await expect(row).toHaveCount(0);
  await expect(list).not.toContainText('MySQL');
});

test('the Lab gives MySQL no verdict for a node that matches none of its disks', async ({
  page,
}) => {
  const interventions = [
    { at: { timeUs: 1_000, n: 0 }, act: { op: 'crash', target: 'B3' } } as const,
  ];
  const run = { ...createHomeRun(), interventions };
  const ui = { view: 'lab', lab: 'rules?of=4/6,mysql&fails=by-hand' };
  await page.goto(`./${encodeLink({ run, at: null, play: false, title: '', ui })}`);
  await expect(captionRegion(page)).toContainText('MySQL gets no verdict');
  await expect(captionRegion(page)).not.toContainText('Mirrored MySQL');
});
