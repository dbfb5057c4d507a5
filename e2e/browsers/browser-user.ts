import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { boundsOf } from '../../src/graphics/scene/cluster/subject/bounds.ts';
import type { DisplayItem, Point } from '../../src/graphics/scene/drawing/display-list.ts';
import { center } from '../../src/graphics/scene/drawing/geometry.ts';
import type { Position } from '../../src/sim/engine/time.ts';
import {
  expect,
  FAST_PLAYBACK,
  expectEventually as patiently,
  speedUpFrames,
} from '../fixtures.ts';
import { holdTimers } from '../hold-timers.ts';
import type { PageState } from '../page-api.ts';
import type { BrowserTab, PageFunction } from './tab.ts';

export const expectPoll = <T>(read: () => T | Promise<T>) =>
  patiently.poll(read, { intervals: [100] });

/**
 * Runs in the page. Returns the control whose name or `#id` matches the pattern, once it has stopped moving
 * and is not covered.
 */
async function findControl(name: string): Promise<Element> {
  const nameOf = (each: Element) =>
    (each.ariaLabel ?? (each.closest('label') ?? each).textContent ?? '').trim();
  const centerOf = (each: Element): [number, number] => {
    const { x, y, width, height } = each.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  const controls = () => [...document.querySelectorAll('button, summary, input, textarea')];
  const matchesName = (each: Element) =>
    [nameOf(each), `#${each.id}`].some((text) => new RegExp(name).test(text));
  const isUncovered = (each: Element) =>
    each.contains(document.elementFromPoint(...centerOf(each)));
  for (const endMs = performance.now() + 60_000; performance.now() < endMs;) {
    const found = controls().find((each) => matchesName(each) && isUncovered(each));
    const before = found && String(centerOf(found));
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    if (found && isUncovered(found) && String(centerOf(found)) === before) return found;
  }
  throw new Error(`No ${name} to click among: ${controls().map(nameOf).join(' · ')}`);
}

/**
 * Runs in the page. Returns the errors since the previous call. The first call installs the
 * listeners, because WebKit's driver does not report page errors.
 */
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

/**
 * User-level actions and assertions on a `BrowserTab`. Like Playwright's, they wait for their
 * target to appear.
 */
export class BrowserUser {
  readonly tab: BrowserTab;
  readonly #downloadDir: string;
  /** An empty page on the app's origin. Unlike `about:blank`, it needs no new browser process. */
  readonly #blankUrl: string;

  constructor(tab: BrowserTab, downloadDir: string, blankUrl: string) {
    this.tab = tab;
    this.#downloadDir = downloadDir;
    this.#blankUrl = blankUrl;
  }

  evaluate = <Return>(pageFunction: PageFunction<null, Return>): Promise<Return> =>
    this.tab.evaluate(pageFunction, null);

  /** Navigates away and asserts that the page logged no errors. */
  async leave(): Promise<void> {
    const pageErrors = await this.evaluate(drainPageErrors);
    await this.tab.goto(this.#blankUrl);
    expect(pageErrors).toEqual([]);
  }

  /** Loads a URL with a full navigation, even if only the fragment differs from the current URL. */
  async goto(url: string): Promise<void> {
    if ((await this.evaluate(() => location.href)) !== this.#blankUrl) await this.leave();
    await this.tab.goto(url);
    await this.evaluate(drainPageErrors);
  }

  /** Loads Redoscope and waits until `window.redoscope` is ready. */
  async open(url: string): Promise<void> {
    await this.goto(url);
    await expectPoll(() => this.evaluate(() => 'redoscope' in window)).toBe(true);
    await this.evaluate(() => window.redoscope!.ready);
  }

  speedUpPlayback = (): Promise<void> =>
    this.tab.evaluate(speedUpFrames, FAST_PLAYBACK.playbackSpeedup);

  click = (name: string | RegExp): Promise<void> =>
    this.tab.click('mouse', findControl, toRegExpSource(name));

  /** Clicks an item of the picture where the canvas draws it, whatever button lies there. */
  async clickDrawn(id: string): Promise<void> {
    const { item, x, y } = await this.tab.evaluate((wanted) => {
      const { x, y } = document.querySelector('#stage canvas')!.getBoundingClientRect();
      const items = window.redoscope!.displayList() as readonly DisplayItem[];
      return { x, y, item: items.find((each) => each.id === wanted) };
    }, id);
    if (!item) throw new Error(`The picture has no ${id}.`);
    const at = center(boundsOf(item));
    await this.tab.clickAt({ x: Math.round(x + at.x), y: Math.round(y + at.y) });
  }

  /** Returns the points at these shares of an element's width, halfway down. */
  pointsAlong = (selector: string, shares: readonly number[]): Promise<Point[]> =>
    this.tab.evaluate(
      ([query, all]) => {
        const { x, y, width, height } = document.querySelector(query)!.getBoundingClientRect();
        return all.map((at) => ({ x: Math.round(x + at * width), y: Math.round(y + height / 2) }));
      },
      [selector, shares] as const,
    );

  /** A run has played for an unknown time when a test gets to it, so tests return to a known moment. */
  pauseAt = ({ timeUs }: Pick<Position, 'timeUs'>): Promise<void> =>
    this.tab.evaluate(async (us) => {
      await window.redoscope!.pause();
      await window.redoscope!.seek(us);
    }, timeUs);

  /**
   * Taps a control, holding the page's timers until the touch ends. Firefox's driver sends touch
   * start and touch end as separate commands. On a busy machine they can arrive seconds apart, and
   * the page would treat the tap as a long press.
   */
  async tap(name: string | RegExp): Promise<void> {
    await this.tab.evaluate(holdTimers, 'pointerup');
    await this.tab.click('touch', findControl, toRegExpSource(name));
  }

  /** Replaces the text in a field. */
  async fill(name: string, text: string): Promise<void> {
    await this.click(name);
    await this.evaluate(() => (document.activeElement as HTMLInputElement).select());
    await this.tab.type(text);
  }

  /** Waits until the combined text of all elements that match `selector` contains `text`. */
  expectText = (selector: string, text: string | RegExp): Promise<void> =>
    expectPoll(() => this.textOf(selector)).toMatch(text);

  expectCaption = (id: string): Promise<void> => this.expectText(`[data-caption="${id}"]`, /\w/);

  textOf = (selector: string): Promise<string> =>
    this.tab.evaluate(
      (all) => [...document.querySelectorAll(all)].map(({ textContent }) => textContent).join('\n'),
      selector,
    );

  count = (selector: string): Promise<number> =>
    this.tab.evaluate((all) => document.querySelectorAll(all).length, selector);

  /** Waits until the simulation is paused and the result of the last click is rendered. */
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

  /** Clicks a button and returns the contents of the file that it downloads. */
  async download(button: string | RegExp, name: RegExp): Promise<Buffer> {
    await this.click(button);
    const files = () => readdirSync(this.#downloadDir);
    const path = () => join(this.#downloadDir, files().find((each) => name.test(each)) ?? '');
    // Both browsers first create an empty file.
    const stat = () => statSync(path(), { throwIfNoEntry: false });
    await expectPoll(() => stat()?.isFile() && stat()?.size).toBeTruthy();
    // WebKit writes a large file in pieces.
    if (path().endsWith('.html'))
      await expectPoll(() => readFileSync(path(), 'utf8').slice(-20)).toContain('</html>');
    const bytes = readFileSync(path());
    rmSync(path());
    return bytes;
  }
}

const toRegExpSource = (name: string | RegExp): string =>
  typeof name === 'string' ? `^${name.replace(/[?.]/g, '\\$&')}$` : name.source;
