import { describe, expect, it } from 'vitest';
import { printStatement } from '../sim/database/statements/print-statement.ts';
import { parseSql } from './parse-sql.ts';

describe('EXPLAIN', () => {
  it.each([
    ['explain select * from orders where id = 1', 'EXPLAIN SELECT * FROM orders WHERE id = 1'],
    [" EXPLAIN\nupdate orders set item='a'", "EXPLAIN UPDATE orders SET item = 'a'"],
    ['EXPLAIN DELETE FROM orders; COMMIT', 'EXPLAIN DELETE FROM orders; COMMIT'],
    ['BEGIN; EXPLAIN SELECT id FROM orders', 'BEGIN; EXPLAIN SELECT id FROM orders'],
  ])('parses %s', async (text, printed) => {
    const parsed = await parseSql(text);
    expect(parsed.ok && parsed.value.map(printStatement).join('; ')).toBe(printed);
  });

  it.each([
    [
      'EXPLAIN INSERT INTO orders VALUES (1)',
      'Syntax error near “INSERT INTO orders V…” at line 1, column 9',
    ],
    ['EXPLAIN UPDATE orders SET', 'The statement ends unexpectedly at line 1, column 26'],
    ['EXPLAIN SELECT item FROM orders GROUP BY item', 'GROUP BY is not supported in Redoscope'],
    ['EXPLAIN ANALYZE SELECT * FROM orders', 'ANALYZE is not supported in Redoscope'],
  ])('returns an error message for %s', async (text, part) => {
    expect(await parseSql(text)).toEqual({ ok: false, problem: expect.stringContaining(part) });
  });
});
