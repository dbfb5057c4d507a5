import type { Experiment } from '../experiment.ts';
import type { CurvesReport } from './curves-report.ts';

type SettingValues = readonly [string, ...string[]];

/** Each setting with its values as they stand in a link, the usual one first. */
type SweepChoices = Readonly<Record<string, SettingValues>> & { readonly seeds: SettingValues };

export type SweepParams<C extends SweepChoices> = { readonly [Name in keyof C]: C[Name][number] };

/** What was measured at one point, seed by seed. */
export interface PointMeasurements<Measured> {
  readonly x: number;
  readonly runs: readonly Measured[];
}

interface SweepDefinition<C extends SweepChoices, Measured> {
  readonly id: string;
  readonly choices: C;
  points(params: SweepParams<C>): readonly number[];
  measure(params: SweepParams<C>, x: number, seed: number): Measured;
  report(params: SweepParams<C>, points: readonly PointMeasurements<Measured>[]): CurvesReport;
}

type SweepSettings = Readonly<Record<string, string>>;
export type SweepMeasurements = readonly { readonly x: number; readonly measured: unknown }[];

/** An experiment that measures the same at a few values of one setting. Each part is one point on one seed. */
export interface SweepExperiment
  extends Experiment<SweepSettings, SweepMeasurements, SweepMeasurements> {
  readonly choices: SweepChoices;
  /** Settings of a link. What is no value of theirs is as usual. */
  parseSettings(settings: ReadonlyMap<string, string>): SweepSettings;
  /** Null until each point has been measured. */
  report(params: SweepSettings, runs: SweepMeasurements): CurvesReport | null;
}

export function defineSweep<C extends SweepChoices, Measured>(
  definition: SweepDefinition<C, Measured>,
): SweepExperiment {
  const choices: SweepChoices = definition.choices;
  const jobCount = (params: SweepParams<C>): number =>
    definition.points(params).length * Number(params.seeds);
  return {
    id: definition.id,
    choices,
    parseSettings: (settings) =>
      Object.fromEntries(
        Object.entries(choices).map(([name, values]) => [
          name,
          values.find((value) => value === settings.get(name)) ?? values[0],
        ]),
      ),
    jobCount,
    // All points on one seed before any on the next: the first answer comes soon.
    runBatch: (params: SweepParams<C>, from, to) =>
      Array.from({ length: Number(params.seeds) }, (_, i) => i + 1)
        .flatMap((seed) => definition.points(params).map((x) => ({ x, seed })))
        .slice(from - 1, to)
        .map(({ x, seed }) => ({ x, measured: definition.measure(params, x, seed) })),
    initialResult: () => [],
    merge: (previous, batch) => [...previous, ...batch],
    report: (params: SweepParams<C>, measurements) => {
      const points = definition.points(params).map((x) => ({
        x,
        runs: measurements.filter((run) => run.x === x).map(({ measured }) => measured as Measured),
      }));
      return points.every(({ runs }) => runs.length > 0) ? definition.report(params, points) : null;
    },
  };
}
