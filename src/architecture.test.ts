/**
 * Enforces the layering of `src`:
 * - A file may import only from its own layer, and from the layers and packages that `layers` lists
 *   for it.
 * - The layers that simulate, analyze or lay out runs (see `bannedIn`) may not use the DOM, the
 *   clock or randomness, which would make a run irreproducible.
 * - The deterministic layers also may not use `Math.log` or `**`, because ECMAScript lets the last
 *   bit of their results vary between JavaScript engines.
 * - Lessons do not draw. They choose the data of a picture that the scene draws.
 * - React builds the page's elements, except in the places that `ELEMENT_BUILDERS` lists.
 * - Screens, the console and commands move time through the director, except for `TIME_MOVERS`.
 * - Only the command line may use `NODE_ONLY_API`, which the oldest supported browsers lack.
 * - Sibling files and folders may not import each other in a cycle.
 *
 * This test parses the sources itself because import-lint plugins do not support the TypeScript
 * compiler in use, and report success on files that they cannot read.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  globalsUsedBy,
  identifierName,
  importOf,
  type ModuleImport,
  parseSource,
  type SyntaxNode,
} from './syntax.testkit.ts';

interface Layer {
  /**
   * The other layers and the packages that this layer may import. A package name also covers its
   * subpaths.
   */
  readonly imports: readonly string[];
  /** Layers that may be imported only with `import type`. Every layer may import XState's types. */
  readonly types?: readonly string[];
  /** Single files of other layers that this layer may import. */
  readonly files?: readonly string[];
  /** Packages that may be loaded only with a dynamic `import()`. */
  readonly lazy?: readonly string[];
}

const parser = 'node-sql-parser';
/**
 * The D3 modules that are pure computation. The others use the DOM, the clock, the network or
 * randomness.
 */
const pureD3 = [
  'd3-array',
  'd3-color',
  'd3-ease',
  'd3-interpolate',
  'd3-path',
  'd3-scale',
  'd3-shape',
];
const model = ['sim/aurora', 'sim/mysql', 'sim/database', 'sim/engine'];
/** The folders that build a `Question`. */
const questionLayers = ['kit', 'story', 'questions', 'released', 'adapters'].map(
  (folder) => `lessons/${folder}`,
);
/** The folders that each read a run's events for one subject. */
const subjects = ['events', 'requests', 'recovery', 'healing', 'writes', 'compare'].map(
  (folder) => `analysis/${folder}`,
);
const belowRender = [
  ...[
    'lessons/names.ts',
    ...questionLayers,
    'lessons/captions/stepper',
    'lessons/captions/cluster',
    'lessons/captions/library',
    'lessons/incidents',
    'lessons/practice',
    'lessons/edited-log',
    'lessons/course',
    'analysis/metrics',
    'analysis/spacetime',
    'analysis/log',
    'analysis/account',
    'analysis/failover',
    'analysis/compare/clusters',
    'analysis/edited-log',
    'graphics/scene',
    'analysis/lab',
    'analysis/drill',
    'analysis/incidents',
    'analysis/cluster',
    ...subjects,
    'lessons',
    'scenario',
    'sql',
    'status/cluster',
    'analysis/wording',
    'status/components',
  ],
  ...['verify', ...model],
];

const appLayers = ['app', 'app/sandbox', 'app/compare-view'];
const belowWeb = [...appLayers, 'graphics/host', 'graphics/render', ...belowRender];
const react = ['react', 'react-dom', 'radix-ui', 'lucide-react', 'react-error-boundary', 'zustand'];
const belowSandbox = ['web/frame', 'web/picture', 'web/kit', ...belowWeb, ...react];
const belowScreens = ['web/screen', ...belowSandbox];
const tools = ['web/share', 'web/notices', 'web/offline'];
const screens = [
  'web/course',
  'web/questions',
  'web/incidents',
  'web/practice',
  'web/edited-log',
  'web/drill',
];

/** All that the questions may call in the scene: whole pictures, and helpers for their data. */
const questionRenderers = [
  ...['cluster/cluster-picture.ts', 'cluster/viewport.ts'],
  ...['incidents/incident-picture.ts', 'incidents/plots.ts'],
  'lab/quorum-text.ts',
  ...['crash-strip.ts', 'question-viewport.ts', 'volume-picture.ts', 'write-traffic.ts'].map(
    (file) => `lesson-diagrams/${file}`,
  ),
  'compare/race-renderer.ts',
  'failover/failover-renderer.ts',
  'lesson-diagrams/growth-strip.ts',
  'lab/odds-renderer.ts',
].map((file) => `graphics/scene/${file}`);

const questionLayer = (...below: readonly string[]): Layer => ({
  imports: [
    ...below,
    'lessons/names.ts',
    'lessons',
    'lessons/captions/library',
    'lessons/captions/stepper',
    'lessons/captions/cluster',
    'lessons/incidents',
    'analysis/drill',
    'analysis/incidents',
    'analysis/cluster',
    'analysis/lab',
    'analysis/failover',
    ...subjects,
    'scenario',
    'status/cluster',
    'analysis/wording',
    'status/components',
    ...model,
    'd3-array',
  ],
  types: ['graphics/scene'],
  files: questionRenderers,
});

const subjectLayer = (...below: readonly string[]): Layer => ({
  imports: [
    ...below,
    ...['status/cluster', 'analysis/wording', 'status/components'],
    ...['sim/aurora', 'sim/database', 'sim/engine', 'd3-array'],
  ],
});

const layers: Readonly<Record<string, Layer>> = {
  // Every other layer may import these two.
  base: { imports: [] },
  text: { imports: [] },
  'sim/engine': { imports: ['xstate'] },
  'sim/database': { imports: ['sim/engine'] },
  'sim/aurora': { imports: ['sim/database', 'sim/engine', 'xstate'] },
  // MySQL shares Aurora's load generator, so that the two systems get the same transactions.
  'sim/mysql': {
    imports: ['sim/database', 'sim/engine', 'xstate'],
    types: ['sim/aurora'],
    files: ['sim/aurora/client/load-generator.ts'],
  },
  verify: { imports: model },
  // The single source of component status (nodes, segments, instances) for all screens.
  'status/components': {
    imports: [],
    types: ['sim/aurora'],
    files: ['sim/aurora/volume/quorum.ts'],
  },
  // The single source of cluster status, such as what the cluster is waiting for.
  'status/cluster': {
    imports: ['status/components'],
    types: ['sim/aurora'],
    files: [
      'sim/aurora/volume/quorum.ts',
      'sim/aurora/settings/engine-version.ts',
      'sim/database/statements/connections.ts',
    ],
  },
  // The words for each condition of the cluster, and for its remedy.
  'analysis/wording': {
    imports: ['status/components', 'd3-array'],
    types: ['status/cluster', 'sim/aurora', 'analysis/writes'],
  },
  // Code that executes runs may not load the SQL parser, so a saved run never depends on the
  // parser's version.
  scenario: {
    imports: ['status/components', ...model, 'valibot', 'fflate', 'pbf', '@exodus/bytes'],
  },
  sql: {
    imports: ['scenario', 'sim/database', 'sim/engine', 'valibot', 'd3-array', '@lezer/markdown'],
    lazy: [parser],
  },
  'lessons/captions/library': {
    imports: ['analysis/wording', 'status/components'],
    files: ['analysis/cluster/options.ts'],
  },
  lessons: {
    imports: [
      'lessons/captions/library',
      'scenario',
      'analysis/wording',
      'status/components',
      'sim/aurora',
      'sim/engine',
    ],
    types: ['sim/database', 'analysis/cluster'],
  },
  'analysis/events': subjectLayer(),
  'analysis/writes': subjectLayer('analysis/events'),
  'analysis/requests': subjectLayer('analysis/events', 'analysis/writes'),
  'analysis/recovery': subjectLayer(),
  'analysis/healing': subjectLayer('analysis/requests'),
  'analysis/compare': {
    ...subjectLayer('analysis/writes'),
    types: ['sim/mysql', 'analysis/events'],
    // These two files measure MySQL's messages, and load none of its state machines.
    files: ['sim/mysql/blocks.ts', 'sim/mysql/disk-traffic.ts'],
  },
  'analysis/cluster': {
    // The tiles mark the groups that the diagnosis finds without a quorum,
    // and the cards its writer and readers.
    files: [
      'status/cluster/classify.ts',
      'status/cluster/group-copies.ts',
      'status/cluster/critical-nodes.ts',
      'status/cluster/read-outlook.ts',
    ],
    imports: [
      ...subjects,
      'scenario',
      'analysis/wording',
      'status/components',
      ...model,
      'd3-array',
    ],
  },
  'analysis/compare/clusters': {
    imports: [
      'analysis/cluster',
      'analysis/failover',
      ...subjects,
      'scenario',
      ...model,
      'd3-array',
    ],
    files: ['status/cluster/read-outlook.ts', 'analysis/wording/fate.ts'],
  },
  'analysis/failover': {
    imports: [...subjects, 'scenario', ...model, 'd3-array'],
  },
  'analysis/account': {
    types: ['sim/mysql'],
    // This reads MySQL's state, and loads none of its state machines.
    files: ['sim/mysql/view.ts'],
    imports: [
      ...[...subjects, 'scenario', 'status/cluster', 'analysis/wording', 'status/components'],
      ...['analysis/failover', ...model, 'd3-array'],
    ],
  },
  'analysis/metrics': {
    ...subjectLayer('analysis/account', 'analysis/failover'),
    files: ['analysis/events/period.ts'],
  },
  'analysis/spacetime': {
    ...subjectLayer(...subjects),
    types: ['analysis/account', 'scenario'],
    // This reads an account, and loads none of the code that records one.
    files: ['analysis/account/stop-cause.ts'],
  },
  'analysis/log': subjectLayer('analysis/account', ...subjects),
  'analysis/edited-log': {
    imports: ['sim/aurora', 'sim/database', 'sim/engine'],
    files: ['sql/import/csv/records.ts', 'sql/text/markdown/load-markdown.ts'],
  },
  'analysis/lab': {
    imports: ['scenario', ...subjects, 'verify', ...model, 'd3-array'],
  },
  'analysis/incidents': { imports: ['scenario', ...subjects, 'verify', ...model, 'd3-array'] },
  'analysis/drill': {
    imports: ['analysis/incidents', 'scenario', ...subjects, ...model, 'valibot', 'd3-array'],
  },
  'graphics/scene': {
    imports: ['analysis/wording', 'status/components', ...pureD3],
    // This names the phases of a failover, and loads nothing that simulates one.
    files: ['analysis/failover/phases.ts'],
    types: [
      'analysis/failover',
      'analysis/compare/clusters',
      'analysis/cluster',
      'analysis/lab',
      'analysis/metrics',
      'analysis/spacetime',
      'analysis/log',
      ...subjects,
      'scenario',
      'sim/aurora',
      'sim/mysql',
    ],
  },
  'lessons/captions/cluster': {
    imports: [
      'lessons/captions/library',
      'analysis/wording',
      'status/cluster',
      'status/components',
      'sim/engine',
    ],
    types: ['sim/aurora'],
  },
  'lessons/captions/stepper': {
    imports: [
      'lessons/captions/cluster',
      'lessons/captions/library',
      ...subjects,
      'scenario',
      'status/cluster',
      'analysis/wording',
      'status/components',
      ...model,
    ],
  },
  'lessons/names.ts': { imports: ['lessons/incidents'], types: ['lessons'] },
  'lessons/kit': questionLayer(),
  'lessons/story': {
    ...questionLayer('lessons/kit'),
    // These time a repair as an account does, and load none of the code that records one.
    files: [
      ...questionRenderers,
      'analysis/account/cluster/milestones.ts',
      'analysis/account/cluster/repairs.ts',
    ],
  },
  'lessons/questions': questionLayer('lessons/kit', 'lessons/story'),
  'lessons/released': questionLayer('lessons/kit', 'lessons/story', 'lessons/questions'),
  'lessons/adapters': questionLayer('lessons/kit'),
  'lessons/incidents': { imports: ['analysis/incidents', 'scenario', ...model, 'd3-array'] },
  'lessons/practice': {
    imports: [
      'lessons/captions/stepper',
      'lessons/captions/cluster',
      'lessons/names.ts',
      'analysis/cluster',
      'analysis/edited-log',
      'scenario',
      ...model,
      'd3-array',
    ],
  },
  'lessons/edited-log': {
    imports: ['lessons/practice', 'analysis/edited-log', 'scenario', 'd3-array'],
    types: ['analysis/cluster', ...model],
  },
  'lessons/course': {
    imports: ['lessons', 'lessons/practice', 'lessons/names.ts', ...questionLayers],
    types: ['scenario'],
  },
  'graphics/render': {
    imports: ['d3-selection', 'd3-zoom'],
    types: ['graphics/scene'],
    // The renderer compares display lists to find the regions to repaint.
    files: ['graphics/scene/drawing/geometry.ts'],
  },
  'graphics/host': { imports: ['graphics/render', 'graphics/scene', 'd3-ease'] },
  app: {
    imports: [...belowRender, 'zustand/vanilla', 'xstate', 'valibot'],
    // The manifest is the only source of the version number.
    files: ['../package.json'],
  },
  'app/sandbox': { imports: ['app', ...belowRender, ...pureD3, 'zustand/vanilla'] },
  'app/compare-view': {
    imports: ['app', 'app/sandbox', ...belowRender, ...pureD3, 'zustand/vanilla'],
  },
  'web/kit': { imports: [...belowWeb, ...react, 'uqr'] },
  'web/picture': { imports: ['web/kit', ...belowWeb, 'react'] },
  'web/frame': { imports: ['web/kit', ...belowWeb, ...react] },
  'web/sandbox': { imports: [...belowSandbox, 'd3-array'] },
  'web/tours': { imports: [...belowSandbox, 'd3-array'] },
  'web/embed': { imports: ['web/tours', 'web/sandbox', ...belowSandbox, 'd3-array'] },
  'web/standalone': { imports: ['web/embed', 'web/sandbox', ...belowSandbox] },
  'web/screen': { imports: belowSandbox },
  'web/course': { imports: belowScreens },
  'web/questions': { imports: ['web/course', 'web/sandbox', ...belowScreens] },
  'web/practice': { imports: belowScreens },
  'web/edited-log': { imports: ['web/practice', ...belowScreens] },
  'web/incidents': { imports: belowScreens },
  'web/drill': { imports: ['web/incidents', ...belowScreens] },
  'web/offline': { imports: belowWeb },
  'web/notices': { imports: ['web/offline', ...belowScreens] },
  'web/share': {
    imports: [
      'web/embed',
      'web/sandbox',
      'web/offline',
      ...belowScreens,
      'd3-array',
      'd3-dsv',
      'fflate',
      'valibot',
    ],
    files: ['web/practice/practice-content.ts', 'web/questions/steps/shown-step.ts'],
    lazy: ['mediabunny'],
  },
  'web/workbench': {
    imports: [
      'web/embed',
      'web/sandbox',
      ...screens,
      ...tools,
      ...belowScreens,
      'cmdk',
      'd3-array',
    ],
  },
  'web/shell': {
    imports: [
      'web/embed',
      'web/sandbox',
      'web/tours',
      'web/workbench',
      ...screens,
      ...tools,
      ...belowScreens,
    ],
  },
  'web/standalone-app': {
    imports: [
      'web/frame',
      'web/shell',
      'web/share',
      'web/standalone',
      'web/workbench',
      ...belowWeb,
    ],
  },
  'web/reference': {
    imports: ['graphics/render', 'graphics/scene', 'lessons/course', 'lessons/names.ts', 'lessons'],
  },
  'web/transcript': {
    imports: ['web/reference', ...appLayers, 'graphics/render', ...belowRender],
  },
  'node/package': {
    imports: [
      'app',
      'scenario',
      'verify',
      'sim/aurora',
      'sim/database',
      'sim/engine',
      'node:',
      'vite',
    ],
  },
  'node/cli': {
    imports: [
      'analysis/lab',
      'analysis/drill',
      'analysis/incidents',
      'lessons',
      'lessons/captions/cluster',
      'scenario',
      'verify',
      ...model,
      'd3-array',
      'valibot',
      'node:',
      '@commander-js/extra-typings',
      '@exodus/bytes',
    ],
    files: ['../package.json'],
  },
  // Contains only the tests that span features, and their testkits.
  tests: { imports: [] },
  // The service worker runs in its own thread and must be a single file.
  'sw.ts': { imports: [] },
  // The custom element is loaded on its own in third-party pages.
  'redo-scope.ts': { imports: [], types: ['web/embed'] },
  'main.ts': {
    imports: [
      'web/frame',
      'web/embed',
      'web/sandbox',
      ...appLayers,
      'graphics/host',
      'web/offline',
      'web/workbench',
      'web/shell',
      '@fontsource-variable',
    ],
  },
};

/**
 * The oracle and the client-history checker verify the protocol independently, so they may import
 * only its types.
 */
const oracle: Layer = { imports: [], types: model };

const dom = [
  'window',
  'document',
  'navigator',
  'localStorage',
  'sessionStorage',
  'globalThis',
  'fetch',
  'XMLHttpRequest',
  'WebSocket',
  'Worker',
  'requestAnimationFrame',
];
const clock = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'requestIdleCallback',
];
const randomness = ['Math.random', 'crypto'];
/** `Math` functions whose results may differ in the last bit between browsers. */
const inexact = [
  'log',
  'log2',
  'log10',
  'log1p',
  'exp',
  'expm1',
  'pow',
  'sqrt',
  'cbrt',
  'hypot',
  'sin',
  'cos',
  'tan',
  'asin',
  'acos',
  'atan',
  'atan2',
  'sinh',
  'cosh',
  'tanh',
].map((name) => `Math.${name}`);

const deterministic = [
  ...model,
  'base',
  'text',
  'analysis/wording',
  'status/components',
  ...subjects,
  'analysis/drill',
  'analysis/incidents',
  'lessons/incidents',
  'verify',
  'scenario',
  'sql',
  'lessons',
];
const pure = [...dom, ...clock, ...randomness];

function bannedIn(layer: string): readonly string[] {
  if (deterministic.includes(layer)) return [...pure, ...inexact, '**'];
  // These layers only analyze or draw runs and cannot affect them, so they may use inexact math.
  return [...questionLayers, 'graphics/scene', 'analysis/lab'].includes(layer) ? pure : [];
}

/** Returns the layer of a file: the longest key of `layers` that is a prefix of its path. */
function layerOf(path: string): string {
  const [top = '', second, third] = path.split('/');
  return [`${top}/${second}/${third}`, `${top}/${second}`].find((name) => name in layers) ?? top;
}

/**
 * Returns the layer that a relative import resolves to, or the package name for any other import.
 */
function targetOf(path: string, from: string): string {
  if (!from.startsWith('.')) return from;
  return layerOf(posix.join(posix.dirname(path), from));
}

const covers = (target: string) => (allowed: string) =>
  allowed.endsWith(':')
    ? target.startsWith(allowed)
    : target === allowed || (!(target in layers) && target.startsWith(`${allowed}/`));

function mayImport(layer: Layer, target: string, { typeOnly, lazy }: ModuleImport): boolean {
  const types = typeOnly ? [...(layer.types ?? []), 'xstate'] : [];
  const lazyImports = lazy ? (layer.lazy ?? []) : [];
  return [...layer.imports, ...types, ...lazyImports].some(covers(target));
}

/** The exports of `pureD3` that depend on the time zone, the calendar or randomness. */
const impureD3 = /^(scaleTime|scaleUtc|shuffle)/;

function impureD3Violations(node: SyntaxNode): readonly string[] {
  const specifiers = Array.isArray(node['specifiers']) ? (node['specifiers'] as SyntaxNode[]) : [];
  return specifiers
    .map(({ imported }) => identifierName(imported) || '*')
    .filter((imported) => imported === '*' || impureD3.test(imported))
    .map((imported) => `may not import ${imported} of D3`);
}

const isTest = (path: string): boolean => /\.(test|testkit)\.tsx?$/.test(path);

function importViolations(
  path: string,
  name: string,
  layer: Layer,
  node: SyntaxNode,
): readonly string[] {
  const found = importOf(node);
  if (!found) return [];
  const { from } = found;
  if (isTest(from)) return [`imports test code, '${from}'`];
  const target = targetOf(path, from);
  const file = posix.join(posix.dirname(path), from);
  // The type alone would let a lesson draw with a pen that it is given.
  if (path.startsWith('lessons/') && file.endsWith('drawing/pen.ts'))
    return ['lessons may not draw'];
  const isListedFile = layer.files?.includes(file);
  const allowed =
    target === name ||
    ['base', 'text'].includes(target) ||
    isListedFile ||
    mayImport(layer, target, found);
  const importKind = found.typeOnly ? 'types of ' : '';
  return [
    ...(allowed ? [] : [`${name} may not import ${importKind}'${from}'`]),
    ...(pureD3.some(covers(target)) ? impureD3Violations(node) : []),
  ];
}

/** The imports of each source text that has been parsed. Parsing takes most of this test's time. */
const importsBySource = new Map<string, readonly ModuleImport[]>();

function parse(path: string, source: string) {
  const { nodes, errors } = parseSource(path, source);
  const importNodes = nodes.filter(importOf);
  const imports = importNodes.flatMap((node) => importOf(node) ?? []);
  importsBySource.set(source, imports);
  return { nodes, importNodes, imports, errors };
}

/** The picture's host and its controls, `<redo-scope>`, and the code that cannot or need not use React. */
const ELEMENT_BUILDERS = [
  ...['graphics/host/', 'graphics/render/', 'web/picture/', 'redo-scope.ts'],
  // This reports that code could not be loaded, which may be React.
  'web/frame/load-failure.ts',
  // These elements only reach a feature of the browser: a download, a file chooser, a video or a setting.
  ...['web/share/export/download.ts', 'web/share/run-file.ts', 'web/share/video/'],
  'web/standalone-app/open-saved-page.tsx',
];
const ELEMENT_FACTORY = /\b(create(Element(NS)?|Button|Icon)|insertAdjacent\w+)\(|\.innerHTML\s*=/;

const buildsElements = (path: string, source: string): boolean =>
  ELEMENT_FACTORY.test(source) && !ELEMENT_BUILDERS.some((each) => path.startsWith(each));

/** The calls by which the screens, the console or a command may still move a player's time. */
const TIME_MOVERS = [
  // These have a player of their own, which is not on screen.
  ...['web/share/video/', 'web/share/tours/offscreen-app.ts', 'web/transcript/'],
  // This is a driver of its own, which plays from event to event of a read.
  'app/commands/page-reconstruction.ts',
  // The act has already ended any replay, and the playback is part of its answer.
  'app/commands/acts.ts autoplay',
];
const TIME_METHOD =
  /(?<=[pP]layer[?!]?\s*\.)(play|playUntil|autoplay|pause|suspend|resume|seek|seekUntil|step|stepTo|finishStep|requestSkip|continueOpening)\b/g;

const movesTime = (path: string, source: string): boolean =>
  /^(web|app\/console|app\/commands)\//.test(path) &&
  (source.match(TIME_METHOD) ?? []).some(
    (method) => !TIME_MOVERS.some((each) => `${path} ${method}`.startsWith(each)),
  );

/**
 * All that `lib` in tsconfig.json adds to ES2023. These are static methods, so their names identify
 * them. Iterator helpers and Set methods stay out of `lib`, because only their types would.
 */
const NODE_ONLY_API = /\b((Object|Map)\s*\.groupBy|withResolvers|RegExp\s*\.escape)\b/;

const usesNodeOnlyApi = (path: string, source: string): boolean =>
  !path.startsWith('node/cli/') && NODE_ONLY_API.test(source);

/** Returns a message for each layering violation in a file. `path` is relative to `src`. */
function violations(path: string, source: string): readonly string[] {
  if (isTest(path) || path.endsWith('.d.ts')) return [];
  const name = layerOf(path);
  const layer = name === 'verify' && /oracle|client-history/.test(path) ? oracle : layers[name];
  if (!layer) return [`src/${path}: "${name}" is not a layer this test knows`];
  const banned = bannedIn(name);
  const { nodes, importNodes, errors } = parse(path, source);
  const used = new Set(banned.length > 0 ? nodes.flatMap(globalsUsedBy) : []);
  const found = [
    ...errors,
    ...importNodes.flatMap((node) => importViolations(path, name, layer, node)),
    ...(buildsElements(path, source) ? ['only React may build elements here'] : []),
    ...(movesTime(path, source) ? ['only the director may move time'] : []),
    ...(usesNodeOnlyApi(path, source) ? ['only the command line may use this API'] : []),
    ...banned.filter((use) => used.has(use)).map((use) => `${name} may not use ${use}`),
  ];
  return [...new Set(found)].map((violation) => `src/${path}: ${violation}`);
}

/**
 * Reduces an import to an edge between siblings: the two files or folders just below the deepest
 * folder that contains both the importer and the imported file.
 */
function siblingEdge(path: string, from: string): readonly [importer: string, imported: string] {
  const importer = path.split('/');
  const imported = posix.join(posix.dirname(path), from).split('/');
  const depth = importer.findIndex((name, i) => name !== imported[i]) + 1;
  return [importer.slice(0, depth).join('/'), imported.slice(0, depth).join('/')];
}

/**
 * Returns the imports that form cycles between sibling files or folders. Type-only imports count
 * too.
 */
function cyclicImports(sources: Readonly<Record<string, string>>): readonly string[] {
  let edges = Object.entries(sources).flatMap(([path, source]) =>
    (importsBySource.get(source) ?? parse(path, source).imports)
      // A dynamically imported module may import the module that loaded it.
      .filter(({ from, lazy }) => from.startsWith('.') && !lazy)
      .map(({ from }) => ({ ends: siblingEdge(path, from), says: `${path} imports ${from}` })),
  );
  for (let before = 0; before !== edges.length;) {
    before = edges.length;
    const importers = new Set(edges.map(({ ends }) => ends[0]));
    const imported = new Set(edges.map(({ ends }) => ends[1]));
    // An edge cannot be part of a cycle if its source has no incoming edge or its target has no
    // outgoing edge.
    edges = edges.filter(({ ends }) => imported.has(ends[0]) && importers.has(ends[1]));
  }
  return edges.map(({ says }) => says);
}

const paths = ['src', 'e2e', 'scripts']
  .flatMap((root) => readdirSync(root, { recursive: true, withFileTypes: true }))
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => `${parentPath.replaceAll('\\', '/')}/${name}`);
const code = paths.filter((path) => /\.tsx?$/.test(path));

describe('the codebase', () => {
  it('follows the rules of each file’s layer', () => {
    const found = code
      .filter((path) => path.startsWith('src/'))
      .flatMap((path) => violations(path.slice('src/'.length), readFileSync(path, 'utf8')));
    expect(found).toEqual([]);
  });
  it('has no folder in src that is not a layer', () => {
    const nested = paths.flatMap((path) => /^src\/(.+\/.+)/.exec(path)?.[1] ?? []);
    expect(nested.filter((path) => !(layerOf(path) in layers))).toEqual([]);
  });
  it('has at most 13 folders of product code directly under src', () => {
    const folders = readdirSync('src', { withFileTypes: true }).filter((e) => e.isDirectory());
    expect(folders.filter(({ name }) => name !== 'tests').length).toBeLessThanOrEqual(13);
  });
  it('keeps only tests in src/tests', () => {
    expect(code.filter((path) => path.startsWith('src/tests/') && !isTest(path))).toEqual([]);
  });
  it('has no import cycles between sibling files or folders', () => {
    const sources = code.filter((path) => !isTest(path));
    expect(
      cyclicImports(Object.fromEntries(sources.map((path) => [path, readFileSync(path, 'utf8')]))),
    ).toEqual([]);
  });
});

describe('the architecture checker', () => {
  it.each([
    ['sim/engine/a.ts', "import { b } from '../aurora/b.ts';"],
    ['sim/engine/a.ts', "import type { B } from '../aurora/b.ts';"],
    ['sim/engine/a.ts', "const b = await import('../aurora/b.ts');"],
    ['sim/engine/a.ts', 'const b = await import(somewhere);'],
    ['sim/engine/a.ts', "type B = import('../aurora/b.ts').B;"],
    ['sim/engine/a.ts', "export * from '../aurora/b.ts';"],
    ['sim/engine/a.ts', "export { b } from '../aurora/b.ts';"],
    ['sim/engine/deep/a.ts', "import { b } from '../../../web/workbench/b.ts';"],
    ['sim/engine/a.ts', "import '../../web/workbench/base.css';"],
    ['sim/engine/a.ts', "import { readFileSync } from 'node:fs';"],
    ['sim/engine/a.ts', "import { b } from './b.testkit.ts';"],
    ['sim/database/a.ts', "import { setup } from 'xstate';"],
    ['sim/aurora/a.ts', "import { b } from '../../scenario/b.ts';"],
    ['lessons/a.ts', "import { b } from '../verify/b.ts';"],
    ['verify/oracle.ts', "import { b } from '../sim/aurora/b.ts';"],
    ['verify/oracle/a.ts', "import { b } from '../../sim/engine/b.ts';"],
    ['graphics/scene/a.ts', "import { b } from '../../scenario/b.ts';"],
    ['graphics/scene/a.ts', "import { type B } from '../../scenario/b.ts';"],
    ['graphics/scene/a.ts', "import type { B } from '../../sim/engine/b.ts';"],
    ['graphics/render/a.ts', "import { b } from '../scene/b.ts';"],
    ['app/a.ts', "import type { B } from '../graphics/render/b.ts';"],
    ['app/a.ts', "import { create } from 'zustand';"],
    ['web/workbench/a.tsx', "import { setup } from 'xstate';"],
    ['web/workbench/a.tsx', "import { b } from '../../node/cli/b.ts';"],
    ['node/cli/a.ts', "import { b } from '../../app/b.ts';"],
    ['web/sandbox/a.ts', "const a = document.createElement('p');"],
    ['web/tours/a.ts', "a.innerHTML = '<p>';"],
    ['web/workbench/a.tsx', 'const a = <button onClick={() => player.seek(at)} />;'],
    ['web/sandbox/a.ts', 'const a = { stop: sandbox.playing.player.pause };'],
    ['app/commands/a.ts', "player.requestSkip('repair');"],
    ['app/console/console-api.ts', 'player.play();'],
    ['app/a.ts', 'const a = Object.groupBy(b, c);'],
    ['web/kit/a.ts', 'const { promise } = Promise.withResolvers();'],
    ['node/package/a.ts', 'const a = RegExp.escape(b);'],
    ['elsewhere/a.ts', ''],
    ['stray.ts', ''],
    ['sim/engine/a.ts', 'const a = Math.random();'],
    ['sim/engine/a.ts', "const a = Math['random']();"],
    ['sim/engine/a.ts', 'const { random } = Math;'],
    ['sim/engine/a.ts', 'const a = Math.log(2);'],
    ['sim/engine/a.ts', 'const a = b ** 0.5;'],
    ['sim/aurora/a.ts', 'const a = new Date();'],
    ['sim/aurora/a.ts', 'const a = { performance };'],
    ['sim/mysql/a.ts', 'setTimeout(() => {}, 1);'],
    ['sim/database/a.ts', 'globalThis.fetch("a");'],
    ['verify/a.ts', 'const a = performance.now();'],
    ['scenario/a.ts', 'const a = window.location.hash;'],
    ['lessons/a.ts', 'document.title = "a";'],
    ['graphics/scene/a.ts', 'requestAnimationFrame(() => {});'],
    ['graphics/scene/a.ts', 'const a = Math.random();'],
    ['graphics/scene/a.ts', "import { line } from 'd3';"],
    ['graphics/scene/a.ts', "import { select } from 'd3-selection';"],
    ['graphics/scene/a.ts', "import { transition } from 'd3-transition';"],
    ['graphics/scene/a.ts', "import { now } from 'd3-timer';"],
    ['graphics/scene/a.ts', "import { randomUniform } from 'd3-random';"],
    ['graphics/scene/a.ts', "import * as scales from 'd3-scale';"],
    ['graphics/scene/a.ts', "import { scaleLinear, scaleTime } from 'd3-scale';"],
    ['graphics/scene/a.ts', "import { shuffle } from 'd3-array';"],
    ['graphics/scene/a.ts', "import { scaleUtc } from 'd3-scale';"],
    ['lessons/questions/a.ts', "import { scaleLinear } from 'd3-scale';"],
    ['lessons/questions/a.ts', "import type { Pen } from '../../graphics/scene/drawing/pen.ts';"],
    ['lessons/questions/a.ts', "import { rect } from '../../graphics/scene/drawing/geometry.ts';"],
    ['lessons/practice/a.ts', "import { rect } from '../../graphics/scene/drawing/geometry.ts';"],
    ['lessons/questions/a.ts', "import { timer } from 'd3-timer';"],
    ['graphics/render/a.ts', "import { transition } from 'd3-transition';"],
    ['web/workbench/a.ts', "import { max } from 'd3';"],
    ['sim/aurora/a.ts', "import { scaleLog } from 'd3-scale';"],
    ['sql/a.ts', "import { Parser } from 'node-sql-parser';"],
    ['graphics/scene/a.ts', 'const a = (('],
  ])('reports a violation in %s: %s', (path, source) => {
    expect(violations(path, source)).toHaveLength(1);
  });

  it.each([
    ['sim/engine/a.ts', "import { setup } from 'xstate'; import { b } from './b.ts';"],
    [
      'sim/engine/a.ts',
      'const a = { window: 1, document: 2 }; b.performance = Math.floor(2 ** 32);',
    ],
    ['sim/engine/a.ts', '// Math.random\nconst a = "new Date()";'],
    ['sim/engine/a.test.ts', "import { b } from '../aurora/b.ts';"],
    ['sim/database/a.ts', "import type { AnyStateMachine } from 'xstate';"],
    ['sql/a.ts', "const { Parser } = await import('node-sql-parser/build/mysql.js');"],
    [
      'graphics/scene/a.ts',
      "import { path } from 'd3-path'; import { scaleLinear } from 'd3-scale';",
    ],
    ['graphics/scene/a.ts', "import { easeSinInOut } from 'd3-ease';"],
    ['verify/a.ts', "import { b } from '../sim/aurora/b.ts';"],
    ['verify/oracle.ts', "import type { B } from '../sim/aurora/b.ts';"],
    [
      'graphics/scene/a.ts',
      "import type { B } from '../../scenario/b.ts'; const c = Math.sin(1) ** 2;",
    ],
    ['graphics/render/a.ts', "import { zoom } from 'd3-zoom'; document.title = 'a';"],
    ['web/workbench/a.ts', 'director.seek(player.seekProgress());'],
    ['web/share/video/a.ts', 'player.seek(at);'],
    ['node/cli/a.ts', 'const a = RegExp.escape(b);'],
    ['app/a.ts', "import { createStore } from 'zustand/vanilla';"],
    ['web/workbench/a.tsx', "import { createRoot } from 'react-dom/client'; import './a.css';"],
    [
      'node/cli/a.ts',
      "import { readFileSync } from 'node:fs'; import { b } from '../../lessons/b.ts';",
    ],
  ])('accepts this code in %s: %s', (path, source) => {
    expect(violations(path, source)).toEqual([]);
  });

  it.each([
    ['files', { 'a/b.ts': "import './c.ts';", 'a/c.ts': "import type { B } from './b.ts';" }],
    ['folders', { 'a/b/c.ts': "import '../d/e.ts';", 'a/d/f.ts': "import '../b/g.ts';" }],
    ['a folder and a file', { 'a/b/c.ts': "import '../d.ts';", 'a/d.ts': "import './b/e.ts';" }],
  ])('reports only the imports in a cycle between %s', (_, sources) => {
    const others = { 'a/main.ts': "import './b.ts'; import './b/c.ts';", 'a/b/c/d.ts': '' };
    expect(cyclicImports({ ...sources, ...others })).toHaveLength(2);
  });

  it('allows a cycle through a dynamic import', () => {
    const dynamicCycle = { 'a/b.ts': "import './c.ts';", 'a/c.ts': "await import('./b.ts');" };
    expect(cyclicImports(dynamicCycle)).toEqual([]);
  });
});
