import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { SeededRng } from '../../dice.ts';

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
function write(rng: SeededRng): Statement {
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

/** Rarer statements inside a transaction. The DDL commits it. */
const aside = (rng: SeededRng): readonly Statement[] =>
  rng.pick<readonly Statement[]>([
    [{ kind: 'savepoint', name: 's' }, write(rng), { kind: 'rollback-to', name: 's' }],
    [{ ...READ_ALL, lock: 'update' }],
    [{ kind: 'create-database', name: 'other', ifMissing: rng.permille(500) }],
  ]);

function work(rng: SeededRng): readonly Statement[] {
  if (rng.permille(80)) return aside(rng);
  return rng.permille(650) ? [write(rng)] : [READ_ALL];
}

/** What a user types before a fault, and after it. A transaction usually spans the two. */
export interface SessionScript {
  readonly before: readonly Statement[];
  readonly after: readonly Statement[];
}

export function writerScript(rng: SeededRng): SessionScript {
  if (rng.permille(200)) return { before: [write(rng), READ_ALL], after: [write(rng), READ_ALL] };
  const begin: Statement = { kind: 'begin', ...(rng.permille(150) && { snapshot: true }) };
  const end: Statement = { kind: rng.pick(['commit', 'commit', 'commit', 'rollback', 'begin']) };
  return {
    before: [begin, write(rng), ...(rng.permille(500) ? work(rng) : [])],
    after: [...(rng.permille(500) ? work(rng) : []), end, READ_ALL],
  };
}

export function readerScript(rng: SeededRng): SessionScript {
  const level = rng.pick(['repeatable-read', 'repeatable-read', 'read-committed'] as const);
  return {
    before: [{ kind: 'set-isolation', level }, { kind: 'begin' }, READ_ALL],
    after: [READ_ALL, { kind: 'commit' }, READ_ALL],
  };
}

export function forwardingScript(rng: SeededRng): SessionScript {
  const level = rng.pick(['eventual', 'session', 'global'] as const);
  const { before, after } = writerScript(rng);
  return { before: [{ kind: 'set-consistency', level }, ...before], after };
}
