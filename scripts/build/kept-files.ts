import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { withContent } from './filled.ts';
import { ELEMENT, PREVIEW, SERVICE_WORKER, STANDALONE } from './names.ts';

/** Letters of alphabets that the page is not written in come from the network when there is one. */
const isForeign = (name: string): boolean => /-(cyrillic|greek|vietnamese|latin-ext)/.test(name);

const addressOf = (name: string): string => (name === 'index.html' ? './' : name);

/**
 * Tells the service worker what there is to keep, and gives that a name which changes with any of it. The page
 * bears the same name.
 */
export const precacheManifestPlugin: Plugin = {
  name: 'kept-files',
  apply: 'build',
  // After the page itself has been written.
  enforce: 'post',
  generateBundle(_, bundle) {
    const worker = bundle[SERVICE_WORKER];
    // Builds for Node have none.
    if (worker?.type !== 'chunk') return;
    const page = bundle['index.html'];
    const built = Object.values(bundle).filter(
      ({ fileName }) => fileName !== SERVICE_WORKER && fileName !== ELEMENT,
    );
    if (page?.type !== 'asset') this.error('the page is not there to be kept');
    const hash = createHash('sha256');
    const manifest: (readonly [address: string, hashed: boolean])[] = [];
    for (const file of built) {
      if (file.fileName.startsWith('.') || isForeign(file.fileName)) continue;
      hash.update(file.fileName).update(file.type === 'chunk' ? file.code : file.source);
      if (file.fileName === STANDALONE) continue;
      manifest.push([addressOf(file.fileName), !file.fileName.endsWith('.html')]);
    }
    for (const name of readdirSync('public').filter((each) => each !== PREVIEW)) {
      hash.update(name).update(readFileSync(`public/${name}`));
      manifest.push([name, false]);
    }
    const version = hash.digest('hex').slice(0, 16);
    // The page asks for the one of its own version.
    manifest.push([`${STANDALONE}?${version}`, true]);
    const knowing = withContent(worker.code, '__KEPT__', JSON.stringify(manifest));
    worker.code = withContent(knowing, '__VERSION__', JSON.stringify(version));
    page.source = withContent(String(page.source), '__VERSION__', version);
  },
};
