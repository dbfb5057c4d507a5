/** Assesses the incidents whose symptom is that requests fail or hang. */
import { sum } from 'd3-array';
import type { OperationsRecord, RequestRecord } from '../../analysis/incidents/record.ts';
import { experienceOf, outageOf } from '../../analysis/incidents/requests.ts';
import { MYSQL_ERROR } from '../../sim/aurora/application/mysql-errors.ts';
import { mysqlErrorMessage } from '../../sim/aurora/application/mysql-messages.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import { capitalize, formatCount, formatNumber, spellCount } from '../../text/format.ts';
import type { Outcome } from './incident.ts';

/** A run counts as recovered if every request succeeds during this period at its end. */
const FINAL_PERIOD_US = seconds(10);
/** Requests no longer count as failing once they have all succeeded for this long. */
const MIN_RECOVERY_US = seconds(3);
const SATURATED_CPU_PERCENT = 90;

const wholeSeconds = (us: Micros): number => Math.round(us / seconds(1));
export const formatPercent = (part: number, whole: number): string =>
  `${Math.round((100 * part) / Math.max(1, whole))}%`;

/** Returns the last value that an instance or the cluster reported for a metric. */
export const latestMetric = (
  { metrics }: OperationsRecord,
  name: string,
  source?: string,
): number | null =>
  metrics
    .filter((series) => series.name === name && (source ?? series.source) === series.source)
    .map(({ values }) => values.at(-1) ?? null)
    .find((value) => value !== null) ?? null;

/** Returns the outcome if requests fail or hang in the run's final period, and otherwise null. */
export function findOngoingOutage(record: OperationsRecord): Outcome | null {
  const { requests, untilUs } = record;
  const recent = requests.filter(
    (request) => request.startUs >= untilUs - FINAL_PERIOD_US && experienceOf(request, untilUs),
  );
  const hanging = recent.filter((request) => experienceOf(request, untilUs) === 'hanging');
  const failed = recent.filter((each) => each.outcome === 'failed' && !hanging.includes(each));
  if (hanging.length + failed.length === 0) return null;
  const recoveredForUs = untilUs - (outageOf(record)?.toUs ?? untilUs);
  if (recoveredForUs >= MIN_RECOVERY_US)
    return {
      isResolved: false,
      label: 'Too soon to tell',
      headline: `Requests have succeeded for only ${formatCount(wholeSeconds(recoveredForUs), 'second')}.`,
      detail: describeFailover(record),
    };
  const share = formatPercent(hanging.length + failed.length, recent.length);
  const mostlyHangs = hanging.length > failed.length;
  return {
    isResolved: false,
    label: `${share} ${mostlyHangs ? 'hanging' : 'failing'}`,
    headline: describeOngoingOutage(record, mostlyHangs ? 'hang' : 'fail'),
    detail: mostlyHangs ? describeHang(record) : describeFailure(record, failed),
  };
}

/** Mentions the last failover unless requests recovered from it before the current outage began. */
function describeOngoingOutage(record: OperationsRecord, verb: 'hang' | 'fail'): string {
  const sinceUs = firstRequestsOfOutages(record).at(-1)?.startUs ?? 0;
  const openedUs = record.failovers.at(-1)?.openedUs ?? Number.POSITIVE_INFINITY;
  return sinceUs > openedUs + FINAL_PERIOD_US
    ? `Requests began to ${verb} ${formatCount(wholeSeconds(record.untilUs - sinceUs), 'second')} ago.`
    : `${describeFailover(record)} Requests still ${verb}.`;
}

function describeFailover({ failovers, untilUs }: OperationsRecord): string {
  const last = failovers.at(-1);
  if (last === undefined) return 'Nothing failed over.';
  if (last.openedUs === null) return 'The failover has not finished.';
  return `${last.to} became the writer ${formatCount(wholeSeconds(untilUs - last.openedUs), 'second')} ago.`;
}

function describeHang({ requests }: OperationsRecord): string {
  const pending = requests.filter(({ outcome }) => outcome === 'pending');
  return `No responses and no free connections: ${formatCount(pending.length, 'request is', 'requests are')} waiting.`;
}

function describeFailure(record: OperationsRecord, failed: readonly RequestRecord[]): string {
  const error = failed.findLast((request) => request.error !== null)?.error ?? null;
  if (error === MYSQL_ERROR.readOnly) return `ERROR ${error}: …running with the --read-only option`;
  if (error !== null) return `ERROR ${error}: ${mysqlErrorMessage(error)}`;
  const writer = record.failovers.at(-1)?.to;
  const cpu = writer === undefined ? null : latestMetric(record, 'CPUUtilization', writer);
  return cpu !== null && cpu >= SATURATED_CPU_PERCENT
    ? `${writer} is at ${Math.round(cpu)}% CPU, and requests time out waiting for a connection.`
    : 'The pool cannot get a working connection.';
}

const affectedRequests = ({ requests, untilUs }: OperationsRecord): readonly RequestRecord[] =>
  requests.filter((request) => (experienceOf(request, untilUs) ?? 'succeeded') !== 'succeeded');

/** An outage ends once requests succeed for `FINAL_PERIOD_US`. */
const firstRequestsOfOutages = (record: OperationsRecord): readonly RequestRecord[] =>
  affectedRequests(record).filter(
    ({ startUs }, i, all) => startUs - (all[i - 1]?.startUs ?? -Infinity) > FINAL_PERIOD_US,
  );

function outageLengthsUs(record: OperationsRecord): readonly Micros[] {
  const firstRequests = firstRequestsOfOutages(record);
  return firstRequests.flatMap(({ id }, i) => {
    const requests = record.requests.slice(id, firstRequests[i + 1]?.id);
    const outage = outageOf({ ...record, requests });
    return outage ? (outage.toUs ?? record.untilUs) - outage.fromUs : [];
  });
}

/** Describes a run that recovered from several outages, or returns null if it had at most one. */
export function describeRepeatedOutages(
  record: OperationsRecord,
): Pick<Outcome, 'label' | 'headline'> | null {
  const lengthsUs = outageLengthsUs(record);
  if (lengthsUs.length < 2) return null;
  const totalS = wholeSeconds(sum(lengthsUs));
  return {
    label: `Down ${totalS} s in total`,
    headline: `${capitalize(spellCount(lengthsUs.length, 'outage'))} last ${formatCount(totalS, 'second')} in total.`,
  };
}

export function assessAvailability(record: OperationsRecord): Outcome {
  const ongoing = findOngoingOutage(record);
  if (ongoing !== null) return ongoing;
  const outage = outageOf(record);
  const { requests, untilUs } = record;
  if (outage === null) {
    return {
      isResolved: true,
      label: 'No outage',
      headline: 'Every request succeeds.',
      detail: `None of ${formatNumber(requests.length)} requests failed or hung.`,
    };
  }
  const outageS = wholeSeconds((outage.toUs ?? untilUs) - outage.fromUs);
  return {
    isResolved: true,
    label: `Recovered in ${outageS} s`,
    headline: `Writes recover in ${formatCount(outageS, 'second')}.`,
    detail: `${formatCount(affectedRequests(record).length, 'request')} failed or hung in the meantime.`,
    ...describeRepeatedOutages(record),
  };
}
