import { expect, it } from 'vitest';
import { createAuroraModel } from '../sim/aurora/aurora.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { getControlPlane } from '../sim/aurora/view/view-actors.ts';
import { createCompiledDriver } from '../sim/engine/charts/driver.ts';
import { Kernel } from '../sim/engine/kernel/kernel.ts';
import { comparePositions, seconds } from '../sim/engine/time.ts';
import { scheduleForSeed } from './fuzz/batch.ts';
import { runSchedule } from './fuzz/run-schedule.ts';
import type { FuzzSchedule } from './fuzz/schedule.ts';

const PROFILES = [
  'network',
  'lost-copies',
  'zone-and-one',
  'writer-crash',
  'two-writers',
  'control-down',
  'operations',
  'scattered',
];
const COUNT = 4;
const at = (timeUs: number, act: Act): Intervention => ({ at: { timeUs, n: 0 }, act });

/** Starts a growth before a schedule's faults. A last, idle act keeps the run going until it is over. */
function withGrowth(schedule: FuzzSchedule): FuzzSchedule {
  const { config, interventions, healedUs, endUs } = schedule;
  const added = [
    at(0, { op: 'grow', count: COUNT }),
    at(Math.min(endUs, (healedUs ?? endUs) + seconds(2)), { op: 'control', on: true }),
  ];
  return {
    ...schedule,
    config: { ...config, maxGroups: config.groups + COUNT },
    interventions: [...added, ...interventions].sort((a, b) => comparePositions(a.at, b.at)),
  };
}

function countGroupsAtEnd({ config, seed, interventions, endUs }: FuzzSchedule): number {
  const world = new Kernel(createAuroraModel(config), seed, interventions, createCompiledDriver());
  const count = () => getControlPlane(world).context.repair.groups;
  while (count() < config.maxGroups && (world.nextUs() ?? Infinity) <= endUs) world.step();
  return count();
}

it.each(PROFILES)(
  'a queued growth breaks no invariant, and ends, under the faults of %s',
  (faults) => {
    for (let seed = 1; seed <= 3; seed++) {
      const schedule = withGrowth(scheduleForSeed({ faults, mutations: [] }, seed));
      expect(runSchedule(schedule).violations, `seed ${seed}`).toEqual([]);
      expect(countGroupsAtEnd(schedule), `seed ${seed}`).toBe(schedule.config.maxGroups);
    }
  },
);
