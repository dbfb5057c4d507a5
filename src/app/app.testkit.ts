import { createHomeRun, HOME_START_POSITION } from '../scenario/home-run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../scenario/six-copies-run.ts';
import { type AppServices, createApp } from './app.ts';
import type { ReplayWorker } from './background/replay-thread.ts';
import type { ConsoleApi } from './console/console-api.ts';
import { createPlayer } from './player/create-player.ts';
import { FakeFrames } from './player/player.testkit.ts';
import type { ParseSql } from './sql-console/sql-runner.ts';
import { loadStepper } from './stepper/lazy-stepper.ts';
import { MemoryTab } from './url/memory-tab.testkit.ts';

await loadStepper();

export interface TestApp {
  readonly app: AppServices;
  readonly api: ConsoleApi;
  readonly frames: FakeFrames;
  readonly address: MemoryTab;
  readonly announcements: string[];
  readonly focused: string[];
  /** Unloads this page, which must not be used again, and loads a new one in its tab. */
  reload(): Promise<TestApp>;
}

interface TestAppOptions {
  /** The tab to load the page in. The default is a new tab at `hash`. */
  readonly address?: MemoryTab;
  /** True to start on the first screen, as a first visit does. */
  readonly hidesTools?: boolean;
  readonly hash?: string;
  readonly reducedMotion?: boolean;
  readonly parse?: ParseSql;
  readonly spawnWorker?: () => ReplayWorker;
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
  return test;
}

/** Without a page, the stepper moves alone. A test's own presenter or controller replaces this. */
function standInForSandbox({ director, lessons, playing: { stepper } }: AppServices): void {
  const start = () => stepper.forward();
  director.cast('live', { start, move: (direction) => direction === 1 && start() });
  director.cast('stepping', {
    move: (direction) => (direction === 1 ? !stepper.isFinished() && start() : stepper.back()),
    leadOn: (direction) => direction === 1 && lessons.yourWrite.leadTo('next'),
  });
}

/** Creates and starts the complete app. As on a real visit, playback may start automatically. */
export async function createTestApp(options: TestAppOptions = {}): Promise<TestApp> {
  const { hash, address: addressBar = new MemoryTab(hash), hidesTools = false } = options;
  const { reducedMotion = false, parse, beforeStart } = options;
  const frames = new FakeFrames();
  const sandbox = hidesTools ? createPlayer(frames, createHomeRun()) : undefined;
  const focused: string[] = [];
  const announcements: string[] = [];
  const storedItems = addressBar.localStorage;
  const app = createApp(
    {
      frames,
      addressBar,
      keepsWork: true,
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
      spawnWorker: options.spawnWorker ?? null,
      target: {},
      version: '0.0.0',
    },
    sandbox,
  );
  if (hidesTools) {
    app.store.getState().setHidesTools(true);
    app.player.setRate(SANDBOX_SIM_US_PER_SECOND);
    app.player.seek(HOME_START_POSITION);
    if (!reducedMotion) app.player.play();
  }
  standInForSandbox(app);
  app.onAnnouncement((sentence) => announcements.push(sentence));
  beforeStart?.(app);
  await app.start();
  // The app loads these modules in the background. Wait for them, so that no import can outlive the
  // test.
  await import('./background/threaded-checker.ts');
  await import('../sim/aurora/narration/narrate.ts');
  const reload = (): Promise<TestApp> => {
    addressBar.unload();
    return createTestApp({ address: addressBar, reducedMotion, ...(parse && { parse }) });
  };
  return { reload, app, api: app.api.api, frames, address: addressBar, announcements, focused };
}
