import type { Lsn } from '../../database/ids.ts';
import type { LogRecord } from './record.ts';
import type { RecoveryResponse } from './recovery-points.ts';

/**
 * The LSNs that each segment holds in Figure 3 of SIGMOD'18. Odd LSNs belong to the first group and
 * even LSNs to the second. The mini-transactions are {100,101}, {102,103,104} and {105,106,107}.
 */
export const LSNS_BY_MEMBER: Readonly<Record<string, readonly Lsn[]>> = {
  A1: [101, 105],
  B1: [101, 103, 105],
  C1: [101, 103, 105, 107],
  D1: [101, 103, 107],
  E1: [101, 103, 107],
  F1: [101, 107],
  A2: [100, 102, 104, 106],
  B2: [100, 104, 106],
  C2: [100, 102],
  D2: [100, 104],
  E2: [100, 102],
  F2: [100, 102, 104, 106],
};
const CPLS = [101, 104, 107];
export const BASE_LSN = 99;

export const figureRecord = (lsn: Lsn, epoch = 1): LogRecord => ({
  lsn,
  group: lsn % 2 === 1 ? 0 : 1,
  page: 0,
  kind: 'data',
  txn: 1,
  delta: { kind: 'reset-undo' },
  mtr: 1,
  cpl: CPLS.includes(lsn),
  prevVolumeLsn: lsn - 1,
  prevSegmentLsn: Math.max(lsn - 2, BASE_LSN),
  prevBlockLsn: 0,
  epoch,
});

/** Returns the response that a segment from Figure 3 would send to a recovering writer. */
export function recoveryResponseOf(member: string): RecoveryResponse {
  const lsns = LSNS_BY_MEMBER[member] ?? [];
  let scl = BASE_LSN;
  for (const lsn of lsns) if (Math.max(lsn - 2, BASE_LSN) === scl) scl = lsn;
  return { scl, hint: BASE_LSN, tail: BASE_LSN, records: lsns.map((lsn) => figureRecord(lsn)) };
}

export const groupMembers = (group: 1 | 2): readonly string[] =>
  [...'ABCDEF'].map((m) => `${m}${group}`);

/** Returns all combinations of three of a group's six members. */
export const combinationsOfThree = (six: readonly string[]): readonly (readonly string[])[] =>
  six.flatMap((a, i) =>
    six.slice(i + 1).flatMap((b, j) => six.slice(i + j + 2).map((c) => [a, b, c])),
  );
