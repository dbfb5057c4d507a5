import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ColumnType } from '../sim/database/statements/column-type.ts';
import type { ColumnDefinition } from '../sim/database/statements/definition.ts';
import { printStatement } from '../sim/database/statements/print-statement.ts';
import type { SelectItem, WhereCondition } from '../sim/database/statements/select.ts';
import type { Assignment, Statement } from '../sim/database/statements/statement.ts';
import { parseSql } from './parse-sql.ts';

const orders = { database: null, table: 'orders' };

async function parseStatements(text: string): Promise<readonly Statement[]> {
  const parsed = await parseSql(text);
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed.value;
}

async function parseError(text: string): Promise<string> {
  const parsed = await parseSql(text);
  return parsed.ok ? `parsed as ${JSON.stringify(parsed.value)}` : parsed.problem;
}

describe('supported SQL', () => {
  it.each<[string, readonly Statement[]]>([
    [
      'set session transaction\n isolation level read committed; START TRANSACTION; COMMIT',
      [{ kind: 'set-isolation', level: 'read-committed' }, { kind: 'begin' }, { kind: 'commit' }],
    ],
    [
      "SET SESSION transaction_isolation = 'REPEATABLE-READ'",
      [{ kind: 'set-isolation', level: 'repeatable-read' }],
    ],
    [
      "INSERT INTO orders VALUES (1, '; set session transaction isolation level serializable')",
      [
        {
          kind: 'insert',
          table: orders,
          columns: null,
          rows: [[1, '; set session transaction isolation level serializable']],
          isComplete: true,
          onDuplicate: [],
        },
      ],
    ],
    [
      'INSERT INTO orders VALUES (123)',
      [
        {
          kind: 'insert',
          table: orders,
          columns: null,
          rows: [[123]],
          isComplete: true,
          onDuplicate: [],
        },
      ],
    ],
    [
      "insert into shop.orders (id, item) values (1, 'it''s'), (-2, NULL);",
      [
        {
          kind: 'insert',
          table: { database: 'shop', table: 'orders' },
          columns: ['id', 'item'],
          rows: [
            [1, "it's"],
            [-2, null],
          ],
          onDuplicate: [],
        },
      ],
    ],
    [
      "INSERT INTO orders VALUES (1, 'a') ON DUPLICATE KEY UPDATE item = 'b', n = n + 1",
      [
        {
          kind: 'insert',
          table: orders,
          columns: null,
          rows: [[1, 'a']],
          isComplete: true,
          onDuplicate: [
            { column: 'item', value: 'b' },
            { column: 'n', of: 'n', plus: 1 },
          ],
        },
      ],
    ],
    [
      'UPDATE orders SET n = n - 2, m = 3 + m WHERE id = 5',
      [
        {
          kind: 'update',
          table: orders,
          set: [
            { column: 'n', of: 'n', plus: -2 },
            { column: 'm', of: 'm', plus: 3 },
          ],
          where: [{ column: 'id', is: '=', value: 5 }],
        },
      ],
    ],
    ['DELETE FROM orders', [{ kind: 'delete', table: orders, where: [] }]],
    [
      'SELECT * FROM orders WHERE 5 < id AND (id BETWEEN -3 AND 9) AND item IS NOT NULL LIMIT 4',
      [
        {
          kind: 'select',
          table: orders,
          columns: 'all',
          where: [
            { column: 'id', is: '>', value: 5 },
            { column: 'id', is: '>=', value: -3 },
            { column: 'id', is: '<=', value: 9 },
            { column: 'item', is: 'not-null' },
          ],
          limit: 4,
        },
      ],
    ],
    [
      'SELECT orders.id, item FROM orders; select COUNT(*) from orders',
      [
        { kind: 'select', table: orders, columns: ['id', 'item'], where: [], limit: null },
        { kind: 'select', table: orders, columns: 'count', where: [], limit: null },
      ],
    ],
    [
      'CREATE TABLE t (id BIGINT PRIMARY KEY, item VARCHAR(40) DEFAULT NULL, n INT NOT NULL DEFAULT -1)',
      [
        {
          kind: 'create-table',
          name: { database: null, table: 't' },
          columns: [
            { name: 'id', type: { kind: 'bigint' }, notNull: false },
            { name: 'item', type: { kind: 'varchar', length: 40 }, notNull: false, default: null },
            { name: 'n', type: { kind: 'int' }, notNull: true, default: -1 },
          ],
          primaryKey: 'id',
          ifMissing: false,
        },
      ],
    ],
    [
      'CREATE DATABASE IF NOT EXISTS bank; USE bank; SHOW TABLES; show databases',
      [
        { kind: 'create-database', name: 'bank', ifMissing: true },
        { kind: 'use', database: 'bank' },
        { kind: 'show-tables' },
        { kind: 'show-databases' },
      ],
    ],
    [
      'START TRANSACTION; BEGIN; /* all of it */ COMMIT;; ROLLBACK -- done',
      [{ kind: 'begin' }, { kind: 'begin' }, { kind: 'commit' }, { kind: 'rollback' }],
    ],
  ])('parses %s', async (text, expected) => {
    expect(await parseStatements(text)).toEqual(expected);
  });
});

describe('invalid or unsupported SQL', () => {
  it.each([
    ['selec * from orders', '“selec” is not a known statement'],
    ['WHERE id = 1010', '“WHERE” cannot start a statement'],
    ['DELETE FROM orders WHERE id > 1; and id < 3', '“and” cannot start a statement'],
    ["SELECT * FROM orders WHERE item = 'book", 'A closing quote is missing'],
    ["SELECT * FROM orders WHERE item = 'tea; and cake", 'A closing quote is missing'],
    ["SELECT * FROM orders WHERE item = 'tea; or cake' = = 1", 'Syntax error near'],
    ["SELECT * FROM -- it's", 'The statement ends unexpectedly'],
    ['DROP TABLE', 'The statement ends unexpectedly'],
    ['TRUNCATE TABLE', 'The statement ends unexpectedly'],
    ['REPLACE INTO orders VALUES (1,', 'A closing parenthesis is missing'],
    ['SELECT * FROM', 'The statement ends unexpectedly at line 1, column 14'],
    ['SELECT *\nFROM orders WHERE id ==== 4', 'not ==. Parsing stopped at line 2, column 23'],
    ['\n\n  SELECT * FRM orders', 'line 3, column'],
    ['', 'No SQL statement found'],
    ['-- nothing', 'No SQL statement found'],
    ['SELECT * FROM orders WHERE item = NULL', 'write item IS NULL'],
    ['SELECT * FROM orders WHERE id = (SELECT 1)', 'A subquery is not supported in Redoscope'],
    ['SELECT * FROM (SELECT 1) x', 'A subquery is not supported in Redoscope'],
    ['SELECT * FROM orders GROUP BY id', 'GROUP BY is not supported in Redoscope'],
    ['SELECT * FROM orders LIMIT -1', 'LIMIT needs whole numbers'],
    ['SELECT * FROM orders FOR UPDATE NOWAIT', 'NOWAIT is not supported in Redoscope'],
    ['SELECT * FROM orders UNION SELECT * FROM orders', 'UNION is not supported in Redoscope'],
    ['WITH x AS (SELECT 1) SELECT * FROM x', 'WITH is not supported in Redoscope'],
    ['SELECT id + 1 FROM orders', 'Arithmetic in SELECT is not supported'],
    ['SELECT other.id FROM orders', 'other is not a table in this statement'],
    ['INSERT INTO orders SELECT * FROM orders', 'INSERT … SELECT is not supported'],
    ['INSERT INTO orders PARTITION (p) VALUES (1)', 'PARTITION is not supported'],
    ['INSERT INTO orders VALUES (99999999999999999999)', 'is too large'],
    ['INSERT INTO orders VALUES (book)', "put it in quotes: 'book'"],
    ['INSERT INTO orders VALUES (?)', 'A parameter is not supported'],
    ['INSERT INTO orders (id, item) VALUES (1, NULL), (2)', 'Row 2 has the wrong number of values'],
    ['UPDATE orders SET item = UPPER(item)', 'UPPER() is not supported'],
    ['UPDATE orders SET n = n & 2', 'The operator & is not supported'],
    ['CREATE TABLE t (id INT PRIMARY KEY, n INT, PRIMARY KEY (n))', 'more than one PRIMARY KEY'],
    ['CREATE TABLE t (id VARCHAR PRIMARY KEY)', 'VARCHAR(n) needs n to be from 1'],
    ['CREATE TABLE t LIKE orders', 'CREATE TABLE … LIKE is not supported'],
    ['CREATE VIEW v AS SELECT * FROM orders', 'CREATE VIEW is not supported'],
    ['DROP VIEW v', 'DROP VIEW is not supported in Redoscope'],
    [
      'ALTER TABLE orders DROP COLUMN item',
      'ALTER TABLE … DROP COLUMN is not supported in Redoscope',
    ],
    ['SET autocommit = 0', 'use BEGIN to start a transaction'],
    ['SET TRANSACTION ISOLATION LEVEL READ COMMITTED', 'for one transaction'],
    ["SET GLOBAL transaction_isolation = 'READ-COMMITTED'", 'globally'],
    ['SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE', 'The isolation level SERIALIZABLE'],
    [
      'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED; SELECT 1 FRUM orders',
      'Syntax error near “orders” at line 1, column 71',
    ],
    ['COMMIT; DROP VIEW v', 'Statement 2: DROP VIEW is not supported in Redoscope'],
  ])('rejects %s', async (text, part) => {
    expect(await parseError(text)).toContain(part);
  });

  it('rejects input that exceeds the length, statement or row limit', async () => {
    expect(await parseError(' '.repeat(4_001))).toContain('the limit is 4,000');
    expect(await parseError('COMMIT;'.repeat(21))).toContain('at most 20 at a time');
    const rows = Array.from({ length: 201 }, (_, i) => `(${i})`).join();
    expect(await parseError(`INSERT INTO t VALUES ${rows}`)).toContain(
      'the limit is 200 per INSERT',
    );
  });

  it('never makes the parser throw on arbitrary input', { timeout: 60_000 }, async () => {
    const word = fc.constantFrom(
      ...'SELECT * FROM orders WHERE id = 1 AND ( ) , ; INSERT INTO VALUES UPDATE SET DELETE CREATE TABLE'.split(
        ' ',
      ),
      ...[
        "'",
        '"',
        '`',
        '\\',
        '--',
        '/*',
        '0x1',
        '1e9',
        'NULL',
        'IS',
        'NOT',
        'IN',
        'BETWEEN',
        ':=',
        '@a',
      ],
      ...[
        'PRIMARY KEY',
        'VARCHAR(3)',
        'DEFAULT',
        'ON DUPLICATE KEY',
        'CASE',
        'EXISTS',
        '__proto__',
      ],
    );
    const randomTokens = fc.array(word, { maxLength: 25 }).map((words) => words.join(' '));
    const text = fc.oneof(randomTokens, fc.string({ maxLength: 200 }));
    await fc.assert(
      fc.property(text, async (each) => {
        const parsed = await parseSql(each);
        expect(parsed.ok || /\S/.test(parsed.problem)).toBe(true);
      }),
      { numRuns: 300 },
    );
    expect(await parseError(`SELECT * FROM t WHERE ${'('.repeat(1_900)}id`)).toMatch(/\.$/);
  });
});

const name = fc.oneof(
  fc.stringMatching(/^[a-z][a-z0-9_]{0,9}x$/),
  fc.constantFrom('order', 'select', 'key', 'my table', 'Größe'),
);
const safeInteger = fc.maxSafeInteger().map((n) => n + 0);
const letter = fc.constantFrom(
  ...['a', 'Z', '0', ' ', "'", '"', '\\', 'n', '`', ';', '%', '_', '-', 'é', '😀', '\n'],
);
const text = fc.string({ maxLength: 12, unit: letter });
const value = fc.oneof(safeInteger, text, fc.constant(null));
const table = fc.record({ database: fc.option(name), table: name });
const simpleCondition: fc.Arbitrary<WhereCondition> = fc.oneof(
  fc.record({
    column: name,
    is: fc.constantFrom('=' as const, '!=' as const, '<' as const, '<=' as const, '>=' as const),
    value: fc.oneof(safeInteger, text),
  }),
  fc.record({ column: name, is: fc.constantFrom('null' as const, 'not-null' as const) }),
  fc.record({
    column: name,
    is: fc.constantFrom('like' as const, 'not-like' as const),
    value: text,
  }),
);
/**
 * Generates an OR condition. Each alternative starts with a simple condition, because the parser
 * would flatten an alternative that is only a nested OR.
 */
const anyOf = (inner: fc.Arbitrary<WhereCondition>): fc.Arbitrary<WhereCondition> =>
  fc.record({
    is: fc.constant('any' as const),
    of: fc.array(
      fc
        .tuple(simpleCondition, fc.array(inner, { maxLength: 2 }))
        .map(([first, others]): readonly WhereCondition[] => [first, ...others]),
      { minLength: 2, maxLength: 3 },
    ),
  });
const where: fc.Arbitrary<readonly WhereCondition[]> = fc.array(
  fc.oneof(simpleCondition, anyOf(fc.oneof(simpleCondition, anyOf(simpleCondition)))),
  { maxLength: 3 },
);
const amount = fc.integer({ min: -1_000, max: 1_000 }).map((n) => n + 0);
const assignment: fc.Arbitrary<Assignment> = fc.oneof(
  fc.record({ column: name, value }),
  fc.record({ column: name, of: name, plus: amount }),
);
const type: fc.Arbitrary<ColumnType> = fc.oneof(
  fc.constantFrom<ColumnType>({ kind: 'int' }, { kind: 'bigint' }),
  fc.record({ kind: fc.constant('varchar' as const), length: fc.integer({ min: 1, max: 255 }) }),
);
const column: fc.Arbitrary<ColumnDefinition> = fc
  .record(
    { name, type, notNull: fc.boolean(), default: value },
    { requiredKeys: ['name', 'type', 'notNull'] },
  )
  .filter((each) => !each.notNull || each.default !== null);
/** Generates an alias that cannot collide with a generated column name. */
const as = fc.stringMatching(/^[a-z]{1,8} y$/);
const selectItem: fc.Arbitrary<SelectItem> = fc.oneof(
  fc.record({ column: name, as }),
  fc.record({ value, as }, { requiredKeys: ['value'] }),
  fc.record(
    {
      of: fc.constantFrom('count' as const, 'min' as const, 'max' as const, 'sum' as const),
      column: name,
      as,
    },
    { requiredKeys: ['of', 'column'] },
  ),
  fc.record({ of: fc.constant('count' as const), column: fc.constant(null), as }),
  fc.record({
    of: fc.constant('count' as const),
    column: name,
    distinct: fc.constant(true as const),
  }),
);
const is = <K extends string>(kind: K) => fc.constant(kind);
const order = fc.array(fc.record({ by: name, descending: fc.boolean() }), {
  minLength: 1,
  maxLength: 2,
});
const statement: fc.Arbitrary<Statement> = fc.oneof(
  fc.record({
    kind: is('values'),
    columns: fc.array(fc.record({ value, as }), { minLength: 1, maxLength: 3 }),
  }),
  fc.constantFrom<Statement>(
    { kind: 'begin' },
    { kind: 'commit' },
    { kind: 'rollback' },
    { kind: 'set-isolation', level: 'repeatable-read' },
    { kind: 'set-isolation', level: 'read-committed' },
    { kind: 'show-tables' },
    { kind: 'show-databases' },
  ),
  fc.record({ kind: is('use'), database: name }),
  fc.record({ kind: is('create-database'), name, ifMissing: fc.boolean() }),
  fc.record({
    kind: is('create-table'),
    name: table,
    columns: fc.array(column, { minLength: 1, maxLength: 3 }),
    primaryKey: name,
    ifMissing: fc.boolean(),
  }),
  fc.integer({ min: 1, max: 3 }).chain((width) => {
    const columns = fc.array(name, { minLength: width, maxLength: width });
    const row = fc.array(value, { minLength: width, maxLength: width });
    return fc.record({
      kind: is('insert'),
      table,
      columns: fc.option(columns),
      rows: fc.array(row, { minLength: 1, maxLength: 3 }),
      onDuplicate: fc.array(assignment, { maxLength: 2 }),
    });
  }),
  fc.record({
    kind: is('update'),
    table,
    set: fc.array(assignment, { minLength: 1, maxLength: 3 }),
    where,
  }),
  fc.record(
    { kind: is('delete'), table, where, order, limit: fc.nat() },
    { requiredKeys: ['kind', 'table', 'where'] },
  ),
  fc.record(
    {
      kind: is('select'),
      table,
      columns: fc.oneof(
        fc.constantFrom('all' as const, 'count' as const),
        fc.array(name, { minLength: 1, maxLength: 3 }),
        fc
          .tuple(selectItem, fc.array(fc.oneof(name, selectItem), { maxLength: 3 }))
          .map(([a, b]) => [a, ...b]),
      ),
      where,
      limit: fc.option(fc.nat()),
      order,
      lock: fc.constantFrom('update' as const, 'share' as const),
    },
    { requiredKeys: ['kind', 'table', 'columns', 'where', 'limit'] },
  ),
);

describe('a printed statement', () => {
  it('parses back to the same statement', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(statement, async (each) => {
        const parsed = await parseStatements(printStatement(each));
        // The parser marks an INSERT without a column list, which the text does not show.
        expect(parsed.map((one) => ({ ...one, isComplete: undefined }))).toEqual([each]);
      }),
      { numRuns: 300 },
    );
  });
});
