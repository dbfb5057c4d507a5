/** Builds the site and the npm package's library, from the working tree or from a git revision. */
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'vite';

const CACHE_DIR = 'node_modules/.cache/redoscope-bench';

/** Returns the full hash of a revision, or null if this repository does not contain it. */
export function resolveCommit(revision: string): string | null {
  try {
    const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`];
    return execFileSync('git', args, { encoding: 'utf8' }).trim();
  } catch {
    return null;
  }
}

/** Builds the working tree into the `dist` and `lib` folders of `outDir`. */
export async function buildWorkingTree(outDir: string): Promise<void> {
  const into = (folder: string) => ({ outDir: join(outDir, folder), emptyOutDir: true });
  await build({ logLevel: 'error', build: into('dist') });
  await build({
    configFile: 'src/node/package/package.config.ts',
    logLevel: 'error',
    build: into('lib'),
  });
}

/**
 * Builds a commit with its own dependencies and build scripts, and returns the folder that contains
 * its `dist` and `lib`. The result is cached.
 */
export function buildCommit(commit: string, tempDir: string): string {
  const outDir = resolve(CACHE_DIR, commit);
  if (existsSync(outDir)) return outDir;
  const cwd = join(tempDir, commit);
  mkdirSync(cwd);
  execFileSync('git', ['archive', '--output', join(cwd, 'source.tar'), commit]);
  execFileSync('tar', ['-xf', 'source.tar'], { cwd });
  // Send the commands' output to standard error, so that standard output holds only the table.
  const run = (command: string) => execSync(command, { cwd, stdio: ['ignore', 2, 2] });
  const lockFileIn = (dir: string) => readFileSync(join(dir, 'package-lock.json'), 'utf8');
  if (lockFileIn(cwd) === lockFileIn('.'))
    symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'), 'junction');
  else run('npm ci --ignore-scripts --no-audit --no-fund');
  run('npm run --silent prepack');
  // Rename the folder last, so that an interrupted copy is not mistaken for a cached build.
  const partialDir = `${outDir}-${process.pid}`;
  for (const folder of ['dist', 'lib'])
    cpSync(join(cwd, folder), join(partialDir, folder), { recursive: true });
  renameSync(partialDir, outDir);
  return outDir;
}
