import type { Page } from '@playwright/test';
import { courseLink, openLesson } from '../course-page.ts';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled, seek } from '../page-api.ts';
import { openWarmedUpRun } from '../workbench-page.ts';

test.use(REDUCED_MOTION);

const panel = (page: Page) => page.getByRole('complementary', { name: 'Story' });
const panelRegion = (page: Page, name: string) =>
  panel(page).getByRole('region', { name, exact: true });

test('a puzzle can be solved, stays solved, and its solution can be shared', async ({
  page,
  openInNewContext,
}) => {
  await openWarmedUpRun(page);
  await openLesson(page, /Catch up without a writer/);
  const puzzle = panelRegion(page, 'Catch up without a writer');
  await expect(puzzle.getByRole('heading', { level: 2 })).toBeFocused();
  await expect(puzzle.getByText('The writer must stay down.')).toBeVisible();
  await puzzle.getByRole('button', { name: 'Check' }).press('Enter');
  await expect(puzzle.getByRole('status')).toContainText('Not solved');
  await expect(puzzle.getByRole('button', { name: /solution/ })).toHaveCount(0);
  await expectAccessibleInBothThemes(page);
  await page.evaluate(async () => {
    for (const target of ['C2', 'C1']) await window.redoscope!.intervene({ op: 'restore', target });
  });
  await puzzle.getByRole('button', { name: 'Check' }).press('Enter');
  await expect(puzzle.getByRole('status')).toContainText('Solved at');
  await expect(puzzle.getByRole('button', { name: 'Copy link to my solution' })).toBeVisible();

  const otherPage = await openInNewContext(
    await evaluateWhenSettled(page, () => window.redoscope!.url()),
  );
  const shared = panelRegion(otherPage, 'Catch up without a writer');
  await expect(shared.getByRole('status')).toContainText('Solved at');

  await page.goto('/#ch=s15');
  await expect(courseLink(page, /Catch up .*finished$/)).toBeVisible();
});

test('a puzzle gives hints one at a time and reports a broken rule automatically', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openLesson(page, /Stop all commits/);
  const puzzle = panelRegion(page, 'Stop all commits');
  for (const left of [3, 2, 1]) {
    await puzzle.getByRole('button', { name: `Show a hint (${left} left)` }).press('Enter');
  }
  await expect(puzzle.getByText(/^Kill A1, B1, and C1/)).toBeVisible();
  await expect(puzzle.getByRole('button', { name: 'No more hints' })).toBeVisible();
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'W' }));
  await seek(page, 60_000);
  const status = puzzle.getByRole('status');
  await expect(status).toContainText(': You may only kill individual storage nodes');
  await puzzle.getByRole('button', { name: 'Start over' }).press('Enter');
  await expect(status).toContainText('Make your changes');
  await puzzle.getByRole('button', { name: 'Question 1: How many nodes can fail?' }).click();
  await expect(page.getByRole('button', { name: 'All tools' })).toBeVisible();
});

test('Check is in view on a phone, below a long goal', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/#ch=s15.late-replica');
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeInViewport({
    ratio: 1,
  });
});
