import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { toMysqlConfig } from '../../../scenario/comparison/counterpart.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { fuzzMysql } from './fuzz-mysql.ts';

it.each([11, 12] as const)('finds no fault in MySQL on engine %i', (engine) => {
  const config = toMysqlConfig({ ...HOME_PRESET.config, engine });
  const runs = range(1, 21).map((seed) => fuzzMysql(config, seed));
  expect(
    runs.flatMap(({ violations }, k) => [...violations].map((each) => [k + 1, ...each])),
  ).toEqual([]);
  expect(runs.flatMap(({ ledger }) => [...ledger.committedUs]).length).toBeGreaterThan(200);
});
