import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseCommandLine } from '../arguments.ts';
import { executeCompareCommand } from '../compare.ts';
import { executeExportCommand } from '../export.ts';
import { executeRunCommand } from '../run.ts';
import { executeSequenceCommand } from '../sequence.ts';
import { bundledCliPath } from './program.testkit.ts';

const PROGRESS = /^(\d+)% done, [\d,]+ events$/m;

describe('a command that simulates a run', () => {
  /**
   * Runs a command with a fake clock that advances by `msPerClockRead` on every read, and returns
   * the lines printed to standard error.
   */
  function captureStderr(line: string, msPerClockRead: number): readonly string[] {
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => {
      nowMs += msPerClockRead;
      return nowMs;
    });
    const consoleError = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => void vi.restoreAllMocks());
    const command = parseCommandLine(line.split(' '));
    if (!command.ok) throw new Error(command.problem);
    if (command.value.name === 'run') executeRunCommand(command.value);
    if (command.value.name === 'compare') executeCompareCommand(command.value);
    if (command.value.name === 'export') executeExportCommand(command.value);
    if (command.value.name === 'sequence') executeSequenceCommand(command.value);
    return consoleError.mock.calls.map(([words]) => words);
  }

  it.each([
    'run busy --until 100ms --engine-only',
    'export busy --as shiviz --from 99ms --to 100ms',
    'sequence busy --from 99ms --to 100ms',
  ])('reports progress when it is slow: %s', (line) => {
    const percentages = captureStderr(line, 10_000).map((words) =>
      Number(PROGRESS.exec(words)?.[1]),
    );
    expect(percentages.length).toBeGreaterThan(1);
    expect(
      percentages.filter((percent, i) => percent > (percentages[i - 1] ?? 0) && percent <= 100),
    ).toEqual(percentages);
  });

  it('reports progress for a comparison', () => {
    expect(captureStderr('compare busy --until 100ms', 10_000)).toContainEqual(
      expect.stringMatching(PROGRESS),
    );
  });

  it('reports progress more often on a terminal than in a log', () => {
    const countLines = () => captureStderr('run busy --until 50ms --engine-only', 1_000).length;
    const { isTTY } = process.stderr;
    onTestFinished(() => void Object.assign(process.stderr, { isTTY }));
    process.stderr.isTTY = false;
    const inLog = countLines();
    vi.restoreAllMocks();
    process.stderr.isTTY = true;
    expect(countLines()).toBeGreaterThan(2 * inLog);
  });

  it('reports no progress when it finishes quickly', () => {
    expect(captureStderr('run busy --until 100ms --engine-only', 1)).toEqual([]);
  });
});

// Windows does not support sending signals.
describe.skipIf(process.platform === 'win32')('Ctrl+C', () => {
  const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  /**
   * Starts the CLI and sends SIGINT once standard error matches `progress`. Resolves when the CLI
   * and all its workers have closed their output.
   */
  async function runAndInterrupt(line: string, progress: RegExp, ...extraArgs: readonly string[]) {
    const words = [bundledCliPath(), ...line.split(' '), ...extraArgs];
    // A terminal sends SIGINT to the whole process group, so the CLI is started in a group of its
    // own.
    const child = spawn(process.execPath, words, { detached: true });
    const { pid } = child;
    if (pid === undefined) throw new Error('The CLI failed to start.');
    onTestFinished(() => void child.kill('SIGKILL'));
    let [stdout, stderr] = ['', ''];
    child.stdout.on('data', (text) => {
      stdout += text;
    });
    child.stderr.on('data', (text) => {
      if (!progress.test(stderr) && progress.test(stderr + text)) process.kill(-pid, 'SIGINT');
      stderr += text;
    });
    const [status, signal] = await once(child, 'close');
    return { status, signal, stdout, stderr };
  }

  /** Runs a script at the start of the CLI and of each worker. Only workers have `process.send`. */
  function preload(script: string): void {
    vi.stubEnv('NODE_OPTIONS', `--import=data:text/javascript,${encodeURIComponent(script)}`);
    onTestFinished(() => void vi.unstubAllEnvs());
  }

  /** Fuzzes with one worker until a preloaded script ends the run. */
  const fuzzWithOneWorker = () =>
    spawnSync(process.execPath, [bundledCliPath(), ...'fuzz --endless --workers 1'.split(' ')], {
      encoding: 'utf8',
    });

  it('stops a run without a report, and leaves a readable trace', async () => {
    const path = join(folder, 'trace.jsonl');
    const outcome = await runAndInterrupt('run busy --until 3000s --trace', PROGRESS, path);
    expect(outcome).toMatchObject({ signal: 'SIGINT', stdout: '' });
    const events = readFileSync(path, 'utf8').split('\n').slice(1, -1);
    expect(JSON.parse(events.at(-1) ?? '')).toMatchObject({ i: events.length });
  }, 120_000);

  it('stops a Lab experiment and its workers', async () => {
    const outcome = await runAndInterrupt(
      'lab busy --ask rules?runs=10000 --workers 1',
      /^[1-9]\d* of /m,
    );
    expect(outcome).toMatchObject({ signal: 'SIGINT', stdout: '' });
    expect(outcome.stderr).toMatch(/^(\d+ of \d+ done\n)+$/);
  }, 120_000);

  it('stops fuzzing even if a worker is unresponsive', async () => {
    // The worker loops forever on its first request.
    preload(`process.send && process.on('message', () => { console.error('stuck'); for (;;); })`);
    const outcome = await runAndInterrupt('fuzz --endless --workers 1', /^stuck$/m);
    expect(outcome.status).toBe(0);
    expect(JSON.parse(outcome.stdout).runs).toBe(0);
  }, 120_000);

  it('reports no crash if the signal ends a worker before it reaches the CLI', () => {
    preload(`
      const interrupt = () => process.kill(process.pid, 'SIGINT');
      process.on(process.send ? 'message' : 'SIGCHLD', interrupt);`);
    const outcome = fuzzWithOneWorker();
    expect(outcome.stderr).not.toContain('crashed');
    expect(outcome.status).toBe(0);
    expect(JSON.parse(outcome.stdout).runs).toBe(0);
  }, 120_000);

  it('reports a crash if a signal ends only a worker', () => {
    preload(`process.send && process.on('message', () => process.kill(process.pid, 'SIGINT'))`);
    const outcome = fuzzWithOneWorker();
    expect(outcome.stderr).toContain('A worker process crashed while running seeds 1 to 40.');
    expect(outcome.status).toBe(2);
  }, 120_000);

  it('stops fuzzing and reports the completed seeds', async () => {
    const outcome = await runAndInterrupt(
      'fuzz --endless --faults network --workers 1',
      /^\d+ runs, /m,
    );
    expect(outcome.status).toBe(0);
    expect(outcome.stderr).toContain('Reporting the finished seeds');
    expect(JSON.parse(outcome.stdout).runs).toBeGreaterThanOrEqual(40);
  }, 120_000);
});
