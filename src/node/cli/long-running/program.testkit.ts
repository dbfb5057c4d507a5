import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';

let cachedPath: string | undefined;

/**
 * Returns the path of the CLI, which is bundled once per test worker. Starting the CLI from source
 * would recompile every module, which takes several times as long as most of the commands under
 * test.
 */
export function bundledCliPath(): string {
  if (cachedPath) return cachedPath;
  const outDir = resolve(`node_modules/.cache/redoscope-test-${process.env['VITEST_POOL_ID']}`);
  const viteArgs = [
    'build',
    '--ssr',
    'src/node/cli/sim.ts',
    '--outDir',
    outDir,
    '--logLevel',
    'error',
  ];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', ...viteArgs]);
  cachedPath = resolve(outDir, 'sim.js');
  return cachedPath;
}
