/**
 * Defines a `Run`: a `Scenario` (the cluster configuration), a random seed and a list of
 * interventions. The simulation is deterministic, so these three reproduce every event, and they
 * are what links and files store.
 *
 * `presets.ts` lists the named scenarios, `validate-run.ts` builds a run from untrusted input, and
 * `open.ts` starts simulating one. `acts/` defines the kinds of intervention, and `files/` reads
 * and writes runs.
 */
import type { Intervention } from '../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { comparePositions, type Position } from '../sim/engine/time.ts';

/** The starting point of a run: a named preset, or a custom configuration from a file. */
export interface Scenario {
  readonly id: string;
  readonly title: string;
  /** A short description of what the scenario shows. */
  readonly says: string;
  readonly config: ClusterConfig;
  /** The default length of the run, in simulated microseconds. */
  readonly lengthUs: number;
}

/**
 * Everything that determines a simulation. The same run produces the same events on every machine.
 */
export interface Run {
  readonly scenario: Scenario;
  /** The random seed, an unsigned 32-bit integer. */
  readonly seed: number;
  /** The faults and commands to apply, sorted by position. */
  readonly interventions: readonly Intervention[];
  /** What “Without it” has taken out of `interventions`. The simulation ignores it. */
  readonly leftOut?: readonly LeftOutAct[];
}

export interface LeftOutAct extends Intervention {
  /** The user chose it, or it undoes the chosen act, or it no longer applies without that act. */
  readonly reason: 'chosen' | 'opposite' | 'inapplicable';
  /** Its index among all the acts, because acts can share a position. */
  readonly index: number;
}

/** The maximum number of interventions in a run. It applies to links, files and the UI alike. */
export const MAX_INTERVENTIONS = 2_000;

export const hasActs = ({ interventions, leftOut }: Run): boolean =>
  interventions.length > 0 || leftOut !== undefined;

export const interventionsUpTo = (run: Run, to: Position): readonly Intervention[] =>
  run.interventions.filter(({ at }) => comparePositions(at, to) <= 0);

/**
 * Returns the run as it is simulated. Every edit ends a comparison, because which acts no longer
 * apply is known only for the run that was compared.
 */
export const endComparison = ({ leftOut: _, ...run }: Run): Run => run;

export const withEngine = (run: Run, engine: ClusterConfig['engine']): Run => ({
  ...endComparison(run),
  scenario: { ...run.scenario, config: { ...run.scenario.config, engine } },
});
