import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  agrees,
  formatOutcome,
  isRefusal,
  RECORDED_FILE,
  startSimulator,
} from './compare.testkit.ts';

/** Generated statements with their outcomes on MySQL 8.0.33. `npm run test:sql -- --write` records them. */
const STEPS = readFileSync(RECORDED_FILE, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

it('gives the recorded result of MySQL, or refuses the same statements by name', async () => {
  let simulate = startSimulator();
  const differing = [];
  for (const [sql, recorded] of STEPS) {
    if (sql.startsWith('CREATE DATABASE')) simulate = startSimulator();
    const simulated = await simulate(sql);
    if (recorded ? !agrees(sql, simulated, recorded) : !isRefusal(simulated))
      differing.push({ sql, simulated, mysql: recorded && formatOutcome(sql, recorded) });
  }
  expect(differing).toEqual([]);
  expect(STEPS.filter(([, recorded]) => recorded).length).toBeGreaterThan(400);
});
