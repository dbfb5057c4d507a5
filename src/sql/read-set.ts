import { LONGEST_LOCK_WAIT_S } from '../scenario/statements/value-schema.ts';
import { DEFAULT_ISOLATION } from '../sim/database/database.ts';
import type { IsolationLevel, Statement } from '../sim/database/statements/statement.ts';
import { DEFAULT_LOCK_WAIT_TIMEOUT_S } from '../sim/database/transactions/lock-wait.ts';
import { refuseSql, unsupported } from './ast.ts';

const LEVEL_HINT =
  'use SET SESSION TRANSACTION ISOLATION LEVEL with REPEATABLE READ or READ COMMITTED';
const CAN_BE_SET =
  'only transaction_isolation, innodb_lock_wait_timeout, aurora_replica_read_consistency, and aurora_read_replica_read_committed can be set, one at a time';

const LEVELS: readonly IsolationLevel[] = ['repeatable-read', 'read-committed'];
const CONSISTENCIES = ['', 'eventual', 'session', 'global'] as const;

const TRANSACTION = /^(?:(session|local|global) )?transaction (?:isolation level (.+)|(.+))$/i;
const ASSIGNMENT =
  /^(@@)?(?:(session|local|global|persist)[ .])?([\w$]+) ?:?= ?(?:(['"])([^'"]*)\4|([\w.+-]+))$/i;

/** What follows SET. */
export function readSet(sql: string): Statement {
  const [, of, level, mode] = TRANSACTION.exec(sql) ?? [];
  if (mode)
    return unsupported(
      `SET TRANSACTION ${mode.toUpperCase()}`,
      'use START TRANSACTION with READ ONLY or READ WRITE',
    );
  if (level) return readIsolation(/session|local/i.test(of ?? ''), level.replace(' ', '-'));
  if (/^@[^@]/.test(sql)) return unsupported('A user variable', 'use a literal value');
  return readAssignment(ASSIGNMENT.exec(sql) ?? []);
}

/** What DEFAULT stands for. */
const DEFAULTS: Readonly<Record<string, string>> = {
  transaction_isolation: DEFAULT_ISOLATION,
  innodb_lock_wait_timeout: String(DEFAULT_LOCK_WAIT_TIMEOUT_S),
  aurora_read_replica_read_committed: 'off',
};

function readAssignment([
  ,
  signs,
  scope = '',
  rawName = '',
  ,
  quoted,
  bare = '',
]: readonly string[]): Statement {
  const name = rawName.toLowerCase().replace(/^tx_/, 'transaction_');
  const isGlobal = /global|persist/i.test(scope);
  const value = /^default$/i.test(bare) ? (DEFAULTS[name] ?? '') : (quoted ?? bare).toLowerCase();
  switch (name) {
    case 'transaction_isolation':
      // With @@ alone it is for the next transaction only.
      return readIsolation(!isGlobal && !(signs && !scope), value);
    case 'innodb_lock_wait_timeout':
      return readLockWait(isGlobal, Number(value));
    case 'aurora_replica_read_consistency':
      return readConsistency(isGlobal, value);
    case 'aurora_read_replica_read_committed':
      return readReadCommitted(isGlobal, value);
    case 'autocommit':
      return unsupported('SET AUTOCOMMIT', 'use BEGIN to start a transaction');
    default:
      return unsupported(`SET ${rawName}`.trim(), CAN_BE_SET);
  }
}

function readIsolation(isOfSession: boolean, value: string): Statement {
  if (!isOfSession)
    return unsupported('Setting the isolation level globally or for one transaction', LEVEL_HINT);
  const level = LEVELS.find((each) => each === value.toLowerCase());
  return level ? { kind: 'set-isolation', level } : unsupported('That isolation level', LEVEL_HINT);
}

function readLockWait(isGlobal: boolean, seconds: number): Statement {
  if (isGlobal) return unsupported('Setting the timeout globally', 'set it in each session');
  if (Number.isInteger(seconds) && seconds >= 1 && seconds <= LONGEST_LOCK_WAIT_S)
    return { kind: 'set-lock-wait', seconds };
  return refuseSql(
    `innodb_lock_wait_timeout must be a whole number of seconds from 1 to ${LONGEST_LOCK_WAIT_S}.`,
  );
}

function readConsistency(isGlobal: boolean, value: string): Statement {
  if (isGlobal)
    return unsupported('Setting the read consistency globally', 'set it in each session');
  const level = CONSISTENCIES.find((each) => each === value);
  if (level === undefined)
    return unsupported('That read consistency level', "use 'eventual', 'session', or 'global'");
  return { kind: 'set-consistency', level };
}

function readReadCommitted(isGlobal: boolean, value: string): Statement {
  if (isGlobal) return unsupported('Enabling READ COMMITTED globally', 'set it in each session');
  const on = /^(on|true|1)$/.test(value);
  if (on || /^(off|false|0)$/.test(value)) return { kind: 'set-read-committed', on };
  return refuseSql('aurora_read_replica_read_committed must be ON or OFF.');
}
