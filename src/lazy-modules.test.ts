/**
 * Analyzes the import graph to catch entry points that use a `Lazy` slot (a placeholder for a
 * lazily loaded module) without loading its module. Other unit tests cannot catch this, because the
 * test setup loads all of these modules.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';
import { createTimeline } from './scenario/open.ts';
import { SIX_COPIES_PRESET } from './scenario/six-copies.ts';
import type { Intervention } from './sim/aurora/intervention.ts';
import { buildClusterView } from './sim/aurora/view/cluster-view.ts';
import { Lazy } from './sim/engine/lazy.ts';
import { endOfInstant, millis, type Position } from './sim/engine/time.ts';

const LOAD_ALL = 'src/scenario/load-all-modules.ts';
const LOAD_ACTIONS = 'src/scenario/acts/load-rules.ts';

/** Entry points that import the engine without importing `LOAD_ALL`. A path that ends in a slash covers a folder. */
const EXEMPT: readonly string[] = [
  // The landing page runs only the built-in workload, as the last test in this file checks.
  'src/main.ts',
  // These modules display or check a run that another entry point has already opened.
  'src/app/selectors/run-checker.ts',
  'src/lessons/questions/zoom/zoom-question.ts',
  'src/sim/aurora/narration/narrate.ts',
  'src/web/landing/',
  // These modules are loaded only after `scenario/links/link.ts`, which imports `LOAD_ALL`.
  'src/app/story/story-controller.ts',
  'src/lessons/chapters/chapters.ts',
  'src/lessons/puzzles/puzzles.ts',
  'src/web/embed/older-engine.ts',
  'src/web/workbench/',
  // These questions need only `LOAD_ACTIONS`, which the workbench imports before it opens any
  // question.
  ...['mysql', 'odds', 'own', 'page', 'reader', 'repair', 'three', 'write', 'writer', 'zone'].map(
    (name) => `src/lessons/questions/${name}/${name}.ts`,
  ),
  // The parser imports constants from the engine, but runs no statement.
  'src/sql/parse-sql.ts',
  // Only tests import these modules.
  'src/lessons/glossary/term-introduction.ts',
  'src/verify/commit-stalls/measure-stall.ts',
  'src/verify/invariants/replica-independence.ts',
];

interface SourceFile {
  readonly text: string;
  /** Static imports and re-exports that remain at run time. */
  readonly imports: readonly string[];
  readonly dynamicImports: readonly string[];
}

function readSource(path: string): SourceFile {
  const text = readFileSync(path, 'utf8');
  const { staticImports, staticExports, dynamicImports } = parseSync(path, text).module;
  const resolve = (specifiers: readonly string[]) =>
    specifiers.filter((s) => s.startsWith('.')).map((s) => posix.join(posix.dirname(path), s));
  const imported = staticImports
    .filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType))
    .map(({ moduleRequest }) => moduleRequest.value);
  const reExported = staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ isType, moduleRequest }) => (moduleRequest && !isType ? moduleRequest.value : []));
  return {
    text,
    imports: resolve([...imported, ...reExported]),
    dynamicImports: resolve(
      dynamicImports.map(({ moduleRequest: { start, end } }) => text.slice(start + 1, end - 1)),
    ),
  };
}

const sources = new Map(
  ['src', 'scripts']
    .flatMap((root) =>
      readdirSync(root, { recursive: true, encoding: 'utf8' }).map(
        (path) => `${root}/${path.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.(tsx?|mjs)$/.test(path) && !/\.(d|test|testkit)\.tsx?$/.test(path))
    .map((path) => [path, readSource(path)]),
);

/** Returns `entry` and every file that it statically imports, directly or indirectly. */
function importClosure(entry: string): ReadonlySet<string> {
  const closure = new Set([entry]);
  for (const path of closure)
    for (const next of sources.get(path)?.imports ?? []) closure.add(next);
  return closure;
}

/**
 * Returns the targets of `import()` and the files that nothing imports: pages, workers, the CLI,
 * the package and scripts.
 */
function entryPoints(): readonly string[] {
  const entries = new Set(sources.keys());
  const rootOf = (path: string) => path.split('/')[0];
  // Ignore imports across top-level folders, so that the npm package still counts as an entry point
  // even though a script imports it.
  for (const [path, { imports }] of sources)
    for (const target of imports) if (rootOf(target) === rootOf(path)) entries.delete(target);
  for (const { dynamicImports } of sources.values())
    for (const target of dynamicImports) entries.add(target);
  return [...entries];
}

const declarations = [...sources].flatMap(([path, { text }]) =>
  [...text.matchAll(/(\w*)[ =]*new Lazy\b/g)].map(([, name = '']) => ({ path, name })),
);
const SLOTS: readonly Lazy<unknown>[] = await Promise.all(
  declarations.map(async ({ path, name }) => (await import(/* @vite-ignore */ `/${path}`))[name]),
);

describe('every lazy slot', () => {
  it('is exported under a unique name', () => {
    expect(declarations.length).toBeGreaterThan(0);
    expect(declarations.filter((_, i) => !(SLOTS[i] instanceof Lazy))).toEqual([]);
    expect(new Set(declarations.map(({ name }) => name)).size).toBe(declarations.length);
  });

  it('is filled by one of the two loaders', () => {
    const loaders = [LOAD_ALL, LOAD_ACTIONS].map((path) => sources.get(path)?.text).join('\n');
    expect(declarations.filter(({ name }) => !loaders.includes(`\n${name}.load(`))).toEqual([]);
  });
});

describe('entry points that import the engine', () => {
  const withoutLoader = entryPoints().filter((entry) => {
    const closure = importClosure(entry);
    return declarations.some(({ path }) => closure.has(path)) && !closure.has(LOAD_ALL);
  });
  const covers = (exempt: string, entry: string): boolean =>
    exempt.endsWith('/') ? entry.startsWith(exempt) : entry === exempt;

  it(`import ${LOAD_ALL} unless they are exempt`, () => {
    expect(withoutLoader.filter((entry) => !EXEMPT.some((e) => covers(e, entry)))).toEqual([]);
  });

  it('have no unnecessary exemption', () => {
    expect(EXEMPT.filter((e) => !withoutLoader.some((entry) => covers(e, entry)))).toEqual([]);
  });
});

it.each([
  LOAD_ALL,
  'src/scenario/acts/acts.ts',
  'src/scenario/presets.ts',
  'src/app/stepping/stepper.ts',
  'src/web/shell/start.ts',
])(`%s imports ${LOAD_ACTIONS}`, (path) => {
  expect(importClosure(path).has(LOAD_ACTIONS)).toBe(true);
});

it('the landing page scenario runs and handles faults with no lazy module loaded', () => {
  const modules = SLOTS.map(({ module }) => module);
  for (const slot of SLOTS) slot.load(null);
  try {
    const at = (ms: number): Position => endOfInstant(millis(ms));
    const interventions: readonly Intervention[] = [
      { at: at(20), act: { op: 'crash', target: 'B1' } },
      { at: at(40), act: { op: 'write', count: 20 } },
      { at: at(60), act: { op: 'crash-zone', az: 'A' } },
      { at: at(200), act: { op: 'restore-zone', az: 'A' } },
      { at: at(300), act: { op: 'crash', target: 'W' } },
    ];
    const timeline = createTimeline({ scenario: SIX_COPIES_PRESET, seed: 114, interventions });
    const views = [10, 100, 250, 2_000, 11_000].map((ms) => {
      timeline.seek(at(ms));
      return buildClusterView(timeline.kernel);
    });
    expect(views.map(({ restored }) => restored)).toEqual([null, null, null, null, null]);
    expect(views.at(-1)?.timeUs).toBe(millis(11_000));
  } finally {
    for (const [i, slot] of SLOTS.entries()) slot.load(modules[i]);
  }
});
