import { expect, test } from '@playwright/test';
import { build } from 'vite';

/** Bundles the test page into a single HTML string, without the rest of the app. */
async function buildTestPage(): Promise<string> {
  const result = await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      write: false,
      lib: { entry: 'e2e/sandbox/picture-host-page.ts', formats: ['iife'], name: 'host' },
    },
  });
  const outputs = [result].flat().flatMap((each) => ('output' in each ? each.output : []));
  const script = outputs.flatMap((part) => (part.type === 'chunk' ? part.code : []));
  const style = outputs.flatMap((part) => (part.type === 'asset' ? String(part.source) : []));
  return `<!doctype html><style>${style}</style><body><script>${script}</script>`;
}

test('PictureHost places its buttons, and reports clicks and context menus', async ({ page }) => {
  await page.setContent(await buildTestPage());
  const left = page.getByRole('button', { name: 'Left' });
  const right = page.getByRole('button', { name: 'Right' });
  await expect(page.getByRole('img', { name: 'Two boxes on 400 by 300' })).toBeVisible();
  await expect(left).toHaveCount(1);
  await expect(right).toHaveCount(0);
  await expect.poll(() => left.boundingBox()).toEqual({ x: 50, y: 100, width: 60, height: 40 });
  // There has been no pointer or key input yet, so this target has no button and the click must be
  // resolved by a hit test.
  await page.evaluate(() => {
    const place = { clientX: 320, clientY: 120, bubbles: true };
    document.elementFromPoint(320, 120)?.dispatchEvent(new MouseEvent('click', place));
  });
  await expect(page).toHaveTitle('pressed Right');
  await left.click({ button: 'right' });
  await expect(page).toHaveTitle('menu of node A1');
  await expect(right).toBeVisible();
  await page.locator('main').evaluate((main) => {
    main.style.width = '500px';
  });
  await expect(page.getByRole('img', { name: 'Two boxes on 500 by 300' })).toBeVisible();
});
