import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, soon as patiently } from '../fixtures.ts';
import { holdTimers } from '../hold-timers.ts';
import type { State } from '../in-page.ts';
import type { InPage, Tab } from './tab.ts';

export const soon = <T>(read: () => T | Promise<T>) => patiently.poll(read, { intervals: [100] });

/** In the page: the control whose name has this pattern, once it stands still and nothing covers it. */
async function control(name: string): Promise<Element> {
  const nameOf = (each: Element) =>
    (each.ariaLabel ?? (each.closest('label') ?? each).textContent ?? '').trim();
  const middleOf = (each: Element): [number, number] => {
    const { x, y, width, height } = each.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  const controls = () => [...document.querySelectorAll('button, summary, input, textarea')];
  const isMeant = (each: Element) => new RegExp(name).test(nameOf(each));
  const isFree = (each: Element) => each.contains(document.elementFromPoint(...middleOf(each)));
  for (const endMs = performance.now() + 60_000; performance.now() < endMs; ) {
    const found = controls().find((each) => isMeant(each) && isFree(each));
    const before = found && String(middleOf(found));
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    if (found && isFree(found) && String(middleOf(found)) === before) return found;
  }
  throw new Error(`No ${name} to press among: ${controls().map(nameOf).join(' · ')}`);
}

/** In the page: the errors since this was asked last. It keeps the list itself, as WebKit's driver has none. */
function listen(): readonly string[] {
  const page = window as { complaints?: string[] };
  if (page.complaints) return page.complaints.splice(0);
  const errors: string[] = [];
  page.complaints = errors;
  addEventListener('error', ({ message }) => errors.push(message));
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  addEventListener('securitypolicyviolation', ({ blockedURI }) => errors.push(blockedURI));
  console.error = (...args) => errors.push(args.join(' '));
  return [];
}

/** Somebody at a browser, who waits for what is not there yet. */
export class Visitor {
  readonly tab: Tab;
  readonly #downloads: string;

  constructor(tab: Tab, downloads: string) {
    this.tab = tab;
    this.#downloads = downloads;
  }

  evaluate = <Return>(pageFunction: InPage<null, Return>): Promise<Return> =>
    this.tab.evaluate(pageFunction, null);

  /** Leaves a page, which must have had no errors. */
  async leave(): Promise<void> {
    const complaints = await this.evaluate(listen);
    await this.tab.goto('about:blank');
    expect(complaints).toEqual([]);
  }

  /** Loads a page anew, also where only its fragment differs. */
  async goto(address: string): Promise<void> {
    await this.leave();
    await this.tab.goto(address);
    await this.evaluate(listen);
  }

  /** Loads Redoscope, and waits until it can be asked. */
  async open(address: string): Promise<void> {
    await this.goto(address);
    await soon(() => this.evaluate(() => 'redoscope' in window)).toBe(true);
    await this.evaluate(() => window.redoscope!.ready);
  }

  click = (name: string | RegExp): Promise<void> =>
    this.tab.press('mouse', control, sourceOf(name));

  /**
   * Firefox's driver sends touch start and touch end as separate commands. On a busy machine they arrive seconds apart,
   * which the page would rightly treat as a long press, so its timers are held in between.
   */
  async tap(name: string | RegExp): Promise<void> {
    await this.tab.evaluate(holdTimers, 'pointerup');
    await this.tab.press('touch', control, sourceOf(name));
  }

  /** Types over what is in a field. */
  async fill(name: string, text: string): Promise<void> {
    await this.click(name);
    await this.evaluate(() => (document.activeElement as HTMLInputElement).select());
    await this.tab.type(text);
  }

  /** Expects the text of all that a selector finds to have this in it, sooner or later. */
  reads = (selector: string, text: string | RegExp): Promise<void> =>
    soon(() => this.textOf(selector)).toMatch(text);

  textOf = (selector: string): Promise<string> =>
    this.tab.evaluate(
      (all) => [...document.querySelectorAll(all)].map(({ textContent }) => textContent).join('\n'),
      selector,
    );

  count = (selector: string): Promise<number> =>
    this.tab.evaluate((all) => document.querySelectorAll(all).length, selector);

  /** Waits until time stands still, and what came of the last press is on the screen. */
  rest = (): Promise<void> =>
    this.evaluate(async () => {
      const isMoving = () => (window.redoscope!.state() as State).state !== 'paused';
      for (let still = 0; still < 3; still = isMoving() ? 0 : still + 1)
        await new Promise(requestAnimationFrame);
    });

  /** The file that a button saves. */
  async saved(button: string | RegExp, name: RegExp): Promise<Buffer> {
    await this.click(button);
    const files = () => readdirSync(this.#downloads);
    const path = () => join(this.#downloads, files().find((each) => name.test(each)) ?? '');
    // Both browsers put an empty file there first, and the whole one in its place.
    const sizeOf = () => statSync(path(), { throwIfNoEntry: false });
    await soon(() => sizeOf()?.isFile() && sizeOf()?.size).toBeTruthy();
    const bytes = readFileSync(path());
    rmSync(path());
    return bytes;
  }
}

const sourceOf = (name: string | RegExp): string =>
  typeof name === 'string' ? `^${name.replace(/[?.]/g, '\\$&')}$` : name.source;
