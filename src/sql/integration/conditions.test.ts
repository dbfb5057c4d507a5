import * as v from 'valibot';
import { expect, it } from 'vitest';
import { statementSchema } from '../../scenario/statements/statement-schema.ts';
import { runAndGetLastOutcome } from './run-sql.testkit.ts';

// `mysql.txt` has the results of conditions that run. These tests cover the others, and the scan.
const SETUP = `CREATE TABLE t (id INT PRIMARY KEY, v INT, name VARCHAR(9), day DATE);
  INSERT INTO t VALUES (1, 10, 'a', NULL), (2, 0, 'b', NULL), (3, 30, 'c', NULL)`;

it.each([
  ['name = book', "If it is text, put it in quotes: 'book'"],
  ['v % nope = 1', 'Table t has no column nope'],
  ['name + 1 = 2', 'Column name is VARCHAR(9), but Redoscope needs numeric columns for arithmetic'],
  ["v + 'a' = 2", 'Arithmetic on quoted text'],
  ['day > v', 'Column day is DATE and v is INT'],
  ['v % 2 = NULL', 'write v % 2 IS NULL'],
  ['id / v > 1', 'Division by 0'],
])('explains why DELETE … WHERE %s fails', async (condition, part) => {
  expect(await runAndGetLastOutcome(SETUP, `DELETE FROM t WHERE ${condition}`)).toContain(part);
});

it.each([
  ['id = 1 + 1', 1],
  ['id + 0 = 2', 3],
  ['id > 1 AND v > id', 2],
])('narrows the scan of WHERE %s only by constant bounds on the key', async (condition, rows) => {
  expect(await runAndGetLastOutcome(SETUP, `EXPLAIN SELECT * FROM t WHERE ${condition}`)).toEqual([
    [expect.any(Number), 'leaf', rows, expect.any(Number), expect.any(String)],
  ]);
});

it('accepts only known operators from links and files', () => {
  const withOperator = (op: string) => ({
    kind: 'delete',
    table: { database: null, table: 't' },
    where: [{ is: 'compare', left: { op, left: { of: 'v' }, right: 3 }, op: '=', right: 0 }],
  });
  expect(v.is(statementSchema, withOperator('%'))).toBe(true);
  expect(v.is(statementSchema, withOperator('**'))).toBe(false);
});

it('does not divide by zero in a row beyond the LIMIT', async () => {
  const update = `${SETUP}; UPDATE t SET name = 'x' WHERE 20 / v > 1 LIMIT 1`;
  expect(await runAndGetLastOutcome(update, 'SELECT name FROM t')).toEqual([['x'], ['b'], ['c']]);
});
