import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Builder, type WebElement } from 'selenium-webdriver';
import { DriverService } from 'selenium-webdriver/remote/index.js';
import { findOnPath } from '../../scripts/setup/programs.mjs';
import { BROWSER_TIMEOUT_MS, type BrowserTab } from './tab.ts';

/** A screen that nobody sees, on whichever display is free. */
async function startXvfb() {
  const args = ['-displayfd', '1', '-screen', '0', '1600x1200x24', '-nolisten', 'tcp'];
  const xvfb = spawn('Xvfb', args, { stdio: ['ignore', 'pipe', 'ignore'] });
  process.once('exit', () => xvfb.kill());
  const [number] = await once(xvfb.stdout, 'data', {
    signal: AbortSignal.timeout(BROWSER_TIMEOUT_MS),
  });
  return { display: `:${Number(String(number))}`, close: () => xvfb.kill() };
}

/** Safari's engine in its MiniBrowser, over WebDriver. It writes into `home`, and so do downloads. */
export async function openWebKit(home: string): Promise<BrowserTab> {
  const screen = await startXvfb();
  const service = new DriverService.Builder(findOnPath(['WebKitWebDriver']) ?? 'WebKitWebDriver')
    .setLoopback(true)
    .setEnvironment({
      PATH: process.env['PATH'] ?? '',
      HOME: home,
      DISPLAY: screen.display,
      // Faster than a graphics processor that is only feigned.
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
    })
    .build();
  const driver = await new Builder()
    .usingServer(await service.start(BROWSER_TIMEOUT_MS))
    .withCapabilities({ browserName: 'MiniBrowser', timeouts: { script: BROWSER_TIMEOUT_MS } })
    .build();
  return {
    goto: (url) => driver.get(url),
    resize: async (width, height) => {
      const toolbarHeight = await driver.executeScript<number>(() => outerHeight - innerHeight);
      await driver
        .manage()
        .window()
        .setRect({ width, height: height + toolbarHeight });
    },
    evaluate: (pageFunction, arg) => driver.executeScript(pageFunction, arg),
    // Its driver makes a click of a touch, too.
    click: async (_pointerType, find, arg) => {
      const origin = await driver.executeScript<WebElement>(find, arg);
      await driver.actions().move({ origin, duration: 0 }).press().release().perform();
    },
    type: (text) => driver.actions().sendKeys(text).perform(),
    switchToFrame: async (find) =>
      driver.switchTo().frame(await driver.executeScript<WebElement>(find, null)),
    screenshot: async () => {
      // It waits for the next time that something is painted.
      await driver.executeScript(() => {
        document.body.animate({ opacity: [1, 0.999] }, 10_000);
      });
      return Buffer.from(await driver.takeScreenshot(), 'base64');
    },
    close: async () => {
      try {
        await driver.quit();
      } finally {
        await service.kill();
        screen.close();
      }
    },
  };
}
