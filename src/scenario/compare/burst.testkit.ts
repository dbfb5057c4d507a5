/** Measures "Crash during a burst" on either database, from its events alone. */
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, seconds } from '../../sim/engine/time.ts';
import { createHomeRun } from '../home-run.ts';
import { createWorld } from '../open.ts';
import type { Run } from '../run.ts';
import { BURST_US, crashDuringBurst } from './burst.ts';
import { createComparedTimeline } from './fair-faults.ts';

type Database = 'aurora' | 'mysql';

const OUTAGE_LIMIT_US = seconds(60);

const eventsOf = (database: Database, run: Run, untilUs: Micros) =>
  (database === 'aurora' ? createWorld(run) : createComparedTimeline(run).kernel).runUntil(untilUs);

export const homeRunWith = (interventions: readonly Intervention[], seed?: number): Run => ({
  ...createHomeRun(),
  ...(seed !== undefined && { seed }),
  interventions,
});

/** Counts the commits that return while the burst lasts, if nothing crashes. */
export function countBurstCommits(database: Database, atUs: Micros, logMb: number, seed?: number) {
  const [burst] = crashDuringBurst(endOfInstant(atUs), logMb);
  let commits = 0;
  for (const { timeUs, notes } of eventsOf(database, homeRunWith([burst], seed), atUs + BURST_US))
    for (const note of notes) if (note.type === 'commit-returned' && timeUs > atUs) commits++;
  return commits;
}

/** Measures the time from the run's last intervention until the database is open again. */
export function measureOutage(database: Database, run: Run) {
  const crashUs = run.interventions.at(-1)?.at.timeUs ?? 0;
  for (const { timeUs, notes } of eventsOf(database, run, crashUs + OUTAGE_LIMIT_US)) {
    const note = notes.find((each) => each.type === 'volume-opened' || each.type === 'recovered');
    if (!note || timeUs <= crashUs) continue;
    const records = note.type === 'recovered' ? note.records : 0;
    return { outageUs: timeUs - crashUs, recoveryUs: note.tookUs, records };
  }
  throw new Error(`${database} did not open again`);
}
