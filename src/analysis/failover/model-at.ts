import { bisector } from 'd3-array';
import type { Micros } from '../../sim/engine/time.ts';
import type { FailoverModel, FailoverRecordings, Recording, Sample } from './model.ts';

const byTime = bisector(({ timeUs }: Sample<unknown>) => timeUs);

const stateAt = <State>({ samples }: Recording<State>, timeUs: Micros): State =>
  (samples[byTime.right(samples, timeUs) - 1] ?? samples[0]).state;

export function failoverModelAt(
  recordings: FailoverRecordings | null,
  timeUs: Micros,
): FailoverModel {
  const { aurora = null, mysql = null } = recordings ?? {};
  const pages = aurora?.servedPages ?? [];
  const page = pages.find(({ appliedRecords }) => appliedRecords > 0) ?? pages[0];
  return {
    timeUs,
    aurora: aurora && { recording: aurora, state: stateAt(aurora, timeUs) },
    mysql: mysql && { recording: mysql, state: stateAt(mysql, timeUs) },
    servedPage: page ?? null,
  };
}
