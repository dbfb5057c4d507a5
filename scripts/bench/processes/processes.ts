/** Benchmarks of the working tree's own modules, each in a process of its own. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { build } from 'vite';
import type { Benchmark } from '../benchmark.ts';
import { LINKED_RUNS } from '../waits/link-runs.ts';

const OUT_DIR = 'node_modules/.cache/redoscope-processes';

/** Bundles a script first, because running TypeScript directly slows down every function. */
export async function outputOf(script: string, ...args: string[]): Promise<string> {
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: script,
      outDir: OUT_DIR,
      rolldownOptions: { output: { entryFileNames: 'process.mjs', codeSplitting: false } },
    },
  });
  return execFileSync(process.execPath, [join(OUT_DIR, 'process.mjs'), ...args], {
    encoding: 'utf8',
  });
}

/** Compares the compiled state machines with XState's interpreter. */
export const DRIVERS_BENCHMARK: Benchmark = {
  id: 'drivers',
  soloRounds: 7,
  async measure() {
    const value = Number(await outputOf('scripts/bench/processes/drivers-process.ts'));
    return [{ label: 'Speedup from compiling the state machines', unit: '×', value }];
  },
};

export const ACCOUNT_BENCHMARK: Benchmark = {
  id: 'account',
  soloRounds: 3,
  measure: async () => JSON.parse(await outputOf('scripts/bench/processes/account-process.ts')),
};

/** Compares the pass that opens a link with the engine's time for the same events. */
export const PASS_BENCHMARKS: readonly Benchmark[] = Object.entries(LINKED_RUNS).map(
  ([name, { title }]) => {
    const measureIn = (mode: string) => async () => {
      const value = Number(await outputOf('scripts/bench/processes/pass-process.ts', name, mode));
      return [{ label: `${title}: one pass, against the engine alone`, unit: 'ms', value }];
    };
    return {
      id: `pass/${name}`,
      measure: measureIn('player'),
      measureBaseline: measureIn('engine'),
    };
  },
);
