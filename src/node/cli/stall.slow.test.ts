import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { FIND_VIOLATIONS_EXPERIMENT } from '../../analysis/lab/broken-rule/find-violations.ts';
import type { WorkerThread } from '../../analysis/lab/experiment.ts';
import { runExperiment } from '../../analysis/lab/experiment-runner.ts';
import { runExperimentBatch } from '../../analysis/lab/experiments.ts';
import { QUORUM_RULES_EXPERIMENT } from '../../analysis/lab/rules/rules-experiment.ts';
import { parseRulesParams } from '../../analysis/lab/rules/rules-settings.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import { runFuzzBatch, scheduleForSeed } from '../../verify/fuzz/batch.ts';
import { fuzzTargetForMutation } from '../../verify/fuzz/mutation-targets.ts';
import { bundledCliPath } from './long-running/program.testkit.ts';

const RULE = '2017-eviction-as-printed';
const TASK = { ...fuzzTargetForMutation(RULE), mutations: [RULE] } as const;
const MESSAGE =
  'The run with seed 207 stopped making progress at 45.052 ms: a statement is in an endless loop on W.';
const AT = { timeUs: 45_052, n: 1 };

const failuresOf = (seed: number, engine: 6 | 7) =>
  runFuzzBatch({ ...TASK, engine, from: seed, to: seed }).failed.map(({ violation }) => violation);

function stallingRun(): Run {
  const { config, seed, interventions, endUs } = scheduleForSeed({ ...TASK, engine: 6 }, 207);
  return { scenario: { ...DEFAULT_RUN.scenario, config, lengthUs: endUs }, seed, interventions };
}

const stallingLink = (): string =>
  encodeLink({ run: stallingRun(), at: null, play: false, title: '', ui: {} });

function sim(...cliArgs: readonly string[]) {
  const args = [bundledCliPath(), ...cliArgs];
  return spawnSync(process.execPath, args, { encoding: 'utf8' });
}

function expectLinkIn(text: string): void {
  const link = text.split('\n').find((line) => line.startsWith('#'));
  expect(decodeLink(link ?? '')).toMatchObject({ value: { link: { run: { seed: 207 }, at: AT } } });
}

describe('a rollback along a circular undo chain', () => {
  it.each([76, 207])('stalls in engine 6 and terminates in engine 7: seed %i', (seed) => {
    expect(failuresOf(seed, 6).map(({ invariant }) => invariant)).toEqual(['stall']);
    expect(failuresOf(seed, 7).map(({ invariant }) => invariant)).not.toContain('stall');
  });
});

describe('a stalled run is reported with its seed and link', () => {
  it('by fuzz, which continues with the next seed', () => {
    const line = `fuzz --mutation ${RULE} --seeds 207..208 --engine 6 --workers 1`;
    const { status, stdout, stderr } = sim(...line.split(' '));
    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      runs: 2,
      first: { seed: 207, invariant: 'stall', says: MESSAGE },
    });
    expectLinkIn(stderr);
  }, 120_000);

  it.each([
    ['run', '--engine-only'],
    ['compare'],
    ['sequence', '--from', '45ms', '--to', '46ms'],
    ['export', '--as', 'shiviz'],
  ])(
    'by %s',
    (command, ...options) => {
      const { status, stderr } = sim(command, stallingLink(), ...options, '--include-link');
      expect(status).toBe(1);
      expect(stderr).toContain(MESSAGE);
      expectLinkIn(stderr);
    },
    120_000,
  );

  it.each(['run', 'compare'])(
    'by %s, without a link that holds the user’s cluster',
    (command) => {
      const { stderr } = sim(command, stallingLink());
      expect(stderr).toContain(MESSAGE);
      expect(stderr).toContain('--include-link');
      expect(stderr).not.toContain('#v1.');
    },
    120_000,
  );

  it('by the search for violations, which skips the seed', () => {
    const setup = { rule: RULE, engine: 6 } as const;
    const batch = FIND_VIOLATIONS_EXPERIMENT.runBatch(setup, 207, 208);
    const search = FIND_VIOLATIONS_EXPERIMENT.merge(
      FIND_VIOLATIONS_EXPERIMENT.initialResult(setup),
      batch,
    );
    expect(search).toMatchObject({ seeds: 208, stall: { message: MESSAGE } });
    expect(search.failed).not.toContain(207);
    expectLinkIn(search.stall?.link ?? '');
  });

  it('by an experiment', async () => {
    const spawn = () => {
      const worker: WorkerThread = {
        onmessage: null,
        onerror: null,
        postMessage: (request) =>
          queueMicrotask(() =>
            worker.onmessage?.({ data: runExperimentBatch({ ...request, from: 207, to: 207 }) }),
          ),
        terminate: () => undefined,
      };
      return worker;
    };
    const threads = { spawn, maxThreads: 1, now: () => 0 };
    const params = parseRulesParams(
      new Map([
        ['of', '4/6'],
        ['fails', 'by-hand'],
      ]),
    );
    const state = await runExperiment(
      QUORUM_RULES_EXPERIMENT,
      { run: stallingRun(), asked: params },
      threads,
    );
    expect(state).toMatchObject({ isRunning: false, error: MESSAGE });
    expectLinkIn(state.stall?.link ?? '');
  });
});
