import type { Locator, Page } from '@playwright/test';
import { expect, soon } from './fixtures.ts';
import { openPage, openRun, rest, stateOf } from './in-page.ts';

/** A calm cluster in which seconds are soon computed: commits come one by one. */
const CALM = { id: 'first-write', config: { workload: { perSecond: 20 } } };

/** Opens a run under reduced motion, half a second on. */
export async function begin(page: Page, source: object = CALM): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, source);
  await go(page, 500);
}

/** Lets simulated milliseconds pass, from wherever the run stands. */
export async function go(page: Page, ms: number): Promise<void> {
  await page.evaluate(
    (us) => window.redoscope!.seek(window.redoscope!.position().timeUs + us),
    ms * 1_000,
  );
}

/** Lets time pass, a little at a time, until a writer has the volume open and the endpoint leads to it. */
export async function goUntilServed(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { position, seek, state } = window.redoscope!;
    const isMoving = () =>
      (state() as { readonly endpoint: { readonly moving: boolean } }).endpoint.moving;
    for (let step = 0; step < 500 && isMoving(); step++) await seek(position().timeUs + 10_000);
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
export const onStage = (page: Page, name: RegExp) =>
  page.getByRole('grid', { name: 'Cluster' }).getByRole('button', { name });

/** The sentence below the picture, with the button that helps. */
export const captionRegion = (page: Page) => page.getByRole('region', { name: 'Caption' });

/** Waits until the view asked for is the one on the page, built whole, and at rest. */
export async function expectViewBuilt(page: Page): Promise<void> {
  const panel = page.getByRole('main').getByRole('tabpanel').first();
  await expect(panel).toHaveAttribute('aria-busy', 'false');
  await expect(panel.locator('[aria-busy=true]')).toHaveCount(0);
  await rest(page);
}

/** Waits for what comes when the page is idle: printing is heard from then on, and so is a newer build. */
export async function wasIdle(page: Page): Promise<void> {
  const isPrintable = () => {
    dispatchEvent(new Event('beforeprint'));
    const exists = document.querySelector('article[aria-label="Printed sheet"]') !== null;
    dispatchEvent(new Event('afterprint'));
    return exists;
  };
  await expect.poll(() => page.evaluate(isPrintable)).toBe(true);
}

/** Opens what a view's panel has folded away. */
export const unfold = (page: Page, name: string): Promise<void> =>
  page.locator('summary').getByText(name, { exact: true }).click();

/** Selects something on the stage and chooses from its menu. */
export async function choose(page: Page, target: RegExp, item: RegExp): Promise<void> {
  await onStage(page, target).focus();
  await page.keyboard.press('m');
  await page.getByRole('menuitem', { name: item }).click();
}

/** Selects something on the stage and presses a key for it. */
export async function press(page: Page, target: RegExp, key: string): Promise<void> {
  await onStage(page, target).focus();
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
export async function find(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  const field = page.getByRole('combobox', { name: 'Commands and places' });
  await field.fill(name);
  await page.keyboard.press('Enter');
  await expect(field).toBeHidden();
}

/** What the panel keeps folded of the volume, with the write quorum of the group at hand. */
export async function moreOfVolume(page: Page): Promise<Locator> {
  const panel = page.getByRole('complementary', { name: 'Inspector' });
  const quorum = panel.getByRole('group', { name: /^Write quorum of PG/ });
  if (!(await quorum.isVisible())) await panel.getByText('More', { exact: true }).click();
  await expect(quorum).toBeVisible();
  return panel;
}

/** The cells under a head of the view's table, from top to bottom. */
export async function columnOf(page: Page, head: string): Promise<readonly string[]> {
  const table = page.getByRole('main').getByRole('table');
  await expect(table).toBeVisible();
  await rest(page);
  return table.evaluate((element: HTMLTableElement, name) => {
    const heads = [...element.tHead!.rows[0]!.cells].map(({ textContent }) => textContent);
    const at = heads.indexOf(name);
    return [...element.tBodies[0]!.rows].map(({ cells }) => cells[at]?.textContent ?? '');
  }, head);
}

export const commitsOf = async (page: Page): Promise<number> =>
  (await stateOf(page)).counters.commits;

/**
 * The checker has looked at everything that has happened and found no rule broken, in a run in which
 * none was broken on purpose, and the page shows none. It follows at its own pace.
 */
export async function expectRulesHold(page: Page): Promise<void> {
  const isBehind = async () => {
    const { checker, edge } = await stateOf(page);
    return checker.upTo.timeUs !== edge.timeUs || checker.upTo.n !== edge.n;
  };
  await soon.poll(isBehind).toBe(false);
  expect(await page.evaluate(() => window.redoscope!.violations())).toEqual([]);
  await expect(page.getByRole('button', { name: /invariants? violated$/ })).toBeHidden();
}
