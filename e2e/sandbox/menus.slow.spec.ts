import type { Page } from '@playwright/test';
import { insetRect, overlaps, rect } from '../../src/graphics/scene/drawing/geometry.ts';
import { expect, expectAccessible, FIRST_VISIT, test } from '../fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true });
const readActs = (page: Page) =>
  page.evaluate(async () => {
    await window.redoscope!.ready;
    return window.redoscope!.run().interventions.map(({ act }) => act);
  });

test.use(FIRST_VISIT);
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('a menu works by keyboard while the shell has not loaded', async ({ page }) => {
  await page.route(/\/shell-.*\.js/, () => {});
  const request = page.waitForRequest(/\/shell-.*\.js/);
  await page.goto('/');
  await request;
  await button(page, 'Actions for A1').focus();
  await page.keyboard.down('Enter');
  await expect(item(page, 'Kill A1')).toBeFocused();
  // The key repeats, and must not choose that item.
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Reconnect A1')).toBeVisible();
  await expect(button(page, 'Actions for A1')).toBeFocused();
});

const shownMenus = (page: Page) => page.locator('[data-menu-of]:has(svg:visible)');

for (const view of ['', 'Cluster', 'Compare'])
  test(`a menu appears with the mouse or the focus, and stays while it is open, in ${view || 'the sandbox'}`, async ({
    page,
  }) => {
    await page.goto('/');
    if (view) {
      await button(page, 'All tools').click();
      await page.getByRole('tab', { name: view }).click();
      await expect(page.getByRole('tabpanel', { name: view })).toHaveAttribute(
        'aria-busy',
        'false',
      );
    }
    const shown = shownMenus(page);
    const machine = (id: string) => page.locator(`#stage [data-target=${id}]`);
    await machine('B1').waitFor();
    await expect(shown).toHaveCount(0);
    for (const id of ['W', 'A', 'B1']) {
      await machine(id).hover();
      await expect(shown).toHaveAttribute('data-menu-of', id);
    }
    await shown.click();
    await page.getByRole('menuitem').last().hover();
    await expect(shown).toHaveAttribute('data-menu-of', 'B1');
    await page.mouse.move(0, 0);
    await page.keyboard.press('Escape');
    await machine('A2').press('Shift');
    await expect(shown).toHaveAttribute('data-menu-of', 'A2');
    await machine('A2').blur();
    await expect(shown).toHaveCount(0);
  });

test.describe('with both a mouse and a touch screen', () => {
  test.use({ hasTouch: true });

  test('every menu is shown, before and after the mouse moves', async ({ page }) => {
    await page.goto('/');
    await expect(shownMenus(page)).toHaveCount(11);
    await button(page, 'Kill A1').hover();
    await expect(shownMenus(page)).toHaveCount(11);
  });
});

test('neither dismissing a menu nor a double click in it kills the node underneath', async ({
  page,
}) => {
  await page.goto('/');
  await button(page, 'Actions for A1').click();
  await expect(page.getByRole('menu')).toBeVisible();
  await expectAccessible(page);
  await button(page, 'Kill C2').click();
  await expect(page.getByRole('menu')).toBeHidden();
  await button(page, 'Actions for A1').click();
  await item(page, 'Slow it down').dblclick({ position: { x: 4, y: 4 } });
  expect(await readActs(page)).toEqual([{ op: 'slow', target: 'A1', on: true }]);
});

test.describe('the rest of a double click presses nothing underneath', () => {
  test.use({ viewport: { width: 393, height: 659 }, hasTouch: true });

  test('a dialog', async ({ page }) => {
    await page.goto('/');
    await button(page, 'Contents').click();
    await page.getByRole('dialog').getByText('Start', { exact: true }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await button(page, 'Actions for A2').hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await expect(button(page, 'Actions for A2')).not.toBeFocused();
    await expect(button(page, 'Actions for A2')).toHaveAttribute('aria-expanded', 'false');
  });

  test('a menu', async ({ page }) => {
    await page.goto('/');
    // The item lies on the strip, where a click would go back to before the kill.
    await expect(page.locator('[data-handle]')).toBeAttached();
    await button(page, 'Actions for A1').click();
    await item(page, 'Kill A1').dblclick();
    await expect(page.locator('[data-caption]')).toHaveAttribute(
      'data-caption',
      'cluster.nodes-down',
    );
    await expect(button(page, 'Actions for A1')).toBeFocused();
  });
});

test('a phone has the read and the rules in one menu, and a changed rule stays in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 393, height: 659 });
  await page.goto('/');
  const menuButton = button(page, 'Other things to try');
  await menuButton.click();
  await expect(page.getByRole('menuitemradio', { checked: true })).toContainText('4 of 6');
  await expectAccessible(page);
  await page.getByRole('menuitemradio', { name: '6 of 6' }).click();
  const rule = page.getByText('Quorum 6 of 6');
  await expect(rule).toBeInViewport();
  await menuButton.press('Enter');
  await item(page, 'Step through a read').press('Enter');
  await expect(button(page, 'Next step')).toBeFocused();
  await expect(rule).toBeInViewport();
  await button(page, 'Back to live').click();
  await button(page, 'All tools').click();
  await button(page, 'View: Cluster').click();
  await expect(rule).toBeInViewport();
  await item(page, 'Switch to the 1 TB database').click();
  await expect(page.locator('[data-target=B6]')).toBeVisible();
});

for (const hasTools of [false, true])
  test(`a menu acts during a step, and Inspect shows its machine (tools: ${hasTools})`, async ({
    page,
  }) => {
    await page.goto('/');
    if (hasTools) {
      await button(page, 'All tools').click();
      await expect(page.locator('#panel')).toBeVisible();
    }
    await button(page, 'Step through a write').click();
    const offer = page.getByRole('button', { name: /^Add a replica/ });
    await expect(offer).toBeHidden();
    await button(page, 'Actions for B2').click();
    await item(page, 'Destroy its disk').click();
    await expect(button(page, 'Restart B2')).toBeVisible();
    await expect(offer).toBeHidden();
    await button(page, 'Actions for B2').click();
    await item(page, 'Inspect').click();
    await expect(page.locator('#panel').getByRole('heading', { name: 'B2' })).toBeVisible();
    await expect(page.locator('#panel')).toBeFocused();
  });

for (const viewport of [
  { width: 1366, height: 641 },
  { width: 734, height: 343 },
  { width: 393, height: 659 },
])
  test.describe(`by touch at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: true });

    test('a menu covers no node’s name, and the empty zone adds a replica', async ({ page }) => {
      await page.goto('/');
      for (const name of ['A1', 'C2', 'the writer', 'R1', 'Availability Zone A']) {
        await button(page, `Actions for ${name}`).tap();
        await expect(page.getByRole('menu')).toBeInViewport({ ratio: 0.99 });
        const covered = await page.locator('[data-kind=node]').evaluateAll((nodes) =>
          nodes.flatMap((node) => {
            const { x, y } = node.getBoundingClientRect();
            return document.elementFromPoint(x + 20, y + 12)?.closest('[role=menu]')
              ? node.ariaLabel
              : [];
          }),
        );
        expect(covered).toEqual([]);
        // A second tap that came sooner would be part of a double tap, which leaves the menu open.
        await page.waitForTimeout(700);
        await button(page, `Actions for ${name}`).tap();
        await expect(page.getByRole('menu')).toBeHidden();
      }
      await button(page, 'Add a replica in Availability Zone C').tap();
      expect(await readActs(page)).toEqual([
        { op: 'add-instance', az: 'C', launchUs: 3_000_000, mysqlReplica: true },
      ]);
    });
  });

test('a tile without a menu button is outlined while its menu is open', async ({ page }) => {
  await page.setViewportSize({ width: 393, height: 659 });
  await page.goto('/#q=terabyte');
  const tile = button(page, 'Kill B6');
  await tile.dispatchEvent('contextmenu');
  await expect(item(page, 'Kill B6')).toBeVisible();
  await expect(tile).not.toHaveCSS('box-shadow', 'none');
  await item(page, 'Slow it down').click();
  await page.mouse.move(0, 0);
  await expect(tile).toHaveCSS('box-shadow', 'none');
});

test('tiles show their icons on hover and focus, and take a grid’s keys', async ({ page }) => {
  await page.goto('/#q=terabyte');
  const [tile, menu] = [button(page, 'Kill B6'), button(page, 'Actions for B6')];
  const icons = page.locator('[data-tile] svg:visible');
  await tile.hover();
  await page.evaluate(() => window.redoscope!.pause());
  await expect(icons).toHaveCount(2);
  await page.mouse.move(0, 0);
  await expect(icons).toHaveCount(0);

  await tile.focus();
  const stops = { 'Control+Home': 'A1', ArrowDown: 'A9', End: 'A16', ArrowLeft: 'A15' };
  for (const [key, id] of Object.entries(stops)) {
    await page.keyboard.press(key);
    await expect(button(page, `Kill ${id}`)).toBeFocused();
  }
  await expect(icons).toHaveCount(2);
  for (const key of ['ArrowDown', 'ArrowLeft', 'Tab']) await page.keyboard.press(key);
  await expect(menu).toBeFocused();
  await expectAccessible(page);

  await page.keyboard.press('Enter');
  const [box, list] = [await tile.boundingBox(), await page.getByRole('menu').boundingBox()];
  const [near, opened] = [box!, list!].map(({ x, y, width, height }) => rect(x, y, width, height));
  expect([1, -2].map((px) => overlaps(insetRect(near!, px), opened!))).toEqual([false, true]);
  expect(await readActs(page)).toEqual([]);
});

test('tiles form a grid for screen readers, until a group is opened', async ({ page }) => {
  await page.goto('/#q=terabyte');
  const grid = page.getByRole('grid', { name: 'Storage nodes' });
  await expect(grid.getByRole('row')).toHaveCount(6);
  await expect(grid.getByRole('gridcell')).toHaveCount(48);
  await button(page, 'Kill A9').click();
  const cell = grid.getByRole('row').nth(1).getByRole('gridcell').first();
  await expect(cell).toHaveAccessibleName('Restart A9 Actions for A9');
  await button(page, 'Open a group').click();
  await expect(grid).toHaveCount(0);
  await page.getByRole('button', { name: /^Close group/ }).click();
  await expect(cell).toHaveAccessibleName('Restart A9 Actions for A9');
  await button(page, 'All tools').click();
  await expect(page.getByRole('tab', { name: 'Cluster' })).toBeVisible();
  await expect(grid.getByRole('gridcell')).toHaveCount(48);
});

test('the grid covers its tiles, and takes none of their clicks', async ({ page }) => {
  await page.goto('/#q=terabyte');
  const grid = page.getByRole('grid', { name: 'Storage nodes' });
  const parts = [grid, grid.getByRole('row').last(), grid.getByRole('gridcell').last()];
  /** Returns the distance of each part's lower right corner from that of the last tile. */
  const offsets = async () => {
    const boxes = await Promise.all(
      [button(page, 'Kill C16'), ...parts].map((each) => each.boundingBox()),
    );
    const [tile, ...corners] = boxes.map((box) => box && [box.x + box.width, box.y + box.height]);
    return corners.map(
      (at) => at && tile && Math.round(Math.hypot(at[0]! - tile[0]!, at[1]! - tile[1]!)),
    );
  };
  await expect.poll(offsets).toEqual([0, 0, 0]);
  await page.setViewportSize({ ...page.viewportSize()!, width: 1_100 });
  // The last row is now shorter than the grid.
  await expect.poll(offsets).toEqual([expect.any(Number), 0, 0]);
  for (const part of parts) await expect(part).toHaveCSS('pointer-events', 'none');
});

test('every slider at 1 TB has a step, which VoiceOver needs', async ({ page }) => {
  await page.goto('/#q=terabyte');
  const withoutStep = page.locator('input[type=range]:not([step])');
  await expect(page.getByRole('slider', { name: 'Protection group' })).toBeAttached();
  await expect(withoutStep).toHaveCount(0);
  await button(page, 'Step through a read').click();
  await expect(page.locator('input.drawn-slider')).toHaveCount(2);
  await expect(withoutStep).toHaveCount(0);
});

test('no click kills while tiles grow into rows', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('/#q=terabyte');
  await button(page, 'Actions for B6').click();
  await page.evaluate(() => {
    void window.redoscope!.pause();
    const tile = document.querySelector('[data-target=B6]')!;
    // The click lands in the transition's first frame, however slow the machine is.
    const click = () => tile.dispatchEvent(new MouseEvent('click', { detail: 1 }));
    new MutationObserver(click).observe(tile, { attributeFilter: ['data-tile'] });
  });
  await page.getByRole('menuitem', { name: 'Look inside' }).click();
  await expect(button(page, 'Close B6')).toBeVisible();
  expect(await readActs(page)).toEqual([]);
  await button(page, 'Kill B6').click();
  await expect(button(page, 'Restart B6')).toBeVisible();
});
