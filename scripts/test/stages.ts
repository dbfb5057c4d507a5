/**
 * `node scripts/test/stages.ts fast|slow [STAGE…]` runs the stages of `npm test` or `npm run test:slow`,
 * or only the named ones. A stage that fails does not stop the others.
 */
import concurrently from 'concurrently';

const BUILD = 'vite build --logLevel warn';
const FUZZ = 'node scripts/test/fuzz.ts aurora --seeds';

/** Each stage keeps all cores busy, so they run in turn. Only `fuzz` runs beside them, at a low priority. */
const SETS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fast: {
    checks: `concurrently -p none --timings --group npm:lint "${BUILD} && size-limit && node scripts/test/check-css.ts" "node scripts/setup/browser.mjs --optional"`,
    unit: 'vitest run --project "!slow*"',
    e2e: 'node scripts/setup/browser.mjs --optional playwright test --project=Chromium --grep-invert=slow.spec',
    fuzz: `${FUZZ} 1..60`,
  },
  slow: {
    build: BUILD,
    browsers: 'node scripts/setup/browser.mjs && node scripts/setup/other-browsers.mjs',
    unit: 'vitest run --project "slow*"',
    e2e: 'playwright test slow.spec',
    fuzz: `${FUZZ} 61..2400`,
  },
};

const [set = '', ...names] = process.argv.slice(2);
const stages = Object.entries(SETS[set] ?? {}).map(([name, command]) => ({ name, command }));
const unknown = names.find((name) => !stages.some((stage) => stage.name === name));
if (stages.length === 0 || unknown) {
  const known = stages.map(({ name }) => name).join(', ');
  console.error(known ? `“${unknown}” is not one of the stages: ${known}.` : 'Say fast or slow.');
  process.exit(2);
}

const chosen = stages.filter(({ name }) => names.length === 0 || names.includes(name));
const lanes = [...Map.groupBy(chosen, ({ name }) => name === 'fuzz').values()];
const results = await Promise.allSettled(
  lanes.map(
    (lane) => concurrently(lane, { maxProcesses: 1, prefix: 'none', timings: true }).result,
  ),
);
if (results.some(({ status }) => status === 'rejected')) process.exitCode = 1;
