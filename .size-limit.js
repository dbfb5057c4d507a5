import { readFileSync, statSync } from 'node:fs';

// Vite's build manifest, which lists the imports of each output chunk.
const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));

/** @param {{ file: string }} chunk */
const sizeOf = ({ file }) => statSync(`dist/${file}`).size;

/**
 * Returns the manifest entry for a lazily loaded source file (by path) or a shared chunk (by name).
 * An icon's chunk may have the same name, so the largest match is used.
 * @param {string} name
 */
function findChunk(name) {
  const findByName = () =>
    Object.values(manifest)
      .filter((each) => each.name === name && /\.js$/.test(each.file))
      .sort((a, b) => sizeOf(b) - sizeOf(a))[0];
  return manifest[name] ?? findByName();
}

/**
 * Returns the script files of the given entries and all of their static imports.
 * @param {string[]} names
 */
function filesOf(...names) {
  const files = new Set();
  /** @param {string} name */
  const add = (name) => {
    const { file, imports = [] } = findChunk(name);
    if (files.has(file)) return;
    files.add(file);
    for (const dependency of imports) add(dependency);
  };
  names.forEach(add);
  return [...files].map((file) => `dist/${file}`);
}

/** The entry chunk, which imports the simulator's chunk. See `STARTUP_CHUNKS` in vite.config.ts. */
const firstChunk = 'first';
/** The chunks that every visit then loads in the background, in load order. */
const backgroundChunks = [
  ...['workbench', 'mount', 'links', 'narration', 'scales', 'panels'],
  ...['src/app/selectors/run-checker.ts', 'idle'],
];

const questions = [
  ...['write', 'page', 'reader', 'writer', 'zone', 'repair', 'growth', 'row', 'odds', 'three'],
  // This question includes the MySQL simulation, which it shares with the comparison view.
  'mysql',
];

/**
 * Returns the files that the given entries load in addition to those that every visit loads.
 * @param {string[]} names
 */
function additionalFiles(...names) {
  const baseFiles = new Set(filesOf(firstChunk, ...backgroundChunks));
  return filesOf(...names).filter((file) => !baseFiles.has(file));
}

const incidentScreens = 'src/web/incidents';

// The two page budgets are explained in docs/decisions.md, "The first screen loads without React".
export default [
  { name: 'Up to the first live picture', path: filesOf(firstChunk), limit: '230 kB', gzip: true },
  {
    name: 'The whole page',
    path: filesOf(firstChunk, ...backgroundChunks),
    limit: '530 kB',
    gzip: true,
  },
  ...questions.map((name) => {
    const limit = name === 'mysql' ? '20 kB' : '15 kB';
    const path = additionalFiles(`src/lessons/questions/${name}/${name}.ts`);
    return { name: `The question "${name}"`, path, limit, gzip: true };
  }),
  {
    name: 'The list of incidents',
    path: additionalFiles(`${incidentScreens}/incident-list.ts`),
    limit: '10 kB',
    gzip: true,
  },
  {
    name: 'An incident',
    path: additionalFiles(
      `${incidentScreens}/incident-page.ts`,
      'src/lessons/questions/incident/load-incident.ts',
    ),
    limit: '40 kB',
    gzip: true,
  },
  {
    name: 'The failover drill',
    path: additionalFiles('src/web/drill/drill-page.ts'),
    limit: '35 kB',
    gzip: true,
  },
  { name: 'The element for other pages', path: 'dist/redo-scope.js', limit: '2 kB', gzip: true },
];
