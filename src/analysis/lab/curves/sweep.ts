/**
 * A sweep is an experiment that measures one metric at several values of one setting, repeating
 * each measurement on several seeds. `defineSweep` builds an `Experiment` from the points, a
 * measurement function and a report function. `curves-report.ts` defines the report, which puts
 * each simulated point beside a calculated value and, where there is one, the value from SIGMOD'17.
 */
import type { Experiment } from '../experiment.ts';
import type { CurvesReport } from './curves-report.ts';

type SettingValues = readonly [string, ...string[]];

/** The allowed values of each setting, as written in a link. The first value is the default. */
type SweepChoices = Readonly<Record<string, SettingValues>> & { readonly seeds: SettingValues };

export type SweepParams<C extends SweepChoices> = { readonly [Name in keyof C]: C[Name][number] };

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

/** Each job is one point on one seed. */
export interface SweepExperiment
  extends Experiment<SweepSettings, SweepMeasurements, SweepMeasurements> {
  readonly choices: SweepChoices;
  /** Missing or invalid values fall back to their defaults. */
  parseSettings(settings: ReadonlyMap<string, string>): SweepSettings;
  /** Returns null until every point has at least one measurement. */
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
    // Measure all points on one seed before moving to the next seed, so that the first report is
    // available early.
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
