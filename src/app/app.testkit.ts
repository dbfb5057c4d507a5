import type { Run } from '../scenario/run.ts';
import { type AppServices, createApp } from './app.ts';
import type { ConsoleApi } from './console/console-api.ts';
import { FakeFrames } from './player/player.testkit.ts';
import type { ParseSql } from './replies/sql-runner.ts';
import type { ViewTab } from './store/views.ts';
import type { UrlAdapter } from './url/address-bar.ts';

/** An in-memory address bar and clipboard. */
class FakeAddressBar implements UrlAdapter {
  hash = '';
  run: unknown;
  readonly replacedFragments: string[] = [];
  readonly copied: string[] = [];
  hasClipboard = true;
  readonly pushedViews: ViewTab[] = [];
  /** The URL fragments of earlier runs that the browser's Back button would return to. */
  readonly previousRunFragments: string[] = [];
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
    this.replacedFragments.push(fragment);
  }
  push(fragment: string, view: ViewTab, run: Run | undefined, isAnotherRun: boolean): void {
    if (isAnotherRun) this.previousRunFragments.push(this.hash);
    this.hash = fragment;
    this.run = run;
    this.pushedViews.push(view);
  }
  onNavigate({ onLink, onView }: Parameters<UrlAdapter['onNavigate']>[0]): void {
    this.goBackTo = onView;
    this.#listeners.push(onLink);
  }
  async copyToClipboard(text: string): Promise<boolean> {
    if (this.hasClipboard) this.copied.push(text);
    return this.hasClipboard;
  }
  /** Simulates the user editing the URL fragment. */
  type(hash: string, beforeHashChange = (): void => {}): void {
    this.hash = hash;
    // A browser fires `hashchange` in a later task, so other code can run first.
    beforeHashChange();
    for (const listener of this.#listeners) listener(hash);
  }
}

interface TestApp {
  readonly app: AppServices;
  readonly api: ConsoleApi;
  readonly frames: FakeFrames;
  readonly address: FakeAddressBar;
  readonly announcements: string[];
  readonly focused: string[];
}

interface TestAppOptions {
  /** The run stored in the browser's history entry. */
  readonly historyState?: unknown;
  readonly hash?: string;
  readonly reducedMotion?: boolean;
  readonly parse?: ParseSql;
  /** Called before `start`, to simulate a user who acts before the page has finished loading. */
  readonly beforeStart?: (app: AppServices) => void;
}

/**
 * Creates the complete app with the real engine in Node, fully loaded and paused at the start of
 * the run.
 */
export async function createPausedTestApp(options: TestAppOptions = {}): Promise<TestApp> {
  const test = await createTestApp(options);
  test.app.player.pause();
  test.app.store.getState().setKillMode(false);
  return test;
}

/** Creates and starts the complete app. As on a real visit, playback may start automatically. */
export async function createTestApp({
  hash = '',
  historyState: run,
  reducedMotion = false,
  parse,
  beforeStart,
}: TestAppOptions = {}): Promise<TestApp> {
  const frames = new FakeFrames();
  const addressBar = new FakeAddressBar();
  addressBar.hash = hash;
  addressBar.run = run;
  const focused: string[] = [];
  const announcements: string[] = [];
  const storedItems = new Map<string, string>();
  const app = createApp({
    frames,
    addressBar,
    storage: () => ({
      getItem: (key) => storedItems.get(key) ?? null,
      setItem: (key, value) => storedItems.set(key, value),
    }),
    reducedMotion: () => reducedMotion,
    focus: {
      focusRegion: (direction) => focused.push(`region ${direction}`),
      focusFilter: () => focused.push('filter'),
      focusedEntity: () => null,
    },
    page: { print: () => focused.push('print'), reload: () => focused.push('reload') },
    ...(parse ? { parse } : {}),
    target: {},
    version: '0.0.0',
  });
  app.onAnnouncement((sentence) => announcements.push(sentence));
  beforeStart?.(app);
  await app.start();
  // The app loads this module in the background. Wait for it, so that the import cannot outlive the
  // test.
  await import('./selectors/run-checker.ts');
  return { app, api: app.api.api, frames, address: addressBar, announcements, focused };
}
