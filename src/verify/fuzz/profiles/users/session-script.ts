import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { Dice } from '../../dice.ts';

const table = { database: 'shop', table: 'orders' } as const;

/** Few rows, so that sessions conflict. They lie below the rows of the built-in workload. */
const MAX_KEY = 6;

/** Reads every row that the sessions write. */
export const READ_ALL: Statement = {
  kind: 'select',
  table,
  columns: 'all',
  where: [{ column: 'id', is: '<=', value: MAX_KEY }],
  limit: null,
};

/** Values hardly ever repeat, so a read shows which write it saw. */
function write(dice: Dice): Statement {
  const key = dice.between(1, MAX_KEY);
  const value = `v${dice.below(100_000)}`;
  const where = [{ column: 'id', is: '=', value: key }] as const;
  const set = [{ column: 'item', value }];
  const insert = { kind: 'insert', table, columns: null, rows: [[key, value]] } as const;
  const pair = [...insert.rows, [(key % MAX_KEY) + 1, value]];
  return dice.pick<Statement>([
    { ...insert, onDuplicate: [] },
    { ...insert, onDuplicate: set },
    { ...insert, onDuplicate: 'replace' },
    { ...insert, rows: pair, onDuplicate: [] },
    { ...insert, rows: pair, onDuplicate: 'replace' },
    { kind: 'update', table, set, where },
    { kind: 'delete', table, where },
  ]);
}

/** Rarer statements inside a transaction. The DDL commits it. */
const aside = (dice: Dice): readonly Statement[] =>
  dice.pick<readonly Statement[]>([
    [{ kind: 'savepoint', name: 's' }, write(dice), { kind: 'rollback-to', name: 's' }],
    [{ ...READ_ALL, lock: 'update' }],
    [{ kind: 'create-database', name: 'other', ifMissing: dice.permille(500) }],
  ]);

function work(dice: Dice): readonly Statement[] {
  if (dice.permille(80)) return aside(dice);
  return dice.permille(650) ? [write(dice)] : [READ_ALL];
}

/** What a user types before a fault, and after it. A transaction usually spans the two. */
export interface SessionScript {
  readonly before: readonly Statement[];
  readonly after: readonly Statement[];
}

export function writerScript(dice: Dice): SessionScript {
  if (dice.permille(200))
    return { before: [write(dice), READ_ALL], after: [write(dice), READ_ALL] };
  const begin: Statement = { kind: 'begin', ...(dice.permille(150) && { snapshot: true }) };
  const end: Statement = { kind: dice.pick(['commit', 'commit', 'commit', 'rollback', 'begin']) };
  return {
    before: [begin, write(dice), ...(dice.permille(500) ? work(dice) : [])],
    after: [...(dice.permille(500) ? work(dice) : []), end, READ_ALL],
  };
}

export function readerScript(dice: Dice): SessionScript {
  const level = dice.pick(['repeatable-read', 'repeatable-read', 'read-committed'] as const);
  return {
    before: [{ kind: 'set-isolation', level }, { kind: 'begin' }, READ_ALL],
    after: [READ_ALL, { kind: 'commit' }, READ_ALL],
  };
}

export function forwardingScript(dice: Dice): SessionScript {
  const level = dice.pick(['eventual', 'session', 'global'] as const);
  const { before, after } = writerScript(dice);
  return { before: [{ kind: 'set-consistency', level }, ...before], after };
}
