import type { Page } from '@playwright/test';
import { serializeScenarioFile } from '../../src/scenario/files/file.ts';
import { createHomeRun } from '../../src/scenario/home-run.ts';
import { DEFAULT_LINK, encodeLink } from '../../src/scenario/links/link.ts';
import { expect, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

test.use(REDUCED_MOTION);

const STOPPED = 'Opening the run was stopped.';

const home = createHomeRun();
const groups = 2_000;
const config = { ...home.scenario.config, groups, maxGroups: groups };
const run = { ...home, scenario: { ...home.scenario, config } };
const link = encodeLink({ ...DEFAULT_LINK, run });

declare global {
  interface Window {
    isHeld?: boolean;
  }
}

/** Runs in the page. While `isHeld` is set, no time slice follows the first. */
function holdSlices(): void {
  const { postMessage } = MessagePort.prototype;
  const { setTimeout } = window;
  const retry = (run: () => void) => setTimeout(() => (window.isHeld ? retry(run) : run()), 20);
  Object.assign(MessagePort.prototype, {
    postMessage(this: MessagePort, ...args: Parameters<typeof postMessage>) {
      if (window.isHeld) retry(() => postMessage.apply(this, args));
      else postMessage.apply(this, args);
    },
  });
  Object.assign(window, {
    isHeld: true,
    setTimeout: (run: () => void, ms?: number) =>
      window.isHeld && ms === undefined ? retry(run) : setTimeout(run, ms),
  });
}

const release = (page: Page) => page.evaluate('window.isHeld = false');
const progressLine = (page: Page) => page.getByRole('region', { name: 'Opening progress' });

async function stop(page: Page): Promise<void> {
  await progressLine(page).getByRole('button', { name: 'Stop' }).click();
  await release(page);
  await expect(progressLine(page)).toHaveCount(0);
}

const countGroups = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    await window.redoscope!.ready;
    return (window.redoscope!.state() as { groups: unknown[] }).groups.length;
  });

test('a link to a very large volume shows its progress, and then opens it whole', async ({
  page,
}) => {
  await page.addInitScript(holdSlices);
  await page.goto(`/${link}&simple=1`);
  await expect(progressLine(page)).toContainText('Creating 2,000 protection groups');
  await release(page);
  expect(await countGroups(page)).toBe(groups);
  await expect(progressLine(page)).toHaveCount(0);
});

test('Stop keeps the link, which opens after a reload', async ({ page }) => {
  await page.addInitScript(holdSlices);
  await page.goto(`/${link}&simple=1`);
  await stop(page);
  await expect(page.getByRole('alert').getByText(STOPPED)).toBeVisible();
  await page.reload();
  await release(page);
  expect(await countGroups(page)).toBe(groups);
});

test('after Stop, Back returns to the earlier run and Forward to the link', async ({ page }) => {
  await openPage(page, '#q=your-write');
  await page.getByRole('button', { name: 'Kill A1', exact: true }).click();
  await page.evaluate(holdSlices);
  await page.evaluate((hash) => Object.assign(location, { hash }).hash, `${link}&simple=1`);
  await stop(page);
  await expect(page.getByRole('alert').getByText(STOPPED)).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Restart A1', exact: true })).toBeVisible();
  await page.goForward();
  await expect.poll(() => countGroups(page)).toBe(groups);
});

test('Stop rejects the console’s call, which can be repeated', async ({ page }) => {
  const open = () =>
    page.evaluate(
      (file) => window.redoscope!.open(file).catch((error: Error) => error.message),
      serializeScenarioFile(run),
    );
  await openPage(page, '');
  await page.evaluate(holdSlices);
  const [problem] = await Promise.all([open(), stop(page)]);
  expect([problem, await countGroups(page)]).toEqual([STOPPED, 1]);
  expect([await open(), await countGroups(page)]).toEqual([undefined, groups]);
});

test('an embed says that it was stopped, and opens after a reload', async ({ page }) => {
  await page.addInitScript(holdSlices);
  await page.goto(`/${link}&embed=1`);
  await stop(page);
  await expect(page.getByText(STOPPED)).toBeVisible();
  await page.reload();
  await release(page);
  await expect(page.getByRole('button', { name: 'Kill A1', exact: true })).toBeAttached();
});
