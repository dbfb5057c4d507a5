/**
 * Renders a panel, a dialog or the whole page in jsdom, with the real app and simulator behind it.
 *
 * The clock is fake, and every action of `user` resolves once its result is rendered. Tests
 * therefore assert with `getBy…`, and never with `findBy…` or `waitFor`. There are no style sheets
 * and no layout, so sizes, scrolling, pixels and axe belong in `e2e`.
 */

import { setImmediate } from 'node:timers/promises';
import { act, cleanup, configure, getConfig, render } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { vi } from 'vitest';
import { guardAgainstStrayKeys } from '../../app/browser/stray-keys.ts';
import { MemoryTab } from '../../app/url/memory-tab.testkit.ts';
import { Root } from '../../web/frame/root.tsx';
import { PageContext, type PageServices } from '../../web/kit/hooks/page.ts';
import { SandboxContext } from '../../web/kit/hooks/sandbox.ts';
import { App } from '../../web/shell/app.tsx';
import { submitFormsByScript } from '../../web/shell/sandboxed-forms.ts';
import { SHELL } from '../../web/shell/shell.tsx';
import { startServices } from '../../web/shell/start.ts';
import { DESKTOP, type Device, emulateDevice } from './media.testkit.ts';

const FRAME_MS = 16;
/** A wait that lasts this many frames is never going to end. */
const MAX_FRAMES = 5_000;

/** Console errors and uncaught exceptions. Any that remain when a test ends make it fail. */
export const pageErrors: string[] = [];

export const user = userEvent.setup({ delay: null, pointerEventsCheck: 0 });

let page: PageServices | null = null;
let removeListeners = (): void => {};

export function currentPage(): PageServices {
  if (!page) throw new Error('Call renderPage first.');
  return page;
}

/** Advances the clock, and renders the result together with any code that it loads. */
async function tick(ms: number): Promise<void> {
  await act(async () => {
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(ms);
  });
  await setImmediate();
}

/** Runs frames until `isDone` returns true. Longer frames make playback cheaper. */
export async function runFramesUntil(isDone: () => unknown, frameMs = FRAME_MS): Promise<void> {
  for (let frame = 0; !isDone(); frame++) {
    if (frame === MAX_FRAMES) throw new Error(`This never became true: ${isDone}`);
    await tick(frameMs);
  }
}

/** Each load or measurement can cause another, so one frame without a change proves nothing. */
const QUIET_FRAMES = 2;
/** While the run plays, the page may never stop changing. */
const PLAYING_FRAMES = 8;

/** Runs frames until any seek or step has ended and the page has stopped changing. */
export async function settle(): Promise<void> {
  let [quietFrames, playingFrames] = [0, 0];
  const observer = new MutationObserver(() => {
    quietFrames = 0;
  });
  observer.observe(document.body, { subtree: true, childList: true });
  await runFramesUntil(() => {
    const state = page?.player.state() ?? 'paused';
    if (state === 'playing') return playingFrames++ >= PLAYING_FRAMES;
    if (state !== 'paused') quietFrames = 0;
    return quietFrames++ > QUIET_FRAMES;
  });
  observer.disconnect();
}

/** Runs frames until a call to the app, such as `api.seek(…)`, has finished and is rendered. */
export async function settled<T>(call: Promise<T>): Promise<T> {
  let isDone = false;
  void Promise.allSettled([call]).then(() => {
    isDone = true;
  });
  await runFramesUntil(() => isDone);
  await settle();
  return call;
}

/** Lets wall-clock time pass, for playback, delays and timeouts. */
export async function passTime(ms: number): Promise<void> {
  await tick(ms);
  await settle();
}

const dispatchInAct = getConfig().eventWrapper;

configure({
  // An effect that moves the focus makes `user` dispatch events, and `act` cannot nest in an effect.
  eventWrapper: (dispatch) =>
    Reflect.get(globalThis, 'IS_REACT_ACT_ENVIRONMENT') ? dispatch() : dispatchInAct(dispatch),
  asyncWrapper: async (action) => {
    const result = await action();
    await settle();
    return result;
  },
  // The default message prints the whole page's markup and every role in it.
  getElementError: (message, container) =>
    new Error(`${message?.split('\n')[0]}\nText: ${container.textContent?.slice(0, 2_000)}`),
});

/** The app never removes its global listeners, because it lives as long as its page. */
function trackGlobalListeners(): () => void {
  const targets: readonly EventTarget[] = [window, document];
  const spies = targets.map((target) => ({ target, spy: vi.spyOn(target, 'addEventListener') }));
  return () => {
    for (const { target, spy } of spies) {
      // React adds its `selectionchange` listener only once per document.
      for (const call of spy.mock.calls)
        if (call[0] !== 'selectionchange') target.removeEventListener(...call);
      spy.mockRestore();
    }
  };
}

export interface PageOptions extends Partial<Device> {
  /** What to render. The default is the whole page, which costs more than one panel. */
  readonly ui?: ReactNode;
  /** The link to open. Without one, the page shows the workbench. */
  readonly hash?: string;
  /** The tab to load the page in. To reload, call `unload` on the earlier page's tab and pass it. */
  readonly tab?: MemoryTab;
  /** A run to open, in any form that the console API accepts. */
  readonly run?: unknown;
}

/** Starts the app and renders it, in place of any earlier page. Motion is reduced by default. */
export async function renderPage(options: PageOptions = {}) {
  const { ui = <App shell={SHELL} />, hash, tab = new MemoryTab(hash), run, ...device } = options;
  await closePage();
  emulateDevice({ ...DESKTOP, ...device });
  removeListeners = trackGlobalListeners();
  // The page is never idle, so it loads only the code that a test uses.
  vi.stubGlobal('requestIdleCallback', () => 0);
  vi.stubGlobal('cancelIdleCallback', () => {});
  addEventListener('error', ({ message }) => pageErrors.push(`uncaught: ${message}`));
  guardAgainstStrayKeys();
  submitFormsByScript();
  const { page: app, started } = startServices(undefined, {
    addressBar: tab,
    storage: () => ({
      getItem: (key) => tab.localStorage.get(key) ?? null,
      setItem: (key, value) => tab.localStorage.set(key, value),
    }),
    spawnWorker: null,
  });
  page = app;
  const { api } = app.api;
  await settled(started.then(() => (run === undefined ? undefined : api.open(run))));
  render(
    <Root>
      <PageContext value={app}>
        <SandboxContext value={app.sandbox}>{ui}</SandboxContext>
      </PageContext>
    </Root>,
  );
  // A screen reports its first paint, but a panel does not.
  if (options.ui !== undefined) app.api.setReady();
  await settled(api.ready);
  return { app, api, tab };
}

export async function closePage(): Promise<void> {
  page?.director.pause();
  page = null;
  cleanup();
  // Radix releases its focus traps in a timer.
  await tick(FRAME_MS);
  vi.clearAllTimers();
  removeListeners();
  removeListeners = () => {};
  document.body.replaceChildren();
  delete window.redoscope;
}
