/**
 * The service worker, which precaches the app so that it works offline. HTML pages are fetched from
 * the network first. Assets have a content hash in their name and are served from the cache first.
 * A new worker takes over when the user clicks "Reload", or once a page runs its version. It keeps
 * the caches of older versions while another tab may still be using them.
 *
 * Under Save-Data, the worker precaches nothing. It caches the files that pages use, and the rest
 * only when the user asks for them.
 */

/** The URL of a built file, and whether that URL contains a content hash. */
type PrecacheEntry = readonly [href: string, hashed: boolean];

/**
 * The files to precache. The build injects this list, along with `__VERSION__`, a hash of their
 * contents.
 */
declare const __PRECACHE__: readonly PrecacheEntry[];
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
  readonly navigator?: { readonly connection?: { readonly saveData?: boolean } };
  skipWaiting(): Promise<void>;
  addEventListener(
    type: 'install' | 'activate',
    listener: (event: WorkerExtendableEvent) => void,
  ): void;
  addEventListener(type: 'fetch', listener: (event: WorkerFetchEvent) => void): void;
  addEventListener(
    type: 'message',
    listener: (event: MessageEvent & WorkerExtendableEvent) => void,
  ): void;
}

/** Maps the absolute URL of each precached file to whether it contains a content hash. */
const precachedFiles = new Map<string, boolean>();
for (const [href, hashed] of __PRECACHE__)
  precachedFiles.set(new URL(href, location.href).href, hashed);

const worker = self as unknown as Worker;
/**
 * Cache names include the scope, so that deployments under different paths of one server do not
 * share caches.
 */
const { scope } = worker.registration;
const cachePrefix = `redoscope ${scope} `;
const cacheName = cachePrefix + __VERSION__;
/** How long to wait for a response to start before falling back to the cache. */
const NETWORK_TIMEOUT_MS = 4_000;

/** The page sets the query. The browser's setting covers a worker that was registered without it. */
const savesData =
  new URL(location.href).searchParams.has('save-data') || worker.navigator?.connection?.saveData;

worker.addEventListener('install', (event) => {
  if (!savesData) event.waitUntil(precache([...precachedFiles.keys()]));
});
worker.addEventListener('activate', (event) => event.waitUntil(activate()));
worker.addEventListener('message', (event) => {
  const { data, ports } = event;
  if (data === 'take over') void worker.skipWaiting();
  if (data === 'which version') ports[0]?.postMessage(__VERSION__);
  if (data === 'cache all')
    event.waitUntil(cacheAll().then((succeeded) => ports[0]?.postMessage(succeeded)));
  if (data?.version === __VERSION__)
    event.waitUntil(
      cacheUsed(data.used).then(() => (savesData ? worker.skipWaiting() : undefined)),
    );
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
 * Returns the URL under which the requested page is precached, ignoring the query and fragment, or
 * null if the request is not a navigation to such a page. Accepts URLs without `.html`, because
 * some hosts strip it.
 */
function pageCacheKey({ mode, url }: Request): string | null {
  if (mode !== 'navigate') return null;
  const { origin, pathname } = new URL(url);
  const path = (origin + pathname).replace(/\/index(\.html)?$/, '/');
  return [path, `${path}.html`].find((href) => precachedFiles.get(href) === false) ?? null;
}

/** Returns the files of this build among `hrefs` that are not cached yet. */
async function missingFiles(hrefs: Iterable<string>): Promise<readonly string[]> {
  const cached = await (await caches.open(cacheName)).keys();
  const cachedHrefs = new Set(cached.map(({ url }) => url));
  return [...new Set(hrefs)].filter((href) => precachedFiles.has(href) && !cachedHrefs.has(href));
}

/** Caches the rest of the app. Resolves to false if a download fails. */
const cacheAll = async (): Promise<boolean> =>
  precache(await missingFiles(precachedFiles.keys())).then(
    () => true,
    () => false,
  );

/** Copies files that a page has just loaded from the HTTP cache, without downloading them again. */
const cacheUsed = async (hrefs: Iterable<string>): Promise<void> =>
  precache(await missingFiles(hrefs), 'force-cache');

/** Under Save-Data, caches a file that was fetched on demand. Returns the response. */
function keepCopy(href: string, response: Response): Response {
  if (!savesData || !response.ok) return response;
  const copy = response.clone();
  void missingFiles([href]).then(async ([missing]) => {
    if (missing) await (await caches.open(cacheName)).put(missing, copy);
  });
  return response;
}

async function precache(hrefs: readonly string[], httpCache?: RequestCache): Promise<void> {
  const cache = await caches.open(cacheName);
  // In a private session, WebKit empties a cache once no script holds a reference to it.
  Object.assign(worker, { retainedCache: cache });
  // Files without a content hash may be stale in the browser's HTTP cache, so by default bypass that
  // cache for them.
  const requests = hrefs.map(
    (href) =>
      new Request(href, { cache: httpCache ?? (precachedFiles.get(href) ? 'default' : 'reload') }),
  );
  await cache.addAll(requests);
  // Browsers reject a redirected response for a navigation, so store a copy without the redirect
  // flag.
  for (const request of requests) {
    const response = await cache.match(request);
    if (response?.redirected) await cache.put(request, new Response(response.body, response));
  }
}

async function activate(): Promise<void> {
  const windows = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
  // Keep old caches if another tab is open. It may be running an older version whose assets are
  // gone from the server.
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
    // Revalidate the page, because a copy in the HTTP cache may refer to assets that are gone from
    // the server.
    const { signal } = controller;
    const response = await fetch(request, { cache: 'no-cache', redirect: 'follow', signal });
    if (response.ok)
      return response.redirected ? Response.redirect(response.url) : keepCopy(page, response);
    return (await matchCachedPage(page)) ?? response;
  } catch (error) {
    const cached = await matchCachedPage(page);
    if (cached) return cached;
    throw error;
  } finally {
    // The timeout covers only the response headers; the body may take longer.
    clearTimeout(timer);
  }
}

const matchCachedPage = async (page: string): Promise<Response | undefined> =>
  (await caches.open(cacheName)).match(page);

/**
 * Serves an asset from the cache, falling back to the network. Searches the caches of all versions,
 * because the open page may not be the same version as this worker.
 */
async function cacheFirst(request: Request): Promise<Response> {
  const currentCache = await caches.open(cacheName);
  for (const cache of [currentCache, caches]) {
    const response = await cache.match(request, { ignoreVary: true });
    if (response) return response;
  }
  return keepCopy(request.url, await fetch(request));
}
