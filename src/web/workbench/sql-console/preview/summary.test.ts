import { expect, it } from 'vitest';
import { summarizeScript } from './summary.ts';

it.each([
  [' ', 'No statement will run.'],
  [
    'begin; update t set a = 1 where id = 1; select 1',
    '3 statements will run: BEGIN, UPDATE, SELECT.',
  ],
  ["UPDATE t SET a = 'where'", '1 statement will run: UPDATE. An UPDATE has no WHERE.'],
  [
    'DELETE FROM t WHERE id = 1; DELETE FROM t',
    '2 statements will run: DELETE. A DELETE has no WHERE.',
  ],
])('summarizes %j', (sql, summary) => {
  expect(summarizeScript(sql, false)).toBe(summary);
});

it('does not count the queries of a file', () => {
  expect(summarizeScript('INSERT INTO t VALUES (1); SELECT * FROM t', true)).toBe(
    '1 statement will run: INSERT. An import skips queries.',
  );
});
