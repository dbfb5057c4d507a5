import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openWarmedUpRun, waitForIdleModules } from '../workbench-page.ts';

test.use({ coldCache: true });

/** Returns a list that collects the names of the views whose scripts the page requests. */
function recordRequestedViews(page: Page): readonly string[] {
  const views: string[] = [];
  page.on('request', (request) => {
    const [, view] = /assets\/(\w+)-view-.*\.js$/.exec(request.url()) ?? [];
    if (view) views.push(view);
  });
  return views;
}

test('the workbench loads the code of every view while it is idle', async ({ page }) => {
  const views = recordRequestedViews(page);
  await openWarmedUpRun(page);
  await expect
    .poll(() => views, { timeout: 30_000 })
    .toEqual(['log', 'spacetime', 'metrics', 'compare', 'lab']);
});

test('with Save-Data, the workbench loads only the views that the user opens', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
  const views = recordRequestedViews(page);
  await openWarmedUpRun(page);
  await waitForIdleModules(page);
  await page.keyboard.press('4');
  await expect(page.getByRole('slider', { name: /^Metrics/ })).toBeVisible();
  expect(views).toEqual(['metrics']);
});
