import type { Page } from '@playwright/test';
import { examplesIn, isNodeExample } from '../../src/tests/repository/docs.testkit.ts';
import { expect, test } from '../fixtures.ts';

/** Matches a line of example code that states its result: `expression; // → value`. */
const STATED_RESULT = /^(.*); \/\/ → (.*)$/gm;

/** Runs an example in the page and checks every result that it states. */
async function runExample(page: Page, code: string): Promise<void> {
  const body = code.replace(STATED_RESULT, 'actual.push($1); stated.push($2);');
  const { actual, stated } = await page.evaluate<{ actual: unknown[]; stated: unknown[] }>(
    `(async (actual, stated) => { ${body}\n return { actual, stated }; })([], [])`,
  );
  expect(stated.length, code).toBeGreaterThan(0);
  expect(actual, code).toEqual(stated);
}

test('the console examples return the results that they state', async ({ page }) => {
  await page.goto('/');
  await page.waitForFunction(() => window.redoscope);
  for (const code of examplesIn('docs/console.md', 'js'))
    if (!isNodeExample(code)) await runExample(page, code);
});

test('the embedding examples show a run and control it', async ({ page, baseURL }) => {
  const examples = (language: string) =>
    examplesIn('docs/embedding.md', language).map((code) =>
      code.replaceAll(/https:\/\/example\.org(\/redoscope)?/g, baseURL!),
    );
  const body = `<!doctype html><title>Article</title>${examples('html').join('')}`;
  await page.route('**/article', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/article');
  const captions = ['redo-scope iframe', 'body > iframe'].map((frame) =>
    page.frameLocator(frame).getByRole('heading'),
  );
  await expect(page.locator('iframe')).toHaveCount(examples('html').length);
  for (const caption of captions) await expect(caption).toBeVisible();

  // `lessons.slow.spec.ts` runs the example for slide decks.
  for (const code of examples('js').filter((each) => !each.includes('Reveal')))
    await runExample(page, code);
  for (const caption of captions)
    await expect(caption).toHaveAttribute('data-caption', 'cluster.nodes-down');
});
