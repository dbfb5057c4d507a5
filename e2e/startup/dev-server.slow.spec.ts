import { expect, test } from '@playwright/test';
import { createServer } from 'vite';

test('the dev server shows the app, with nothing in front of it', async ({ page }, info) => {
  const server = await createServer({
    logLevel: 'warn',
    cacheDir: info.outputPath('cache'),
    server: { host: '127.0.0.1', port: 0, watch: null },
  });
  try {
    await server.listen();
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await page.goto(server.resolvedUrls!.local[0]!);
    await page.getByRole('button', { name: 'Share' }).click({ trial: true, timeout: 200_000 });
    await expect(page.locator('canvas').first()).toBeVisible();
    await expect(page.getByText('needs a web server')).toHaveCount(0);
    expect(errors).toEqual([]);
  } finally {
    await server.close();
  }
});
