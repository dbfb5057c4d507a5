import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { executeStage } from './execute.ts';
import { runStages } from './schedule.ts';
import { TEST_SETS } from './sets.ts';
import type { Stage, StageResult } from './stage.ts';
import { formatSummary, hasPassed } from './summary.ts';

const resultOf = (
  name: string,
  status: StageResult['status'],
  details: string[] = [],
): StageResult => ({ name, status, seconds: 1.6, details, rerun: 'again' });

/** Schedules the stages of a set without starting any process. */
async function rehearse(set: string, failing = '', earlier: StageResult[] = []) {
  const log: string[] = [];
  const execute = async ({ name }: Stage) => {
    log.push(`start ${name}`);
    await setImmediate();
    log.push(`end ${name}`);
    return resultOf(name, name === failing ? 'failed' : 'passed');
  };
  const results = await runStages(TEST_SETS[set]!([]), execute, earlier);
  const notRun = results.filter(({ status }) => status === 'not run').map(({ name }) => name);
  return { log, notRun, passed: hasPassed(results) };
}

describe('the schedule', () => {
  it.each(Object.keys(TEST_SETS))('runs every stage of the %s set', async (set) => {
    expect(await rehearse(set)).toMatchObject({ notRun: [], passed: true });
  });

  it('has the same linters and seeds as the npm scripts', () => {
    const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
    const commandsOf = (set: string) => TEST_SETS[set]!([]).map(({ command }) => command);
    for (const linter of scripts.lint.split(' && '))
      expect(commandsOf('fast')).toContain(`npx ${linter}`);
    expect(commandsOf('slow')).toContain(scripts['test:slow:fuzz']);
  });

  it('overlaps the cheap checks, and ends them before the tests start', async () => {
    const { log } = await rehearse('fast');
    const order = [
      'start Build',
      'end Lint',
      'end Sizes',
      'start Unit tests',
      'end Unit tests',
      'start End-to-end tests',
    ];
    expect(log.filter((line) => order.includes(line))).toEqual(order);
  });

  it.each(['Lint', 'Sizes', 'Unit tests', 'Fuzzing'])('goes on after “%s” fails', async (name) => {
    expect(await rehearse('fast', name)).toMatchObject({ notRun: [], passed: false });
  });

  it('leaves out only the stages that need a failed build', async () => {
    const { notRun, log, passed } = await rehearse('fast', 'Build');
    expect(notRun).toEqual(['Sizes', 'CSS support', 'End-to-end tests']);
    expect(log).not.toContain('start Sizes');
    expect(passed).toBe(false);
  });

  it('does not test a build that failed in an earlier run', async () => {
    const { notRun } = await rehearse('slow-prebuilt', '', [resultOf('Build', 'failed')]);
    expect(notRun).toEqual(['Slow end-to-end tests']);
  });
});

describe('a stage’s process', () => {
  const exitingWith = (code: number): Stage => ({
    name: 'A',
    command: `echo words&& exit ${code}`,
  });

  it('is silent if it passes', async () => {
    const log = vi.fn();
    const { status } = await executeStage({ ...exitingWith(0), hasLowPriority: true }, log);
    expect([status, log.mock.calls]).toEqual(['passed', []]);
  });

  it('shows its output if it fails', async () => {
    const [stage, log] = [exitingWith(1), vi.fn()];
    const result = await executeStage(stage, log);
    expect(result).toMatchObject({ status: 'failed', details: ['words'], rerun: stage.command });
    expect(log).toHaveBeenCalledWith(expect.stringContaining('words'));
  });

  it('does not fail the run if it is optional', async () => {
    const result = await executeStage({ ...exitingWith(1), isOptional: true }, vi.fn());
    expect([result.status, hasPassed([result])]).toEqual(['unavailable', true]);
  });

  it.each([
    [`fs.writeFileSync(process.argv[1], '["a test"]')`, 'a test'],
    ['', 'Ended with status 3. See its output above.'],
  ])('fails with or without a report (%#)', async (script, detail) => {
    const stage: Stage = {
      ...exitingWith(0),
      withReport: (path) => ({ args: ['-e', `${script};process.exit(3)`, path] }),
      readFailures: ({ report }) => ({ names: JSON.parse(report) }),
      readTimes: (report) => JSON.parse(report).map((path: string) => ({ path, seconds: 1 })),
    };
    expect(await executeStage(stage, vi.fn())).toMatchObject({
      status: 'failed',
      details: [detail],
    });
  });

  it.each([0, 1])('has its files’ times after it exits with status %i', async (code) => {
    const script = `fs.writeFileSync(process.argv[1], 'a.ts');process.exit(${code})`;
    const stage: Stage = {
      ...exitingWith(0),
      withReport: (path) => ({ args: ['-e', script, path] }),
      readTimes: (path) => [{ path, seconds: 2 }],
    };
    const { fileTimes } = await executeStage(stage, vi.fn());
    expect(fileTimes).toEqual([{ path: 'a.ts', seconds: 2 }]);
  });
});

describe('the summary', () => {
  it('lists each stage with its time, its failures and how to rerun them', () => {
    const results = [
      resultOf('Lint', 'passed'),
      resultOf('Build', 'failed', ['No such module']),
      resultOf('Sizes', 'not run', ['Needs “Build”.']),
    ];
    expect(formatSummary(results, 3).split('\n')).toEqual([
      'Summary',
      'passed         2 s  Lint',
      'FAILED         2 s  Build',
      '    No such module',
      '    Rerun: again',
      'NOT RUN             Sizes',
      '    Needs “Build”.',
      '    Rerun: again',
      '1 of 3 stages passed in 3 s.',
    ]);
  });

  it('begins with the ten slowest files of each test runner', () => {
    const fileTimes = Array.from({ length: 12 }, (_, k) => ({ path: `${k}.ts`, seconds: k }));
    const results = [
      resultOf('Lint', 'passed'),
      { ...resultOf('Unit', 'passed'), fileTimes },
      { ...resultOf('Browser', 'failed'), fileTimes: [{ path: 'e2e/a.ts', seconds: 123.46 }] },
    ];
    expect(formatSummary(results, 3).split('\n').slice(0, 16)).toEqual([
      'Slowest files of “Unit”',
      '   11.0 s  11.ts',
      '   10.0 s  10.ts',
      ...[9, 8, 7, 6, 5, 4, 3, 2].map((k) => `    ${k}.0 s  ${k}.ts`),
      '',
      'Slowest files of “Browser”',
      '  123.5 s  e2e/a.ts',
      '',
      'Summary',
    ]);
  });

  it('stays short however many tests fail', () => {
    const summary = formatSummary([resultOf('Tests', 'failed', Array(500).fill('a test'))], 1);
    expect(summary.split('\n')).toHaveLength(15);
    expect(summary).toContain('and 490 more');
  });
});
