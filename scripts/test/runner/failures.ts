/** Reads the names of a stage's failures from the output of its tool. */
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import type { Failures, Stage, StageOutput } from './stage.ts';

/** With more files than this, the summary offers the command of the whole stage. */
const MAX_RERUN_TARGETS = 10;
const LAST_LINE_COUNT = 5;

interface FailedTest {
  /** The argument that makes the test runner select this test or its file. */
  readonly target: string;
  readonly title: string;
}

const linesOf = (text: string): string[] =>
  stripVTControlCharacters(text)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');

export const withSlashes = (path: string): string => path.replaceAll('\\', '/');

function toFailures(command: string, tests: readonly FailedTest[]): Failures {
  const names = tests.map(({ target, title }) => `${target} › ${title}`);
  const targets = new Set(tests.map(({ target }) => target));
  if (targets.size === 0 || targets.size > MAX_RERUN_TARGETS) return { names };
  return { names, rerun: [command, ...targets].join(' ') };
}

export function readVitestFailures({ report }: StageOutput): Failures {
  const { testResults }: JsonTestResults = JSON.parse(report);
  const hasFailed = ({ status }: { readonly status: string }) => status === 'failed';
  const tests = testResults.filter(hasFailed).flatMap(({ name, assertionResults, message }) => {
    const titles = assertionResults.filter(hasFailed).map(({ fullName }) => fullName);
    // A file can fail while it loads, or in a hook, without any failed test.
    if (titles.length === 0) titles.push(linesOf(message)[0] ?? 'failed outside its tests');
    return titles.map((title) => ({ target: withSlashes(relative('.', name)), title }));
  });
  return toFailures('npx vitest run', tests);
}

const failedSpecsIn = ({ specs, suites = [] }: JSONReportSuite): FailedTest[] => [
  ...specs.flatMap(({ file, line, title, tests }) =>
    tests
      .filter(({ status }) => status === 'unexpected')
      .map(({ projectName }) => ({
        target: `e2e/${withSlashes(file)}:${line}`,
        title: `${title} (${projectName})`,
      })),
  ),
  ...suites.flatMap(failedSpecsIn),
];

export function readPlaywrightFailures({ report }: StageOutput): Failures {
  const { suites, errors }: JSONReport = JSON.parse(report);
  const failures = toFailures('npm run e2e --', suites.flatMap(failedSpecsIn));
  const otherErrors = errors.flatMap(({ message = '' }) => linesOf(message).slice(0, 1));
  return otherErrors.length > 0 ? { names: [...otherErrors, ...failures.names] } : failures;
}

/** The fuzzer logs each failure as “PROFILE SEED: RULE, explanation”. */
export function readFuzzFailures({ stderr }: StageOutput): Failures {
  const matches = [...stderr.matchAll(/^[\w-]+ (\d+): .*/gm)];
  const seeds = matches.map(([, seed]) => Number(seed));
  return {
    names: matches.map(([line]) => line),
    rerun: `npm run fuzz -- --seeds ${Math.min(...seeds)}..${Math.max(...seeds)}`,
  };
}

export function readSizeFailures({ stdout }: StageOutput): Failures {
  const checks: { name: string; passed: boolean; size: number; sizeLimit: number }[] =
    JSON.parse(stdout);
  const names = checks
    .filter(({ passed }) => !passed)
    .map(({ name, size, sizeLimit }) => `${name}: ${size} bytes, but the limit is ${sizeLimit}`);
  return { names };
}

/** Finds the first line of each diagnostic of TypeScript and Biome. */
export const readLintFailures = ({ stdout, stderr }: StageOutput): Failures => ({
  names: linesOf(`${stdout}\n${stderr}`)
    .filter((line) => /: error TS\d+|^\S+\.\S+ .*━/.test(line))
    .map((line) => line.replace(/\s*━+/, '')),
});

/** Falls back on the end of the output if the stage's tool names no failure. */
export function describeFailures({ readFailures }: Stage, output: StageOutput): Failures {
  try {
    const failures = readFailures?.(output);
    if (failures && failures.names.length > 0) return failures;
  } catch {
    // A tool that crashes leaves no valid report.
  }
  const lines = linesOf(`${output.stdout}\n${output.stderr}`);
  const isStackOrNpmBanner = (line: string) => /^(at|>) /.test(line);
  return { names: lines.filter((line) => !isStackOrNpmBanner(line)).slice(-LAST_LINE_COUNT) };
}
