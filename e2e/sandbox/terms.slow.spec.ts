import type { Page } from '@playwright/test';
import { GLOSSARY } from '../../src/lessons/glossary/glossary.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ storageState: { cookies: [], origins: [] } });

test.beforeEach(async ({ page }) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
});

const QUORUM = '[data-term="write quorum"]';

/** With two nodes down, the headline names the write quorum. */
async function killTwoNodes(page: Page): Promise<void> {
  for (const id of ['C1', 'C2'])
    await page.getByRole('button', { name: `Kill ${id}` }).press('Enter');
  await expect(page.locator(QUORUM)).toBeVisible();
}

test('hovering a term shows its definition and pauses playback until the pointer leaves', async ({
  page,
}) => {
  const card = page.getByRole('dialog', { name: 'Definition: Write quorum' });
  await killTwoNodes(page);
  await page.locator(QUORUM).hover();
  await expect(card).toContainText('4 of the 6');
  await expect(card.getByRole('link', { name: 'SIGMOD 2017 §2.1' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeAttached();
  await card.hover();
  await expectAccessible(page);
  await page.mouse.move(5, 300);
  await expect(card).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('a definition, its links and the glossary are reachable by keyboard', async ({ page }) => {
  const term = page.locator(QUORUM);
  await killTwoNodes(page);
  await term.focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(term).toHaveAccessibleDescription(/4 of the 6/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(term).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeFocused();
  for (let i = 0; i < 3; i++) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/glossary\.html#word-write-quorum$/);
  await expect(page.locator('#word-write-quorum')).toBeInViewport();
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('a tap opens a definition, and “Show me” opens its lesson', async ({ page }) => {
    await killTwoNodes(page);
    await page.locator(QUORUM).tap();
    const card = page.getByRole('dialog', { name: 'Definition: Write quorum' });
    await expect(card).toBeInViewport({ ratio: 1 });
    await card.getByRole('link', { name: 'Show me' }).tap();
    await expect(card).toHaveCount(0);
    await expect(page.locator('#header')).toContainText('What a commit waits for');
  });
});

test('a definition never covers the controls that step or play', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const controls = page.getByRole('button', {
    name: /^(Next|Previous step|Back$|Play$|Pause$|Step$)/,
  });
  const card = page.getByRole('dialog', { name: /^Definition/ });
  const expectControlsUncovered = async (): Promise<void> => {
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [1440, 900],
    ] as const) {
      await page.setViewportSize({ width, height });
      let box = { x: 0, y: 0, width: 0, height: 0 };
      // A resize or scroll event closes a definition, and may arrive a frame after the click.
      await expect(async () => {
        await page.locator('[data-term]:visible').last().click();
        await expect(card).toBeInViewport({ ratio: 0.99, timeout: 3_000 });
        box = await card.evaluate((element) => element.getBoundingClientRect().toJSON(), null, {
          timeout: 3_000,
        });
        expect(box.width).toBeGreaterThan(0);
      }).toPass();
      const covered = await controls.evaluateAll(
        (all, { x, y, width, height }) =>
          all
            .filter((control) => {
              const { left, right, top, bottom } = control.getBoundingClientRect();
              return left < x + width && right > x && top < y + height && bottom > y;
            })
            .map((control) => control.ariaLabel ?? control.textContent),
        box,
      );
      expect(covered, `at ${width}×${height}`).toEqual([]);
      await page.keyboard.press('Escape');
    }
  };
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await expectControlsUncovered();
  await page.goto('/#q=page');
  await page.getByRole('button', { name: 'Just show me' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await expectControlsUncovered();
  await page.goto(`/${GLOSSARY['write quorum'].demoLink}`);
  await expect(page.locator('#main-button')).toBeVisible();
  await expectControlsUncovered();
});
