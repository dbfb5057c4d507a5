import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeFileText } from '../../scenario/files/file-text.ts';
import { importSqlDump } from '../import/dump/read-dump.ts';
import { parseSql, toPlainSql } from '../parse-sql.ts';
import { confirmed, parseConfirmed, statementsOf } from './preview.testkit.ts';

const statementsIn = async (text: string) =>
  statementsOf((await toPlainSql(await confirmed(text))).sql);

it('finds what was sent in a recorded session of the mysql client', async () => {
  const session = readFileSync(new URL('transcript/mysql-session.txt', import.meta.url), 'utf8');
  expect(await statementsIn(session)).toEqual([
    'use pantry',
    'CREATE TABLE jars (id INT PRIMARY KEY, grams INT, note TEXT)',
    `INSERT INTO jars VALUES (1, 250, 'a\nDELETE FROM jars;\n  -- b'), (2, 400, "it's\n# c")`,
    'SELECT * FROM jars',
    'SELECT * FROM jars',
    'SHOW CREATE TABLE jars',
    'UPDATE jars SET grams = 0',
    'ROLLBACK',
    'SELECT * FROM jars WHERE id = 3',
  ]);
});

it.each([
  'mysql> BEGIN;\nDELETE\nFROM t;',
  'mysql> BEGIN;\nDELETE FROM t',
  'mysql> BEGIN\nmysql> DELETE\nmysql> FROM t\nQuery OK',
  'mysql> BEGIN;\nDelete from the table\nmysql> DELETE FROM t;',
  'mysql> BEGIN;\n\x1b[1;32mmysql> DELETE FROM t;\x1b[0m',
  'mysql> BEGIN;\ndb> DELETE FROM t',
  'BEGIN;\nQuery OK, 0 rows affected\nDELETE FROM t;',
  'BEGIN;\nDELETE\n    -> FROM t;',
  "Start a transaction:\nmysql> BEGIN;\nDelete Ann's rows\nmysql> DELETE FROM t;",
  '/*\nmysql> DROP TABLE t;\n*/ BEGIN; DELETE FROM t',
  'mysql> BEGIN;\nmysql> DROP TABLE t\n    -> ^C\nmysql> DELETE FROM t;',
  'mysql> BEGIN; DELETE FROM t;\n--------------\nDELETE FROM t\n--------------\n\nQuery OK',
  "mysql> BEGIN; DELETE FROM t;\nmysql> x;\nERROR 1064 (42000): … near 'x\nDELETE FROM u' at line 1",
  'mysql> BEGIN;\n| cut off\n| here too\nmysql> DELETE FROM t;\n| a\nDROP TABLE t;\nb |',
  'shop=# BEGIN;\nBEGIN\nshop=*# DELETE FROM t;\nDELETE 2',
  '```\nmysql> BEGIN;\n```\nThen:\n```\nmysql> DELETE FROM t;\n```',
  "/* a */ --1. start\nBEGIN; — it's open\u2028DELETE FROM t --all",
  'mysql> BEGIN;\nnothing is locked yet;\nUse the same session;\nmysql> DELETE FROM t;',
  '```sql\nBEGIN;\n```\nDELETE FROM t;',
  'BEGIN;\n```sql\nDELETE FROM t;\n```\nDelete from the table where needed:\nThat is all;',
  '\ufeff```sql\nBEGIN;\n```\n-- next\nDELETE\nFROM t; -- all; really',
  'Files match `data/*.sql`.\n```\nBEGIN; DELETE FROM t;\n```\nSelect 2 rows\n\nCommit\n\nWhere id = 1, it goes.',
  'mysql> BEGIN;\nCommit\nmysql> DELETE FROM t;',
  'mysql> BEGIN;\nQuery OK\nDELETE FROM t;',
  'mysql> BEGIN\\G;\nQuery OK\n\nERROR: \nNo query specified\n\nmysql> DELETE FROM t;\nERROR: No query specified',
  'mysql> BEGIN;\nERROR 2006 (HY000): MySQL server has gone away\nNo connection.\nQuery OK\nmysql> DELETE FROM t;',
  'shop=# BEGIN;\n note\n------\n DELETE FROM u;\n(1 row)\nDELETE FROM t;',
  'shop=# BEGIN;\n id | note\n----+-----\n  1 | DELETE FROM u;\n\nshop=# DELETE FROM t;',
  'shop=# BEGIN;\n-[ RECORD 1 ]--\nnote | DELETE FROM u;\nshop=# DELETE FROM t;',
  '–Start here\nBEGIN;\nDELETE FROM t — all',
  '```sql\nBEGIN;\n```\nThen:\n```sql\nDELETE FROM t;',
  '``` sql\nBEGIN;```\nThen:\n```sql title="a"\nDELETE FROM t;\n```',
  'BEGIN;\nDELETE FROM t\n```\n',
  'BEGIN;\nDELETE FROM t;```',
  '````sql\nBEGIN;\nDELETE FROM t````',
  'BEGIN; -- first\n```\nDELETE FROM t;\n```',
  'sqlite> BEGIN;\nupdate|b;\nSelect rows from your table\nsqlite> DELETE FROM t;',
  'sql\nCopy code\nBEGIN;\nsqlCopyEdit\nDELETE FROM t;',
  'BEGIN;Code language: SQL (Structured Query Language) (sql)\nDELETE FROM t\nCode language: SQL (sql)',
])('finds both statements in %j', async (text) => {
  expect(await statementsIn(text)).toEqual(['BEGIN', 'DELETE FROM t']);
});

it('keeps an unreadable statement without a known prompt, so that it is reported', async () => {
  expect(await statementsIn('mysql> BEGIN;\nCOMIT;')).toEqual(['BEGIN', 'COMIT']);
});

it.each([
  ['```sql\nDELETE FROM t WHERE a\n```\nAND id = 1', 'DELETE FROM t WHERE a AND id = 1'],
  ['```sql\nSELECT a FROM t\n```\nWHERE id = 1', 'SELECT a FROM t WHERE id = 1'],
  ['mysql> SELECT * FROM t FOR\nmysql> UPDATE;', 'SELECT * FROM t FOR UPDATE'],
  [
    'CREATE TABLE t（a INT，b DECIMAL(4，2)，KEY (a，b DESC)）',
    'CREATE TABLE t(a INT,b DECIMAL(4,2),KEY (a,b DESC))',
  ],
  ['UPDATE t SET a = a×2 WHERE a≥1', 'UPDATE t SET a = a*2 WHERE a>=1'],
  [
    "UPDATE t SET a = 'create table', b = b--1 WHERE id = 1",
    "UPDATE t SET a = 'create table', b = b- -1 WHERE id = 1",
  ],
])('keeps the end of %j', async (text, sql) => {
  expect(await statementsIn(text)).toEqual([sql]);
});

it.each(['w×h', 'age≥18', 'a–b', 'a—b', 'owner’s', 'price（USD）', '重量，净', 'a；b', 'size“L”'])(
  'imports the unquoted name %s like a quoted one',
  async (name) => {
    const dump = `CREATE TABLE t (id INT KEY, ? INT);
      INSERT INTO t (id, ?) VALUES (1, 2); INSERT INTO t SET id = 2, ? = 3;`;
    const plan = await importSqlDump(dump.replaceAll('?', name));
    expect(plan.tables).toHaveLength(1);
    expect(plan).toEqual(await importSqlDump(dump.replaceAll('?', `\`${name}\``)));
  },
);

const VALUE_PARTS = ['\n', '\n', '-- a', '#', '/*', '*/', ';', "''", '"', '‘b’', '\u00a0', '```'];
const valueText = fc
  .array(fc.constantFrom(...VALUE_PARTS, 'mysql> ', '  -> ', 'Query OK', 'DELIMITER $$'))
  .map((parts) => parts.join(''));
const GAPS = [' ', '\u00a0', '\n', " -- it's;\n", ' --a b c\n', ' # "\n', " /* ';\n*/ "];
const layout = fc.record({
  gaps: fc.iterator(fc.constantFrom(...GAPS), { minLength: Infinity }),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  terminator: fc.constantFrom(';', '\\G', '; --done'),
  prompt: fc.constantFrom('', 'mysql> ', 'MariaDB [(none)]>\u00a0'),
  encoding: fc.constantFrom('utf8', 'utf16le'),
});

it('reads a script alike whether it is typed, pasted or dropped', () =>
  fc.assert(
    fc.property(valueText, layout, async (value, style) => {
      const { gaps, lineEnd, terminator, prompt, encoding } = style;
      const script = [
        'CREATE TABLE t (id INT PRIMARY KEY, a TEXT)',
        'INSERT INTO t VALUES (1, ?)',
        ...['START TRANSACTION', 'DELETE FROM t', 'ROLLBACK', 'UPDATE t SET a = ? WHERE id = 1'],
      ];
      const continued = (text: string, mark: string) =>
        prompt ? text.replaceAll('\n', `\n    ${mark}> `) : text;
      const reply = prompt && 'Query OK, 1 row affected (0.01 sec)\n\n';
      const copied = script
        .map((sql) => sql.replaceAll(' ', () => continued(gaps.next().value!, '-')))
        .map((sql) => `--next\n${prompt}${sql}${terminator}\n${reply}`.replaceAll('\n', lineEnd))
        .join('')
        .replaceAll('?', () => continued(`'${value}'`, "'"));
      const typed = script.join('; ').replaceAll('?', () => `'${value}'`);
      const [statements, plan] = [await parseSql(typed), await importSqlDump(typed)];
      expect(JSON.stringify(statements)).toContain(JSON.stringify(value.replaceAll("''", "'")));
      expect(plan.tables[0]?.changes?.[0]?.sql).toContain(`'${value}' WHERE`);
      expect(await parseConfirmed(copied)).toEqual(statements);
      const file = decodeFileText(Buffer.from(`\ufeff${copied}`, encoding));
      expect(await importSqlDump(await confirmed(file.ok ? file.value : ''))).toEqual(plan);
    }),
    { numRuns: 100, seed: 1 },
  ));
