import { MAX_DISK_DELAY_MS, MAX_FAULT_DURATION_S } from '../scenario/statements/system-schema.ts';
import { rejectSql } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { DiskFaultTarget, FaultInjection } from '../sim/database/statements/system.ts';
import { parseIdentifier } from './parse-primitives.ts';

const NUMBER = '(\\d+(?:\\.\\d+)?)';
const FAULT_SYNTAX_HINT =
  'Use ALTER SYSTEM CRASH, or ALTER SYSTEM SIMULATE 50 PERCENT <fault> FOR INTERVAL 5 SECOND, where <fault> is READ REPLICA FAILURE, DISK FAILURE, or DISK CONGESTION BETWEEN 10 AND 20 MILLISECONDS';

const CRASH = /^crash(?: (instance|dispatcher|node))?$/i;
const SIMULATE = new RegExp(
  `^simulate ${NUMBER} percent (.+) for interval ${NUMBER} (second|minute|hour|day|week|month|quarter|year)s?$`,
  'i',
);
const REPLICA_FAILURE = /^read replica failure(?: to (?:all|(['"`]?)([^'"`]+)\1))?$/i;
/** Matches the optional target disk or node, which may appear before or after the delay range. */
const DISK_OR_NODE_TARGET = / (?:in )?(disk|node) (\d{1,9})\b/i;
const CONGESTION = /^disk congestion between (\d+) and (\d+) milliseconds$/i;
const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {
  second: 1,
  minute: 60,
  hour: 3_600,
  day: 86_400,
};

/** Parses an Aurora fault injection query. `sql` is the text after ALTER SYSTEM. */
export function parseAlterSystem(sql: string): Statement {
  const crash = CRASH.exec(sql);
  if (crash) {
    const what = (['dispatcher', 'node'] as const).find((each) => each === crash[1]?.toLowerCase());
    return { kind: 'system', does: 'crash', what: what ?? 'instance' };
  }
  const [, percent, what = '', quantity, unit = ''] = SIMULATE.exec(sql) ?? [];
  const fault =
    parseFault(what) ??
    rejectSql(`This is not an Aurora fault injection query. ${FAULT_SYNTAX_HINT}.`);
  if (Number(percent) > 100) return rejectSql('The failure rate cannot exceed 100 PERCENT.');
  const seconds =
    Number(quantity) * (SECONDS_PER_UNIT[unit.toLowerCase()] ?? Number.POSITIVE_INFINITY);
  if (!(Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_FAULT_DURATION_S))
    return rejectSql('The interval must be a whole number of seconds, from 1 SECOND to 1 DAY.');
  const ppm = Math.round(Number(percent) * 10_000);
  return { kind: 'system', does: 'simulate', fault, ppm, seconds };
}

function parseFault(sql: string): FaultInjection | null {
  const replica = REPLICA_FAILURE.exec(sql);
  if (replica)
    return {
      is: 'replica-failure',
      replica: replica[2] ? parseIdentifier(replica[2], 'replica') : null,
    };
  return parseDiskFault(sql);
}

function parseDiskFault(sql: string): FaultInjection | null {
  const [targetText = '', targetKind, index] = DISK_OR_NODE_TARGET.exec(sql) ?? [];
  const disks: DiskFaultTarget = targetKind
    ? { of: /disk/i.test(targetKind) ? 'disk' : 'node', index: Number(index) }
    : null;
  const rest = sql.replace(targetText, '');
  if (/^disk failure$/i.test(rest)) return { is: 'disk-failure', in: disks };
  const [fromMs, toMs] = CONGESTION.exec(rest)?.slice(1).map(Number) ?? [];
  if (fromMs === undefined || toMs === undefined) return null;
  if (fromMs <= toMs && toMs <= MAX_DISK_DELAY_MS)
    return { is: 'disk-congestion', in: disks, fromMs, toMs };
  return rejectSql(
    `BETWEEN needs the shorter delay first, and neither delay can exceed ${MAX_DISK_DELAY_MS} ms.`,
  );
}
