import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type AppStore, createAppStore } from '../../app/store/app-store.ts';
import { createSettingsStorage } from '../../app/store/storage.ts';
import { reloadPage } from './reload-page.ts';
import { activateUpdateAndReload, registerServiceWorker } from './service-worker.ts';
import { cacheUsedFiles } from './used-files.ts';

/**
 * A fake service worker in the waiting state. Records the messages it receives and replies to
 * version requests.
 */
class FakeWaitingWorker extends EventTarget {
  state = 'installed';
  readonly received: unknown[] = [];
  readonly #version: string;

  constructor(version: string) {
    super();
    this.#version = version;
  }
  postMessage(message: unknown, ports: readonly MessagePort[] = []): void {
    this.received.push(message);
    if (message === 'which version') ports[0]?.postMessage(this.#version);
  }
  transitionTo(state: string): void {
    this.state = state;
    this.dispatchEvent(new Event('statechange'));
  }
}

const reload = vi.fn();
let serviceWorker: EventTarget;
let store: AppStore;

/** Stubs a browser that displays build 2 while an older service worker still controls the page. */
function stubBrowser(waiting: FakeWaitingWorker | null): EventTarget {
  const registration = Object.assign(new EventTarget(), { waiting, installing: null });
  serviceWorker = Object.assign(new EventTarget(), {
    controller: {},
    register: async () => registration,
    getRegistration: async () => registration,
  });
  vi.stubGlobal('navigator', { serviceWorker });
  vi.stubGlobal('location', { reload });
  vi.stubGlobal('document', { querySelector: () => ({ content: '2' }) });
  return registration;
}

beforeEach(() => {
  reload.mockClear();
  store = createAppStore(createSettingsStorage(() => null));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("reports an update if the waiting worker's version differs from the page's", async () => {
  stubBrowser(new FakeWaitingWorker('3'));
  await registerServiceWorker(store);
  expect(store.getState().updateAvailable).toBe(true);
});

it('activates a waiting worker of the page’s own version, and reports no update', async () => {
  const waiting = new FakeWaitingWorker('2');
  stubBrowser(waiting);
  await registerServiceWorker(store);
  expect(waiting.received).toEqual(['which version', 'take over']);
  expect(store.getState().updateAvailable).toBe(false);
});

it('under Save-Data, lists the used files for a new worker that is found after they loaded', async () => {
  const registration = Object.assign(stubBrowser(null), {
    scope: 'https://example.test/',
    active: new FakeWaitingWorker('1'),
  });
  const getEntries = () => [{ name: 'https://example.test/first.js' }];
  vi.stubGlobal(
    'PerformanceObserver',
    class {
      observe: () => void;
      constructor(callback: (list: object) => void) {
        this.observe = () => callback({ getEntries });
      }
    },
  );
  await cacheUsedFiles();
  const installing = new FakeWaitingWorker('2');
  Object.assign(registration, { installing }).dispatchEvent(new Event('updatefound'));
  expect(installing.received).toEqual([
    { used: new Set(['https://example.test/', 'https://example.test/first.js']), version: '2' },
  ]);
});

it('reloads immediately if no worker is waiting', async () => {
  stubBrowser(null);
  await activateUpdateAndReload();
  expect(reload).toHaveBeenCalledTimes(1);
});

it('reloads even if looking up the registration fails', async () => {
  stubBrowser(new FakeWaitingWorker('3'));
  Object.assign(serviceWorker, { getRegistration: () => Promise.reject(new Error('no')) });
  await reloadPage();
  expect(reload).toHaveBeenCalledTimes(1);
});

it.each([
  ['takes control of the page', () => serviceWorker.dispatchEvent(new Event('controllerchange'))],
  ['is activated', (waiting: FakeWaitingWorker) => waiting.transitionTo('activated')],
  [
    'is replaced by a newer worker',
    (waiting: FakeWaitingWorker) => waiting.transitionTo('redundant'),
  ],
  ['times out', () => vi.advanceTimersByTime(4_000)],
])('reloads when the waiting worker %s', async (_, trigger) => {
  vi.useFakeTimers();
  const waiting = new FakeWaitingWorker('3');
  stubBrowser(waiting);
  await activateUpdateAndReload();
  waiting.transitionTo('activating');
  expect(waiting.received).toEqual(['take over']);
  expect(reload).not.toHaveBeenCalled();
  trigger(waiting);
  expect(reload).toHaveBeenCalledTimes(1);
});
