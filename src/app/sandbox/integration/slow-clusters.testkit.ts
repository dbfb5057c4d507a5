/** The ways in which a cluster can be slow to take the reader's word. */
import { burstAct } from '../../../scenario/compare/burst.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';

const slow = (...targets: readonly string[]): readonly Act[] =>
  targets.map((target) => ({ op: 'slow', target, on: true }));
const kill = (...targets: readonly string[]): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

/** The acts come just before the first screen's opening position. */
export function slowRun(
  acts: readonly Act[],
  settings: Partial<Run['scenario']['config']> = {},
  { scenario, ...run } = createHomeRun(),
): Run {
  const at = { timeUs: HOME_START_POSITION.timeUs - 1, n: 0 };
  return {
    ...run,
    scenario: { ...scenario, config: { ...scenario.config, ...settings } },
    interventions: acts.map((act) => ({ at, act })),
  };
}

/** In these, a write commits if it is given time. */
export const SLOW_RUNS: Readonly<Record<string, Run>> = {
  'a slow writer': slowRun(slow('W')),
  'a slow replica': slowRun(slow('R1')),
  'slow storage nodes': slowRun(slow('A1', 'A2', 'B1', 'B2', 'C1', 'C2')),
  'a slow zone': slowRun(slow('W', 'A1', 'A2')),
  '20 times the latency': slowRun([], { latencyPermille: 20_000 }),
  'a slow writer at 100 times the latency': slowRun(slow('W'), { latencyPermille: 100_000 }),
  'disks that stall': slowRun([], { tailPpm: 500_000, tailUs: 1_000_000 }),
  'message loss': slowRun([...slow('W'), { op: 'loss', ppm: 300_000 }]),
  'a long queue': slowRun([...slow('W'), burstAct(1_500, 1)]),
  'a failover under way': slowRun([...slow('W', 'R1'), ...kill('W')]),
  'a slow writer at 1 TB': slowRun(slow('W'), {}, createTerabyteRun()),
  'the slowest writer at 1 TB': slowRun(
    slow('W'),
    { latencyPermille: 100_000 },
    createTerabyteRun(),
  ),
};

export const BLOCKED_RUNS: Readonly<Record<string, Run>> = {
  'no write quorum': slowRun([...slow('W'), ...kill('A1', 'B1', 'C1')]),
  'no storage': slowRun([...slow('W'), ...kill('A1', 'A2', 'B1', 'B2', 'C1', 'C2')]),
  'no writer': slowRun([{ op: 'control', on: false }, ...kill('W')], { latencyPermille: 50_000 }),
  'a partitioned writer': slowRun([...slow('W'), { op: 'isolate', target: 'W', on: true }]),
};
