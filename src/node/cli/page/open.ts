import { readdirSync, readFileSync } from 'node:fs';
import type { RequestListener, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { CommandNamed } from '../program.ts';
import { findDistFolder } from './dist-folder.ts';

/** The default port is fixed because browsers keep local storage per origin. */
const DEFAULT_PORT = 4173;
const HOST = '127.0.0.1';

const MIME_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

/** Serves the built web app on localhost until the process is stopped. Returns the URL. */
export async function executeOpenCommand({ port }: CommandNamed<'open'>): Promise<Result<string>> {
  const folder = findDistFolder();
  if (!folder.ok) return folder;
  // Importing this module also loads Node's HTTP client, which would slow every command's start.
  const { createServer } = await import('node:http');
  const server = createServer(createStaticFileHandler(folder.value));
  const boundPort =
    (await tryListen(server, port ?? DEFAULT_PORT)) ??
    (port === undefined && (await tryListen(server, 0)));
  return boundPort
    ? ok(`http://${HOST}:${boundPort}/`)
    : err(`Port ${port ?? DEFAULT_PORT} cannot be used: choose another one with --port.`);
}

/** Starts listening and resolves to the bound port, or to null on failure. */
function tryListen(server: Server, port: number): Promise<number | null> {
  return new Promise((resolve) => {
    server.once('error', () => resolve(null));
    server.listen(port, HOST, () => resolve((server.address() as AddressInfo).port));
  });
}

/**
 * Returns a handler that serves a folder from memory. Requests are looked up in a map of preloaded
 * files, so no URL can escape the folder, and a rebuild does not affect pages that are already
 * open.
 */
function createStaticFileHandler(folder: string): RequestListener {
  const files = new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => extname(path) in MIME_TYPES)
      .map((path) => [`/${path.replaceAll('\\', '/')}`, readFileSync(join(folder, path))]),
  );
  return ({ method, url = '/' }, response) => {
    const [pathname = ''] = url.split('?');
    const path = pathname.endsWith('/') ? `${pathname}index.html` : pathname;
    const file = files.get(path);
    if (method !== 'GET' && method !== 'HEAD')
      response.writeHead(405, { allow: 'GET, HEAD' }).end();
    else if (file === undefined) response.writeHead(404).end('Not found');
    else
      response
        .writeHead(200, { 'content-type': MIME_TYPES[extname(path)], 'cache-control': 'no-cache' })
        .end(method === 'GET' ? file : undefined);
  };
}
