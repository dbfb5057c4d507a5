import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectAccessibleInBothThemes, test } from '../fixtures.ts';
import { advanceUs, evaluateWhenSettled, openPage } from '../page-api.ts';
import { runSql, sqlResult } from '../sql.ts';
import { VIEWPORT_SIZES } from '../viewport-sizes.ts';
import { captionRegion, openPanel, selectBySearch } from '../workbench-page.ts';

/**
 * The viewport widths at which both themes are checked. Colors do not depend on size, so the two
 * most different layouts are enough.
 */
const BOTH_THEME_WIDTHS: readonly number[] = [1440, 390];

const STATEMENT = "INSERT INTO orders VALUES (123, 'book')";

async function openDialog(page: Page, name: string): Promise<void> {
  await selectBySearch(page, name);
  await expect(page.getByRole('dialog', { name })).toBeVisible();
}

/** UI states of a typical visit, in order. Each builds on the previous one. */
const STATES: readonly (readonly [name: string, reach: (page: Page) => Promise<void>])[] = [
  [
    'a node selected',
    async (page) => {
      await page.keyboard.press('Escape');
      const node = page.getByRole('button', { name: /^Storage node B2/ });
      await node.click();
      await page.getByRole('menuitem', { name: 'Inspect' }).click();
      await expect(page.getByRole('heading', { name: 'B2' })).toBeVisible();
    },
  ],
  [
    'a node killed',
    async (page) => {
      await page.keyboard.press('x');
      await expect(page.getByRole('button', { name: /^Storage node B2, down/ })).toBeVisible();
    },
  ],
  [
    'an event explained',
    async (page) => {
      await advanceUs(page, 3_000);
      await openPanel(page, 'Events');
      await page.getByRole('button', { name: /^Why:/ }).first().click();
      await expect(page.getByText('Protocol rule', { exact: true })).toBeVisible();
    },
  ],
  [
    'a result in the SQL console',
    async (page) => {
      await openPanel(page, 'SQL');
      await runSql(page, STATEMENT);
      await expect(sqlResult(page, STATEMENT)).toContainText('1 row inserted.');
    },
  ],
];

const DIALOGS: typeof STATES = [
  ['help', (page) => openDialog(page, 'Keyboard shortcuts')],
  ['settings', (page) => openDialog(page, 'Settings')],
  [
    'share',
    async (page) => {
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await expect(page.getByRole('dialog', { name: 'Share' })).toBeVisible();
    },
  ],
];

/** Returns the visible text whose font size is below 13 px. */
const findTinyText = (page: Page): Promise<readonly string[]> =>
  evaluateWhenSettled(page, () => {
    const found: string[] = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement, textContent } = texts.currentNode;
      if (!parentElement?.checkVisibility() || !textContent?.trim()) continue;
      if (Number.parseFloat(getComputedStyle(parentElement).fontSize) < 13) found.push(textContent);
    }
    return found;
  });

async function expectNoOverflow(page: Page): Promise<void> {
  const overflowPx = await evaluateWhenSettled(
    page,
    () => document.documentElement.scrollWidth - innerWidth,
  );
  expect(overflowPx).toBeLessThanOrEqual(0);
}

async function expectControlsInView(page: Page): Promise<void> {
  for (const name of ['Play', 'Step', 'Share'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
}

/**
 * Asserts that the page has no horizontal overflow, no text below 13 px and no accessibility
 * violations.
 */
async function expectUsable(page: Page, width: number): Promise<void> {
  await expectNoOverflow(page);
  expect(await findTinyText(page)).toEqual([]);
  if (BOTH_THEME_WIDTHS.includes(width)) await expectAccessibleInBothThemes(page);
  else await expectAccessible(page);
}

for (const [width, height] of VIEWPORT_SIZES) {
  test(`every UI state is accessible and fits at ${width}×${height}`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page);
    await expectNoOverflow(page);
    await expectControlsInView(page);
    await expect(captionRegion(page)).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeInViewport();
    for (const [name, reach] of STATES) {
      await test.step(name, async () => {
        await reach(page);
        await expectControlsInView(page);
        await expectUsable(page, width);
      });
    }
    for (const [name, reach] of DIALOGS) {
      await test.step(name, async () => {
        await reach(page);
        await expectUsable(page, width);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toHaveCount(0);
      });
    }
    await test.step('a link that cannot be opened', async () => {
      await page.evaluate(() => {
        location.hash = '#v1.z.broken';
      });
      await expect(page.getByRole('main', { name: 'Link problem' })).toBeVisible();
      await expectUsable(page, width);
    });
  });
}
