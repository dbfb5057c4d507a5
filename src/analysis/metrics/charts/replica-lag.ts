/** Each replica's lag within the charts' range. The measurements come from the run's account. */
import { greatest, group, max } from 'd3-array';
import { endOfInstant, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { ChartSeries } from './chart-series.ts';
import { type Interval, isWithin } from './period.ts';
import { thinParts } from './thinning.ts';

interface LagSample extends Position {
  readonly value: Micros;
}

/** A time in which an instance that has been a replica is not a running one. */
interface Absence extends Interval {
  /** Such as "down" or "promoted". */
  readonly cause: string;
}

export interface ReplicaRecord {
  readonly id: string;
  /** Among many replicas, only those that the reader touched are named. */
  readonly isFeatured: boolean;
  /** In the order of time. */
  readonly lags: readonly LagSample[];
  /** The times in which it lacked old redo, each from when that redo became durable. */
  readonly arrears: readonly Interval[];
  readonly absences: readonly Absence[];
}

export interface ReplicaLagLine extends Pick<ReplicaRecord, 'id' | 'isFeatured'> {
  /** One list for each time between gaps. */
  readonly parts: readonly (readonly LagSample[])[];
  /** Those that overlap the range. */
  readonly absences: readonly Absence[];
  /** Undefined if the period has no measurement. */
  readonly maxUs: Micros | undefined;
  /** Undefined unless it lacks old redo at the current time. */
  readonly behindUs: Micros | undefined;
}

export interface ReplicaLagSeries {
  readonly replicas: readonly ReplicaLagLine[];
  /** The replica with the highest lag in the period. */
  readonly worst: ReplicaLagLine | undefined;
}

export function replicaLagSeries(
  records: readonly ReplicaRecord[],
  series: ChartSeries,
): ReplicaLagSeries {
  const replicas = records.map((record) => lineOf(record, series));
  const measured = replicas.filter(({ maxUs }) => maxUs !== undefined);
  return { replicas, worst: greatest(measured, ({ maxUs }) => maxUs) };
}

/** Returns the age of the oldest redo that a replica lacks, if that is old. */
const behindAt = ({ arrears }: ReplicaRecord, timeUs: Micros): Micros | undefined =>
  max(arrears, (each) => (isWithin(timeUs, each) ? timeUs - each.fromUs : undefined));

function lineOf(record: ReplicaRecord, { range, period, gaps }: ChartSeries): ReplicaLagLine {
  const { id, isFeatured, lags, arrears } = record;
  const shown = { fromUs: range.fromUs, toUs: range.dataEndUs };
  // A replica that applies nothing measures nothing, so the ends of its climb are added.
  const starts = arrears.filter(({ fromUs }, i) => fromUs > (arrears[i - 1]?.toUs ?? -1));
  const climbs = [shown.fromUs, ...starts.map(({ fromUs }) => fromUs), shown.toUs].flatMap((us) => {
    const value = behindAt(record, us);
    return value === undefined ? [] : { ...endOfInstant(us), value };
  });
  const samples = [...lags, ...climbs]
    .filter(({ timeUs }) => isWithin(timeUs, shown))
    .sort((a, b) => a.timeUs - b.timeUs);
  const absences = record.absences.filter(
    ({ fromUs, toUs }) => fromUs <= shown.toUs && toUs > shown.fromUs,
  );
  // A replica goes on falling behind while no write commits.
  const cuts = [...absences, ...gaps]
    .map(({ fromUs, toUs }) => (fromUs + toUs) / 2)
    .filter((us) => behindAt(record, us) === undefined);
  const behindUs = behindAt(record, period.toUs);
  const inPeriod = samples.filter(({ timeUs }) => isWithin(timeUs, period));
  return {
    id,
    isFeatured,
    parts: thinParts(splitAt(samples, cuts), ({ value }) => value),
    absences,
    maxUs: max([behindUs, ...inPeriod.map(({ value }) => value)], (us) => us),
    behindUs,
  };
}

const splitAt = (samples: readonly LagSample[], cutsUs: readonly Micros[]) => [
  ...group(samples, ({ timeUs }) => cutsUs.filter((us) => us < timeUs).length).values(),
];
