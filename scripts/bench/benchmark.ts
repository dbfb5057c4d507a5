import type { Browser } from '@playwright/test';

/** One of the two builds that are compared. */
export interface Build {
  /** The folder of the production site. */
  readonly siteDir: string;
  /** The URL at which the site is served. */
  readonly url: string;
  /** The folder of the npm package's library. */
  readonly libDir: string;
  /** The URL at which the library is served. */
  readonly libUrl: string;
  readonly browser: Browser;
}

/** An inclusive lower or upper bound. */
export type Bound = { readonly min: number } | { readonly max: number };

/** The value of one metric in one round. */
export interface Sample {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  /** A budget for a value that does not depend on the machine's speed, such as a count. */
  readonly limit?: Bound;
  /** A budget for the ratio to the baseline. */
  readonly maxRatio?: number;
}

export interface Benchmark {
  /** The name for `--only`, in the form `suite/name`. */
  readonly id: string;
  /** Runs one round on one build. Every round must return the same labels. */
  measure(build: Build): Promise<readonly Sample[]>;
  /** If set, the baseline is this measurement of the working tree, and not the other revision. */
  readonly measureBaseline?: Benchmark['measure'];
  /** If set, only the working tree is measured, for at most this many rounds. */
  readonly soloRounds?: number;
  /** Limits the rounds of a slow benchmark whose result hardly varies. */
  readonly maxRounds?: number;
}

/** A metric's value in each round. `baseline` is empty if only the working tree was measured. */
export interface Series extends Omit<Sample, 'value'> {
  readonly current: readonly number[];
  readonly baseline: readonly number[];
}

/**
 * Runs a benchmark on both builds in alternation. The builds take turns going first, so that
 * neither a drift in the machine's speed nor a warm cache favors one of them.
 */
export async function runAlternating(
  { measure, measureBaseline, soloRounds, maxRounds = soloRounds }: Benchmark,
  builds: Readonly<Record<'current' | 'baseline', Build>>,
  rounds: number,
): Promise<readonly Series[]> {
  const sides = soloRounds ? (['current'] as const) : (['baseline', 'current'] as const);
  const measureSide = (side: keyof typeof builds) =>
    side === 'baseline' && measureBaseline
      ? measureBaseline(builds.current)
      : measure(builds[side]);
  const seriesByLabel = new Map<string, Series>();
  for (let round = 0; round < Math.min(rounds, maxRounds ?? rounds); round++) {
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
      for (const { value, ...metric } of await measureSide(side)) {
        const series = seriesByLabel.get(metric.label) ?? { ...metric, current: [], baseline: [] };
        seriesByLabel.set(metric.label, { ...series, [side]: [...series[side], value] });
      }
    }
  }
  return [...seriesByLabel.values()];
}
