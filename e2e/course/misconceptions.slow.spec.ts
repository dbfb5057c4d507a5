import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openRun, readState } from '../page-api.ts';
import { runSql } from '../sql.ts';
import {
  advanceMs,
  chooseView,
  clusterButton,
  openPanel,
  openWarmedUpRun,
  waitForViewReady,
} from '../workbench-page.ts';

const inspector = (page: Page) => page.getByRole('complementary', { name: 'Inspector' });

/** Selects a component through the command palette and opens its Details tab. */
async function select(page: Page, query: string, heading: RegExp): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill(query);
  await page.keyboard.press('Enter');
  await expect(inspector(page).getByRole('heading', { name: heading })).toBeVisible();
  // The Details tab may already be open, because it stays open when the selection changes.
  const detailsTab = inspector(page).getByRole('tab', { name: 'Details' });
  if ((await detailsTab.getAttribute('aria-selected')) !== 'true') await detailsTab.click();
}

async function openView(page: Page, view: string): Promise<void> {
  await chooseView(page, view);
  await waitForViewReady(page);
}

/** Locates the inspector row with the given label. */
const fact = (page: Page, label: string) =>
  inspector(page).locator('dl > div').filter({ hasText: label }).first();

/**
 * Misconceptions from popular articles, by ID in `src/lessons/articles/misconceptions.ts`, each
 * with a check that the UI shows the correct behavior. IDs 11, 17 and 21 are omitted because they are
 * corrected only by text in the story.
 */
const MISCONCEPTION_CHECKS: readonly (readonly [
  ids: string,
  description: string,
  check: (page: Page) => Promise<void>,
])[] = [
  [
    '1, 2, 14',
    'a group has six segments, two per AZ, and the volume has one VDL',
    async (page) => {
      for (const name of ['a on A1', 'b on A2', 'c on B1', 'd on B2', 'e on C1', 'f on C2'])
        await expect(clusterButton(page, new RegExp(`^Copy of group 0 slot ${name}`))).toHaveCount(
          1,
        );
      await openView(page, 'Log');
      await page.keyboard.press('Shift+T');
      await expect(page.getByRole('main').getByRole('table').last()).toHaveAccessibleName(
        /VDL is \d+/,
      );
      await page.keyboard.press('Shift+T');
      await openView(page, 'Cluster');
    },
  ],
  [
    '3, 5',
    'the storage driver in the writer maps each group to its nodes',
    async (page) => {
      await select(page, 'W, writer', /^Writer/);
      const driver = inspector(page).getByRole('table', { name: /storage driver/ });
      await expect(driver.getByRole('row', { name: /Group 0 A1 A2 B1 B2 C1 C2/ })).toHaveCount(1);
      await expect(driver.getByRole('row')).toHaveCount(5);
    },
  ],
  [
    '4',
    'protection groups share a fleet of nodes',
    async (page) => {
      await page.keyboard.press('Escape');
      for (const group of [0, 2])
        await expect(
          clusterButton(page, new RegExp(`^Copy of group ${group} slot . on A1`)),
        ).toHaveCount(1);
    },
  ],
  [
    '6, 18',
    'a segment persists records before acknowledging and materializes pages later',
    async (page) => {
      await clusterButton(page, /^Copy of group 0 slot a/).click({ position: { x: 6, y: 6 } });
      await inspector(page).getByRole('tab', { name: 'Details' }).click();
      await expect(fact(page, 'Persist and acknowledge')).toContainText(/\d+ times/);
      await expect(
        inspector(page).getByRole('table', { name: /^Materialized pages/ }),
      ).toBeAttached();
    },
  ],
  [
    '7',
    'each instance has its own buffer cache',
    async (page) => {
      for (const [query, heading] of [
        ['W, writer', /^Writer/],
        ['R1, replica', /^R1/],
      ] as const) {
        await select(page, query, heading);
        await expect(fact(page, 'Cached pages')).toBeVisible();
      }
    },
  ],
  [
    '9',
    'the writer streams redo to each replica',
    async (page) => {
      const sent = await page.evaluate(() => window.redoscope!.events({ type: 'STREAM' }));
      expect(new Set(sent.map(({ to }) => to))).toEqual(new Set(['R1', 'R2']));
    },
  ],
  [
    '10',
    'replica lag is small but not zero',
    async (page) => {
      await select(page, 'R1, replica', /^R1/);
      await expect(fact(page, 'Replica lag')).toContainText(/[1-9].*(?:µs|ms)/);
    },
  ],
  [
    '12',
    'segments of a group can have different SCLs',
    async (page) => {
      const sclsDiffer = async () => {
        const { groups } = await readState(page);
        return groups.some(({ segments }) => new Set(segments.map(({ scl }) => scl)).size > 1);
      };
      for (let i = 0; i < 60 && !(await sclsDiffer()); i++) await page.keyboard.press(']');
      expect(await sclsDiffer()).toBe(true);
    },
  ],
  [
    '13',
    'each AZ holds all of the data',
    async (page) => {
      await select(page, 'Availability Zone C', /^AZ C/);
      await expect(fact(page, 'Volume data in this AZ')).toContainText('all (2 of 6 copies)');
    },
  ],
  [
    '15',
    'a failover has several phases',
    async (page) => {
      await openRun(page, 'failover');
      await advanceMs(page, 800);
      await openPanel(page, 'Events');
      await page.getByRole('searchbox', { name: 'Filter events' }).fill('Control plane');
      await expect(page.getByRole('group', { name: 'Event list' })).toContainText(
        /promotes R1 to replace/,
      );
      await page.getByRole('searchbox', { name: 'Filter events' }).fill('');
    },
  ],
  [
    '16',
    'a commit is acknowledged first and becomes visible on a replica later',
    async (page) => {
      await openRun(page, { id: 'first-write', config: { workload: { perSecond: 20 } } });
      await advanceMs(page, 500);
      await openPanel(page, 'Events');
      const filter = page.getByRole('searchbox', { name: 'Filter events' });
      const listed = page.getByRole('group', { name: 'Event list' });
      await filter.fill('acknowledges the commit');
      await expect(listed.getByRole('listitem').first()).toContainText(
        /Writer acknowledges the commit/,
      );
      await filter.fill('R1');
      await expect(listed).toContainText(/R1 .*(?:reads? up to|read view)/);
      await filter.fill('');
    },
  ],
  [
    '20',
    'redo bytes are shown per commit',
    async (page) => {
      await openView(page, 'Compare');
      await page.keyboard.press('Shift+T');
      await expect(page.getByRole('row', { name: /^Sent per commit [\d.]+\sK?B/ })).toBeVisible();
      await page.keyboard.press('Shift+T');
      await openView(page, 'Cluster');
    },
  ],
  [
    '19',
    'one group holds pages of two databases, which storage does not distinguish',
    async (page) => {
      await runSql(page, 'CREATE DATABASE crm');
      await runSql(page, 'CREATE TABLE crm.people (id BIGINT PRIMARY KEY)');
      const ids = Array.from({ length: 60 }, (_, i) => `(${i})`).join(', ');
      await runSql(page, `INSERT INTO crm.people VALUES ${ids}`);
      await select(page, 'PG 0, protection group', /^Group 0$/);
      const owners = inspector(page).getByRole('table', { name: /^Pages by owner/ });
      await expect(owners.getByRole('row', { name: /^shop table orders \d+/ })).toBeVisible();
      await expect(owners.getByRole('row', { name: /^crm table people \d+/ })).toBeVisible();
    },
  ],
  [
    '8, 22',
    'storage sends a page only to an instance that requests it',
    async (page) => {
      await openRun(page, { id: 'tiny-cache', config: { workload: { perSecond: 100 } } });
      await advanceMs(page, 300);
      const countEvents = (type: string) =>
        page.evaluate((kind) => window.redoscope!.events({ type: kind }).length, type);
      expect(await countEvents('READ_PAGE')).toBeGreaterThan(0);
      expect(await countEvents('PAGE')).toBeGreaterThan(0);
    },
  ],
];

test('the UI shows the correct behavior for each common misconception', async ({ page }) => {
  test.slow();
  await openWarmedUpRun(page);
  for (const [ids, description, check] of MISCONCEPTION_CHECKS)
    await test.step(`${ids}: ${description}`, () => check(page));
});
