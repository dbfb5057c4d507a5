import { DatabaseSync } from 'node:sqlite';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DatabaseHarness } from '../../sim/database/database-harness.testkit.ts';
import type { Value } from '../../sim/database/ids.ts';
import { parseSql } from '../parse-sql.ts';

type Rows = readonly (readonly Value[])[];

/** Enough rows for the table to span several leaf pages. */
const MAX_ROWS = 30;
const number = fc.integer({ min: -3, max: 9 });
/**
 * Names that sort the same under SQLite's NOCASE collation and ours. The two collations order
 * punctuation differently.
 */
const NAMES = ['a', 'A', 'ab', 'Ab', 'abc', 'b', 'B', 'ba', 'a b', 'a%b', '5', ''];
const name = fc.constantFrom(...NAMES);
const row = fc.tuple(
  fc.integer({ min: 1, max: 60 }),
  fc.option(name, { freq: 4 }),
  fc.option(number, { freq: 4 }),
);
const table = fc.uniqueArray(row, { minLength: 1, maxLength: MAX_ROWS, selector: ([id]) => id });

const quoted = (text: string): string => `'${text}'`;
const list = (values: fc.Arbitrary<string | number>) =>
  fc.array(values, { minLength: 1, maxLength: 4 }).map((all) => `(${all.join(', ')})`);
const operator = fc.constantFrom('=', '<>', '!=', '<', '<=', '>', '>=', '<=>');
const not = fc.constantFrom('', 'NOT ');

function joinTokens(
  ...parts: readonly (string | fc.Arbitrary<string | number>)[]
): fc.Arbitrary<string> {
  const each = parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part));
  return fc.tuple(...each).map((all) => all.join(' '));
}

const numeric = fc.constantFrom('id', 'n', 'stock.n');
const pattern = fc
  .constantFrom('a%', '%b', '_', 'A_', '%', '', '%a%b%', 'a|%b', '__b', '5')
  .map(quoted);
const predicate = fc.oneof(
  joinTokens(numeric, operator, number),
  joinTokens(number, operator, numeric),
  joinTokens('name', operator, name.map(quoted)),
  joinTokens(numeric, not, 'BETWEEN', number, 'AND', fc.integer({ min: 0, max: 40 })),
  joinTokens(numeric, not, 'IN', list(number)),
  joinTokens('name', not, 'IN', list(name.map(quoted))),
  joinTokens('name', not, 'LIKE', pattern, "ESCAPE '|'"),
  joinTokens(fc.constantFrom('name', 'n'), 'IS', not, 'NULL'),
  joinTokens('n IS', not, fc.constantFrom('TRUE', 'FALSE')),
  fc.constantFrom('n', 'NOT n', '1 = 1', 'FALSE', 'n <=> NULL'),
);
/** Only some subexpressions get parentheses, so that operator precedence is tested too. */
const { condition } = fc.letrec<{ condition: string }>((tie) => ({
  condition: fc.oneof(
    { maxDepth: 4, depthSize: 'medium' },
    predicate,
    joinTokens(tie('condition'), fc.constantFrom('AND', 'OR'), tie('condition')),
    joinTokens(not, '(', tie('condition'), ')'),
  ),
}));

const direction = fc.constantFrom('', 'ASC', 'DESC');
const limit = fc.oneof(
  fc.constant(''),
  joinTokens('LIMIT', fc.nat(9)),
  joinTokens('LIMIT', fc.nat(9), 'OFFSET', fc.nat(9)),
  joinTokens('LIMIT', fc.nat(9), ',', fc.nat(9)),
);
const order = fc.oneof(
  joinTokens('ORDER BY id', direction),
  joinTokens('ORDER BY', fc.constantFrom('name', 'n'), direction, ', id', direction),
  joinTokens('ORDER BY name', direction, ', n', direction, ', id'),
);
const AGGREGATES =
  'COUNT(*), COUNT(n), COUNT(DISTINCT name), MIN(name), MAX(name), MIN(n), MAX(id) AS m, SUM(n), AVG(n)';
const query = fc.oneof(
  joinTokens('SELECT * FROM stock WHERE', condition, order, limit),
  joinTokens(
    'SELECT n, id AS number, name FROM stock WHERE',
    condition,
    'ORDER BY 1, number',
    limit,
  ),
  joinTokens('SELECT DISTINCT name FROM stock WHERE', condition, 'ORDER BY name', direction, limit),
  joinTokens('SELECT', AGGREGATES, 'FROM stock WHERE', condition),
);
const dmlLimit = fc.oneof(
  joinTokens('LIMIT', fc.nat(9)),
  joinTokens('ORDER BY', fc.constantFrom('name', 'n', 'id'), direction, ', id LIMIT', fc.nat(9)),
);
const change = fc.tuple(
  fc.constantFrom('UPDATE stock SET n = n + 1', 'DELETE FROM stock'),
  condition,
  fc.oneof(fc.constant(''), dmlLimit),
);

/**
 * Rewrites an UPDATE or DELETE for SQLite, which does not support LIMIT in these statements. A
 * subquery selects the same rows, ordered by primary key by default.
 */
const toSqliteDml = (verb: string, where: string, limitClause: string): string => {
  const inOrder = limitClause.startsWith('LIMIT') ? `ORDER BY id ${limitClause}` : limitClause;
  return `${verb} WHERE id IN (SELECT id FROM stock WHERE ${where} ${inOrder})`;
};

/** Translates MySQL's `<=>` to SQLite's equivalent, IS. */
const toSqliteQuery = (sql: string): string => sql.replaceAll('<=>', 'IS');

/**
 * Normalizes results for comparison. Text is lowercased because either database may return any of
 * several names that compare equal. Numbers are rounded because SQLite's AVG has more digits.
 */
const normalizeRows = (rows: Rows): Rows =>
  rows.map((values) =>
    values.map((value) => {
      if (typeof value === 'number') return Number(value.toFixed(4));
      return value !== null && /\.\d{4}$/.test(value)
        ? Number(value)
        : (value?.toLowerCase() ?? null);
    }),
  );

function querySqlite(sqlite: DatabaseSync, sql: string): Rows {
  const result = sqlite.prepare(toSqliteQuery(sql)).all() as readonly Readonly<
    Record<string, Value>
  >[];
  return normalizeRows(result.map((each) => Object.values(each)));
}

async function queryRedoscope(world: DatabaseHarness, sql: string, session = 1): Promise<Rows> {
  const parsed = await parseSql(sql);
  if (!parsed.ok) throw new Error(`${sql}: ${parsed.problem}`);
  const [result] = parsed.value.map((statement) => world.runOk(session, statement));
  return result?.kind === 'rows' ? normalizeRows(result.rows) : [];
}

it('returns the same results as SQLite for random queries on random rows', {
  timeout: 60_000,
}, async () => {
  const create = 'CREATE TABLE stock (id INT PRIMARY KEY, name VARCHAR(9)';
  const property = fc.property(
    table,
    fc.array(query, { minLength: 10, maxLength: 10 }),
    change,
    async (rows, queries, [verb, where, limitClause]) => {
      const values = rows.map((each) =>
        each.map((value) => (typeof value === 'string' ? quoted(value) : String(value))).join(),
      );
      const insert = `INSERT INTO stock VALUES ${values.map((each) => `(${each})`).join()}`;
      const world = new DatabaseHarness({ frozen: false }).open(1);
      const sqlite = new DatabaseSync(':memory:');
      try {
        await queryRedoscope(world, `${create}, n INT)`);
        sqlite.exec(`${create} COLLATE NOCASE, n INT)`);
        const compare = async (sql: string, other = sql): Promise<void> => {
          const result = await queryRedoscope(world, sql);
          const expected = querySqlite(sqlite, other);
          expect(`${sql}\n${JSON.stringify(result)}`).toBe(`${sql}\n${JSON.stringify(expected)}`);
        };
        for (const sql of [insert, ...queries]) await compare(sql);
        await compare(
          `${verb} WHERE ${where} ${limitClause}`,
          toSqliteDml(verb, where, limitClause),
        );
        await compare('SELECT * FROM stock ORDER BY id');
      } finally {
        sqlite.close();
      }
    },
  );
  await fc.assert(property, { numRuns: 60 });
});

const addedColumnType = fc.constantFrom('INT', 'INT DEFAULT -2', 'BIGINT NOT NULL DEFAULT 7');
const key = fc.integer({ min: 1, max: 60 });
/** NEW is a placeholder for the most recently added column. */
const write = fc.oneof(
  joinTokens('UPDATE stock SET NEW = NEW + 1 WHERE id <', key),
  joinTokens('UPDATE stock SET n =', number, 'WHERE NEW = 7 AND id >', key),
  joinTokens('DELETE FROM stock WHERE NEW < 0 AND id >', key),
  joinTokens('REPLACE INTO stock (id) VALUES (', key, '), (', key, '), (', key, ')'),
  joinTokens('REPLACE INTO stock (id, NEW) VALUES (', key, ',', number, ')'),
);
const round = fc.tuple(
  addedColumnType,
  fc.array(write, { maxLength: 2 }),
  fc.constantFrom('COMMIT', 'ROLLBACK'),
);

it('returns the same results as SQLite when columns are added between writes', async () => {
  const rounds = fc.array(round, { minLength: 1, maxLength: 4 });
  const keys = fc.uniqueArray(key, { minLength: 12, maxLength: MAX_ROWS });
  const property = fc.property(keys, rounds, async (ids, all) => {
    const script = [
      'CREATE TABLE stock (id INT PRIMARY KEY, n INT)',
      `INSERT INTO stock (id) VALUES ${ids.map((id) => `(${id})`).join()}`,
      ...all.flatMap(([type, writes, end], i) =>
        [
          `ALTER TABLE stock ADD COLUMN NEW ${type}`,
          ...['BEGIN', ...writes, 'SELECT COUNT(NEW), SUM(NEW) FROM stock', end],
          'SELECT * FROM stock ORDER BY NEW, id',
        ].map((sql) => sql.replaceAll('NEW', `c${i}`)),
      ),
    ];
    const world = new DatabaseHarness({ frozen: false }).open(1);
    const sqlite = new DatabaseSync(':memory:');
    try {
      for (const sql of script) {
        expect(await queryRedoscope(world, sql), sql).toEqual(querySqlite(sqlite, sql));
        world.purgeAll();
      }
    } finally {
      sqlite.close();
    }
  });
  await fc.assert(property, { numRuns: 30 });
});

const CONSOLE_SESSION = 101;
const smallKey = fc.integer({ min: 1, max: 12 });
const rowValues = fc
  .array(joinTokens('(', smallKey, ',', number, ',', number, ')'), { minLength: 1, maxLength: 3 })
  .map((all) => all.join());
/**
 * No assignment reads a column set earlier in the same statement, because MySQL and SQLite differ
 * in that case.
 */
const assignment = fc.constantFrom('a = a + b', 'b = (a - b) * 2', 'a = 3, b = b - 1', 'a = -a');
const step = fc.oneof(
  joinTokens(fc.constantFrom('INSERT', 'INSERT IGNORE', 'REPLACE'), 'INTO t VALUES', rowValues),
  joinTokens('INSERT INTO t VALUES', rowValues, 'ON DUPLICATE KEY UPDATE', assignment),
  joinTokens('INSERT INTO t VALUES', rowValues, 'ON DUPLICATE KEY UPDATE b = b + VALUES(a)'),
  joinTokens('UPDATE t SET', assignment, 'WHERE id <', smallKey),
  joinTokens('DELETE FROM t WHERE a >', number),
  joinTokens(
    fc.constantFrom('SAVEPOINT', 'ROLLBACK TO', 'RELEASE SAVEPOINT'),
    fc.constantFrom('p', 'q'),
  ),
);

const toSqliteUpsert = (sql: string): string =>
  sql
    .replace('INSERT IGNORE', 'INSERT OR IGNORE')
    .replace('ON DUPLICATE KEY UPDATE', 'ON CONFLICT DO UPDATE SET')
    .replace('VALUES(a)', 'excluded.a');

/**
 * True if no savepoint name is set twice. SQLite keeps every savepoint with the same name, whereas
 * MySQL keeps only the latest.
 */
const setsEachOnce = (steps: readonly string[]): boolean =>
  ['p', 'q'].every((name) => steps.filter((each) => each === `SAVEPOINT ${name}`).length <= 1);

function isRejectedBy(sqlite: DatabaseSync, sql: string): boolean {
  try {
    sqlite.exec(toSqliteUpsert(sql));
    return false;
  } catch (error) {
    if (/UNIQUE constraint|no such savepoint/.test(String(error))) return true;
    throw error;
  }
}

it('accepts and rejects the same writes as SQLite in transactions with savepoints', async () => {
  const transaction = fc.tuple(
    fc.array(step, { maxLength: 8 }).filter(setsEachOnce),
    fc.constantFrom('COMMIT', 'ROLLBACK'),
  );
  const property = fc.property(fc.array(transaction, { maxLength: 3 }), async (all) => {
    const script = all.flatMap(([steps, end]) => ['BEGIN', ...steps, end]);
    const world = new DatabaseHarness({ frozen: false, mysqlSemantics: true }).open(
      CONSOLE_SESSION,
    );
    const sqlite = new DatabaseSync(':memory:');
    try {
      for (const sql of ['CREATE TABLE t (id INT PRIMARY KEY, a BIGINT, b BIGINT)', ...script]) {
        const parsed = await parseSql(sql);
        const kinds = parsed.ok
          ? parsed.value.map((each) => world.run(CONSOLE_SESSION, each).kind)
          : parsed;
        world.makeDurable();
        expect(kinds, sql).toEqual([isRejectedBy(sqlite, sql) ? 'failed' : 'done']);
        const rows = 'SELECT * FROM t ORDER BY id';
        expect(await queryRedoscope(world, rows, CONSOLE_SESSION), sql).toEqual(
          querySqlite(sqlite, rows),
        );
      }
    } finally {
      sqlite.close();
    }
  });
  await fc.assert(property, { numRuns: 60 });
});
