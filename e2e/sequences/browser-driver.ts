import type { Page, Request } from '@playwright/test';
import {
  ADDRESS_DELAY_MS,
  type Driver,
  type Screen,
  SUGGESTED_ACTION,
} from '../../src/tests/consistency/sequences/driver.testkit.ts';
import { seek } from '../page-api.ts';
import { sqlInput } from '../sql.ts';
import { openPanel } from '../workbench-page.ts';
import { advanceFrames, installFrameClock, readScreen } from './in-page.ts';

/** Operates the built app through its controls and its console API. */
export class BrowserDriver implements Driver {
  readonly #page: Page;
  readonly #otherTab: BrowserDriver | undefined;
  readonly #errors: string[] = [];
  readonly #requests = new Set<Request>();
  #requestCount = 0;

  /** `otherTab` opens shared links. It must have its own browser context. */
  static async create(page: Page, otherTab?: BrowserDriver): Promise<BrowserDriver> {
    await page.addInitScript(installFrameClock);
    return new BrowserDriver(page, otherTab);
  }

  private constructor(page: Page, otherTab: BrowserDriver | undefined) {
    this.#page = page;
    this.#otherTab = otherTab;
    page.on('pageerror', ({ message }) => this.#errors.push(message));
    page.on('console', (message) => {
      if (message.type() === 'error') this.#errors.push(message.text());
    });
    page.on('request', (request) => {
      this.#requests.add(request);
      this.#requestCount++;
    });
    page.on('requestfinished', (request) => this.#requests.delete(request));
    page.on('requestfailed', (request) => this.#requests.delete(request));
    page.on('domcontentloaded', () => this.#requests.clear());
  }

  /** Opens the app as on a first visit. */
  async visit(fragment = ''): Promise<this> {
    await this.#leave();
    await this.#page.goto(`/${fragment}`);
    await this.#settle();
    return this;
  }

  async #leave(): Promise<void> {
    if (this.#page.url() === 'about:blank') return;
    await this.#page.evaluate(() => {
      addEventListener('pagehide', () => {
        localStorage.clear();
        sessionStorage.clear();
      });
    });
    await this.#page.goto('about:blank');
  }

  /** Waits until the page is idle and no longer loads code. */
  async #settle(): Promise<void> {
    for (let isQuiet = false; !isQuiet;) {
      const [wasLoading, count] = [this.#requests.size > 0, this.#requestCount];
      await this.#page.evaluate(advanceFrames, 0);
      isQuiet = !wasLoading && count === this.#requestCount;
    }
  }

  async read(): Promise<Screen> {
    // One JSON string crosses to the test much faster than the object.
    const handle = await this.#page.evaluateHandle(readScreen, SUGGESTED_ACTION);
    const screen: Screen = JSON.parse(await handle.evaluate((each) => JSON.stringify(each)));
    return { ...screen, errors: [...screen.errors, ...this.#errors.splice(0)] };
  }

  async press(name: string): Promise<void> {
    await this.#page.evaluate((key) => window.controlsByName.get(key)!.focus(), name);
    await this.#page.keyboard.press('Enter');
    await this.#settle();
  }

  async selectQuorum(label: string): Promise<void> {
    const select = this.#page.getByRole('combobox', { name: 'Write quorum' });
    if (await select.isVisible()) await select.selectOption({ label });
    else {
      await this.press('Write quorum');
      await this.#page.getByRole('menuitemradio', { name: label }).press('Enter');
    }
    await this.#settle();
  }

  async typeWord(word: string): Promise<void> {
    await this.#page.getByRole('textbox', { name: 'Your word' }).fill(word);
    await this.#settle();
  }

  async runSql(text: string): Promise<void> {
    const input = sqlInput(this.#page);
    if (!(await input.isVisible())) await openPanel(this.#page, 'SQL');
    await input.fill(text);
    await input.press('Enter');
    await this.#settle();
  }

  async seek(timeUs: number): Promise<void> {
    await seek(this.#page, timeUs);
    await this.#settle();
  }

  async wait(ms: number): Promise<void> {
    await this.#page.evaluate(advanceFrames, ms);
  }

  async waitForAddress(): Promise<void> {
    // A timer in the page fires after the app's own, however busy the machine is.
    await this.#page.evaluate(
      (ms) => new Promise((done) => setTimeout(done, ms)),
      ADDRESS_DELAY_MS,
    );
    await this.#settle();
  }

  async follow(fragment: string): Promise<void> {
    await this.#page.evaluate((url) => location.assign(url), fragment);
    await this.#settle();
  }

  async traverse(direction: 1 | -1): Promise<void> {
    await (direction < 0 ? this.#page.goBack() : this.#page.goForward());
    await this.#settle();
  }

  async reload(): Promise<void> {
    await this.#page.reload();
    await this.#settle();
  }

  async readInNewTab(fragment: string): Promise<Screen> {
    if (!this.#otherTab) throw new Error('this driver has no second tab');
    const screen = await (await this.#otherTab.visit(fragment)).read();
    // An open page would keep working in the background.
    await this.#otherTab.#leave();
    return screen;
  }
}
