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
      lib: { entry: 'e2e/landing/picture-host-page.ts', formats: ['iife'], name: 'host' },
    },
  });
  const outputs = [result].flat().flatMap((each) => ('output' in each ? each.output : []));
  const script = outputs.flatMap((part) => (part.type === 'chunk' ? part.code : []));
  const style = outputs.flatMap((part) => (part.type === 'asset' ? String(part.source) : []));
  return `<!doctype html><style>${style}</style><body><script>${script}</script>`;
}

test('PictureHost applies its camera to button positions, clicks and context menus', async ({
  page,
}) => {
  await page.setContent(await buildTestPage());
  const left = page.getByRole('button', { name: 'Left' });
  const right = page.getByRole('button', { name: 'Right' });
  await expect(page.getByRole('img', { name: 'Two boxes on 400 by 300' })).toBeVisible();
  await expect(left).toHaveCount(1);
  await expect(right).toHaveCount(0);
  // Zoom to 150% around the center of the 400 × 300 picture.
  await page.evaluate(() => dispatchEvent(new Event('dblclick')));
  await expect.poll(() => left.boundingBox()).toEqual({ x: -25, y: 75, width: 90, height: 60 });
  // There has been no pointer or key input yet, so this target has no button and the click must be
  // resolved by a hit test.
  await page.evaluate(() => {
    const place = { clientX: 370, clientY: 100, bubbles: true };
    document.elementFromPoint(370, 100)?.dispatchEvent(new MouseEvent('click', place));
  });
  await expect(page).toHaveTitle('pressed Right');
  await left.click({ button: 'right', position: { x: 60, y: 20 } });
  await expect(page).toHaveTitle('menu of node A1');
  await expect(right).toBeVisible();
  await page.locator('main').evaluate((main) => {
    main.style.width = '500px';
  });
  await expect(page.getByRole('img', { name: 'Two boxes on 500 by 300' })).toBeVisible();
});
