import { groups } from 'd3-array';
import type { OperationsRecord, RequestRecord } from '../../../analysis/incidents/record.ts';
import { experienceOf } from '../../../analysis/incidents/requests.ts';
import { mysqlErrorMessage } from '../../../sim/aurora/application/mysql-messages.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatSeconds } from '../../../text/time.ts';

type Row = readonly (string | number)[];

const errorText = (error: number): string => `ERROR ${error}: ${mysqlErrorMessage(error)}`;

/** Counts the application's connections by endpoint, instance and state. */
export function connectionRows({ application }: ClusterView): readonly Row[] {
  const byState = groups(application?.connections ?? [], ({ endpoint, instance, state, error }) =>
    [endpoint, instance ?? 'none', error === null ? state : `${state} (${error})`].join('|'),
  );
  return byState.map(([key, { length }]) => [length, ...key.split('|')]);
}

/** Returns what the application would have logged for a request by `nowUs`, or null if it went well. */
function problemOf(request: RequestRecord, nowUs: Micros): string | null {
  const { startUs, endUs, outcome, error, retries, retriedError } = request;
  if (startUs > nowUs) return null;
  if (endUs === null || endUs > nowUs) {
    const pending = { ...request, endUs: null, outcome: 'pending' } as const;
    return experienceOf(pending, nowUs) === 'hanging' ? 'Still waiting for a response' : null;
  }
  if (outcome === 'stale') return 'Committed, but the next read did not see the write';
  if (outcome === 'failed')
    return error === null ? 'Timed out waiting for a free connection' : errorText(error);
  if (retriedError) return `Succeeded on a retry after ${errorText(retriedError)}`;
  if (retries > 0) return 'Succeeded after a retry';
  return experienceOf(request, nowUs) === 'hanging' ? 'Succeeded after more than 1 s' : null;
}

/** Groups the requests that went wrong by their result, with the first and last start time of each. */
export const errorRows = ({ requests }: OperationsRecord, nowUs: Micros): readonly Row[] =>
  groups(requests, (request) => problemOf(request, nowUs)).flatMap(([problem, group]) => {
    const times = [group[0], group.at(-1)].map((each) => formatSeconds(each?.startUs ?? 0, 0));
    return problem === null ? [] : [[group.length, ...times, problem]];
  });
