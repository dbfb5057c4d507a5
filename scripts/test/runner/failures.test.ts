import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import {
  describeFailures,
  readFuzzFailures,
  readLintFailures,
  readPlaywrightFailures,
  readSizeFailures,
  readVitestFailures,
} from './failures.ts';

const EMPTY = { stdout: '', stderr: '', report: '' };
const reporting = (report: object) => ({ ...EMPTY, report: JSON.stringify(report) });

it('names failed unit tests, and files that did not load', () => {
  const assertionResults = [
    { fullName: 'adds', status: 'failed' },
    { fullName: 'subtracts', status: 'passed' },
    { fullName: 'divides', status: 'failed' },
  ];
  const testResults = [
    { name: resolve('src/a.ts'), status: 'failed', assertionResults },
    { name: resolve('src/b.ts'), status: 'failed', assertionResults: [], message: 'Bad\nimport' },
    { name: resolve('src/c.ts'), status: 'passed', assertionResults: [] },
  ];
  expect(readVitestFailures(reporting({ testResults }))).toEqual({
    names: ['src/a.ts › adds', 'src/a.ts › divides', 'src/b.ts › Bad'],
    rerun: 'npx vitest run src/a.ts src/b.ts',
  });
});

it('names failed browser tests in nested suites, and errors outside the tests', () => {
  const tests = [
    { projectName: 'Firefox', status: 'expected' },
    { projectName: 'WebKit', status: 'unexpected' },
  ];
  const specs = [{ file: 'a\\b.ts', line: 7, title: 'opens', tests }];
  const suites = [{ specs: [], suites: [{ specs }] }];
  expect(readPlaywrightFailures(reporting({ suites, errors: [] }))).toEqual({
    names: ['e2e/a/b.ts:7 › opens (WebKit)'],
    rerun: 'npm run e2e -- e2e/a/b.ts:7',
  });
  const errors = [{ message: 'The port is in use.' }];
  expect(readPlaywrightFailures(reporting({ suites: [], errors }))).toEqual({
    names: ['The port is in use.'],
  });
});

it('names failed seeds, or else the reason why the fuzzer ended', () => {
  const stage = { name: 'Fuzzing', command: '', readFailures: readFuzzFailures };
  const stderr = 'az-plus-one 52: I3, Lost.\n40 runs, 1 violation\nnetwork 9: L1, Stuck.\n';
  expect(describeFailures(stage, { ...EMPTY, stderr })).toEqual({
    names: ['az-plus-one 52: I3, Lost.', 'network 9: L1, Stuck.'],
    rerun: 'npm run fuzz -- --seeds 9..52',
  });
  expect(describeFailures(stage, { ...EMPTY, stderr: 'Crashed.\n  at main' })).toEqual({
    names: ['Crashed.'],
  });
});

it('names the files that are too large', () => {
  const stdout = JSON.stringify([
    { name: 'Script', passed: true, size: 1, sizeLimit: 2 },
    { name: 'Page', passed: false, size: 3, sizeLimit: 2 },
  ]);
  expect(readSizeFailures({ ...EMPTY, stdout }).names).toEqual([
    'Page: 3 bytes, but the limit is 2',
  ]);
});

it('names type errors and lint errors', () => {
  const stdout = 'a.ts(1,7): error TS2322: Wrong type.\n  More about it.';
  const stderr = 'b.ts:2:1 lint/style/useConst ━━━\n  Use const.\ncheck ━━━';
  expect(readLintFailures({ ...EMPTY, stdout, stderr }).names).toEqual([
    'a.ts(1,7): error TS2322: Wrong type.',
    'b.ts:2:1 lint/style/useConst',
  ]);
});
