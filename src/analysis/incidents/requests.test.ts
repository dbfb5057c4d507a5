import { describe, expect, it } from 'vitest';
import { seconds } from '../../sim/engine/time.ts';
import type { OperationsRecord, RequestRecord } from './record.ts';
import { outageOf, requestsPerSecond } from './requests.ts';

type Row = readonly [startS: number, endS: number | null, outcome: RequestRecord['outcome']];

const recordOf = (untilS: number, rows: readonly Row[]): OperationsRecord => ({
  untilUs: seconds(untilS),
  requests: rows.map(([startS, endS, outcome], id) => ({
    id,
    startUs: seconds(startS),
    endUs: endS === null ? null : seconds(endS),
    outcome,
    error: null,
    instance: null,
    retries: 0,
  })),
  failovers: [],
  consoleReplies: [],
  rdsEvents: [],
  metrics: [],
});

const ROWS: readonly Row[] = [
  [0.1, 0.2, 'succeeded'],
  [0.5, 0.6, 'stale'],
  [1.1, 1.2, 'failed'],
  [1.5, 3, 'succeeded'],
  [2.5, null, 'pending'],
];

describe('requestsPerSecond', () => {
  it('counts a slow request as hanging, even if it succeeds later', () => {
    expect(requestsPerSecond(recordOf(4, ROWS))).toEqual([
      { succeeded: 1, failed: 1, hanging: 0 },
      { succeeded: 0, failed: 1, hanging: 1 },
      { succeeded: 0, failed: 0, hanging: 1 },
      { succeeded: 0, failed: 0, hanging: 0 },
    ]);
  });

  it('stops before a second whose requests are too recent to classify', () => {
    expect(requestsPerSecond(recordOf(3.2, ROWS))).toHaveLength(2);
  });
});

describe('outageOf', () => {
  it('is null if every request succeeded', () => {
    expect(outageOf(recordOf(1, ROWS.slice(0, 1)))).toBeNull();
  });

  it('has no end while the latest request is bad', () => {
    expect(outageOf(recordOf(4, ROWS))).toEqual({ fromUs: seconds(0.5), toUs: null });
  });

  it('ends with the first success after the last bad request', () => {
    const record = recordOf(6, [...ROWS, [4, 4.1, 'succeeded'], [5, 5.1, 'succeeded']]);
    expect(outageOf(record)).toEqual({ fromUs: seconds(0.5), toUs: seconds(4.1) });
  });
});
