import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const SCOPE = 'https://example.test/app/';
const WORKER = './sw.ts';

type Listener = (event: object) => void;

/** The fake cache storage: maps each cache name to its responses by URL. */
const stores = new Map<string, Map<string, unknown>>();
const listeners = new Map<string, Listener>();
const network = vi.fn<(request: { readonly url: string }, init?: RequestInit) => unknown>();

const urlOf = (request: string | { readonly url: string }): string =>
  typeof request === 'string' ? request : request.url;

const caches = {
  open: async (name: string) => {
    const store = stores.get(name) ?? new Map<string, unknown>();
    stores.set(name, store);
    return {
      addAll: async (requests: readonly { readonly url: string }[]) => {
        for (const { url } of requests) store.set(url, precachedResponseFor(url));
      },
      match: async (request: string | { readonly url: string }) => store.get(urlOf(request)),
      put: async ({ url }: { readonly url: string }, response: unknown) => store.set(url, response),
    };
  },
  match: async (request: { readonly url: string }) =>
    [...stores.values()].find((store) => store.has(request.url))?.get(request.url),
  keys: async () => [...stores.keys()],
  delete: async (name: string) => stores.delete(name),
};

/** The open tabs that show the app. */
let openTabs = [{}];

/** Returns the response that precaching stores for a URL. */
let precachedResponseFor = (url: string): unknown => `kept ${url}`;

/**
 * Dispatches a lifecycle event and waits for the promises that the worker passes to `waitUntil`.
 */
async function dispatchLifecycleEvent(type: 'install' | 'activate'): Promise<void> {
  const done: Promise<unknown>[] = [];
  listeners.get(type)?.({ waitUntil: (promise: Promise<unknown>) => done.push(promise) });
  await Promise.all(done);
}

/**
 * Dispatches a fetch event and returns the worker's response, or undefined if the worker leaves the
 * request to the browser.
 */
function dispatchFetch(url: string, mode = 'navigate'): Promise<unknown> | undefined {
  let response: Promise<unknown> | undefined;
  listeners.get('fetch')?.({
    request: { method: 'GET', url, mode },
    respondWith: (promise: Promise<unknown>) => {
      response = promise;
    },
  });
  return response;
}

beforeEach(async () => {
  vi.useFakeTimers();
  vi.resetModules();
  stores.clear();
  network.mockReset();
  vi.stubGlobal('__PRECACHE__', [
    ['./', false],
    ['transcript.html', false],
    ['assets/index-1a.js', true],
  ]);
  vi.stubGlobal('__VERSION__', 'v2');
  vi.stubGlobal('location', { href: `${SCOPE}sw.js` });
  vi.stubGlobal('caches', caches);
  vi.stubGlobal('fetch', network);
  vi.stubGlobal('self', {
    registration: { scope: SCOPE },
    clients: { claim: async () => {}, matchAll: async () => openTabs },
    addEventListener: (type: string, listener: Listener) => listeners.set(type, listener),
  });
  await import(WORKER);
  await dispatchLifecycleEvent('install');
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('revalidates a page with the network, bypassing the HTTP cache', async () => {
  const fresh = { ok: true };
  network.mockResolvedValue(fresh);
  expect(await dispatchFetch(`${SCOPE}?x=1`)).toBe(fresh);
  expect(network.mock.lastCall?.[1]).toMatchObject({ cache: 'no-cache' });
});

it('does not abort a request once the response has started', async () => {
  network.mockResolvedValue({ ok: true });
  await dispatchFetch(SCOPE);
  const signal = network.mock.lastCall?.[1]?.signal;
  expect(signal?.aborted).toBe(false);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(signal?.aborted).toBe(false);
});

it('falls back to the cache when the network times out or returns an error', async () => {
  const kept = `kept ${SCOPE}`;
  network.mockImplementation(
    (_, init) =>
      new Promise((_, reject) => {
        init?.signal?.addEventListener('abort', () => reject(new Error('late')));
      }),
  );
  const timedOut = dispatchFetch(`${SCOPE}index.html`);
  await vi.advanceTimersByTimeAsync(4_000);
  expect(await timedOut).toBe(kept);
  network.mockResolvedValue({ ok: false });
  expect(await dispatchFetch(SCOPE)).toBe(kept);
});

it('serves a precached page offline by its URL, ignoring the fragment', async () => {
  network.mockRejectedValue(new Error('no network'));
  expect(await dispatchFetch(`${SCOPE}transcript.html#s05`)).toBe(`kept ${SCOPE}transcript.html`);
  expect(dispatchFetch(`${SCOPE}other.html`)).toBeUndefined();
});

it('supports hosts that redirect to URLs without .html, both online and offline', async () => {
  const [long, short] = [`${SCOPE}transcript.html`, `${SCOPE}transcript`];
  network.mockResolvedValue({ ok: true, redirected: true, url: short });
  const response = (await dispatchFetch(`${long}#s05`)) as Response;
  expect([response.status, response.headers.get('location')]).toEqual([302, short]);
  network.mockRejectedValue(new Error('no network'));
  expect(await dispatchFetch(short)).toBe(`kept ${long}`);
  expect(await dispatchFetch(`${SCOPE}index`)).toBe(`kept ${SCOPE}`);
});

it('serves a page that was precached through a redirect', async () => {
  const original = precachedResponseFor;
  precachedResponseFor = () =>
    Object.defineProperty(new Response('the story'), 'redirected', { value: true });
  await dispatchLifecycleEvent('install');
  precachedResponseFor = original;
  network.mockRejectedValue(new Error('no network'));
  const response = (await dispatchFetch(`${SCOPE}transcript.html`)) as Response;
  expect([response.redirected, await response.text()]).toEqual([false, 'the story']);
});

it('serves assets from the cache of any version, and otherwise from the network', async () => {
  const [asset, newer, unknown] = ['1a', '2b', '3c'].map((id) => `${SCOPE}assets/index-${id}.js`);
  expect(await dispatchFetch(asset!, 'cors')).toBe(`kept ${asset}`);
  await (await caches.open(`redoscope ${SCOPE} v3`)).addAll([{ url: newer! }]);
  expect(await dispatchFetch(newer!, 'cors')).toBe(`kept ${newer}`);
  expect(dispatchFetch(`${SCOPE}other.txt`, 'cors')).toBeUndefined();
  expect(dispatchFetch('https://example.test/other/')).toBeUndefined();
  expect(network).not.toHaveBeenCalled();
  network.mockResolvedValue('fresh');
  expect(await dispatchFetch(unknown!, 'cors')).toBe('fresh');
});

it('on activation, deletes older caches of its own scope, but only if no other tab is open', async () => {
  const others = ['redoscope https://example.test/app/two/ v1', 'x'];
  for (const name of [`redoscope ${SCOPE} v1`, ...others]) await caches.open(name);
  openTabs = [{}, {}];
  await dispatchLifecycleEvent('activate');
  expect([...stores.keys()]).toContain(`redoscope ${SCOPE} v1`);
  openTabs = [{}];
  await dispatchLifecycleEvent('activate');
  expect([...stores.keys()]).toEqual([`redoscope ${SCOPE} v2`, ...others]);
});
