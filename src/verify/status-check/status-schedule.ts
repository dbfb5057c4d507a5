import type { Act } from '../../sim/aurora/intervention.ts';
import { ORDERS_TABLE, sqlAct } from '../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { millis } from '../../sim/engine/time.ts';
import { storageHostIds } from '../fuzz/faults.ts';
import type { FuzzSchedule } from '../fuzz/schedule.ts';
import { SeededRng } from '../fuzz/seeded-rng.ts';

const OBSERVED_US = millis(1_500);
const WRITES_PER_SECOND = 25;

/** Leaves a transaction open that has locked every row that the workload updates. */
const LOCK_ORDERS = sqlAct(
  FIRST_CONSOLE_SESSION,
  CLUSTER_ENDPOINT,
  { kind: 'begin' },
  { kind: 'update', table: ORDERS_TABLE, set: [{ column: 'item', value: 'x' }], where: [] },
);

/**
 * Derives the run in which the status is checked. A schedule heals its faults too soon to tell a
 * slow write from a blocked one, so this run keeps them in place under a light load of writes.
 */
export function statusScheduleOf(schedule: FuzzSchedule): FuzzSchedule {
  const { config, seed, interventions, healedUs, endUs } = schedule;
  const rng = new SeededRng(seed);
  const timeUs = healedUs ?? endUs;
  const hosts = storageHostIds(config).filter(() => rng.chancePermille(600));
  const writer = [INITIAL_WRITER_ID];
  const extraFaults = rng.pick<readonly Act[]>([
    [],
    [],
    config.source === 'sql' ? [LOCK_ORDERS] : [],
    hosts.length > 0 ? [{ op: 'partition', from: writer, to: hosts, on: true }] : [],
    hosts.length > 0 ? [{ op: 'partition', from: hosts, to: writer, on: true }] : [],
  ]);
  const workload = { ...config.workload, on: true, perSecond: WRITES_PER_SECOND, readPermille: 0 };
  const acts: readonly Act[] = [...extraFaults, { op: 'workload', workload }];
  return {
    ...schedule,
    interventions: [
      ...interventions.filter(({ at }) => at.timeUs < timeUs),
      ...acts.map((act) => ({ at: { timeUs, n: 0 }, act })),
    ],
    healedUs: null,
    endUs: timeUs + OBSERVED_US,
  };
}
