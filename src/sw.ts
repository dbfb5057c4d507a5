/**
 * Keeps the pages in the browser, so that they open without a network. A page itself is asked for anew
 * each time there is one; what it loads carries its content in its name and is asked for once. A newer worker takes
 * over only when a person presses "Reload", and keeps the pieces of older versions as long as another tab may show one.
 * A library for this would weigh more.
 */

/** A file of the build by its address, and whether its name tells its content. */
type PrecacheEntry = readonly [href: string, hashed: boolean];

/** Written by the build: what to keep, and a name for exactly that. */
declare const __KEPT__: readonly PrecacheEntry[];
declare const __VERSION__: string;

interface WorkerExtendableEvent extends Event {
  waitUntil(done: Promise<unknown>): void;
}
interface WorkerFetchEvent extends WorkerExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface Worker {
  readonly registration: { readonly scope: string };
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: {
      readonly type: 'window';
      readonly includeUncontrolled: true;
    }): Promise<readonly unknown[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(
    type: 'install' | 'activate',
    listener: (event: WorkerExtendableEvent) => void,
  ): void;
  addEventListener(type: 'fetch', listener: (event: WorkerFetchEvent) => void): void;
  addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;
}

/** All that is kept, by whole address. */
const precachedFiles = new Map<string, boolean>();
for (const [href, hashed] of __KEPT__)
  precachedFiles.set(new URL(href, location.href).href, hashed);

const worker = self as unknown as Worker;
/** Pages under other paths of the same server have caches of their own. */
const { scope } = worker.registration;
const cachePrefix = `redoscope ${scope} `;
const cacheName = cachePrefix + __VERSION__;
/** A network that does not begin to answer within this time is as good as none. */
const NETWORK_TIMEOUT_MS = 4_000;

worker.addEventListener('install', (event) => event.waitUntil(precache()));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));
worker.addEventListener('message', ({ data, ports }) => {
  if (data === 'take over') void worker.skipWaiting();
  if (data === 'which version') ports[0]?.postMessage(__VERSION__);
});
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const page = pageCacheKey(request);
  if (page !== null) event.respondWith(networkFirst(request, page));
  else if (precachedFiles.has(request.url) || request.url.startsWith(`${scope}assets/`))
    event.respondWith(cacheFirst(request));
});

/**
 * Under which address a page is kept, whatever query or place in it was asked for; null for anything else. Some hosts
 * keep `.html` out of addresses.
 */
function pageCacheKey({ mode, url }: Request): string | null {
  if (mode !== 'navigate') return null;
  const { origin, pathname } = new URL(url);
  const path = (origin + pathname).replace(/\/index(\.html)?$/, '/');
  return [path, `${path}.html`].find((href) => precachedFiles.get(href) === false) ?? null;
}

async function precache(): Promise<void> {
  const cache = await caches.open(cacheName);
  // What has no content in its name may be old in the browser's own cache.
  const requests = [...precachedFiles].map(
    ([href, hashed]) => new Request(href, { cache: hashed ? 'default' : 'reload' }),
  );
  await cache.addAll(requests);
  // What came by a redirect may not answer for a page, but its content may.
  for (const request of requests) {
    const response = await cache.match(request);
    if (response?.redirected) await cache.put(request, new Response(response.body, response));
  }
}

async function activate(): Promise<void> {
  const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  // Another tab may still show an older version, whose pieces are nowhere else any more.
  if (windows.length < 2) {
    const names = await caches.keys();
    const staleNames = names.filter((name) => name.startsWith(cachePrefix) && name !== cacheName);
    await Promise.all(staleNames.map((name) => caches.delete(name)));
  }
  await worker.clients.claim();
}

async function networkFirst(request: Request, page: string): Promise<Response> {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), NETWORK_TIMEOUT_MS);
  try {
    // What the browser itself keeps may name pieces that are nowhere any more.
    const { signal } = controller;
    const response = await fetch(request, { cache: 'no-cache', redirect: 'follow', signal });
    if (response.ok) return response.redirected ? Response.redirect(response.url) : response;
    return (await matchCachedPage(page)) ?? response;
  } catch (error) {
    const cached = await matchCachedPage(page);
    if (cached) return cached;
    throw error;
  } finally {
    // What has begun to arrive may take its time.
    clearTimeout(timer);
  }
}

const matchCachedPage = async (page: string): Promise<Response | undefined> =>
  (await caches.open(cacheName)).match(page);

/** The page on screen may be of another version than this worker. */
async function cacheFirst(request: Request): Promise<Response> {
  const currentCache = await caches.open(cacheName);
  for (const cache of [currentCache, caches]) {
    const response = await cache.match(request, { ignoreVary: true });
    if (response) return response;
  }
  return fetch(request);
}
