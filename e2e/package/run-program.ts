import { type ExecFileOptions, execFile } from 'node:child_process';
import { promisify } from 'node:util';

// In a hook, git's variables would lead to the checkout's own repository.
const inheritedEnv = Object.entries(process.env).filter(
  ([name]) => !/^GIT_(DIR|WORK|INDEX)/.test(name),
);
// The test runner asks all that it starts for colours.
export const childEnv = { ...Object.fromEntries(inheritedEnv), FORCE_COLOR: '0' };

/** What a program prints; it has to succeed. */
export async function runProgram(
  program: string,
  args: readonly string[],
  options: ExecFileOptions = {},
): Promise<string> {
  const settings = { env: childEnv, shell: process.platform === 'win32', ...options };
  return String((await promisify(execFile)(program, args, settings)).stdout);
}
