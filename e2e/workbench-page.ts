import type { Locator, Page } from '@playwright/test';
import { expect, expectEventually } from './fixtures.ts';
import { openPage, openRun, readState, waitUntilSettled } from './page-api.ts';

/**
 * A lightly loaded cluster: commits do not overlap, and seconds of simulated time are quick to
 * compute.
 */
const LIGHT_LOAD_SCENARIO = { id: 'first-write', config: { workload: { perSecond: 20 } } };

/** Opens a run with reduced motion and advances it by 500 ms. */
export async function openWarmedUpRun(
  page: Page,
  source: object = LIGHT_LOAD_SCENARIO,
): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, source);
  await advanceMs(page, 500);
}

/** Seeks forward by `ms` simulated milliseconds. */
export async function advanceMs(page: Page, ms: number): Promise<void> {
  await page.evaluate(
    (us) => window.redoscope!.seek(window.redoscope!.position().timeUs + us),
    ms * 1_000,
  );
}

/** Opens a side panel unless it is already open. */
export async function openPanel(
  page: Page,
  name: 'What happened' | 'Inspect' | 'SQL' | 'Events',
): Promise<void> {
  const tab = page.getByRole('tablist', { name: 'Panels' }).getByRole('tab', { name });
  // On a phone, clicking the selected tab would close the panel.
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
}

/** Opens a view by its title. */
export async function chooseView(page: Page, name: string): Promise<void> {
  await page.getByRole('tab', { name, exact: true }).click();
}

/** Locates the column's open panel. Both Inspect and “What happened” hold a view's controls. */
export const sidePanel = (page: Page) => page.locator('#panel');

/**
 * Locates a button on the cluster diagram by its accessible name, which gives the component and its
 * status.
 */
export const clusterButton = (page: Page, name: RegExp) =>
  page.getByRole('toolbar', { name: 'Cluster' }).getByRole('button', { name });

/** Locates the caption below the diagram, including its action button. */
export const captionRegion = (page: Page) => page.getByRole('region', { name: 'Caption' });

/** Waits until the selected view has finished loading and the page has settled. */
export async function waitForViewReady(page: Page): Promise<void> {
  const panel = page.getByRole('main').getByRole('tabpanel').first();
  await expect(panel).toHaveAttribute('aria-busy', 'false');
  await expectEventually(panel.locator('[aria-busy=true]')).toHaveCount(0);
  await waitUntilSettled(page);
}

/**
 * Waits for the modules that load when the page is idle. They detect newer
 * builds.
 */
export async function waitForIdleModules(page: Page): Promise<void> {
  const checksForNewBuild = () => {
    const { fetch } = window;
    let isChecking = false;
    window.fetch = async () => {
      isChecking = true;
      return new Response();
    };
    dispatchEvent(new Event('vite:preloadError'));
    window.fetch = fetch;
    return isChecking;
  };
  await expect.poll(() => page.evaluate(checksForNewBuild)).toBe(true);
}

/** Expands a collapsed section in a view's panel. */
export const expandSection = (page: Page, name: string): Promise<void> =>
  page.locator('summary').getByText(name, { exact: true }).click();

/** Focuses a component on the cluster diagram, opens its menu and clicks an item. */
export async function chooseMenuItem(page: Page, target: RegExp, item: RegExp): Promise<void> {
  await clusterButton(page, target).focus();
  await page.keyboard.press('m');
  await expect(page.getByRole('menu')).toBeVisible();
  const wanted = page.getByRole('menuitem', { name: item });
  if ((await wanted.count()) === 0) await page.getByRole('menuitem', { name: 'More' }).click();
  await wanted.click();
}

/** Selects a component on the cluster diagram and presses a shortcut key. */
export async function selectAndPressKey(page: Page, target: RegExp, key: string): Promise<void> {
  await chooseMenuItem(page, target, /^Inspect$/i);
  await page.keyboard.press(key);
}

/**
 * Runs a command or selects a component by name from the command palette, even if the diagram does
 * not show it.
 */
export async function selectBySearch(page: Page, name: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  const field = page.getByRole('combobox', { name: 'Commands and places' });
  await field.fill(name);
  await page.keyboard.press('Enter');
  await expect(field).toBeHidden();
}

/** Expands the inspector's volume details. Returns the inspector. */
export async function expandVolumeDetails(page: Page): Promise<Locator> {
  await openPanel(page, 'Inspect');
  const panel = page.getByRole('complementary', { name: 'Inspector' });
  const epoch = panel.getByRole('button', { name: /^Volume epoch/ });
  if (!(await epoch.isVisible())) await panel.getByText('More', { exact: true }).click();
  await expect(epoch).toBeVisible();
  return panel;
}

/** Returns the cell texts of one column of the view's table, from top to bottom. */
export async function readTableColumn(page: Page, header: string): Promise<readonly string[]> {
  const table = page.getByRole('main').getByRole('table');
  await expect(table).toBeVisible();
  await waitUntilSettled(page);
  return table.evaluate((element: HTMLTableElement, name) => {
    const headers = [...element.tHead!.rows[0]!.cells].map(({ textContent }) => textContent);
    const index = headers.indexOf(name);
    return [...element.tBodies[0]!.rows].map(({ cells }) => cells[index]?.textContent ?? '');
  }, header);
}

/**
 * Waits for the invariant checker, which runs in the background, to catch up with the run. Then
 * asserts that it found no violations and that the page shows none.
 */
export async function expectInvariantsHold(page: Page): Promise<void> {
  const isBehind = async () => {
    const { checker, edge } = await readState(page);
    return checker.upTo.timeUs !== edge.timeUs || checker.upTo.n !== edge.n;
  };
  await expectEventually.poll(isBehind).toBe(false);
  expect(await page.evaluate(() => window.redoscope!.violations())).toEqual([]);
  await expect(page.getByRole('button', { name: /invariants? violated$/ })).toBeHidden();
}
