import { createWorld } from '../../../scenario/open.ts';
import { findPresetRun } from '../../../scenario/preset-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { WriteIndex } from '../../writes/write-index.ts';
import { ClientRecorder } from './client-recorder.ts';
import { experienceOf } from './experience-of.ts';

/** A time in milliseconds, and the acts that happen then, one microsecond apart. */
export type TimedActs = readonly [number, ...Act[]];

export function presetWith(
  id: string,
  script: readonly TimedActs[],
  config: Partial<ClusterConfig> = {},
): Run {
  const run = findPresetRun(id)?.run;
  if (!run) throw new Error(`There is no preset ${id}.`);
  const interventions = script.flatMap(([ms, ...acts]) =>
    acts.map((act, i) => ({ at: { timeUs: millis(ms) + i, n: 0 }, act })),
  );
  const scenario = { ...run.scenario, config: { ...run.scenario.config, ...config } };
  return { ...run, scenario, interventions };
}

/** Simulates a run, and returns the clients' experience at its end. `at` gives an earlier one. */
export function recordClients(
  run: Run,
  endMs: number,
  onEvent?: (event: AuroraEvent, recorder: ClientRecorder) => void,
) {
  const [world, recorder, writes] = [createWorld(run), new ClientRecorder(), new WriteIndex()];
  const end = endOfInstant(millis(endMs));
  while (world.hasEventBy(end)) {
    const event = world.step();
    if (!event) continue;
    writes.read(event);
    recorder.read(event, world, writes);
    onEvent?.(event, recorder);
  }
  const times = run.interventions.map(({ at }) => at.timeUs);
  const at = (ms: number) => {
    const experience = experienceOf(recorder, times, endOfInstant(millis(ms)));
    return { ...experience, outages: experience.writes.filter(({ kind }) => kind === 'stopped') };
  };
  return { ...at(endMs), at, recorder };
}
