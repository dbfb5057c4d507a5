import type { Intervention } from '../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { comparePositions, type Position } from '../sim/engine/time.ts';

/** Where a run starts from: a named preset, or a file's own configuration. */
export interface Scenario {
  readonly id: string;
  readonly title: string;
  /** One sentence: what this scenario is for. */
  readonly says: string;
  readonly config: ClusterConfig;
  /** How long it plays when nobody says otherwise. */
  readonly lengthUs: number;
}

/** Everything that decides what happens: same run, same events, on every machine. */
export interface Run {
  readonly scenario: Scenario;
  /** Unsigned 32-bit. */
  readonly seed: number;
  /** In order of position. */
  readonly interventions: readonly Intervention[];
}

/** More acts than this are not read from a link or a file, and not done on the page. */
export const MAX_INTERVENTIONS = 2_000;

/** The interventions at or before a position. */
export const interventionsUpTo = (run: Run, to: Position): readonly Intervention[] =>
  run.interventions.filter(({ at }) => comparePositions(at, to) <= 0);

/** The same scenario, seed and interventions, played by another engine. */
export const withEngine = (run: Run, engine: ClusterConfig['engine']): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, engine } },
});
