import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, expectEventually as patiently } from '../fixtures.ts';
import { holdTimers } from '../hold-timers.ts';
import type { PageState } from '../page-api.ts';
import type { BrowserTab, PageFunction } from './tab.ts';

export const expectPoll = <T>(read: () => T | Promise<T>) =>
  patiently.poll(read, { intervals: [100] });

/** In the page: the control whose name has this pattern, once it stands still and nothing covers it. */
async function findControl(name: string): Promise<Element> {
  const nameOf = (each: Element) =>
    (each.ariaLabel ?? (each.closest('label') ?? each).textContent ?? '').trim();
  const centerOf = (each: Element): [number, number] => {
    const { x, y, width, height } = each.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  const controls = () => [...document.querySelectorAll('button, summary, input, textarea')];
  const matchesName = (each: Element) => new RegExp(name).test(nameOf(each));
  const isUncovered = (each: Element) =>
    each.contains(document.elementFromPoint(...centerOf(each)));
  for (const endMs = performance.now() + 60_000; performance.now() < endMs; ) {
    const found = controls().find((each) => matchesName(each) && isUncovered(each));
    const before = found && String(centerOf(found));
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    if (found && isUncovered(found) && String(centerOf(found)) === before) return found;
  }
  throw new Error(`No ${name} to press among: ${controls().map(nameOf).join(' · ')}`);
}

/** In the page: the errors since this was asked last. It keeps the list itself, as WebKit's driver has none. */
function drainPageErrors(): readonly string[] {
  const page = window as { pageErrors?: string[] };
  if (page.pageErrors) return page.pageErrors.splice(0);
  const errors: string[] = [];
  page.pageErrors = errors;
  addEventListener('error', ({ message }) => errors.push(message));
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  addEventListener('securitypolicyviolation', ({ blockedURI }) => errors.push(blockedURI));
  console.error = (...args) => errors.push(args.join(' '));
  return [];
}

/** Somebody at a browser, who waits for what is not there yet. */
export class BrowserUser {
  readonly tab: BrowserTab;
  readonly #downloadDir: string;

  constructor(tab: BrowserTab, downloadDir: string) {
    this.tab = tab;
    this.#downloadDir = downloadDir;
  }

  evaluate = <Return>(pageFunction: PageFunction<null, Return>): Promise<Return> =>
    this.tab.evaluate(pageFunction, null);

  /** Leaves a page, which must have had no errors. */
  async leave(): Promise<void> {
    const pageErrors = await this.evaluate(drainPageErrors);
    await this.tab.goto('about:blank');
    expect(pageErrors).toEqual([]);
  }

  /** Loads a page anew, also where only its fragment differs. */
  async goto(url: string): Promise<void> {
    await this.leave();
    await this.tab.goto(url);
    await this.evaluate(drainPageErrors);
  }

  /** Loads Redoscope, and waits until it can be asked. */
  async open(url: string): Promise<void> {
    await this.goto(url);
    await expectPoll(() => this.evaluate(() => 'redoscope' in window)).toBe(true);
    await this.evaluate(() => window.redoscope!.ready);
  }

  click = (name: string | RegExp): Promise<void> =>
    this.tab.click('mouse', findControl, toRegExpSource(name));

  /**
   * Firefox's driver sends touch start and touch end as separate commands. On a busy machine they arrive seconds apart,
   * which the page would rightly treat as a long press, so its timers are held in between.
   */
  async tap(name: string | RegExp): Promise<void> {
    await this.tab.evaluate(holdTimers, 'pointerup');
    await this.tab.click('touch', findControl, toRegExpSource(name));
  }

  /** Types over what is in a field. */
  async fill(name: string, text: string): Promise<void> {
    await this.click(name);
    await this.evaluate(() => (document.activeElement as HTMLInputElement).select());
    await this.tab.type(text);
  }

  /** Expects the text of all that a selector finds to have this in it, sooner or later. */
  expectText = (selector: string, text: string | RegExp): Promise<void> =>
    expectPoll(() => this.textOf(selector)).toMatch(text);

  textOf = (selector: string): Promise<string> =>
    this.tab.evaluate(
      (all) => [...document.querySelectorAll(all)].map(({ textContent }) => textContent).join('\n'),
      selector,
    );

  count = (selector: string): Promise<number> =>
    this.tab.evaluate((all) => document.querySelectorAll(all).length, selector);

  /** Waits until time stands still, and what came of the last press is on the screen. */
  waitUntilSettled = (): Promise<void> =>
    this.evaluate(async () => {
      const isRunning = () => (window.redoscope!.state() as PageState).state !== 'paused';
      for (
        let pausedFrames = 0;
        pausedFrames < 3;
        pausedFrames = isRunning() ? 0 : pausedFrames + 1
      )
        await new Promise(requestAnimationFrame);
    });

  /** The file that a button saves. */
  async download(button: string | RegExp, name: RegExp): Promise<Buffer> {
    await this.click(button);
    const files = () => readdirSync(this.#downloadDir);
    const path = () => join(this.#downloadDir, files().find((each) => name.test(each)) ?? '');
    // Both browsers put an empty file there first, and the whole one in its place.
    const stat = () => statSync(path(), { throwIfNoEntry: false });
    await expectPoll(() => stat()?.isFile() && stat()?.size).toBeTruthy();
    const bytes = readFileSync(path());
    rmSync(path());
    return bytes;
  }
}

const toRegExpSource = (name: string | RegExp): string =>
  typeof name === 'string' ? `^${name.replace(/[?.]/g, '\\$&')}$` : name.source;
