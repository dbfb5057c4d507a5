import { type ExecFileOptions, execFile } from 'node:child_process';
import { promisify } from 'node:util';

// Inside a git hook, these variables would point child git commands at this checkout's repository.
const inheritedEnv = Object.entries(process.env).filter(
  ([name]) => !/^GIT_(DIR|WORK|INDEX)/.test(name),
);
// Playwright forces colored output in child processes, so turn it off.
export const childEnv = { ...Object.fromEntries(inheritedEnv), FORCE_COLOR: '0' };

/** Runs a program and returns its standard output. Rejects if the program fails. */
export async function runProgram(
  program: string,
  args: readonly string[],
  options: ExecFileOptions = {},
): Promise<string> {
  const settings = { env: childEnv, shell: process.platform === 'win32', ...options };
  return String((await promisify(execFile)(program, args, settings)).stdout);
}
