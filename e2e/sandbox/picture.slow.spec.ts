import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, speedUpPlayback, test } from '../fixtures.ts';

test.use(FIRST_VISIT);

const caption = (page: Page) => page.locator('#headline');
const cluster = (page: Page) => page.getByRole('group', { name: 'Cluster' });
const button = (page: Page, name: string) =>
  cluster(page).getByRole('button', { name, exact: true });

test('arrow keys move the focus between nodes, and browser shortcuts are ignored', async ({
  page,
}) => {
  await page.goto('/');
  await button(page, 'Kill A1').focus();
  for (const [key, name] of [
    ['ArrowRight', 'Look inside A1'],
    ['ArrowLeft', 'Kill A1'],
    ['ArrowDown', 'Kill A2'],
    ['Alt+Shift+ArrowUp', 'Kill A2'],
    ['ArrowDown', 'Kill B1'],
    ['ArrowDown', 'Kill B2'],
    ['ArrowUp', 'Kill B1'],
    ['ArrowDown', 'Kill B2'],
    ['ArrowDown', 'Kill C1'],
    ['ArrowDown', 'Kill C2'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(button(page, name)).toBeFocused();
  }
  await page.keyboard.press('Space');
  await expect(button(page, 'Restart C2')).toBeFocused();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
});

test('the accessible description of the picture gives the status of each node', async ({
  page,
}) => {
  await page.goto('/');
  await button(page, 'Kill B1').click();
  await expect(page.getByRole('img', { name: /A1 healthy, .*B1 down/ })).toBeAttached();
});

test('a disabled button explains why it is disabled', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Pause' }).click();
  await button(page, 'Kill A1').click();
  const restartButton = button(page, 'Restart A1');
  await restartButton.click();
  await expect(restartButton).toHaveAttribute('aria-disabled', 'true');
  await restartButton.click({ force: true });
  const reason = cluster(page).getByRole('status');
  await expect(reason).toHaveText('A1 is already restarting.');
  await expect(reason).toBeInViewport();
  await speedUpPlayback(page);
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(reason).toBeEmpty();
  await expect(button(page, 'Kill A1')).toHaveAttribute('aria-disabled', 'false');
});

test('a drawing error is reported once, and the run continues', async ({ page, pageErrors }) => {
  await page.addInitScript(() => {
    for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
      const { fillText } = prototype;
      prototype.fillText = function (...text) {
        if (document.title === 'Fail drawing') throw new Error('drawing failed');
        fillText.apply(this, text);
      };
    }
  });
  const name = (title: string) =>
    page.evaluate((text) => {
      document.title = text;
    }, title);
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  const note = page.getByRole('alert').filter({ hasText: 'could not be drawn' });
  await name('Fail drawing');
  await expect(note).toBeVisible();
  await button(page, 'Kill A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await expect.poll(() => pageErrors.splice(0)).toEqual(['uncaught: drawing failed']);
  // The picture tries to draw again when the run advances.
  await name('Redoscope');
  await expect(note).toHaveCount(0);
  await page.getByRole('button', { name: 'Pause' }).click();
  await name('Fail drawing');
  await button(page, 'Kill B1').click();
  await expect(note).toBeVisible();
  // Any successful redraw removes the button, so the failure must last until the click.
  await page.evaluate(() => {
    const repair = () => Object.assign(document, { title: 'Redoscope' });
    addEventListener('click', repair, { capture: true });
  });
  await note.getByRole('button', { name: 'Try again' }).click();
  await expect(note).toHaveCount(0);
  await expect(page.locator('canvas[data-surface]')).toBeVisible();
  await expect.poll(() => pageErrors.splice(0)).toEqual(['uncaught: drawing failed']);
});

test('no button’s label covers the name of a zone', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await button(page, 'Kill the writer').hover();
  await expect(button(page, 'Kill Availability Zone A')).toBeVisible();
  const covering = await cluster(page).evaluate((root) => {
    const zones = [...root.querySelectorAll('[data-kind=zone]')];
    const covers = (label: Element, zone: Element): boolean => {
      const [a, b] = [label.getBoundingClientRect(), zone.getBoundingClientRect()];
      return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    };
    return [...root.querySelectorAll('button span')]
      .filter((label) => zones.some((zone) => covers(label, zone)))
      .map((label) => label.textContent);
  });
  expect(covering).toEqual([]);
});

test('at 200% zoom, a question’s main button is in view', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await page.goto('/#q=quorum');
  await expect(page.locator('#main-button')).toBeInViewport({ ratio: 1 });
});
