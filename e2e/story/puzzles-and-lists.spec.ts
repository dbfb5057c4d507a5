import type { Page } from '@playwright/test';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled, seek } from '../page-api.ts';
import { openPanel, openWarmedUpRun } from '../workbench-page.ts';

test.use(REDUCED_MOTION);

const panel = (page: Page) => page.getByRole('complementary', { name: 'Story' });
const panelRegion = (page: Page, name: string) =>
  panel(page).getByRole('region', { name, exact: true });

async function openList(page: Page, button: RegExp): Promise<void> {
  await openPanel(page, 'Story');
  await panel(page).getByRole('button', { name: button }).press('Enter');
}

async function openPuzzle(page: Page, title: RegExp): Promise<void> {
  await openList(page, /^Puzzles/);
  await panelRegion(page, 'Puzzles').getByRole('button', { name: title }).press('Enter');
}

test('a puzzle can be solved, stays solved, and its solution can be shared', async ({
  page,
  openInNewContext,
}) => {
  await openWarmedUpRun(page);
  await openPuzzle(page, /Catch up without a writer/);
  const puzzle = panelRegion(page, 'Catch up without a writer');
  await expect(puzzle.getByRole('heading', { level: 2 })).toBeFocused();
  await expect(puzzle.getByText('The writer must stay down.')).toBeVisible();
  await expect(puzzle.getByRole('status')).toContainText('Not solved yet');
  await expect(puzzle.getByRole('button', { name: /solution/ })).toHaveCount(0);
  await expectAccessibleInBothThemes(page);
  await page.evaluate(async () => {
    for (const target of ['C2', 'C1']) await window.redoscope!.intervene({ op: 'restore', target });
  });
  await seek(page, 1_500_000);
  await puzzle.getByRole('button', { name: 'Check' }).press('Enter');
  await expect(puzzle.getByRole('status')).toContainText('Solved at');
  await expect(puzzle.getByRole('button', { name: 'Copy link to my solution' })).toBeVisible();

  const otherPage = await openInNewContext(
    await evaluateWhenSettled(page, () => window.redoscope!.url()),
  );
  const shared = panelRegion(otherPage, 'Catch up without a writer');
  await expect(shared.getByRole('status')).toContainText('Solved at');

  await puzzle.getByRole('button', { name: 'All puzzles' }).press('Enter');
  await expect(
    panelRegion(page, 'Puzzles').getByRole('button', { name: /Catch up .*solved$/ }),
  ).toBeVisible();
  await panelRegion(page, 'Puzzles').getByRole('button', { name: 'Questions' }).press('Enter');
  await panel(page).getByRole('button', { name: 'Chapters' }).press('Enter');
  await expect(panel(page).getByRole('button', { name: /Puzzles.*1 of 6 solved/ })).toBeVisible();
});

test('a puzzle gives hints one at a time and reports a broken rule automatically', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openPuzzle(page, /Stop all commits/);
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
  await expect(status).toContainText('Not solved yet');
});

test('the Story panel links to the papers guide and the glossary, and the glossary links back to a step', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openPanel(page, 'Story');
  const guide = panel(page).getByRole('link', { name: 'Guide to the papers' });
  await expect(guide).toHaveAttribute('href', 'papers.html');
  await panel(page).getByRole('link', { name: 'Glossary' }).press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Glossary');
  expect(await page.getByRole('term').count()).toBeGreaterThan(50);
  await page.getByRole('link', { name: 'Show me: Backlink' }).press('Enter');
  const step = panel(page).getByRole('article', { name: /^Inside a storage node: .*Gossip/ });
  await expect(step).toBeVisible();
  await step.getByRole('button', { name: 'All chapters' }).press('Enter');
  await expect(panel(page).getByRole('heading', { name: /^The story$/i })).toBeFocused();
});

test('the misconceptions page lists all of them and links to the steps that correct them', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openList(page, /^Misconceptions/);
  const misconceptions = panelRegion(page, 'Common misconceptions');
  await expect(misconceptions.getByRole('article')).toHaveCount(22);
  await expectAccessibleInBothThemes(page);
  await misconceptions
    .getByRole('button', { name: /^Show me, in chapter 1: .*three nodes/ })
    .press('Enter');
  await expect(panel(page).getByText(/^Chapter 1 of 19 · step 3/)).toBeVisible();
});
