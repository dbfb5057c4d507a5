import type { Locator, Page } from '@playwright/test';
import { expect, expectEventually } from './fixtures.ts';
import { openPage, openRun, readState, waitUntilSettled } from './page-api.ts';

/** A calm cluster in which seconds are soon computed: commits come one by one. */
const LIGHT_LOAD_SCENARIO = { id: 'first-write', config: { workload: { perSecond: 20 } } };

/** Opens a run under reduced motion, half a second on. */
export async function openWarmedUpRun(
  page: Page,
  source: object = LIGHT_LOAD_SCENARIO,
): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, source);
  await advanceMs(page, 500);
}

/** Lets simulated milliseconds pass, from wherever the run stands. */
export async function advanceMs(page: Page, ms: number): Promise<void> {
  await page.evaluate(
    (us) => window.redoscope!.seek(window.redoscope!.position().timeUs + us),
    ms * 1_000,
  );
}

/** Lets time pass, a little at a time, until a writer has the volume open and the endpoint leads to it. */
export async function advanceUntilWriterReady(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { position, seek, state } = window.redoscope!;
    const isEndpointMoving = () =>
      (state() as { readonly endpoint: { readonly moving: boolean } }).endpoint.moving;
    for (let step = 0; step < 500 && isEndpointMoving(); step++)
      await seek(position().timeUs + 10_000);
  });
}

/** Opens one of the panels beside the picture, whichever is open. */
export async function openPanel(
  page: Page,
  name: 'Inspect' | 'SQL' | 'Events' | 'Story',
): Promise<void> {
  const tab = page.getByRole('tablist', { name: 'Panels' }).getByRole('tab', { name });
  // On a phone a second press closes it.
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
}

/** A button over the drawing, by what is there and how it is. */
export const clusterButton = (page: Page, name: RegExp) =>
  page.getByRole('grid', { name: 'Cluster' }).getByRole('button', { name });

/** The sentence below the picture, with the button that helps. */
export const captionRegion = (page: Page) => page.getByRole('region', { name: 'Caption' });

/** Waits until the view asked for is the one on the page, built whole, and at rest. */
export async function waitForViewReady(page: Page): Promise<void> {
  const panel = page.getByRole('main').getByRole('tabpanel').first();
  await expect(panel).toHaveAttribute('aria-busy', 'false');
  await expect(panel.locator('[aria-busy=true]')).toHaveCount(0);
  await waitUntilSettled(page);
}

/** Waits for what comes when the page is idle: printing is heard from then on, and so is a newer build. */
export async function waitForIdleModules(page: Page): Promise<void> {
  const isPrintable = () => {
    dispatchEvent(new Event('beforeprint'));
    const exists = document.querySelector('article[aria-label="Printed sheet"]') !== null;
    dispatchEvent(new Event('afterprint'));
    return exists;
  };
  await expect.poll(() => page.evaluate(isPrintable)).toBe(true);
}

/** Opens what a view's panel has folded away. */
export const expandSection = (page: Page, name: string): Promise<void> =>
  page.locator('summary').getByText(name, { exact: true }).click();

/** Selects something on the stage and chooses from its menu. */
export async function chooseMenuItem(page: Page, target: RegExp, item: RegExp): Promise<void> {
  await clusterButton(page, target).focus();
  await page.keyboard.press('m');
  await page.getByRole('menuitem', { name: item }).click();
}

/** Selects something on the stage and presses a key for it. */
export async function selectAndPressKey(page: Page, target: RegExp, key: string): Promise<void> {
  await clusterButton(page, target).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press(key);
}

/** What the Events panel tells, filtered by a word: these sentences among others, in this order. */
export async function expectEventsListed(
  page: Page,
  query: string,
  sentences: readonly RegExp[],
): Promise<void> {
  await openPanel(page, 'Events');
  const filter = page.getByRole('searchbox', { name: 'Filter events' });
  await filter.fill(query);
  const rows = page.getByRole('group', { name: 'Event list' }).getByRole('listitem');
  await expect(rows).toContainText([...sentences]);
  await filter.fill('');
}

/** Selects something by its name, whether or not the picture has it. */
export async function selectBySearch(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  const field = page.getByRole('combobox', { name: 'Commands and places' });
  await field.fill(name);
  await page.keyboard.press('Enter');
  await expect(field).toBeHidden();
}

/** What the panel keeps folded of the volume, with the write quorum of the group at hand. */
export async function expandVolumeDetails(page: Page): Promise<Locator> {
  const panel = page.getByRole('complementary', { name: 'Inspector' });
  const quorum = panel.getByRole('group', { name: /^Write quorum of PG/ });
  if (!(await quorum.isVisible())) await panel.getByText('More', { exact: true }).click();
  await expect(quorum).toBeVisible();
  return panel;
}

/** The cells under a head of the view's table, from top to bottom. */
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

export const readCommitCount = async (page: Page): Promise<number> =>
  (await readState(page)).counters.commits;

/**
 * The checker has looked at everything that has happened and found no rule broken, in a run in which
 * none was broken on purpose, and the page shows none. It follows at its own pace.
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
