import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { build } from 'vite';
import type { Benchmark } from './benchmark.ts';

const OUT_DIR = 'node_modules/.cache/redoscope-drivers';

/** Compares the compiled state machines with XState's interpreter. */
export const DRIVERS_BENCHMARK: Benchmark = {
  id: 'drivers',
  soloRounds: 7,
  async measure() {
    // Bundle the engine first, because running TypeScript directly slows down every function.
    await build({
      configFile: false,
      logLevel: 'error',
      publicDir: false,
      ssr: { noExternal: true },
      build: {
        ssr: 'scripts/bench/drivers-process.ts',
        outDir: OUT_DIR,
        rolldownOptions: { output: { entryFileNames: 'drivers.mjs', codeSplitting: false } },
      },
    });
    const value = Number(execFileSync(process.execPath, [join(OUT_DIR, 'drivers.mjs')]));
    return [{ label: 'Speedup from compiling the state machines', unit: '×', value }];
  },
};
