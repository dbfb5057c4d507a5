import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { encodeFailureLink } from '../../analysis/lab/broken-rule/failure-run.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { type FuzzTask, runFuzzBatch, shrinkFailedSeed } from '../../verify/fuzz/batch.ts';
import { parseCommandLine } from './arguments.ts';
import { createFuzzJob } from './fuzz.ts';
import { FuzzProgressLog } from './fuzz-log.ts';
import {
  addBatchToTotals,
  EMPTY_FUZZ_TOTALS,
  formatCoverageTable,
  medianEventsInThousands,
  uncoveredTransitions,
} from './fuzz-report.ts';
import { executeRunCommand } from './run.ts';

const mutatedTask = { faults: 'network', mutations: ['three-writes'] } as const;

it('reports a failure with a link that reproduces it and opens at the violation', () => {
  const [failed] = runFuzzBatch({ ...mutatedTask, from: 1, to: 1 }).failed;
  if (failed === undefined) throw new Error('expected a failing seed');
  const failure = shrinkFailedSeed(mutatedTask, failed);
  const url = encodeFailureLink(failure);
  const decoded = decodeLink(url);
  expect(decoded).toMatchObject({ ok: true, value: { adjusted: [] } });
  if (!decoded.ok) return;
  expect(decoded.value.link.at).toEqual(failure.violation.at);
  const command = parseCommandLine(['run', url]);
  if (!command.ok || command.value.name !== 'run') throw new Error('failed to parse the command');
  const result = executeRunCommand(command.value);
  if (!result.ok) throw new Error(result.problem);
  const { violations } = result.value.report;
  expect(violations.map(({ invariant }) => invariant)).toContain(failure.violation.invariant);
});

it('resumes a log only with the same options or an extended seed range', () => {
  const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
  const path = join(folder, 'log.json');
  const log = (to: number, faults = 'all') =>
    new FuzzProgressLog(path, { from: 1, to, faults, mutations: [] }, 40);
  expect(log(50).read()).toEqual({ ok: true, value: { totals: EMPTY_FUZZ_TOTALS, done: [] } });
  const progress = { totals: { ...EMPTY_FUZZ_TOTALS, runs: 40 }, done: [1] };
  const resumed = { ok: true, value: progress };
  const rejected = { problem: expect.stringMatching(/was written with different options/) };
  expect(log(40).write(progress)).toBeNull();
  expect(log(40).read()).toEqual(resumed);
  expect(log(50).read()).toEqual(resumed);
  expect(log(39).read()).toMatchObject(rejected);
  expect(log(40, 'network').read()).toMatchObject(rejected);
  // Seeds 41 to 50 are a partial batch, so this range cannot be extended.
  expect(log(50).write(progress)).toBeNull();
  expect(log(80).read()).toMatchObject(rejected);
  writeFileSync(path, '{}');
  expect(log(80).read()).toMatchObject({ problem: expect.stringMatching(/is not a fuzz log/) });
  rmSync(folder, { recursive: true });
});

it('sums totals across batches', () => {
  const batch = runFuzzBatch({ faults: 'network', mutations: [], from: 1, to: 4 });
  const totals = addBatchToTotals(
    addBatchToTotals(EMPTY_FUZZ_TOTALS, batch),
    runFuzzBatch({ ...mutatedTask, from: 5, to: 6 }),
  );
  expect(totals).toMatchObject({ runs: 6, violations: 2, first: { seed: 5 } });
  expect(medianEventsInThousands(totals)).toBeGreaterThan(0);
  expect(uncoveredTransitions(totals)).toContain('instance: open CRASH→down');
  expect(formatCoverageTable(totals)).toContain('| Schedules | 6 |');
});

it.each([
  ['fuzz', { from: 1, to: 1_000, faults: 'all', mutations: [] }],
  ['fuzz --seeds 5', { from: 5, to: 5 }],
  ['fuzz --endless --faults swarm --table', { to: 4_294_967_295, faults: 'swarm', table: true }],
  ['fuzz --endless --seeds 1..9 --log a.json', { to: 9, log: 'a.json' }],
  ['fuzz --mutation three-writes', { mutations: ['three-writes'] }],
])('parses "%s"', (line, expected) => {
  expect(parseCommandLine(line.split(' '))).toMatchObject({
    ok: true,
    value: { name: 'fuzz', ...expected },
  });
});

describe('--engine', () => {
  const parse = (line: string) => parseCommandLine(line.split(' '));

  it('is passed on to the workers, the shard header and the link of a failure', () => {
    const command = parse('fuzz --seeds 1 --faults network --mutation three-writes --engine 6');
    if (!command.ok || command.value.name !== 'fuzz')
      throw new Error('failed to parse the command');
    const job = createFuzzJob(command.value);
    expect(job.argv.slice(-2)).toEqual(['--engine', '6']);
    const task = job.requestFor({ from: 1, to: 1 }).setup as FuzzTask;
    expect(task.engine).toBe(6);
    const { first } = job.buildReport([runFuzzBatch(task)]) as { first: { url: string } };
    expect(decodeLink(first.url)).toMatchObject({
      value: { link: { run: { scenario: { config: { engine: 6 } } } } },
    });
  });

  it('is the same as no flag when it names the current engine', () => {
    expect(parse(`fuzz --engine ${ENGINE_VERSION}`)).toEqual(parse('fuzz'));
  });

  it.each(['1', '99', '6.5', 'six'])('rejects %s', (text) => {
    expect(parse(`fuzz --engine ${text}`)).toMatchObject({
      problem: expect.stringContaining('--engine takes a version from 2'),
    });
  });

  it('does not resume a log written for another engine version', () => {
    const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
    const params = { from: 1, to: 40, faults: 'all', mutations: [] };
    const log = (overrides = {}) =>
      new FuzzProgressLog(join(folder, 'log.json'), { ...params, ...overrides }, 40);
    expect(log({ engine: 6 }).write({ totals: EMPTY_FUZZ_TOTALS, done: [1] })).toBeNull();
    expect(log({ engine: 6 }).read()).toMatchObject({ ok: true, value: { done: [1] } });
    expect(log().read().ok).toBe(false);
    const released = { engine: 9, asked: params, totals: EMPTY_FUZZ_TOTALS, done: [1] };
    writeFileSync(join(folder, 'log.json'), JSON.stringify(released));
    expect([log().read().ok, log({ engine: 9 }).read().ok]).toEqual([false, true]);
    rmSync(folder, { recursive: true });
  });
});
