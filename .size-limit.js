import { readFileSync } from 'node:fs';

// Vite's build manifest, which lists the imports of each output chunk.
const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));

/**
 * Returns the files of a chunk, and of all its static imports.
 * @param {string} name
 */
function filesOf(name) {
  const chunks = new Set(Object.values(manifest).filter((chunk) => chunk.name === name));
  if (chunks.size === 0) throw new Error(`The build has no chunk named "${name}".`);
  for (const { imports = [] } of chunks) for (const key of imports) chunks.add(manifest[key]);
  return [...chunks].map(({ file }) => `dist/${file}`).filter((file) => file.endsWith('.js'));
}

// These guards catch an accidental import. `npm run bench -- --only routes` measures load time.
export default [
  { name: 'The first script', path: filesOf('player'), limit: '445 kB', gzip: true },
  { name: 'With the account', path: filesOf('account-parts'), limit: '532 kB', gzip: true },
  { name: 'The whole page', path: filesOf('workbench'), limit: '791 kB', gzip: true },
  // A saved page is one of these templates and a run. e2e/files/web-page.slow.spec.ts checks the total.
  { name: 'A saved run', path: 'dist/standalone.html', limit: '1976 kB', brotli: false },
  {
    name: 'A saved lesson or tour',
    path: 'dist/standalone-app.html',
    limit: '4735 kB',
    brotli: false,
  },
];
