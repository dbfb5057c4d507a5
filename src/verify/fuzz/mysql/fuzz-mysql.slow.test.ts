import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { toMysqlConfig } from '../../../scenario/compare/counterpart.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { fuzzMysql } from './fuzz-mysql.ts';

it.each([
  [11, ['no commit without binlog']],
  [12, ['no commit without binlog']],
  [13, ['promotion takes its restart']],
  [14, []],
] as const)('finds only the known faults of MySQL on engine %i: %j', (engine, rules) => {
  const config = toMysqlConfig({ ...HOME_PRESET.config, engine });
  const runs = range(1, 21).map((seed) => fuzzMysql(config, seed));
  const broken = runs.flatMap(({ violations }) => [...violations.keys()]);
  expect([...new Set(broken)]).toEqual(rules);
  expect(runs.flatMap(({ ledger }) => [...ledger.committedUs]).length).toBeGreaterThan(200);
});
