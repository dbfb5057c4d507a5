import { LONGEST_DELAY_MS, LONGEST_FAULT_S } from '../scenario/statements/system-schema.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { DiskFaultTarget, FaultInjection } from '../sim/database/statements/system.ts';
import { refuseSql } from './ast.ts';
import { readName } from './read-value.ts';

const NUMBER = '(\\d+(?:\\.\\d+)?)';
const FAULTS =
  'Use ALTER SYSTEM CRASH, or ALTER SYSTEM SIMULATE 50 PERCENT <fault> FOR INTERVAL 5 SECOND, where <fault> is READ REPLICA FAILURE, DISK FAILURE, or DISK CONGESTION BETWEEN 10 AND 20 MILLISECONDS';

const CRASH = /^crash(?: (instance|dispatcher|node))?$/i;
const SIMULATE = new RegExp(
  `^simulate ${NUMBER} percent (.+) for interval ${NUMBER} (second|minute|hour|day|week|month|quarter|year)s?$`,
  'i',
);
const REPLICA = /^read replica failure(?: to (?:all|(['"`]?)([^'"`]+)\1))?$/i;
/** Taken before the delay and after it. */
const IN = / (?:in )?(disk|node) (\d{1,9})\b/i;
const CONGESTION = /^disk congestion between (\d+) and (\d+) milliseconds$/i;
const SECONDS: Readonly<Record<string, number>> = {
  second: 1,
  minute: 60,
  hour: 3_600,
  day: 86_400,
};

/** What follows ALTER SYSTEM: Aurora's fault injection queries. */
export function readAlterSystem(sql: string): Statement {
  const crash = CRASH.exec(sql);
  if (crash) {
    const what = (['dispatcher', 'node'] as const).find((each) => each === crash[1]?.toLowerCase());
    return { kind: 'system', does: 'crash', what: what ?? 'instance' };
  }
  const [, percent, what = '', quantity, unit = ''] = SIMULATE.exec(sql) ?? [];
  const fault =
    readFault(what) ?? refuseSql(`This is not an Aurora fault injection query. ${FAULTS}.`);
  if (Number(percent) > 100) return refuseSql('The failure rate cannot exceed 100 PERCENT.');
  const seconds = Number(quantity) * (SECONDS[unit.toLowerCase()] ?? Number.POSITIVE_INFINITY);
  if (!(Number.isInteger(seconds) && seconds >= 1 && seconds <= LONGEST_FAULT_S))
    return refuseSql('The interval must be a whole number of seconds, from 1 SECOND to 1 DAY.');
  const ppm = Math.round(Number(percent) * 10_000);
  return { kind: 'system', does: 'simulate', fault, ppm, seconds };
}

function readFault(sql: string): FaultInjection | null {
  const replica = REPLICA.exec(sql);
  if (replica)
    return { is: 'replica-failure', replica: replica[2] ? readName(replica[2], 'replica') : null };
  return readDiskFault(sql);
}

function readDiskFault(sql: string): FaultInjection | null {
  const [where = '', of, index] = IN.exec(sql) ?? [];
  const disks: DiskFaultTarget = of
    ? { of: /disk/i.test(of) ? 'disk' : 'node', index: Number(index) }
    : null;
  const rest = sql.replace(where, '');
  if (/^disk failure$/i.test(rest)) return { is: 'disk-failure', in: disks };
  const [fromMs, toMs] = CONGESTION.exec(rest)?.slice(1).map(Number) ?? [];
  if (fromMs === undefined || toMs === undefined) return null;
  if (fromMs <= toMs && toMs <= LONGEST_DELAY_MS)
    return { is: 'disk-congestion', in: disks, fromMs, toMs };
  return refuseSql(
    `BETWEEN needs the shorter delay first, and neither delay can exceed ${LONGEST_DELAY_MS} ms.`,
  );
}
