/** The series of the volume's consistency points and of the replicas' read points. */
import { max } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import type { LsnProgressSample } from '../lsn-history.ts';
import type { RunMetrics } from '../metrics-history.ts';
import type { Period } from './period.ts';
import { thin, thinParts } from './thinning.ts';
import { samplesInRange, type TimeRange } from './time-range.ts';

/** A sample that holds from `timeUs` until the next step. */
export interface LsnStep {
  readonly timeUs: Micros;
  readonly value: number;
  readonly sample: LsnProgressSample;
}

/** One list for each time in which the value exists. Its last step marks the end of that time. */
export type LsnLine = readonly (readonly LsnStep[])[];

export interface LsnProgressSeries {
  readonly allocated: LsnLine;
  readonly vcl: LsnLine;
  readonly vdl: LsnLine;
  /** The number of redo records above the VDL. */
  readonly inFlight: LsnLine;
  readonly readPoints: readonly (readonly [replica: string, line: LsnLine])[];
  /** The samples that the user can inspect. Those without a writer have no count. */
  readonly samples: readonly (LsnProgressSample & { readonly inFlight: number | undefined })[];
  /** Undefined if the period has no write. */
  readonly maxInFlight: number | undefined;
  /** Undefined without a writer. */
  readonly nowInFlight: number | undefined;
}

const inFlightOf = ({ allocated, vdl }: LsnProgressSample): number | undefined =>
  allocated > 0 && vdl > 0 ? Math.max(0, allocated - vdl) : undefined;

export function lsnProgressSeries(
  { lsnProgress }: RunMetrics,
  range: TimeRange,
  period: Period,
): LsnProgressSeries {
  const samples = samplesInRange(lsnProgress, range);
  const inPeriod = samplesInRange(lsnProgress, period);
  const [last, line] = [inPeriod.at(-1), lineOf.bind(null, samples, range)];
  return {
    allocated: line(({ allocated }) => allocated || undefined),
    vcl: line(({ vcl }) => vcl || undefined),
    vdl: line(({ vdl }) => vdl || undefined),
    inFlight: line(inFlightOf),
    readPoints: replicasIn(samples).map((id) => [id, line(({ readPoints }) => readPoints.get(id))]),
    samples: thin(
      samples.filter(({ at }) => at.timeUs >= range.fromUs),
      (sample) => inFlightOf(sample) ?? -1,
    ).map((sample) => ({ ...sample, inFlight: inFlightOf(sample) })),
    maxInFlight: max(inPeriod, inFlightOf),
    nowInFlight: last && inFlightOf(last),
  };
}

/** Returns the instances that have a read point in any of the samples. */
export function replicasIn(samples: readonly LsnProgressSample[]): readonly string[] {
  const ids = new Set<string>();
  for (const { readPoints } of samples) for (const id of readPoints.keys()) ids.add(id);
  return [...ids].sort();
}

function lineOf(
  samples: readonly LsnProgressSample[],
  { fromUs, dataEndUs }: TimeRange,
  read: (sample: LsnProgressSample) => number | undefined,
): LsnLine {
  const parts: LsnStep[][] = [];
  let part: LsnStep[] = [];
  const endPart = (timeUs: Micros): void => {
    const last = part.at(-1);
    if (!last) return;
    parts.push([...part, { ...last, timeUs }]);
    part = [];
  };
  for (const sample of samples) {
    const [timeUs, value] = [Math.max(fromUs, sample.at.timeUs), read(sample)];
    if (value === undefined) endPart(timeUs);
    else if (value !== part.at(-1)?.value) part.push({ timeUs, value, sample });
  }
  endPart(dataEndUs);
  return thinParts(parts, ({ value }) => value);
}
