import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutations.ts';
import { generateSchedule } from '../../../verify/fuzz/generate-schedule.ts';
import { findFaultProfile } from '../../../verify/fuzz/profiles/profiles.ts';
import type { FuzzSchedule } from '../../../verify/fuzz/schedule.ts';
import { recordClients } from './record-clients.testkit.ts';
import { WireOracle } from './wire-oracle.testkit.ts';

/** The run ends soon after its last act, because a schedule allows minutes for healing. */
function runOfSchedule({ config, seed, interventions, endUs }: FuzzSchedule): Run {
  const lengthUs = Math.min(endUs, (interventions.at(-1)?.at.timeUs ?? 0) + 2_000_000);
  return { scenario: { ...DEFAULT_RUN.scenario, config, lengthUs }, seed, interventions };
}

export function checkAgainstWire(run: Run) {
  const { lengthUs, config } = run.scenario;
  const oracle = new WireOracle();
  const experience = recordClients(run, lengthUs / 1_000, (event) => oracle.read(event));
  const queues = config.application || (config.deployment?.statementCostFactor ?? 1) > 1;
  const limitUs =
    ((queues ? 1_000_000 : 50_000) + 2 * config.tailUs) *
    Math.max(1, config.latencyPermille / 1_000);
  return { ...experience, contradictions: oracle.contradictions(experience, lengthUs, limitUs) };
}

export function fuzzedRun(
  id: string,
  seed: number,
  mutations: readonly MutationName[] = [],
  engine?: 12,
) {
  const profile = findFaultProfile(id);
  if (!profile) throw new Error(`There is no profile ${id}.`);
  return runOfSchedule(generateSchedule(profile, seed, mutations, engine));
}
