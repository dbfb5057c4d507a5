/** Reads the time of each test file from a test runner's JSON report. */
import { relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { sum } from 'd3-array';
import { withSlashes } from './failures.ts';
import type { FileTime } from './stage.ts';

/** Reads the list that `vitest-reporter.ts` adds. */
export function readVitestTimes(report: string): FileTime[] {
  const { files }: { files: { path: string; ms: number }[] } = JSON.parse(report);
  return files.map(({ path, ms }) => ({
    path: withSlashes(relative('.', path)),
    seconds: ms / 1_000,
  }));
}

function totalMs({ specs, suites = [] }: JSONReportSuite): number {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  return sum(results, ({ duration }) => duration) + sum(suites, totalMs);
}

/** A file's tests run in parallel, so its time is their sum, over all browsers. */
export function readPlaywrightTimes(report: string): FileTime[] {
  const { suites }: JSONReport = JSON.parse(report);
  return suites.map((suite) => ({
    path: `e2e/${withSlashes(suite.file)}`,
    seconds: totalMs(suite) / 1_000,
  }));
}
