import { describe, expect, it } from 'vitest';
import { DatabaseHarness } from '../../sim/database/database-harness.testkit.ts';
import type { Value } from '../../sim/database/ids.ts';
import { runAndGetLastOutcome, runSqlTexts, type StatementOutcome } from './run-sql.testkit.ts';

describe('a column', () => {
  it.each<[type: string, input: string, stored: Value]>([
    ['DECIMAL(10,2)', '19.99', '19.99'],
    ['DECIMAL(10,2)', "'-0.5'", '-0.50'],
    ['DECIMAL(10,2)', '1.005', '1.01'],
    ['DECIMAL', '7', '7'],
    ['NUMERIC(15,15)', '0.000000000000001', '0.000000000000001'],
    ['DOUBLE', '1.5', 1.5],
    ['BIGINT', "'12'", 12],
    ['INT(11)', '-2147483648', -2_147_483_648],
    ['TINYINT UNSIGNED', '255', 255],
    ['BOOLEAN', 'TRUE', 1],
    ['TINYINT(1)', 'FALSE', 0],
    ['VARCHAR(5)', '12345', '12345'],
    ['CHAR(5)', "'ab  '", 'ab'],
    ['TEXT', "'long'", 'long'],
    ['DATE', "'2024-2-29'", '2024-02-29'],
    ['DATE', 'CURDATE()', '2000-01-01'],
    ['DATETIME', "'2024-02-29 12:30'", '2024-02-29 12:30:00'],
    ['DATETIME(3)', "'2024-02-29T12:30:05.1239'", '2024-02-29 12:30:05.123'],
    ['TIMESTAMP', 'NOW()', '2000-01-01 00:00:00'],
  ])('of type %s stores %s as %s', async (type, input, stored) => {
    const create = `CREATE TABLE t (id INT PRIMARY KEY, a ${type})`;
    expect(
      await runAndGetLastOutcome(create, `INSERT INTO t VALUES (1, ${input})`, 'SELECT a FROM t'),
    ).toEqual([[stored]]);
  });

  it.each([
    ['DECIMAL(4,2)', '100', 'is DECIMAL(4,2): give it a number from -99.99 to 99.99'],
    ['DECIMAL(4,2)', '99.995', 'give it a number from'],
    ['SMALLINT UNSIGNED', '-1', 'from 0 to 65535'],
    ['MEDIUMINT', '8388608', 'from -8388608 to 8388607'],
    ['INT', "'1x'", 'give it a whole number'],
    ['INT', "''", 'give it a whole number'],
    ['DOUBLE', "'1e999'", 'give it a number'],
    ['DATE', "'2023-02-29'", "give it a valid value in the format '2024-12-31'"],
    ['DATETIME', "'2024-02-29 24:00'", "in the format '2024-12-31 23:59:59'"],
    ['CHAR(2)', "'abc'", 'holds at most 2 characters'],
  ])('of type %s rejects %s', async (type, input, problem) => {
    const create = `CREATE TABLE t (id INT PRIMARY KEY, a ${type})`;
    expect(await runAndGetLastOutcome(create, `INSERT INTO t VALUES (1, ${input})`)).toContain(
      problem,
    );
  });

  it.each([
    ['a DECIMAL(4,5)', '1 to 15 digits, including those after the decimal point'],
    ['a INT AUTO_INCREMENT', 'AUTO_INCREMENT works only on an integer primary key'],
    [
      'a DATE DEFAULT CURRENT_TIMESTAMP',
      'CURRENT_TIMESTAMP works only with DATETIME and TIMESTAMP',
    ],
    ["a INT DEFAULT 'x'", 'Invalid DEFAULT. Column a is INT'],
    ['a INT, KEY (b)', 'Key column b does not exist'],
  ])('defined as %s is rejected', async (column, problem) => {
    expect(await runAndGetLastOutcome(`CREATE TABLE t (id INT PRIMARY KEY, ${column})`)).toContain(
      problem,
    );
  });
});

const CREATE = `CREATE TABLE customers (
  id INT(11) UNSIGNED NOT NULL AUTO_INCREMENT,
  name VARCHAR(100) NOT NULL,
  balance DECIMAL(10,2) NOT NULL DEFAULT 0.00,
  changed TIMESTAMP NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
  PRIMARY KEY (id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COMMENT='who buys'`;

it('DESCRIBE and SHOW CREATE TABLE reproduce the table definition', async () => {
  expect(await runAndGetLastOutcome(CREATE, 'DESCRIBE customers')).toEqual([
    ['id', 'int unsigned', 'NO', 'PRI', null, 'auto_increment'],
    ['name', 'varchar(100)', 'NO', '', null, ''],
    ['balance', 'decimal(10,2)', 'NO', '', '0.00', ''],
    [
      'changed',
      'timestamp',
      'YES',
      '',
      'CURRENT_TIMESTAMP',
      'DEFAULT_GENERATED on update CURRENT_TIMESTAMP',
    ],
  ]);
  const [row] = (await runAndGetLastOutcome(
    CREATE,
    'SHOW CREATE TABLE customers',
  )) as readonly string[][];
  const again = String(row?.[1]);
  expect(await runAndGetLastOutcome(again, 'SHOW CREATE TABLE customers')).toEqual([
    ['customers', again],
  ]);
});

it('DEFAULT gives the current time for a CURRENT_TIMESTAMP column, in both SET and VALUES', async () => {
  const rows = await runAndGetLastOutcome(
    CREATE,
    "INSERT INTO customers (name, changed) VALUES ('a', NULL), ('b', DEFAULT)",
    "UPDATE customers SET changed = DEFAULT WHERE name = 'a'",
    'SELECT changed FROM customers',
  );
  expect(rows).toEqual([['2000-01-01 00:00:00'], ['2000-01-01 00:00:00']]);
});

it('CREATE TABLE reports the indexes that it ignores', async () => {
  const create =
    'CREATE TABLE t (id INT PRIMARY KEY, a INT, INDEX i (a)) COLLATE=latin1_swedish_ci';
  expect(await runAndGetLastOutcome(create)).toBe(
    'Table t created.\nIgnored KEY (a): Redoscope indexes only the primary key, so other lookups scan the table.',
  );
});

describe('AUTO_INCREMENT', () => {
  const insert = "INSERT INTO customers (name) VALUES ('a')";

  it('continues above the highest generated or explicit key', async () => {
    const outcomes = await runSqlTexts(new DatabaseHarness().open(1), [
      CREATE,
      "INSERT INTO customers (name) VALUES ('a'), ('b')",
      "INSERT INTO customers (id, name) VALUES (0, 'c'), (10, 'd'), (NULL, 'e')",
      "INSERT INTO customers (id, name) VALUES (LAST_INSERT_ID() + 0, 'f')",
      "INSERT INTO customers (id, name) VALUES (LAST_INSERT_ID(), 'f')",
      'SELECT id FROM customers',
    ]);
    expect(outcomes.slice(1)).toEqual([
      '2 rows inserted. AUTO_INCREMENT assigned values starting at 1.',
      '3 rows inserted. AUTO_INCREMENT assigned values starting at 3.',
      expect.stringContaining('is not supported in Redoscope'),
      "Duplicate entry '3' for key 'customers.PRIMARY' (error 1062).",
      [[1], [2], [3], [10], [11]],
    ]);
  });

  it('leaves a gap after a rollback, and survives a crash', async () => {
    const world = new DatabaseHarness().open(1);
    await runSqlTexts(world, [
      CREATE,
      insert,
      'BEGIN',
      insert,
      'ROLLBACK',
      'DELETE FROM customers',
    ]);
    world.crash();
    world.open(1);
    expect(await runSqlTexts(world, [insert])).toEqual([
      '1 row inserted. AUTO_INCREMENT assigned 3.',
    ]);
  });
});

describe('inserting into a table with an existing row', () => {
  it.each<[text: string, message: string, rows: StatementOutcome]>([
    [
      "INSERT IGNORE INTO t VALUES (1, 'new', 5), (2, 'b', 5)",
      '1 row inserted. 1 row skipped: duplicate key.',
      [
        [1, 'old', 1],
        [2, 'b', 5],
      ],
    ],
    ["REPLACE INTO t (id, a) VALUES (1, 'new')", '1 row written.', [[1, 'new', null]]],
    [
      "INSERT INTO t VALUES (1, 'new', 5) ON DUPLICATE KEY UPDATE a = VALUES(a), n = n + 1",
      '1 row inserted.',
      [[1, 'new', 2]],
    ],
    [
      "INSERT INTO t SET id = 2, a = 'b'",
      '1 row inserted.',
      [
        [1, 'old', 1],
        [2, 'b', null],
      ],
    ],
  ])('handles %s', async (text, message, rows) => {
    const create = 'CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(9), n INT)';
    const first = "INSERT INTO t VALUES (1, 'old', 1)";
    const outcomes = await runSqlTexts(new DatabaseHarness().open(1), [
      create,
      first,
      text,
      'SELECT * FROM t',
    ]);
    expect(outcomes.slice(2)).toEqual([message, rows]);
  });
});

it('a decimal literal in WHERE is compared as a decimal', async () => {
  const create = 'CREATE TABLE t (id INT PRIMARY KEY, a DECIMAL(10,2))';
  const rows = 'INSERT INTO t VALUES (1, 19.99), (2, 5)';
  expect(await runAndGetLastOutcome(create, rows, 'SELECT id FROM t WHERE a > 9.99')).toEqual([
    [1],
  ]);
  expect(await runAndGetLastOutcome(create, rows, 'SELECT a FROM t WHERE id > 1.5')).toEqual([
    ['5.00'],
  ]);
});

it('UPDATE adds decimals exactly and copies values between columns', async () => {
  const create = 'CREATE TABLE t (id INT PRIMARY KEY, a DECIMAL(15,2), b TEXT, c DECIMAL(9,1))';
  const set = 'UPDATE t SET a = a - 0.1, b = a, c = a + 0.25';
  expect(
    await runAndGetLastOutcome(
      create,
      'INSERT INTO t (id, a) VALUES (1, 0.3)',
      set,
      'SELECT * FROM t',
    ),
  ).toEqual([[1, '0.20', '0.30', '0.6']]);
});

describe('a transaction', () => {
  it('rolls back to a savepoint and keeps the earlier changes', async () => {
    const outcomes = await runSqlTexts(new DatabaseHarness().open(1), [
      'START TRANSACTION',
      "INSERT INTO orders VALUES (1, 'a')",
      'SAVEPOINT one; INSERT INTO orders VALUES (2); SAVEPOINT two; DELETE FROM orders',
      'ROLLBACK TO SAVEPOINT one; RELEASE SAVEPOINT one; ROLLBACK TO two',
      'COMMIT WORK; SELECT id FROM orders WHERE id < 1010',
    ]);
    expect(outcomes.slice(-5)).toEqual([
      'Rolled back to savepoint one.',
      'Savepoint one released.',
      'Savepoint two does not exist.',
      'Transaction committed.',
      [[1], [1000]],
    ]);
  });

  it('rejects writes if READ ONLY, and takes a CONSISTENT SNAPSHOT immediately', async () => {
    const world = new DatabaseHarness().open(1, 2);
    await runSqlTexts(world, ['START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY']);
    world.runOk(2, { kind: 'delete', table: { database: null, table: 'orders' }, where: [] });
    const outcomes = await runSqlTexts(world, [
      'SELECT COUNT(*) FROM orders',
      'DELETE FROM orders',
    ]);
    expect(outcomes).toEqual([
      [[120]],
      'Cannot write in a READ ONLY transaction: COMMIT or ROLLBACK first.',
    ]);
  });
});

it.each<[string, StatementOutcome]>([
  ["SHOW TABLES FROM shop LIKE 'o%'", [['orders']]],
  ["SHOW TABLES LIKE 'x%'", []],
  ["SHOW DATABASES LIKE '_hop'", [['shop']]],
  [
    'DROP TABLE IF EXISTS a, shop.b',
    'Table a does not exist, so it was skipped. Table b does not exist, so it was skipped.',
  ],
  ['DROP DATABASE IF EXISTS `a b`', 'Database a b does not exist, so it was skipped.'],
  ['TRUNCATE orders', 'Table orders truncated.'],
  ['/* all */ ROLLBACK -- of it\n WORK', 'Transaction rolled back.'],
  ['CREATE TABLE t (id SERIAL, done BOOL)', 'Table t created.'],
])('runs %s', async (text, expected) => {
  expect(await runAndGetLastOutcome(text)).toEqual(expected);
});

it.each([
  [
    'CREATE TRIGGER t BEFORE INSERT ON orders FOR EACH ROW SET @a = 1',
    'CREATE TRIGGER is not supported',
  ],
  ["GRANT SELECT ON shop.* TO 'ann'", 'GRANT is not supported in Redoscope: users and privileges'],
  ['COMMIT WORK; SELECT * FORT orders', 'Syntax error near “FORT orders” at line 1, column 23'],
])('rejects %s', async (text, problem) => {
  expect(await runAndGetLastOutcome(text)).toContain(problem);
});
