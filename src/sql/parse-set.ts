import { MAX_LOCK_WAIT_S } from '../scenario/statements/value-schema.ts';
import { DEFAULT_ISOLATION } from '../sim/database/database.ts';
import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { IsolationLevel, Statement } from '../sim/database/statements/statement.ts';
import { DEFAULT_LOCK_WAIT_TIMEOUT_S } from '../sim/database/transactions/lock-wait.ts';
import { isNoOpSet } from './text/no-op-statements.ts';
import { splitAtTopLevelCommas } from './text/split-sql.ts';

const LEVEL_HINT =
  'use SET SESSION TRANSACTION ISOLATION LEVEL with REPEATABLE READ or READ COMMITTED';
const SETTABLE_VARIABLES_HINT =
  'only transaction_isolation, innodb_lock_wait_timeout, foreign_key_checks, aurora_replica_read_consistency, and aurora_read_replica_read_committed can be set, one at a time';

const ISOLATION_LEVELS: readonly IsolationLevel[] = ['repeatable-read', 'read-committed'];
const CONSISTENCY_LEVELS = ['', 'eventual', 'session', 'global'] as const;

const SET_TRANSACTION = /^(?:(session|local|global) )?transaction (?:isolation level (.+)|(.+))$/i;
const ASSIGNMENT =
  /^(@@)?(?:(session|local|global|persist)[ .])?([\w$]+) ?:?= ?(?:(['"])([^'"]*)\4|([\w.+-]+))$/i;

/** A dump restores the variable from a user variable, in which it has saved the default. */
const FOREIGN_KEY_CHECKS =
  /^(?:session |local |@@(?:session\.|local\.)?)?foreign_key_checks ?:?= ?'?(?:(0|off|false)|1|on|true|default|@old_\w+)'?$/i;

/**
 * Returns the value that a SET gives to `foreign_key_checks`, or null unless that is all it
 * does. Dumps set it together with variables that have no effect here.
 */
function foreignKeyChecksOf(sql: string): boolean | null {
  let on: boolean | null = null;
  for (const assignment of splitAtTopLevelCommas(sql)) {
    const match = FOREIGN_KEY_CHECKS.exec(assignment);
    if (match) on = match[1] === undefined;
    else if (!isNoOpSet(`set ${assignment}`)) return null;
  }
  return on;
}

/** Parses a SET statement. `sql` is the text after the SET keyword. */
export function parseSetStatement(sql: string): Statement {
  const on = foreignKeyChecksOf(sql);
  if (on !== null) return { kind: 'set-foreign-key-checks', on };
  const [, scope, level, mode] = SET_TRANSACTION.exec(sql) ?? [];
  if (mode || level?.includes(','))
    return rejectUnsupported(
      mode ? `SET TRANSACTION ${mode.toUpperCase()}` : 'An access mode in SET TRANSACTION',
      'use START TRANSACTION with READ ONLY or READ WRITE',
    );
  if (level)
    return parseIsolationLevel(/session|local/i.test(scope ?? ''), level.replace(' ', '-'));
  if (/^@[^@]/.test(sql)) return rejectUnsupported('A user variable', 'use a literal value');
  const assignment = ASSIGNMENT.exec(sql);
  if (assignment !== null) return parseVariableAssignment(assignment);
  if (splitAtTopLevelCommas(sql).length > 1)
    return rejectUnsupported('SET with several variables', SETTABLE_VARIABLES_HINT);
  return /^[@\w$. ]+:?=/.test(sql)
    ? rejectUnsupported('SET with an expression', 'assign a literal value')
    : rejectUnsupported(`SET ${sql.split(' ', 1)[0]?.toUpperCase()}`, SETTABLE_VARIABLES_HINT);
}

const VARIABLE_DEFAULTS: Readonly<Record<string, string>> = {
  transaction_isolation: DEFAULT_ISOLATION,
  innodb_lock_wait_timeout: String(DEFAULT_LOCK_WAIT_TIMEOUT_S),
  aurora_read_replica_read_committed: 'off',
};

function parseVariableAssignment(match: readonly string[]): Statement {
  const [, atPrefix, scope = '', rawName = '', , quoted, bare = ''] = match;
  const name = rawName.toLowerCase().replace(/^tx_/, 'transaction_');
  const isGlobal = /global|persist/i.test(scope);
  const value = /^default$/i.test(bare)
    ? (VARIABLE_DEFAULTS[name] ?? '')
    : (quoted ?? bare).toLowerCase();
  switch (name) {
    case 'transaction_isolation':
      // In MySQL, the `@@` prefix without a scope sets the isolation level for the next transaction
      // only.
      return parseIsolationLevel(!isGlobal && !(atPrefix && !scope), value);
    case 'innodb_lock_wait_timeout':
      return parseLockWaitTimeout(isGlobal, Number(value));
    case 'aurora_replica_read_consistency':
      return parseReadConsistency(isGlobal, value);
    case 'aurora_read_replica_read_committed':
      return parseReplicaReadCommitted(isGlobal, value);
    case 'foreign_key_checks':
      return rejectUnsupported('This SET foreign_key_checks', 'set it to 0 or 1 in each session');
    case 'autocommit':
      return rejectUnsupported('SET AUTOCOMMIT', 'use BEGIN to start a transaction');
    default:
      return rejectUnsupported(`SET ${rawName}`, SETTABLE_VARIABLES_HINT);
  }
}

function parseIsolationLevel(isSessionScope: boolean, value: string): Statement {
  if (!isSessionScope)
    return rejectUnsupported(
      'Setting the isolation level globally or for one transaction',
      LEVEL_HINT,
    );
  const level = ISOLATION_LEVELS.find((each) => each === value.toLowerCase());
  return level
    ? { kind: 'set-isolation', level }
    : rejectUnsupported(`The isolation level ${value.replace('-', ' ').toUpperCase()}`, LEVEL_HINT);
}

function parseLockWaitTimeout(isGlobal: boolean, seconds: number): Statement {
  if (isGlobal) return rejectUnsupported('Setting the timeout globally', 'set it in each session');
  if (Number.isInteger(seconds) && seconds >= 1 && seconds <= MAX_LOCK_WAIT_S)
    return { kind: 'set-lock-wait', seconds };
  return rejectSql(
    `innodb_lock_wait_timeout must be a whole number of seconds from 1 to ${MAX_LOCK_WAIT_S}.`,
  );
}

function parseReadConsistency(isGlobal: boolean, value: string): Statement {
  if (isGlobal)
    return rejectUnsupported('Setting the read consistency globally', 'set it in each session');
  const level = CONSISTENCY_LEVELS.find((each) => each === value);
  if (level === undefined)
    return rejectUnsupported(
      'That read consistency level',
      "use 'eventual', 'session', or 'global'",
    );
  return { kind: 'set-consistency', level };
}

function parseReplicaReadCommitted(isGlobal: boolean, value: string): Statement {
  if (isGlobal)
    return rejectUnsupported('Enabling READ COMMITTED globally', 'set it in each session');
  const on = /^(on|true|1)$/.test(value);
  if (on || /^(off|false|0)$/.test(value)) return { kind: 'set-read-committed', on };
  return rejectSql('aurora_read_replica_read_committed must be ON or OFF.');
}
