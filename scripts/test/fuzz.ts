/**
 * `node scripts/test/fuzz.ts aurora|mysql|ui ARGS…` bundles a fuzzer into one file, which runs faster
 * than the separate modules, and runs it in the time that other work leaves idle.
 */
import { spawnSync } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { build } from 'vite';

const FUZZERS: Readonly<Record<string, readonly [entry: string, ...args: string[]]>> = {
  aurora: ['src/node/cli/sim.ts', 'fuzz'],
  mysql: ['scripts/test/fuzz-mysql.ts'],
  ui: ['scripts/test/fuzz-ui.ts'],
};

const [name = '', ...args] = process.argv.slice(2);
const [entry, ...firstArgs] = FUZZERS[name] ?? [];
if (!entry) {
  console.error(`Name a fuzzer: ${Object.keys(FUZZERS).join(', ')}.`);
  process.exit(2);
}

// A higher number is a lower priority, and only root may raise a priority.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
const outDir = `node_modules/.cache/redoscope-fuzz/${name}`;
await build({
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  build: {
    ssr: entry,
    outDir,
    rolldownOptions: {
      // V8 treats a top-level `const` as a constant, but must reload a `var` on every use.
      output: { codeSplitting: false, entryFileNames: 'fuzz.mjs', topLevelVar: false },
    },
  },
});
// The fuzzer answers Ctrl+C with its report.
process.on('SIGINT', () => {});
const command = [`${outDir}/fuzz.mjs`, ...firstArgs, ...args];
process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit' }).status ?? 1;
