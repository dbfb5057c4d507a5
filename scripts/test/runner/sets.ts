/** The stages of each test command, with the cheap checks first. */
import { inCi } from '../../setup/programs.mjs';
import { NODE_V8_FLAGS } from '../v8-flags.ts';
import {
  readFuzzFailures,
  readLintFailures,
  readPlaywrightFailures,
  readSizeFailures,
  readVitestFailures,
} from './failures.ts';
import { readPlaywrightTimes, readVitestTimes } from './file-times.ts';
import type { Stage } from './stage.ts';

const TUNED_NODE = `node ${NODE_V8_FLAGS.join(' ')}`;

/** The parts of `npm run lint`, which would stop at the first one that fails. */
const linters: readonly Stage[] = [
  // Each of TypeScript's parallel checkers repeats much of the others' work.
  {
    name: 'Types',
    command: 'npx tsc',
    tunedCommand: 'npx tsc --checkers 1',
    readFailures: readLintFailures,
  },
  { name: 'Lint', command: 'npx biome check .', readFailures: readLintFailures },
  { name: 'Dead code', command: 'npx knip' },
];
const build: Stage = {
  name: 'Build',
  command: 'npm run build',
  tunedCommand: `${TUNED_NODE} node_modules/vite/bin/vite.js build --logLevel warn`,
};
const css: Stage = { name: 'CSS support', command: 'npm run test:css', needs: [build] };
const sizes: Stage = {
  name: 'Sizes',
  command: 'npx size-limit --json',
  needs: [build],
  readFailures: (output) => ({ ...readSizeFailures(output), rerun: 'npm run test:size' }),
};
const allBrowsers: Stage = { name: 'Browser setup', command: 'npm run setup:browsers' };
const chromium: Stage = {
  name: 'Chromium setup',
  command: 'node scripts/setup/browser.mjs',
  // Unless a browser was asked for, `npm test` must work with just Node and npm, because installing
  // one may need root.
  isOptional: !inCi && !process.env['CHROMIUM'],
};

/** Naming any reporter turns off those that Vitest would choose, so they are named too. */
const VITEST_REPORTERS = [
  '--reporter=default',
  '--reporter=./scripts/test/runner/vitest-reporter.ts',
  ...(process.env['GITHUB_ACTIONS'] ? ['--reporter=github-actions'] : []),
];

const vitest = (name: string, options: readonly string[]): Stage => ({
  name,
  command: `npx vitest run ${options.join(' ')}`,
  withReport: (path) => ({
    args: [
      ...NODE_V8_FLAGS,
      'node_modules/vitest/vitest.mjs',
      'run',
      ...VITEST_REPORTERS,
      `--outputFile.json=${path}`,
      ...options,
    ],
  }),
  readFailures: readVitestFailures,
  readTimes: readVitestTimes,
});

const playwright = (name: string, options: readonly string[]): Stage => ({
  name,
  command: `npm run e2e -- ${options.join(' ')}`,
  withReport: (path) => ({
    args: ['node_modules/@playwright/test/cli.js', 'test', '--add-reporter=json', ...options],
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: path },
  }),
  readFailures: readPlaywrightFailures,
  readTimes: readPlaywrightTimes,
});

const fuzzer = (name: string, seeds: string): Stage => ({
  name,
  command: `npm run fuzz -- --seeds ${seeds}`,
  tunedCommand: `npm run prefuzz && ${TUNED_NODE} node_modules/.cache/redoscope/sim.mjs fuzz --seeds ${seeds}`,
  hasLowPriority: true,
  readFailures: readFuzzFailures,
});

function fastSet(playwrightArgs: readonly string[]): Stage[] {
  const checks = [...linters, build, sizes, css];
  const unit = {
    ...vitest('Unit tests', ['--project=!slow*']),
    command: 'npm run test:unit',
    after: checks,
  };
  const options = [
    '--project=Chromium',
    '--test-list-invert=e2e/slow-tests.txt',
    ...playwrightArgs,
  ];
  return [
    ...checks,
    unit,
    chromium,
    { ...playwright('End-to-end tests', options), needs: [build, chromium], after: [unit] },
    fuzzer('Fuzzing', '1..240'),
  ];
}

function slowSet(playwrightArgs: readonly string[]): Stage[] {
  const unit = {
    ...vitest('Slow unit tests', ['--project=slow*']),
    command: 'npm run test:slow:unit',
  };
  const options = ['--test-list=e2e/slow-tests.txt', ...playwrightArgs];
  return [
    unit,
    allBrowsers,
    { ...playwright('Slow end-to-end tests', options), needs: [build, allBrowsers], after: [unit] },
    // Browser tests leave the most idle time, because they wait for frames and timers.
    { ...fuzzer('Slow fuzzing', '241..2400'), after: [unit] },
  ];
}

function changedSet([since = 'HEAD']: readonly string[]): Stage[] {
  const unit = vitest('Affected unit tests', [`--changed=${since}`]);
  const options = [`--only-changed=${since}`, '--pass-with-no-tests'];
  return [
    unit,
    build,
    chromium,
    {
      ...playwright('Affected end-to-end tests', options),
      needs: [build, chromium],
      after: [unit],
    },
  ];
}

/** Each set receives the arguments of its npm script. */
export const TEST_SETS: Readonly<Record<string, (args: readonly string[]) => Stage[]>> = {
  fast: fastSet,
  slow: (args) => [build, ...slowSet(args)],
  'slow-prebuilt': slowSet,
  changed: changedSet,
};
