/** A temporary folder and the processes that run in it. Both are removed when the tests end. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type Command = readonly [program: string, ...args: string[]];

export class Workspace {
  readonly folder = mkdtempSync(join(tmpdir(), 'redoscope-drivers-'));
  readonly #children: ChildProcessWithoutNullStreams[] = [];

  constructor() {
    process.once('exit', () => {
      this.stopAll();
      rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    });
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));
  }

  /** Starts a process. `ended` resolves to what it wrote to standard error. */
  start([program, ...args]: Command, env: NodeJS.ProcessEnv = {}) {
    const child = spawn(program, args, {
      cwd: this.folder,
      env: { ...process.env, TMPDIR: this.folder, ...env },
    });
    this.#children.push(child);
    let log = '';
    const append = (text: unknown): void => {
      log += text;
    };
    child.on('error', append);
    child.stdin.on('error', append);
    child.stderr.on('data', append);
    const ended = new Promise<string>((resolve) => child.on('close', () => resolve(log)));
    return { child, ended };
  }

  /** Runs a process to its end, and throws if it fails. */
  async run(command: Command, env?: NodeJS.ProcessEnv): Promise<void> {
    const { child, ended } = this.start(command, env);
    child.stdout.resume();
    const log = await ended;
    if (child.exitCode !== 0) throw new Error(`${command.join(' ')} failed:\n${log}`);
  }

  /** Installs Node's drivers here, so that they add nothing to the project's own installation. */
  async installClients(): Promise<void> {
    cpSync(new URL('clients', import.meta.url), this.folder, { recursive: true });
    const flags = ['--ignore-scripts', '--no-audit', '--prefer-offline'];
    await this.run(['npm', 'ci', '--prefix', '.', ...flags]);
  }

  stopAll(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }
}
