import { type ElementHandle, type Frame, launch } from 'puppeteer-core';
import { onPath } from '../../scripts/setup/programs.mjs';
import { BROWSER_TIMEOUT_MS, type InPage, type Tab } from './tab.ts';

/** Firefox as people have it, over WebDriver BiDi. It writes into `home`, and so do downloads. */
export async function openFirefox(home: string): Promise<Tab> {
  const browser = await launch({
    browser: 'firefox',
    executablePath: onPath(['firefox-esr']) ?? 'firefox-esr',
    env: { ...process.env, HOME: home },
    timeout: BROWSER_TIMEOUT_MS,
    extraPrefsFirefox: {
      'browser.download.folderList': 2,
      'browser.download.dir': home,
      // Firefox turns only a short touch into a click, and on a busy machine the driver's touches last seconds.
      'apz.max_tap_time': BROWSER_TIMEOUT_MS,
    },
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(BROWSER_TIMEOUT_MS);
  let frame: Frame = page.mainFrame();
  const call = <Arg>(pageFunction: InPage<Arg, unknown>, arg: Arg): string =>
    `(${pageFunction})(${JSON.stringify(arg)})`;
  const element = async <Arg>(find: InPage<Arg, Element>, arg: Arg) =>
    (await frame.evaluateHandle(call(find, arg))) as ElementHandle;
  return {
    goto: async (address) => {
      frame = page.mainFrame();
      await page.goto(address);
    },
    resize: (width, height) => page.setViewport({ width, height }),
    evaluate: (pageFunction, arg) => frame.evaluate(call(pageFunction, arg)) as Promise<never>,
    press: async (by, find, arg) => {
      const found = await element(find, arg);
      await (by === 'touch' ? found.tap() : found.click());
    },
    type: (text) => page.keyboard.type(text),
    enter: async (find) => {
      const inner = await (await element(find, null)).contentFrame();
      if (!inner) throw new Error('That is no frame.');
      frame = inner;
    },
    picture: async () => Buffer.from(await page.screenshot()),
    close: () => browser.close(),
  };
}
