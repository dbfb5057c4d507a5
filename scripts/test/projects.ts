import { HASH_TESTS, NODE_V8_FLAGS } from './v8-flags.ts';

// To find the affected tests, Vitest compiles the app once for each project. `npm run test:changed`
// runs fast and slow tests alike, so it does without the slow projects.
const slowTests =
  process.env['npm_lifecycle_event'] === 'test:changed'
    ? []
    : ['{src,scripts}/**/*.slow.test.{ts,tsx}'];

/** These replace or reload a module, which only Vitest's own module runner can do. */
const MOCKING_TESTS = ['src/sw.test.ts', 'src/sql/text/markdown/load-markdown.test.ts'];

const untuned = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: ['--import', './scripts/test/node-hooks.ts'],
};

const inNode = { ...untuned, execArgv: [...untuned.execArgv, ...NODE_V8_FLAGS] };

const inJsdom = {
  ...inNode,
  environment: 'jsdom',
  setupFiles: ['./src/tests/kit/setup.testkit.ts'],
  // The first hook that renders a screen also compiles its code.
  hookTimeout: 120_000,
};

/**
 * Vitest's projects, in the order in which they start. A file belongs to a slow one if its
 * name has `.slow.test`. A `.test.tsx` file renders components. Without --project, all projects run.
 */
export const TEST_PROJECTS = [
  { name: 'hashes', include: HASH_TESTS, exclude: slowTests, ...untuned },
  { name: 'components', include: ['src/**/*.test.tsx'], exclude: slowTests, ...inJsdom },
  {
    name: 'fast',
    include: ['{src,scripts}/**/*.test.ts'],
    exclude: [...slowTests, ...HASH_TESTS, ...MOCKING_TESTS],
    ...inNode,
  },
  { name: 'mocks', include: MOCKING_TESTS },
  {
    name: 'slow-hashes',
    include: HASH_TESTS.filter((path) => slowTests.length > 0 && path.includes('.slow.')),
    ...untuned,
  },
  { name: 'slow', include: slowTests, exclude: ['**/*.tsx', ...HASH_TESTS], ...inNode },
  { name: 'slow-components', include: slowTests, exclude: ['**/*.ts'], ...inJsdom },
].filter(({ include }) => include.length > 0);
