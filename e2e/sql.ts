import type { Locator, Page } from '@playwright/test';
import { expect } from './fixtures.ts';
import { advanceUs } from './page-api.ts';
import { openPanel } from './workbench-page.ts';

export const sqlInput = (page: Page): Locator => page.getByRole('textbox', { name: 'SQL' });
const runButton = (page: Page): Locator => page.getByRole('button', { name: 'Run', exact: true });
/** Locates the SQL console's most recent result for a statement. */
export const sqlResult = (page: Page, statement: string): Locator =>
  page.getByRole('log', { name: 'Results' }).getByRole('article', { name: statement }).last();

/** Each poll advances the run a little, so a result that is still far away needs quick polls. */
const POLL_INTERVALS_MS = [100, 250, 500, 1_000, 1_000, 100];

/** Enters and runs a statement, then advances simulated time until its result arrives. */
export async function runSql(page: Page, statement: string): Promise<void> {
  await openPanel(page, 'SQL');
  await sqlInput(page).fill(statement);
  await runButton(page).click();
  await expect(sqlResult(page, statement)).toBeVisible();
  // The statement is submitted only after the parser has loaded, and its result then takes
  // simulated time to arrive.
  await expect
    .poll(
      async () => {
        await advanceUs(page, 5_000);
        return sqlResult(page, statement).textContent();
      },
      { intervals: POLL_INTERVALS_MS },
    )
    .not.toContain('Waiting');
}
