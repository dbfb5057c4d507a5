import { readFileSync, statSync } from 'node:fs';

// Written by the bundler: which file needs which.
const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));

/** @param {{ file: string }} piece */
const sizeOf = ({ file }) => statSync(`dist/${file}`).size;

/**
 * What became of a file that is loaded later, or a piece that several are in, which has a name only. An icon may be
 * called the same, and is smaller.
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
 * The script files of these entries, and of all that they cannot do without.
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

/** All that index.html names: `STARTUP_CHUNKS` in vite.config.ts. */
const firstChunk = 'first';
/** What every visit then loads by itself, in the order of its coming. */
const backgroundChunks = [
  ...['workbench', 'mount', 'links', 'narration', 'panels'],
  ...['src/app/selectors/run-checker.ts', 'idle'],
];

const questions = [
  ...['write', 'page', 'reader', 'writer', 'zone', 'repair', 'growth', 'row', 'odds', 'three'],
  // It brings the simulated MySQL, which the view that compares needs, too.
  'mysql',
];

/**
 * What a question has beyond what every visit loads.
 * @param {string} name
 */
function questionFiles(name) {
  const baseFiles = new Set(filesOf(firstChunk, ...backgroundChunks));
  return filesOf(`src/lessons/questions/${name}/${name}.ts`).filter((file) => !baseFiles.has(file));
}

// What counts, and why there are two figures: docs/decisions.md, "The first screen loads without React".
export default [
  { name: 'Up to the first live picture', path: filesOf(firstChunk), limit: '140 kB', gzip: true },
  {
    name: 'The whole page',
    path: filesOf(firstChunk, ...backgroundChunks),
    limit: '445 kB',
    gzip: true,
  },
  ...questions.map((name) => {
    const limit = name === 'mysql' ? '20 kB' : '15 kB';
    return { name: `The question "${name}"`, path: questionFiles(name), limit, gzip: true };
  }),
  { name: 'The element for other pages', path: 'dist/redo-scope.js', limit: '2 kB', gzip: true },
];
