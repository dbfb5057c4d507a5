import type { Experiment } from '../experiment.ts';
import type { CurvesReport } from './curves-report.ts';

type Values = readonly [string, ...string[]];

/** Each setting with its values as they stand in a link, the usual one first. */
type SweepChoices = Readonly<Record<string, Values>> & { readonly seeds: Values };

export type SweepParams<C extends SweepChoices> = { readonly [Name in keyof C]: C[Name][number] };

/** What was measured at one point, seed by seed. */
export interface AtPoint<Measured> {
  readonly x: number;
  readonly runs: readonly Measured[];
}

interface SweepPlan<C extends SweepChoices, Measured> {
  readonly id: string;
  readonly choices: C;
  points(params: SweepParams<C>): readonly number[];
  measure(params: SweepParams<C>, x: number, seed: number): Measured;
  report(params: SweepParams<C>, points: readonly AtPoint<Measured>[]): CurvesReport;
}

type Settings = Readonly<Record<string, string>>;
export type SweepRuns = readonly { readonly x: number; readonly measured: unknown }[];

/** An experiment that measures the same at a few values of one setting. Each part is one point on one seed. */
export interface Sweep extends Experiment<Settings, SweepRuns, SweepRuns> {
  readonly choices: SweepChoices;
  /** Settings of a link. What is no value of theirs is as usual. */
  read(settings: ReadonlyMap<string, string>): Settings;
  /** Null until each point has been measured. */
  report(params: Settings, runs: SweepRuns): CurvesReport | null;
}

export function sweepOf<C extends SweepChoices, Measured>(plan: SweepPlan<C, Measured>): Sweep {
  const choices: SweepChoices = plan.choices;
  const size = (params: SweepParams<C>): number =>
    plan.points(params).length * Number(params.seeds);
  return {
    id: plan.id,
    choices,
    read: (settings) =>
      Object.fromEntries(
        Object.entries(choices).map(([name, values]) => [
          name,
          values.find((value) => value === settings.get(name)) ?? values[0],
        ]),
      ),
    size,
    // All points on one seed before any on the next: the first answer comes soon.
    carryOut: (params: SweepParams<C>, from, to) =>
      Array.from({ length: Number(params.seeds) }, (_, i) => i + 1)
        .flatMap((seed) => plan.points(params).map((x) => ({ x, seed })))
        .slice(from - 1, to)
        .map(({ x, seed }) => ({ x, measured: plan.measure(params, x, seed) })),
    begin: () => [],
    add: (previous, batch) => [...previous, ...batch],
    report: (params: SweepParams<C>, all) => {
      const points = plan.points(params).map((x) => ({
        x,
        runs: all.filter((run) => run.x === x).map(({ measured }) => measured as Measured),
      }));
      return points.every(({ runs }) => runs.length > 0) ? plan.report(params, points) : null;
    },
  };
}
