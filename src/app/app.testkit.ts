import type { Run } from '../scenario/run.ts';
import type { ParseSql } from './answers/sql-runner.ts';
import { type AppParts, createApp } from './app.ts';
import type { ConsoleApi } from './console/console-api.ts';
import { HandFrames } from './player/player.testkit.ts';
import type { ViewTab } from './store/views.ts';
import type { Address } from './url/address-bar.ts';

/** An address bar and a clipboard of our own. */
class HandAddress implements Address {
  hash = '';
  run: unknown;
  readonly written: string[] = [];
  readonly copied: string[] = [];
  clipboard = true;
  readonly places: ViewTab[] = [];
  /** The addresses of runs that Back leads to. */
  readonly left: string[] = [];
  goBackTo = (_view: ViewTab): void => {};
  #listeners: ((fragment: string) => void)[] = [];

  fragment(): string {
    return this.hash;
  }
  base(): string {
    return 'https://example.test/';
  }
  storedRun = (): unknown => this.run;
  replace(fragment: string, _view: ViewTab, run?: Run): void {
    this.hash = fragment;
    this.run = run;
    this.written.push(fragment);
  }
  push(fragment: string, view: ViewTab, run: Run | undefined, isAnotherRun: boolean): void {
    if (isAnotherRun) this.left.push(this.hash);
    this.hash = fragment;
    this.run = run;
    this.places.push(view);
  }
  onMove({ toLink, toView }: Parameters<Address['onMove']>[0]): void {
    this.goBackTo = toView;
    this.#listeners.push(toLink);
  }
  async copy(text: string): Promise<boolean> {
    if (this.clipboard) this.copied.push(text);
    return this.clipboard;
  }
  /** What a person does who edits the address. */
  type(hash: string, meanwhile = (): void => {}): void {
    this.hash = hash;
    // A browser tells of it a moment later, in a task of its own.
    meanwhile();
    for (const listener of this.#listeners) listener(hash);
  }
}

interface TestApp {
  readonly app: AppParts;
  readonly api: ConsoleApi;
  readonly frames: HandFrames;
  readonly address: HandAddress;
  readonly announcements: string[];
  readonly focused: string[];
}

interface Options {
  /** What the browser has kept beside the address. */
  readonly historyState?: unknown;
  readonly hash?: string;
  readonly reduced?: boolean;
  readonly parse?: ParseSql;
  /** What somebody does who is quicker than the rest of the page. */
  readonly early?: (app: AppParts) => void;
}

/** The whole app over the real engine, in Node: loaded, and paused at its beginning. */
export async function testApp(options: Options = {}): Promise<TestApp> {
  const test = await openedApp(options);
  test.app.player.pause();
  test.app.store.getState().setKillMode(false);
  return test;
}

/** The same as a visitor finds it: playing, if it plays. */
export async function openedApp({
  hash = '',
  historyState: run,
  reduced = false,
  parse,
  early,
}: Options = {}): Promise<TestApp> {
  const frames = new HandFrames();
  const address = new HandAddress();
  address.hash = hash;
  address.run = run;
  const focused: string[] = [];
  const announcements: string[] = [];
  const storedItems = new Map<string, string>();
  const app = createApp({
    frames,
    address,
    storage: () => ({
      getItem: (key) => storedItems.get(key) ?? null,
      setItem: (key, value) => storedItems.set(key, value),
    }),
    reducedMotion: () => reduced,
    focus: {
      focusRegion: (direction) => focused.push(`region ${direction}`),
      focusFilter: () => focused.push('filter'),
      focused: () => null,
    },
    page: { print: () => focused.push('print'), reload: () => focused.push('reload') },
    ...(parse ? { parse } : {}),
    target: {},
    version: '0.0.0',
  });
  app.listen((sentence) => announcements.push(sentence));
  early?.(app);
  await app.start();
  // It is fetched behind the page's back, and no test may be over before it is there.
  await import('./reading/run-checker.ts');
  return { app, api: app.api.api, frames, address, announcements, focused };
}
