import { setTimeout } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, readStateWhilePlaying } from '../page-api.ts';

const ZONES = 'CABCABCABCABCA';

const offerIn = (page: Page, az: string) =>
  page.getByRole('button', { name: `Add a replica in Availability Zone ${az}`, exact: true });

const readOps = (page: Page) =>
  page.evaluate(() => window.redoscope!.run().interventions.map(({ act }) => act.op));

/** Takes the offer until there is none, and checks that each press adds the next replica. */
async function addAll(page: Page, press: (offer: Locator) => Promise<void>): Promise<void> {
  for (const [k, az] of [...ZONES].entries()) {
    await expect(offerIn(page, az)).toBeInViewport({ ratio: 0.99 });
    await press(offerIn(page, az));
    await expect(page.locator(`[data-target=R${k + 2}]`)).toBeVisible();
  }
  await expect(page.getByRole('button', { name: /^Add a replica/ })).toBeHidden();
  const acts = await page.evaluate(() =>
    window.redoscope!.run().interventions.map(({ act }) => act),
  );
  const [first, ...others] = [...ZONES].map((az) => ({
    op: 'add-instance',
    az,
    launchUs: 3_000_000,
  }));
  // At 10 GB, the first replica in zone C also gives MySQL one.
  const isSmall = (await readStateWhilePlaying(page)).groups.length === 1;
  expect(acts).toEqual([{ ...first, ...(isSmall && { mysqlReplica: true }) }, ...others]);
}

test.use(FIRST_VISIT);
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('clicks add 15 replicas, move no storage node, and leave a menu that says why', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1536, height: 695 });
  await page.goto('/');
  const node = page.locator('[data-target=B1]');
  await expect(node).toBeVisible();
  const { y } = (await node.boundingBox())!;
  await addAll(page, (offer) => offer.click());
  expect((await node.boundingBox())!.y).toBe(y);
  await page.evaluate(() => window.redoscope!.seek(window.redoscope!.time() + 4_000_000));
  const replica = page.locator('[data-target=R3]');
  await replica.hover({ position: { x: 4, y: 4 } });
  await expect(page.getByRole('tooltip')).toHaveText(/^R3: .*read.*, .* behind$/);
  await page.locator('[data-target=R6]').press('Shift');
  await expect(page.getByRole('tooltip')).toHaveText(/^R6: /);
  await page.getByRole('button', { name: 'Actions for Availability Zone B' }).click();
  const item = page.getByRole('menuitem', { name: /^Add a replica/ });
  await expect(item).toBeDisabled();
  await expect(item).toContainText('maximum of 15 replicas');
});

test('a resting mouse adds replicas, and kills one only after it has moved', async ({ page }) => {
  await page.setViewportSize({ width: 1536, height: 695 });
  await openPage(page, '');
  await page.evaluate(() => window.redoscope!.pause());
  const { x, y, width, height } = (await offerIn(page, 'C').boundingBox())!;
  // The last click finds no offer.
  for (let k = 0; k <= ZONES.length; k++) {
    await page.mouse.click(x + width / 2 + (k % 3), y + height / 2);
    await expect(page.locator(`[data-target=R${Math.min(k + 2, 15)}]`)).toBeVisible();
    await expect(page.locator('[data-target]:hover')).toHaveCount(0);
  }
  expect(await readOps(page)).toEqual([...ZONES].map(() => 'add-instance'));
  await page.mouse.move(x + width / 2, y + height / 2 + 20);
  await expect(page.locator('[data-target]:hover')).toHaveCount(1);
});

for (const press of ['click', 'tap'] as const)
  test.describe(() => {
    test.use({ hasTouch: press === 'tap' });

    test(`a ${press} on the replica that was just added kills it`, async ({ page }) => {
      // The replica can be killed only once playback has started it.
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await openPage(page, '');
      await offerIn(page, 'C')[press]();
      await page.getByRole('button', { name: 'Kill R2', exact: true, disabled: false })[press]();
      await expect.poll(() => readOps(page)).toEqual(['add-instance', 'crash']);
    });
  });

test('a double click kills a node once', async ({ page }) => {
  await openPage(page, '');
  await page.locator('[data-target=B1]').dblclick();
  expect(await readOps(page)).toEqual(['crash']);
});

test('the offer keeps the focus as it moves through the zones, also while paused', async ({
  page,
}) => {
  await openPage(page, '');
  await page.evaluate(() => window.redoscope!.pause());
  await offerIn(page, 'C').focus();
  await addAll(page, async (offer) => {
    await expect(offer).toBeFocused();
    await page.keyboard.press('Enter');
  });
  // Another Enter must not kill anything.
  await expect(page.locator('[data-menu-of]:focus')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 393, height: 659 }, hasTouch: true });

  test('repeated taps on one spot add replicas, and a tap after a pause kills', async ({
    page,
  }) => {
    await page.clock.install();
    await openPage(page, '');
    await page.evaluate(() => window.redoscope!.pause());
    const { x, y, width, height } = (await offerIn(page, 'C').boundingBox())!;
    // The fake clock stamps an event when its time is first read.
    await page.evaluate(() => addEventListener('pointerdown', (event) => event.timeStamp));
    await page.clock.pauseAt(Date.now() + 3_600_000);
    for (let k = 0; k < 6; k++) {
      await page.touchscreen.tap(x + width / 2 + 4 * (k % 3), y + height / 2);
      await page.clock.runFor(700);
      // The browser counts a double tap by the real clock.
      await setTimeout(700);
    }
    expect(await readOps(page)).toEqual(Array(6).fill('add-instance'));
    await page.clock.resume();
    // A replica can be killed only once it has started.
    await page.evaluate(() => window.redoscope!.seek(window.redoscope!.time() + 4_000_000));
    await page.clock.runFor(1_000);
    await page.touchscreen.tap(x + width / 2, y + height / 2);
    expect((await readOps(page)).slice(6)).toEqual(['crash']);
  });

  for (const [volume, address] of [
    ['10 GB', '/'],
    ['1 TB', '/#q=terabyte'],
  ] as const)
    test(`taps add 15 replicas at ${volume}`, async ({ page }) => {
      await page.goto(address);
      await addAll(page, (offer) => offer.tap());
    });
});
