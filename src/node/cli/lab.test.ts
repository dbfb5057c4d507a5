import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runExperimentBatch } from '../../analysis/lab/experiments.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import { jobFromArgv } from './create-job.ts';
import { createLabJob, executeLabCommand } from './lab.ts';
import { executeJoinCommand } from './shards/join.ts';
import { createResultsHeader, formatResultsLine } from './shards/results-file.ts';
import { SINGLE_SHARD, shardPieces } from './shards/shard.ts';

const runLab = (input: string, query: string) =>
  executeLabCommand({ name: 'lab', input, ask: query, share: null });

it.each(['which', 'constructor', 'toString'])(
  'rejects the unknown experiment "%s"',
  async (question) => {
    expect(await runLab('first-write', question)).toEqual({
      ok: false,
      problem: `The Lab has no experiment named "${question}". Choose one of rules, broken, quorum, recovery, throughput.`,
    });
  },
);

it('prints the warnings from loading a link', async () => {
  const consoleError = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const at = { timeUs: 0, n: 0 };
  const link = encodeLink({ run: DEFAULT_RUN, at, play: false, title: '', ui: {} });
  await runLab(`${link}&part=1`, 'which');
  expect(consoleError).toHaveBeenCalledWith(expect.stringMatching(/too large/));
  consoleError.mockRestore();
});

it('joins results from an older engine, and reports when some are missing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const question = jobFromArgv(['lab', 'first-write', '--ask', 'rules?of=4/6&runs=20&ms=10'], 4);
  if (!question.ok) throw new Error(question.problem);
  const { argv, size, requestFor } = question.value;
  const lines = [...shardPieces(size, SINGLE_SHARD)].map((piece) => ({
    ...piece,
    cpuMs: 1,
    batch: runExperimentBatch(requestFor(piece)),
  }));
  const joinFrom = (from: number) => {
    const path = join(folder, 'results.jsonl');
    const header = { ...createResultsHeader(argv, SINGLE_SHARD), engine: 4 };
    writeFileSync(path, [header, ...lines.slice(from)].map(formatResultsLine).join(''));
    return executeJoinCommand([path], jobFromArgv);
  };
  const check = { says: expect.stringContaining('older engine') };
  expect(await joinFrom(0)).toMatchObject({ value: { isComplete: true, report: { check } } });
  expect(await joinFrom(1)).toMatchObject({ value: { isComplete: false } });
});

it('rejects an invalid setting, but joins existing results that ignored it', async () => {
  const labArgv = ['lab', 'first-write', '--ask', 'quorum?node=45d'];
  const rejected = { ok: false, problem: expect.stringContaining('"node" must be one of 30d, ') };
  expect(await runLab('first-write', 'quorum?node=45d')).toEqual(rejected);
  expect(jobFromArgv(labArgv)).toEqual(rejected);
  expect(jobFromArgv(labArgv, 4).ok).toBe(true);
});

it.each([
  ['B6', 'of=4/6,mysql&fails=by-hand', ['one node of 48']],
  ['W', 'of=4/6,mysql&fails=by-hand', ['waits are our setting']],
  ['B6', 'of=4/6,mysql', []],
  ['B6', 'fails=by-hand', []],
])('with %s killed at 1 TB, %s remarks on %j', (target, settings, remarks) => {
  const interventions = [{ at: { timeUs: 1_000, n: 0 }, act: { op: 'crash', target } } as const];
  const run = { ...createTerabyteRun(), interventions };
  const input = encodeLink({ run, at: null, play: false, title: '', ui: {} });
  const print = vi
    .spyOn(console, 'error')
    .mockClear()
    .mockImplementation(() => {});
  createLabJob({ name: 'lab', input, ask: `rules?${settings}`, share: null });
  expect(print.mock.calls).toEqual(remarks.map((text) => [expect.stringContaining(text)]));
  print.mockRestore();
});
