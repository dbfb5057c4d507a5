import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { jobFromArgv } from '../create-job.ts';
import { bundledCliPath } from '../long-running/program.testkit.ts';
import { executeJoinCommand, quoteForShell } from './join.ts';
import { createResultsHeader, formatResultsLine } from './results-file.ts';
import { runShard } from './run-shard.ts';
import { parseShard, SINGLE_SHARD, shardPieces } from './shard.ts';
import type { ShardedJob } from './sharded-job.ts';
import { runBatchInProcess } from './workers.ts';

function jobFromLine(line: string): ShardedJob {
  const job = jobFromArgv(line.split(' '));
  if (!job.ok) throw new Error(job.problem);
  return job.value;
}

/** Writes the results file of shard `number` of `total`, and returns its path. */
function writeShardFile(name: string, job: ShardedJob, number: number, total: number): string {
  const path = join(folder, name);
  const shard = { number, total };
  const lines = [...shardPieces(job.size, shard)].map((piece) => {
    const { data: batch, cpuMs } = runBatchInProcess(job.requestFor(piece));
    return formatResultsLine({ ...piece, batch, cpuMs });
  });
  writeFileSync(path, [formatResultsLine(createResultsHeader(job.argv, shard)), ...lines].join(''));
  return path;
}

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

describe('sharding', () => {
  it.each([
    [1, 1],
    [10, 3],
    [1_000, 7],
    [2_400, 100],
    [30_003, 64],
    [5, 8],
  ])('assigns each of %i parts to exactly one of %i shards', (size, total) => {
    const parts = range(1, total).flatMap((number) =>
      [...shardPieces(size, { number, total })].flatMap(({ from, to }) => range(from, to)),
    );
    expect(parts).toEqual(range(1, size));
  });

  it('keeps shard sizes within one piece of each other', () => {
    const sizes = range(1, 7).map((number) => [...shardPieces(1_000, { number, total: 7 })].length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBe(1);
  });

  it.each(['0/3', '4/3', '3', '1/0', '-1/3', '1/1000000', 'a/b'])(
    'rejects the shard "%s"',
    (text) => {
      expect(parseShard(text)).toMatchObject({ ok: false, problem: expect.stringContaining(text) });
    },
  );
});

describe('results files', () => {
  const FUZZ = 'fuzz --seeds 3..7 --faults network --mutation three-writes';
  const RULES = 'lab first-write --ask rules?runs=22&ms=20&load=400&node=20';

  it.each([FUZZ, RULES])(
    'join in any order into the same report as a single machine: %s',
    async (line) => {
      const job = jobFromLine(line);
      const singleBatch = runBatchInProcess(job.requestFor({ from: 1, to: job.size }));
      const expected = JSON.stringify(job.buildReport([singleBatch.data]));
      const [a, b, c] = [1, 2, 3].map((number) =>
        writeShardFile(`${number}.jsonl`, job, number, 3),
      );
      const overlapping = writeShardFile('half.jsonl', job, 2, 2);
      for (const files of [
        [a, b, c],
        [c, overlapping, a, b, a],
        [overlapping, a, b],
      ]) {
        const joined = await executeJoinCommand(files as string[], jobFromArgv);
        if (!joined.ok) throw new Error(joined.problem);
        expect(joined.value.isComplete).toBe(true);
        expect(JSON.stringify(joined.value.report)).toBe(expected);
      }
    },
  );

  it('list the commands that produce their missing results', async () => {
    const job = jobFromLine('lab first-write --ask quorum?groups=1');
    const path = join(folder, "it's one.jsonl");
    writeFileSync(path, formatResultsLine(createResultsHeader(job.argv, { number: 2, total: 2 })));
    const joined = await executeJoinCommand([path], jobFromArgv);
    if (!joined.ok) throw new Error(joined.problem);
    expect(joined.value.isComplete).toBe(false);
    const command = "npx redoscope lab first-write --ask 'quorum?groups=1' --shard";
    expect(joined.value.remarks.slice(-2)).toEqual([
      `  ${command} 1/2 --results ${join(folder, '1.jsonl')}`,
      `  ${command} 2/2 --results '${path.replace("'", "'\\''")}'`,
    ]);
  });

  it('can be concatenated, encoded as UTF-16 by PowerShell, and matched by a wildcard', async () => {
    const job = jobFromLine('fuzz --seeds 1..3 --faults network');
    const [one, two] = [1, 2].map((number) =>
      readFileSync(writeShardFile(`part${number}`, job, number, 3), 'utf8'),
    );
    const all = join(folder, 'all (1).jsonl');
    writeFileSync(all, `\uFEFF${one}${two}`, 'utf16le');
    const joined = await executeJoinCommand([join(folder, 'a* (1).jsonl')], jobFromArgv);
    if (!joined.ok) throw new Error(joined.problem);
    expect(joined.value.report).toMatchObject({ runs: 2 });
    expect(joined.value.remarks.at(-1)).toBe(
      `  npx redoscope fuzz --seeds 1..3 --faults network --shard 3/3 --results ${join(folder, '3.jsonl')}`,
    );
    const resumed = await runShard(job, { shard: SINGLE_SHARD, results: all }, 1);
    expect(resumed).toMatchObject({
      problem: expect.stringMatching(/UTF-16, so results cannot be appended/),
    });
    // A concatenated file holds several shards, so `join` must not suggest resuming a shard in it.
    rmSync(join(folder, 'part2'));
    writeFileSync(join(folder, 'both'), `${one}${two?.split('\n')[0]}\n`);
    const incomplete = await executeJoinCommand([join(folder, 'both')], jobFromArgv);
    expect(incomplete).toMatchObject({
      value: {
        remarks: expect.arrayContaining([expect.stringMatching(/2\/3 --results \S+\/2\.jsonl$/)]),
      },
    });
  });

  it('can be reformatted by jq -S, which sorts keys and pretty-prints', async () => {
    const path = writeShardFile('plain', jobFromLine('fuzz --seeds 1..2 --faults network'), 1, 1);
    const sorted = (_: string, value: unknown) =>
      value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort()) : value;
    const lines = readFileSync(path, 'utf8').trim().split('\n');
    const prettyPrinted = lines.map((line) => JSON.stringify(JSON.parse(line), sorted, 2));
    writeFileSync(join(folder, 'sorted'), prettyPrinted.join('\r\n'));
    const joined = await executeJoinCommand([join(folder, 'sorted')], jobFromArgv);
    expect(joined).toMatchObject({ value: { isComplete: true } });
    expect(joined).toEqual(await executeJoinCommand([path], jobFromArgv));
  });

  it('have their paths quoted for the shell of the platform', () => {
    expect(quoteForShell('results\\2.jsonl', 'win32')).toBe('results\\2.jsonl');
    expect(quoteForShell('my results\\2.jsonl', 'win32')).toBe('"my results\\2.jsonl"');
    expect(quoteForShell('my results/2.jsonl', 'linux')).toBe("'my results/2.jsonl'");
  });

  it('are rejected by name if they come from another command or hold no results', async () => {
    const header = (line: string) =>
      formatResultsLine(createResultsHeader(jobFromLine(line).argv, SINGLE_SHARD));
    const [a, b, c] = ['a', 'b', 'c'].map((name) => join(folder, name)) as [string, string, string];
    writeFileSync(a, header('fuzz --seeds 1..9'));
    writeFileSync(b, header('fuzz --seeds 1..8'));
    writeFileSync(c, '{"runs": 9}');
    const problem = async (...files: string[]) => {
      const joined = await executeJoinCommand(files, jobFromArgv);
      return joined.ok ? '' : joined.problem;
    };
    expect(await problem(a, b)).toBe(
      `${a} and ${b} come from different commands:\n  fuzz --seeds 1..9 --faults all\n  fuzz --seeds 1..8 --faults all`,
    );
    expect(await problem(a, c)).toBe(`${c} is not a file written by --results.`);
    expect(await problem(join(folder, 'none'))).toMatch(/none cannot be read: ENOENT/);
    const share = { shard: SINGLE_SHARD, results: a };
    expect(await runShard(jobFromLine('fuzz --seeds 1..8'), share, 1)).toMatchObject({
      problem: `${a} has the results of a different command: choose another file.`,
    });
    expect(await runShard(jobFromLine('fuzz'), { ...share, results: c }, 1)).toMatchObject({
      problem: `${c} is not a results file: choose another file.`,
    });
    expect(readFileSync(c, 'utf8')).toBe('{"runs": 9}');
    expect(jobFromArgv(['lab', 'first-write', '--ask', 'broken'])).toMatchObject({
      problem: expect.stringMatching(/cannot be used with --results or --shard/),
    });
  });
});

it('joins results from an older engine using that engine, even if some are missing', async () => {
  const job = jobFromArgv(['fuzz', '--seeds', '859989..859990'], 4);
  if (!job.ok) throw new Error(job.problem);
  const path = writeShardFile('older.jsonl', job.value, 1, 2);
  writeFileSync(path, readFileSync(path, 'utf8').replace(/"engine":\d+/, '"engine":4'));
  expect(await executeJoinCommand([path], jobFromArgv)).toMatchObject({
    value: {
      report: { runs: 1, first: { says: '0/f sent page 1 at LSN 1042 with the wrong content.' } },
      remarks: expect.arrayContaining([
        expect.stringContaining('a Redoscope release that has engine 4'),
      ]),
    },
  });
});

describe('the CLI process', () => {
  const sim = (line: string) =>
    spawnSync(process.execPath, [bundledCliPath(), ...line.split(' ')], { encoding: 'utf8' });

  it('resumes a truncated results file', () => {
    const path = join(folder, 'cut.jsonl');
    const share = `fuzz --seeds 1..3 --faults network --workers 1 --results ${path}`;
    const job = jobFromLine(share);
    writeShardFile('cut.jsonl', job, 1, 1);
    truncateSync(path, readFileSync(path).length - 1_000);
    expect(sim(share)).toMatchObject({
      status: 0,
      stdout: '',
      stderr: '2 of 3 done\n3 of 3 done\n',
    });
    const singleBatch = runBatchInProcess(job.requestFor({ from: 1, to: 3 }));
    const report = `${JSON.stringify(job.buildReport([singleBatch.data]), null, 2)}\n`;
    expect(sim(`join ${path}`)).toMatchObject({ status: 0, stdout: report });
  }, 120_000);
});

describe('a recipe in the docs for running shards on a compute cluster', () => {
  /**
   * Reads a recipe and scales it down to four seeds and two shards, with results in the working
   * directory.
   */
  const recipe = (name: string) =>
    readFileSync(join('docs/recipes', name), 'utf8')
      .replace('1..1000000', '1..4')
      .replace('/100"', '/2"')
      .replace('"/results/', '"results/');

  /** Extracts the shell script from the YAML block under `- |`. */
  const extractScript = (yaml: string) => /- \|\n((?: {14}.*\n)+)/.exec(yaml)?.[1] ?? '';

  it.each([
    ['slurm', recipe('slurm.sh'), { SLURM_ARRAY_TASK_ID: '2', SLURM_CPUS_PER_TASK: '1' }],
    ['kubernetes', extractScript(recipe('kubernetes.yaml')), { JOB_COMPLETION_INDEX: '1' }],
  ])(
    'runs its assigned shard: %s',
    async (name, script, environment) => {
      const cwd = mkdtempSync(join(folder, name));
      mkdirSync(join(cwd, 'results'));
      const program = [process.execPath, bundledCliPath()].join(' ');
      writeFileSync(join(cwd, 'redoscope'), `#!/bin/sh\nexec ${program} "$@"\n`, { mode: 0o755 });
      writeFileSync(join(cwd, 'npx'), '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
      const env = { ...process.env, ...environment, PATH: `${cwd}:${process.env['PATH']}` };
      const { status, stderr } = spawnSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' });
      expect([status, stderr]).toEqual([0, '0 of 2 done\n1 of 2 done\n2 of 2 done\n']);
      const joined = await executeJoinCommand([join(cwd, 'results/2.jsonl')], jobFromArgv);
      expect(joined).toMatchObject({ value: { report: { runs: 2 }, isComplete: false } });
    },
    120_000,
  );

  it('shows a results header that matches the real format', () => {
    const header = createResultsHeader(jobFromLine('fuzz --seeds 1..1000000').argv, {
      number: 3,
      total: 100,
    });
    expect(readFileSync('docs/cli.md', 'utf8')).toContain(formatResultsLine(header));
  });
});
