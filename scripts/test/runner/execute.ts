import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { constants, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describeFailures } from './failures.ts';
import type { Stage, StageResult } from './stage.ts';

/** Test runners show their progress. Other stages overlap, so their output is captured. */
function spawnStage({ command, tunedCommand = command, withReport }: Stage, reportPath: string) {
  if (!withReport) return spawn(tunedCommand, { shell: true, stdio: ['ignore', 'pipe', 'pipe'] });
  const { args, env } = withReport(reportPath);
  return spawn(process.execPath, args, { stdio: 'inherit', env: { ...process.env, ...env } });
}

function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // The process has already ended, or its priority is already lower.
  }
}

/** Runs a stage's process. Captured output is logged in one piece, and only after a failure. */
export async function executeStage(
  stage: Stage,
  log: (text: string) => void,
): Promise<StageResult> {
  const folder = mkdtempSync(join(tmpdir(), 'redoscope-stage-'));
  const reportPath = join(folder, 'report.json');
  const startMs = performance.now();
  const child = spawnStage(stage, reportPath);
  if (stage.hasLowPriority && child.pid) lowerPriority(child.pid);
  const [stdout, stderr, [code, signal]] = await Promise.all([
    child.stdout ? text(child.stdout) : '',
    child.stderr ? text(child.stderr) : '',
    once(child, 'close'),
  ]);
  const seconds = (performance.now() - startMs) / 1_000;
  const report = existsSync(reportPath) ? readFileSync(reportPath, 'utf8') : '';
  rmSync(folder, { recursive: true });

  const { name, command, isOptional, readTimes } = stage;
  const timed = { name, seconds, fileTimes: report && readTimes ? readTimes(report) : [] };
  if (code === 0) return { ...timed, status: 'passed', details: [], rerun: command };
  log(stdout + stderr);
  const { names, rerun = command } = describeFailures(stage, { stdout, stderr, report });
  const details =
    names.length > 0 ? names : [`Ended with ${signal ?? `status ${code}`}. See its output above.`];
  return { ...timed, status: isOptional ? 'unavailable' : 'failed', details, rerun };
}
