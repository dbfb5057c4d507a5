import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { TestModule, Vitest } from 'vitest/node';
import { readPlaywrightTimes, readVitestTimes } from './file-times.ts';
import TimedJsonReporter from './vitest-reporter.ts';

it('counts the time that a unit test file takes to load, and keeps Vitest’s own report', async () => {
  const root = mkdtempSync(join(tmpdir(), 'redoscope-report-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const reporter = new TimedJsonReporter({ outputFile: 'report.json' });
  reporter.onInit({ config: { root }, snapshot: {}, logger: { log() {} } } as unknown as Vitest);
  const filepath = resolve('src/a.ts');
  const module = {
    moduleId: filepath,
    task: { type: 'suite', filepath, tasks: [] },
    diagnostic: () => ({ collectDuration: 2_000, duration: 500 }),
  };
  await reporter.onTestRunEnd([module as unknown as TestModule]);
  const report = readFileSync(join(root, 'report.json'), 'utf8');
  expect(readVitestTimes(report)).toEqual([{ path: 'src/a.ts', seconds: 2.5 }]);
  expect(JSON.parse(report).testResults).toMatchObject([{ name: filepath }]);
});

it('adds up a browser test file’s nested suites and browsers, also with a Windows path', () => {
  const taking = (...times: number[]) => ({
    tests: times.map((duration) => ({ results: [{ duration }] })),
  });
  const suites = [
    { file: 'a\\b.ts', specs: [taking(1_000, 2_000)], suites: [{ specs: [taking(500)] }] },
    { file: 'c.ts', specs: [{ tests: [{ results: [] }] }] },
  ];
  expect(readPlaywrightTimes(JSON.stringify({ suites }))).toEqual([
    { path: 'e2e/a/b.ts', seconds: 3.5 },
    { path: 'e2e/c.ts', seconds: 0 },
  ]);
});
