import { expect, it } from 'vitest';
import type { OperationsRecord, RequestRecord } from '../../analysis/incidents/record.ts';
import { itemOfRequest } from '../../sim/aurora/application/statements.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { actAtSecond } from './incident-run.ts';
import { INCIDENTS } from './incidents.ts';
import type { IncidentName } from './names.ts';

/** Builds a record with one request per second, which succeeds unless `change` says otherwise. */
const recordOf = (
  lengthS: number,
  change: (second: number) => Partial<RequestRecord> = () => ({}),
): OperationsRecord => ({
  untilUs: seconds(lengthS),
  requests: Array.from({ length: lengthS }, (_, id) => ({
    id,
    startUs: seconds(id),
    endUs: seconds(id) + millis(5),
    outcome: 'succeeded',
    error: null,
    instance: 'W',
    retries: 0,
    ...change(id),
  })),
  failovers: [],
  consoleReplies: [],
  rdsEvents: [],
  metrics: [],
});

const failDuring =
  (...periods: readonly (readonly [fromS: number, toS: number])[]) =>
  (second: number): Partial<RequestRecord> =>
    periods.some(([from, to]) => second >= from && second < to) ? { outcome: 'failed' } : {};

function assessAfterKill(name: IncidentName, record: OperationsRecord) {
  const { run, assess } = INCIDENTS[name];
  const kill = actAtSecond(80, { op: 'crash', target: 'R1' });
  return assess(record, { ...run, interventions: [...run.interventions, kill] });
}

/** Adds the reply to the audit query, which finds one order for each of the first 80 checkouts. */
const withAudit = (record: OperationsRecord): OperationsRecord => ({
  ...record,
  consoleReplies: [
    {
      atUs: seconds(79.6),
      session: 102,
      problem: null,
      result: {
        kind: 'rows',
        columns: ['item', 'id'],
        rows: record.requests.slice(0, 80).map(({ id }) => [itemOfRequest(id), id]),
      },
    },
  ],
});

it('does not count the healthy time between two outages', () => {
  const record = recordOf(170, failDuring([20, 38], [120, 137]));
  expect(assessAfterKill('read-only', record)).toMatchObject({
    label: 'Down 35 s in total',
    headline: 'Two outages last 35 seconds in total.',
  });
});

it('counts a brief recovery as part of one outage', () => {
  const record = recordOf(120, failDuring([20, 38], [42, 50]));
  expect(assessAfterKill('read-only', record).label).toBe('Recovered in 30 s');
});

it.each(Object.keys(INCIDENTS) as IncidentName[])(
  'reports an outage that lasts until the end of %s',
  (name) => {
    const record = recordOf(130, (second) =>
      second === 1 ? { outcome: 'stale' } : failDuring([80, 130])(second),
    );
    expect(assessAfterKill(name, withAudit(record))).toMatchObject({
      isResolved: false,
      label: '100% failing',
    });
  },
);

it('does not read a missing history list length as zero', () => {
  expect(assessAfterKill('history-list', recordOf(120))).toMatchObject({
    isResolved: false,
    label: 'Not reported',
  });
});

it('does not call a killed replica idle', () => {
  expect(assessAfterKill('one-reader', recordOf(300)).detail).toBe(
    'The reads went to one instance.',
  );
});

it('vouches only for the checkouts that the audit saw', () => {
  expect(assessAfterKill('duplicate', withAudit(recordOf(130))).headline).toBe(
    'The first 80 checkouts placed exactly one order each.',
  );
});

it('does not take a moving hot spot for balanced reads', () => {
  const { run, assess } = INCIDENTS['one-reader'];
  const rotatingEvery = (periodS: number) =>
    recordOf(300, (second) => ({ instance: `R${1 + (Math.floor(second / periodS) % 3)}` }));
  expect(assess(rotatingEvery(20), run)).toMatchObject({
    isResolved: false,
    label: 'Busiest peaks at 100%',
  });
  expect(assess(rotatingEvery(1), run)).toMatchObject({
    isResolved: true,
    label: 'Busiest peaks at 40%',
  });
});

it('does not say that requests still fail once they succeed again', () => {
  expect(assessAfterKill('read-only', recordOf(120, failDuring([80, 114])))).toMatchObject({
    isResolved: false,
    headline: 'Requests have succeeded for only 6 seconds.',
  });
});

it('does not blame a later outage on a failover that requests recovered from', () => {
  const failovers = [
    { to: 'R1', openedUs: seconds(36) },
  ] as unknown as OperationsRecord['failovers'];
  const headline = (...periods: [number, number][]) =>
    assessAfterKill('read-only', { ...recordOf(130, failDuring(...periods)), failovers }).headline;
  expect(headline([20, 38], [80, 130])).toBe('Requests began to fail 50 seconds ago.');
  expect(headline([20, 130])).toBe('R1 became the writer 94 seconds ago. Requests still fail.');
});
