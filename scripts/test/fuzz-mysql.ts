/** Runs MySQL's fuzzer: `node scripts/test/fuzz.ts mysql --seed 1 --count 1000 --engine 12`. */
import { parseArgs } from 'node:util';
import { toMysqlConfig } from '../../src/scenario/compare/counterpart.ts';
import { HOME_PRESET } from '../../src/scenario/home-run.ts';
import {
  ENGINE_VERSION,
  supportedEngineVersion,
} from '../../src/sim/aurora/settings/engine-version.ts';
import { fuzzMysql } from '../../src/verify/fuzz/mysql/fuzz-mysql.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '1000' },
    engine: { type: 'string', default: `${ENGINE_VERSION}` },
  },
});
const [firstSeed, count] = [Number(values.seed), Number(values.count)];
const engine = supportedEngineVersion(Number(values.engine));
if (!Number.isInteger(firstSeed) || !Number.isInteger(count) || count < 1) {
  console.error('--seed must be an integer, and --count a positive integer.');
  process.exit(2);
}
if (engine !== Number(values.engine)) {
  console.error(`--engine must be a version from 2 to ${ENGINE_VERSION}.`);
  process.exit(2);
}

const config = toMysqlConfig({ ...HOME_PRESET.config, engine });
let [failures, events, commits] = [0, 0, 0];
for (let seed = firstSeed; seed < firstSeed + count; seed++) {
  const { violations, acts, world, ledger } = fuzzMysql(config, seed);
  if (count === 1) for (const { at, act } of acts) console.log(at.timeUs, JSON.stringify(act));
  for (const [rule, detail] of violations) console.error(`Seed ${seed}: ${rule}: ${detail}`);
  if (violations.size > 0) failures++;
  events += world.count;
  commits += ledger.committedUs.size;
}
console.log(
  `Engine ${engine}: ${failures} of ${count} seeds failed (${events} events, ${commits} checked commits).`,
);
process.exitCode = failures > 0 ? 1 : 0;
