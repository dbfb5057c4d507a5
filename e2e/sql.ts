import type { Locator, Page } from '@playwright/test';
import { expect } from './fixtures.ts';
import { advanceUs } from './page-api.ts';
import { openPanel } from './workbench-page.ts';

export const sqlInput = (page: Page): Locator => page.getByRole('textbox', { name: 'SQL' });
export const runButton = (page: Page): Locator =>
  page.getByRole('button', { name: 'Run', exact: true });
/** What the console has to say of a statement. */
export const sqlResult = (page: Page, statement: string): Locator =>
  page.getByRole('log', { name: 'Results' }).getByRole('article', { name: statement }).last();

/** Types a statement, runs it, and gives the cluster time to answer. */
export async function runSql(page: Page, statement: string): Promise<void> {
  await openPanel(page, 'SQL');
  await sqlInput(page).fill(statement);
  await runButton(page).click();
  await expect(sqlResult(page, statement)).toBeVisible();
  // The statement enters the run once the parser is here; then the answer takes simulated time.
  await expect
    .poll(async () => {
      await advanceUs(page, 5_000);
      return sqlResult(page, statement).textContent();
    })
    .not.toContain('waiting');
}
