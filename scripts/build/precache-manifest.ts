import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import {
  ELEMENT_SCRIPT_FILE,
  PREVIEW_IMAGE_FILE,
  SERVICE_WORKER_FILE,
  STANDALONE_APP_FILE,
  STANDALONE_PAGE_FILE,
} from './file-names.ts';
import { fillPlaceholder } from './fill-placeholder.ts';

/**
 * True for font files of alphabets that the UI does not use. They are not precached, and load from
 * the network on demand.
 */
const isNonLatinFont = (name: string): boolean =>
  /-(cyrillic|greek|vietnamese|latin-ext)/.test(name);

const TEMPLATES = [STANDALONE_PAGE_FILE, STANDALONE_APP_FILE];

const urlOf = (name: string): string => (name === 'index.html' ? './' : name);

/**
 * Injects the list of files to precache into the service worker, along with a version hash of their
 * contents. `index.html` gets the same version hash.
 */
export const precacheManifestPlugin: Plugin = {
  name: 'precache-manifest',
  apply: 'build',
  // Must run after Vite has emitted `index.html`.
  enforce: 'post',
  generateBundle(_, bundle) {
    const worker = bundle[SERVICE_WORKER_FILE];
    // Builds for Node have no service worker.
    if (worker?.type !== 'chunk') return;
    const page = bundle['index.html'];
    const built = Object.values(bundle).filter(
      ({ fileName }) => fileName !== SERVICE_WORKER_FILE && fileName !== ELEMENT_SCRIPT_FILE,
    );
    if (page?.type !== 'asset') this.error('cannot precache index.html: it is not in the bundle');
    const hash = createHash('sha256');
    const manifest: (readonly [address: string, hashed: boolean])[] = [];
    for (const file of built) {
      if (file.fileName.startsWith('.') || isNonLatinFont(file.fileName)) continue;
      hash.update(file.fileName).update(file.type === 'chunk' ? file.code : file.source);
      if (TEMPLATES.includes(file.fileName)) continue;
      manifest.push([urlOf(file.fileName), !file.fileName.endsWith('.html')]);
    }
    for (const name of readdirSync('public').filter((each) => each !== PREVIEW_IMAGE_FILE)) {
      hash.update(name).update(readFileSync(`public/${name}`));
      manifest.push([name, false]);
    }
    const version = hash.digest('hex').slice(0, 16);
    // The app requests a saved page's template with its own version hash as the query string.
    manifest.push(...TEMPLATES.map((name) => [`${name}?${version}`, true] as const));
    const codeWithManifest = fillPlaceholder(worker.code, '__PRECACHE__', JSON.stringify(manifest));
    worker.code = fillPlaceholder(codeWithManifest, '__VERSION__', JSON.stringify(version));
    page.source = fillPlaceholder(String(page.source), '__VERSION__', version);
  },
};
