import {
  selectAllOrdersStatement,
  ORDERS_TABLE as table,
} from '../../../../sim/aurora/script-builders.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { SeededRng } from '../../seeded-rng.ts';

/**
 * Sessions use keys from 1 to this value, below the built-in workload's keys. The range is small so
 * that sessions conflict.
 */
const MAX_KEY = 6;

/** Reads every row that the sessions write. */
export const SELECT_ALL_SESSION_ROWS: Statement = {
  ...selectAllOrdersStatement(),
  where: [{ column: 'id', is: '<=', value: MAX_KEY }],
};

/** Generates a write with a nearly unique value, so that a read reveals which write it saw. */
function randomWrite(rng: SeededRng): Statement {
  const key = rng.between(1, MAX_KEY);
  const value = `v${rng.below(100_000)}`;
  const where = [{ column: 'id', is: '=', value: key }] as const;
  const set = [{ column: 'item', value }];
  const insert = { kind: 'insert', table, columns: null, rows: [[key, value]] } as const;
  const pair = [...insert.rows, [(key % MAX_KEY) + 1, value]];
  return rng.pick<Statement>([
    { ...insert, onDuplicate: [] },
    { ...insert, onDuplicate: set },
    { ...insert, onDuplicate: 'replace' },
    { ...insert, rows: pair, onDuplicate: [] },
    { ...insert, rows: pair, onDuplicate: 'replace' },
    { kind: 'update', table, set, where },
    { kind: 'delete', table, where },
  ]);
}

/**
 * Generates less common statements for use inside a transaction: a savepoint, a locking read, or
 * DDL (which commits the transaction).
 */
const randomRareStatements = (rng: SeededRng): readonly Statement[] =>
  rng.pick<readonly Statement[]>([
    [{ kind: 'savepoint', name: 's' }, randomWrite(rng), { kind: 'rollback-to', name: 's' }],
    [{ ...SELECT_ALL_SESSION_ROWS, lock: 'update' }],
    [{ kind: 'create-database', name: 'other', ifMissing: rng.chancePermille(500) }],
  ]);

function randomTransactionStep(rng: SeededRng): readonly Statement[] {
  if (rng.chancePermille(80)) return randomRareStatements(rng);
  return rng.chancePermille(650) ? [randomWrite(rng)] : [SELECT_ALL_SESSION_ROWS];
}

/**
 * The statements that a user runs before and after a fault. A transaction usually spans both parts.
 */
export interface SessionScript {
  readonly beforeFault: readonly Statement[];
  readonly afterFault: readonly Statement[];
}

export function writerScript(rng: SeededRng): SessionScript {
  if (rng.chancePermille(200))
    return {
      beforeFault: [randomWrite(rng), SELECT_ALL_SESSION_ROWS],
      afterFault: [randomWrite(rng), SELECT_ALL_SESSION_ROWS],
    };
  const begin: Statement = { kind: 'begin', ...(rng.chancePermille(150) && { snapshot: true }) };
  const end: Statement = { kind: rng.pick(['commit', 'commit', 'commit', 'rollback', 'begin']) };
  return {
    beforeFault: [
      begin,
      randomWrite(rng),
      ...(rng.chancePermille(500) ? randomTransactionStep(rng) : []),
    ],
    afterFault: [
      ...(rng.chancePermille(500) ? randomTransactionStep(rng) : []),
      end,
      SELECT_ALL_SESSION_ROWS,
    ],
  };
}

export function readerScript(rng: SeededRng): SessionScript {
  const level = rng.pick(['repeatable-read', 'repeatable-read', 'read-committed'] as const);
  return {
    beforeFault: [{ kind: 'set-isolation', level }, { kind: 'begin' }, SELECT_ALL_SESSION_ROWS],
    afterFault: [SELECT_ALL_SESSION_ROWS, { kind: 'commit' }, SELECT_ALL_SESSION_ROWS],
  };
}

export function forwardingScript(rng: SeededRng): SessionScript {
  const level = rng.pick(['eventual', 'session', 'global'] as const);
  const { beforeFault, afterFault } = writerScript(rng);
  return { beforeFault: [{ kind: 'set-consistency', level }, ...beforeFault], afterFault };
}
