import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { statementSchema } from '../../scenario/statements/statement-schema.ts';
import { DatabaseHarness } from '../../sim/database/database-harness.testkit.ts';
import { runAndGetLastOutcome, runSqlTexts } from '../integration/run-sql.testkit.ts';
import { parseSql } from '../parse-sql.ts';

const run = (...texts: readonly string[]) =>
  runSqlTexts(new DatabaseHarness({ exact: true }).open(1), texts);
const withColumn = (column: string): string => `CREATE TABLE t (id INT PRIMARY KEY, ${column})`;

describe('a column', () => {
  it.each([
    ['TIME', "'9:30'", "write it like '09:30:00'"],
    ["SET('a','b')", "'b,a'", 'list its members in their declared order'],
    ['YEAR', '24', 'with all four digits'],
    ['BIT(2)', '4', 'its type needs (`a` BETWEEN 0 AND 3)'],
    ['TEXT CHARSET utf8', "'😀'", 'has the character set utf8'],
  ])('of type %s refuses %s in its own words, despite IGNORE', async (type, value, reason) => {
    const [, outcome] = await run(
      withColumn(`a ${type}`),
      `INSERT IGNORE INTO t VALUES (1, ${value})`,
    );
    expect(outcome).toContain(reason);
    expect(outcome).not.toContain('3819');
  });

  it.each([
    ['DECIMAL(20,2)', 'DECIMAL(15,2)', 'the limit is 15 digits'],
    ['TEXT COLLATE NOCASE', 'TEXT', 'Ignored COLLATE NOCASE'],
    ['INT REFERENCES u (id) ON DELETE SET NULL', 'INT', 'MySQL 8.0 ignores REFERENCES'],
  ])('of type %s becomes %s, with a warning', async (type, adapted, warning) => {
    const [created, shown] = await run(withColumn(`a ${type}`), 'SHOW CREATE TABLE t');
    expect(created).toContain(warning);
    expect(shown).toEqual([
      ['t', `CREATE TABLE t (id INT NOT NULL, a ${adapted}, PRIMARY KEY (id))`],
    ]);
    expect(await runAndGetLastOutcome(`ALTER TABLE orders ADD a ${type}`)).toContain(warning);
  });

  it.each([
    ['DECIMAL(65,30)', 'DECIMAL(15,6)', '< 1000000000', 'the limit is 15 digits'],
    ['POINT NOT NULL SRID 4326', 'TEXT COLLATE binary NOT NULL', 'IS NULL', 'POINT was converted'],
    ["SET('x','y')", 'VARCHAR(255)', "IN ('', 'x', 'y', 'x,y')", 'SET was converted'],
    ["BIT(1) DEFAULT b'1'", 'TINYINT(1) DEFAULT 1', 'BETWEEN 0 AND 1', 'BIT(1) was converted'],
    ['BIT(12) DEFAULT 0xF00', 'BIGINT UNSIGNED DEFAULT 3840', '4095', 'BIT(12) was converted'],
    ['BINARY(2)', 'VARCHAR(6) COLLATE binary', "LIKE '__'", 'BINARY(2) was converted'],
    ['JSON', 'TEXT', 'JSON_VALID(`a`)', 'JSON was converted'],
    ['TIME(3)', 'VARCHAR(255)', 'TIME(`a`) = `a`', 'only values like 09:30:00'],
    ['YEAR', 'SMALLINT', 'BETWEEN 1901 AND 2155', 'YEAR was converted'],
    ['INT AS (id * 2) STORED NOT NULL', 'INT', '<=> (id * 2)', 'Generated values are not computed'],
    ['CHAR(36) NOT NULL DEFAULT (uuid())', 'CHAR(36)', 'IS NOT NULL', 'cannot be an expression'],
    ["DATE NOT NULL DEFAULT '0000-00-00'", 'DATE', 'IS NOT NULL', 'cannot be a zero date'],
  ])('of type %s becomes %s, with a check and a warning', async (type, adapted, check, warning) => {
    const [created, shown] = await run(withColumn(`a ${type}`), 'SHOW CREATE TABLE t');
    expect(created).toContain(warning);
    const [columns, constraint] = String(shown).split(
      ', PRIMARY KEY (id), CONSTRAINT redoscope_a_',
    );
    expect(columns).toBe(`t,CREATE TABLE t (id INT NOT NULL, a ${adapted}`);
    expect(constraint).toContain(check);
  });

  it.each([
    ["ENUM('x', 'a)b') NOT NULL", "ENUM('x','a)b') NOT NULL DEFAULT 'x'"],
    ['VARCHAR(40) BINARY', 'VARCHAR(40) COLLATE utf8mb4_bin'],
    ['TIMESTAMP', 'TIMESTAMP'],
    ['FLOAT4', 'FLOAT'],
    ['FLOAT(30)', 'DOUBLE'],
    ['REAL(7,2)', 'DOUBLE(7,2)'],
    ['INT(5) ZEROFILL', 'INT(5) UNSIGNED ZEROFILL'],
    ['DEC (6, 2) DEFAULT -.5', "DECIMAL(6,2) DEFAULT '-0.50'"],
    ['DOUBLE PRECISION', 'DOUBLE'],
    [
      "NATIONAL CHAR VARYING(5) DEFAULT N'a\\'b'",
      "VARCHAR(5) COLLATE utf8mb3_general_ci DEFAULT 'a''b'",
    ],
    ['INTEGER DEFAULT (1 + 2 * (3 - 1))', 'INT DEFAULT 5'],
    ['BOOL DEFAULT TRUE', 'TINYINT(1) DEFAULT 1'],
    ['DATE DEFAULT (CURDATE())', 'DATE DEFAULT (CURRENT_DATE)'],
    ['DATETIME(3) DEFAULT (NOW(3))', 'DATETIME(3) DEFAULT CURRENT_TIMESTAMP'],
    ['INT NOT  NULL', 'INT NOT NULL'],
    ['INT NOT -- why\n/* not */\tNULL', 'INT NOT NULL'],
  ])('of type %j is the same as %s', async (type, standard) => {
    expect(await run(withColumn(`a ${type}`), 'SHOW CREATE TABLE t')).toEqual([
      'Table t created.',
      [['t', `CREATE TABLE t (id INT NOT NULL, a ${standard}, PRIMARY KEY (id))`]],
    ]);
  });

  it.each([
    ['DECIMAL(5,2) ZEROFILL', 'write UNSIGNED'],
    ["TEXT DEFAULT 'x'", 'in parentheses'],
    ["TIME DEFAULT '9:00'", "write it like '09:30:00'"],
    ["ENUM('a','A')", 'distinct'],
    ['VARCHAR(1000) UNIQUE', '3072 bytes'],
  ])('of type %s is refused', async (type, reason) => {
    const outcomes = await run(withColumn(`a ${type}`), `ALTER TABLE orders ADD a ${type}`);
    expect(outcomes).toEqual(Array(2).fill(expect.stringContaining(reason)));
  });

  it('defaults to the current date', async () => {
    const create = withColumn('a DATE DEFAULT (CURRENT_DATE)');
    expect(
      await runAndGetLastOutcome(create, 'INSERT INTO t (id) VALUES (1)', 'SELECT a FROM t'),
    ).toEqual([['2000-01-01']]);
  });
});

describe('the primary key', () => {
  it.each([
    ['a INT, b INT', 'PRIMARY KEY (row_id)', 'Added the invisible column row_id'],
    ['a INT, row_id INT', 'PRIMARY KEY (row_id_2)', 'Added the invisible column row_id_2'],
    [
      'a INT, b INT, CONSTRAINT k PRIMARY KEY (a, b)',
      'UNIQUE (row_id), PRIMARY KEY (`a`, `b`)',
      'Added',
    ],
    ['a TEXT, PRIMARY KEY (a(9))', 'UNIQUE (row_id), PRIMARY KEY (`a`(9))', 'Added'],
    [
      'a INT, b INT AUTO_INCREMENT, PRIMARY KEY (b, a)',
      'AUTO_INCREMENT, PRIMARY KEY (`b`, `a`))',
      'AUTO_INCREMENT column b',
    ],
    ['a INT PRIMARY KEY, b SERIAL', 'PRIMARY KEY (`a`), CONSTRAINT b UNIQUE (`b`)', 'created'],
    [
      'a INT UNIQUE, b INT NOT NULL, UNIQUE KEY k (b)',
      'NOT NULL, CONSTRAINT k UNIQUE (`b`), CONSTRAINT a UNIQUE (`a`))',
      'created',
    ],
  ])('of (%s) is %s', async (parts, keys, warning) => {
    const [created, shown] = await run(`CREATE TABLE t (${parts})`, 'SHOW CREATE TABLE t');
    expect(created).toContain(warning);
    expect(String(shown)).toContain(keys);
  });

  it.each(['CHAR(1) BINARY', 'CHAR(1) COLLATE utf8mb4_bin', 'VARBINARY(1)'])(
    'of type %s distinguishes case',
    async (type) => {
      const create = `CREATE TABLE t (k ${type} PRIMARY KEY)`;
      expect(await runAndGetLastOutcome(create, "INSERT INTO t VALUES ('a'), ('A')")).toBe(
        '2 rows inserted.',
      );
    },
  );

  it('changes no result if it had to be added', async () => {
    const outcomes = await run(
      'CREATE TABLE t (a INT)',
      'INSERT INTO t VALUES (7), (7)',
      'INSERT INTO t VALUES (7, 8)',
      'ALTER TABLE t ADD b INT AFTER a',
      'INSERT INTO t VALUES (3, 4)',
      'SELECT DISTINCT * FROM t',
      'SELECT * FROM t LIMIT 1',
      'SELECT row_id FROM t WHERE b = 4',
      'SELECT LAST_INSERT_ID()',
    );
    expect(outcomes[2]).toContain('Got 2 values for 1 column');
    expect(outcomes.slice(5)).toEqual([
      [
        [7, null],
        [3, 4],
      ],
      [[7, null]],
      [[3]],
      [[0]],
    ]);
  });
});

it.each([
  ['CREATE TABLE t (id INT KEY) ENGINE = MyISAM', 'Ignored ENGINE=MyISAM'],
  ['CREATE TABLE t (id INT KEY) PARTITION BY HASH (id) PARTITIONS 4', 'Ignored PARTITION BY'],
  [withColumn('a TEXT, FULLTEXT KEY f (a)'), 'Ignored FULLTEXT (a)'],
  ['CREATE DATABASE d CHARSET latin1 COLLATE NOCASE', 'Ignored COLLATE NOCASE'],
  ['CREATE INDEX i USING BTREE ON orders (item(4), id)', 'Ignored KEY (item, id)'],
  ['DROP INDEX i ON orders', 'Table orders is unchanged'],
  ['ALTER TABLE orders ADD a INT, ADD INDEX (a)', 'Ignored KEY (a)'],
])('%s runs with a warning, and can be saved', async (sql, warning) => {
  expect(await runAndGetLastOutcome(sql)).toContain(warning);
  const parsed = await parseSql(sql);
  expect(parsed).toEqual({
    ok: true,
    value: parsed.ok && v.parse(v.array(statementSchema), parsed.value),
  });
});

it.each([
  ['CREATE INDEX i ON nothing (a)', 'Table nothing does not exist'],
  ['CREATE INDEX i ON orders (a)', 'Key column a does not exist'],
  [withColumn('FOREIGN KEY (b) REFERENCES u (id)'), 'Key column b does not exist'],
  [withColumn('a INT REFERENCES u (id) ON DELETE CASCADE oops'), 'Syntax error near “oops'],
  [withColumn('a MONEY'), 'The type MONEY is not supported'],
  [withColumn('a INT DEFAULT (CURDATE()) b INT'), 'Syntax error near “b INT'],
  [`${withColumn('a INT')} AS SELECT 1`, 'CREATE TABLE … SELECT is not supported'],
  [`${withColumn('a INT')}\nINSERT INTO t VALUES (1)`, 'A semicolon is missing before INSERT'],
])('%s is rejected', async (sql, problem) => {
  expect(await runAndGetLastOutcome(sql)).toContain(problem);
});

it.each([
  'CREATE TABLE IF NOT EXISTS t ( a DOUBLE PRECISION NOT NULL , PRIMARY KEY ( a ) ) CHARACTER SET utf8',
  'ALTER TABLE t ADD COLUMN a DATETIME NOT NULL ON UPDATE CURRENT_TIMESTAMP , LOCK = NONE',
  'DROP TABLE IF EXISTS t',
  'INSERT IGNORE INTO t VALUE ( 1 )',
  "SELECT 'a' 'b' FROM t WHERE a IS NOT NULL ORDER BY a FOR SHARE",
  'EXPLAIN UPDATE t SET a = DEFAULT WHERE a NOT IN ( 1 )',
])('any white space or comment can separate the words of %s', async (sql) => {
  const expected = await parseSql(sql);
  expect(expected.ok).toBe(true);
  for (const separator of ['  ', '\r\n\t', '/**/', " /* it's */ ", ' -- c\n', ' # c\n'])
    expect(await parseSql(sql.replaceAll(' ', separator))).toEqual(expected);
});
