/**
 * Builds the run of each attempt at an incident. An attempt is the incident's run with at most one
 * fix applied. The faults that the user added are carried over to every attempt, so that the
 * attempts remain comparable.
 */
import { deepEqual } from '../../../base/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { type Micros, seconds } from '../../../sim/engine/time.ts';
import type { Fix } from '../../incidents/incident.ts';

/** How long a run continues after the user's last fault. It covers a failover and its DNS change. */
const AFTERMATH_US = seconds(45);
const END_STEP_US = seconds(10);
/** A run is not extended beyond this time, because every attempt must be simulated to its end. */
const MAX_END_US = seconds(900);

export const userInterventions = (run: Run, scripted: Run): readonly Intervention[] =>
  run.interventions.filter((each) => !scripted.interventions.some((own) => deepEqual(own, each)));

/** Returns the end of a run, extended so that the effects of the user's interventions are visible. */
export function extendedEndUs({ scenario }: Run, added: readonly Intervention[]): Micros {
  const last = added.at(-1);
  const neededUs = last
    ? Math.ceil((last.at.timeUs + AFTERMATH_US) / END_STEP_US) * END_STEP_US
    : 0;
  return Math.max(scenario.lengthUs, Math.min(neededUs, MAX_END_US));
}

/**
 * Parses the fixes that have been tried, oldest first. Links store their indexes in place of a
 * question's slider steps.
 */
export const triedFixes = (fixes: readonly Fix[], steps: readonly number[]): readonly Fix[] =>
  [...new Set(steps)].flatMap((index) => fixes[index] ?? []);
