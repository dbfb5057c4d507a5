import { expect, it } from 'vitest';
import { classifyDraftEnding } from './draft-ending.ts';

it.each([
  ['DELETE FROM t', 'no-where'],
  ["update t set `where` = 'where;'", 'no-where'],
  ['DELETE FROM t /* WHERE */ --where a = 1;', 'no-where'],
  ['SELECT * FROM t WHERE a = 1; -- next\nDELETE FROM t\n', 'no-where'],
  ['mysql> DELETE FROM nowhere', 'no-where'],
  ['DELETE FROM t; -- all', 'terminated'],
  ['CREATE TABLE t (;', 'terminated'],
  ['DELETE FROM t WHERE a = 1 AND', 'unfinished'],
  ['CREATE TABLE t', 'unfinished'],
  ['CREATE TABLE t (\nname VARCHAR(9)', 'unfinished'],
  ['INSERT INTO t (a, b)', 'unfinished'],
  ["INSERT INTO t\nVALUES (1, 'a'), -- first", 'unfinished'],
  ['SELECT *', 'unfinished'],
  ['DELETE FROM t\nWHERE a = 1', 'may-be-complete'],
  ['SELECT * FROM t FOR UPDATE', 'may-be-complete'],
  ['EXPLAIN DELETE FROM t', 'may-be-complete'],
  ['SELECT * FROM t ORDER BY color', 'may-be-complete'],
  ["INSERT INTO t VALUES (1, ':(')", 'may-be-complete'],
  ["INSERT INTO t VALUES (1, 'it's',", 'may-be-complete'],
])('the ending of %j is %s', (text, ending) => {
  expect(classifyDraftEnding(text)).toBe(ending);
});

it('waits for nothing after text that is too long to run', () => {
  expect(classifyDraftEnding(`INSERT INTO t VALUES ${'(1),\n'.repeat(1_000)}`)).toBe('terminated');
});
