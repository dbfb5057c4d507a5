/**
 * Reuses pages between tests. A page that keeps its cached and compiled scripts opens the app with
 * a third less CPU time. Playwright's own `reuseContext` clears those caches before every test.
 */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';

/** Makes the test server forbid HTTP caching, which could hide a gap in the offline cache. */
export const NO_CACHE_COOKIE = 'no-http-cache';

/** A document without scripts on the app's origin, from which storage can be reset. */
export const BLANK_PATH = '/blank.html';

/** The events that tests listen to. Playwright needs its own listeners for `close` and `crash`. */
const TEST_EVENTS = [
  'console',
  'dialog',
  'domcontentloaded',
  'download',
  'framenavigated',
  'load',
  'pageerror',
  'request',
  'requestfailed',
  'requestfinished',
  'response',
  'weberror',
  'worker',
];

/** Calls `listener` with the result of each call of the named methods. */
function observeCalls<Name extends string, Result>(
  target: Record<NoInfer<Name>, (...args: never[]) => Result>,
  names: readonly Name[],
  listener: (result: Result) => void,
): void {
  for (const name of names) {
    const method = target[name].bind(target);
    target[name] = (...args) => {
      const result = method(...args);
      listener(result);
      return result;
    };
  }
}

type InjectedScript = Awaited<ReturnType<Page['addInitScript']>>;

/** A page in its own context, and what is needed to undo a test's changes to them. */
class PooledPage {
  readonly page: Page;
  readonly #scripts: Promise<InjectedScript>[] = [];
  #hasLastingChanges = false;

  static async create(browser: Browser, options: BrowserContextOptions): Promise<PooledPage> {
    const context = await browser.newContext(options);
    const page = await context.newPage();
    await page.goto(BLANK_PATH);
    return new PooledPage(page);
  }

  private constructor(page: Page) {
    this.page = page;
    const context = page.context();
    const onScript = (script: Promise<InjectedScript>) => this.#scripts.push(script);
    for (const target of [page, context])
      observeCalls(target, ['addInitScript', 'exposeFunction', 'exposeBinding'], onScript);
    const onLastingChange = (_: unknown): void => {
      this.#hasLastingChanges = true;
    };
    observeCalls(context, ['newCDPSession'], onLastingChange);
    observeCalls(context, ['setOffline', 'addCookies', 'setExtraHTTPHeaders'], onLastingChange);
    observeCalls(page.clock, ['install', 'setFixedTime', 'setSystemTime'], onLastingChange);
  }

  /** Leaves the page blank, with no history and only the given storage. */
  async prepare(options: BrowserContextOptions): Promise<void> {
    const { page } = this;
    const { storageState, viewport, permissions } = options;
    const { colorScheme = 'light', reducedMotion = 'no-preference' } = options;
    const { forcedColors = 'none', contrast = 'no-preference' } = options;
    if (typeof storageState === 'string') throw new Error('storageState must be an object');
    await page.evaluate((items) => {
      localStorage.clear();
      sessionStorage.clear();
      for (const { name, value } of items) localStorage.setItem(name, value);
    }, storageState?.origins[0]?.localStorage ?? []);
    const session = await page.context().newCDPSession(page);
    await session.send('Page.resetNavigationHistory');
    // A session that stayed attached would cancel print emulation at every navigation.
    await session.detach();
    await page.emulateMedia({ media: null, colorScheme, reducedMotion, forcedColors, contrast });
    if (viewport) await page.setViewportSize(viewport);
    if (permissions) await page.context().grantPermissions(permissions);
    await page.mouse.move(-1, -1);
    this.#hasLastingChanges = false;
  }

  /** Stops the app and undoes the test's changes. Returns false if they cannot be undone. */
  async reset(): Promise<boolean> {
    const { page } = this;
    const context = page.context();
    if (this.#hasLastingChanges || page.isClosed()) return false;
    for (const other of context.pages()) if (other !== page) await other.close();
    for (const script of this.#scripts.splice(0)) await (await script).dispose();
    for (const target of [page, context]) {
      for (const event of TEST_EVENTS) target.removeAllListeners(event);
      await target.unrouteAll({ behavior: 'ignoreErrors' });
    }
    await context.clearPermissions();
    await page.goto(BLANK_PATH);
    return true;
  }
}

export class PagePool {
  readonly #browser: Browser;
  /** Unused pages, keyed by the options that cannot change once a context exists. */
  readonly #idle = new Map<string, PooledPage[]>();
  readonly #inUse = new Map<PooledPage, string>();

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Returns a blank page that shares no storage with any other page in use. */
  async acquire(options: BrowserContextOptions): Promise<Page> {
    const { storageState, viewport, permissions, colorScheme, reducedMotion, ...fixed } = options;
    const key = JSON.stringify(fixed);
    const pooled = this.#idle.get(key)?.pop() ?? (await PooledPage.create(this.#browser, fixed));
    this.#inUse.set(pooled, key);
    await pooled.prepare(options);
    return pooled.page;
  }

  async releaseAll(): Promise<void> {
    // Pages return to the pool in reverse order, so that the next test first receives the page with
    // the warmest caches.
    for (const [pooled, key] of [...this.#inUse].reverse()) {
      if (await pooled.reset()) this.#idle.set(key, [...(this.#idle.get(key) ?? []), pooled]);
      else await pooled.page.context().close();
    }
    this.#inUse.clear();
  }
}
