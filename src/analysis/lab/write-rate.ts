import type { Run } from '../../scenario/run.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';

/** Returns how long the run's latest workload takes to send `count` writes, or null if it sends none. */
export function timeForWritesUs({ scenario, interventions }: Run, count: number): Micros | null {
  const changes = interventions.flatMap(({ act }) => (act.op === 'workload' ? act.workload : []));
  const { on, perSecond, readPermille } = changes.at(-1) ?? scenario.config.workload;
  const writesPerSecond = on ? perSecond * (1 - readPermille / 1_000) : 0;
  return writesPerSecond > 0 ? Math.ceil(seconds(count) / writesPerSecond) : null;
}
