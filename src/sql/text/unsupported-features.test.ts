import { expect, it } from 'vitest';
import { parseSql } from '../parse-sql.ts';

async function problemOf(sql: string): Promise<string | null> {
  const parsed = await parseSql(sql);
  return parsed.ok ? null : parsed.problem;
}

it.each([
  [
    'JOIN',
    [
      'SELECT 1 FROM (t CROSS JOIN t AS u)',
      'SELECT id FROM (t, u)',
      'SELECT 1 FROM ((t), u)',
      'SELECT t.v + u.v FROM `t` AS a, `u` b',
      'SELECT id FROM t NATURAL JOIN u',
      'SELECT t.id FROM t STRAIGHT_JOIN u',
      'SELECT 1 FROM t /*! , u */',
      'UPDATE t, u SET t.v = u.v',
      'UPDATE (t JOIN u) SET t.v = 1',
      'DELETE t, u FROM t, u',
      'DELETE FROM t USING t, u',
      'EXPLAIN SELECT 1 FROM (t, u)',
    ],
  ],
  [
    'A subquery',
    [
      'SELECT * FROM (SELECT 1) AS x (a)',
      'SELECT (SELECT 1)',
      'SELECT id FROM t WHERE v > ALL (SELECT v FROM u)',
      'SELECT id FROM t WHERE id IN (TABLE u)',
      'SELECT id FROM t ORDER BY (SELECT 1)',
      'INSERT INTO t VALUES ((SELECT 1))',
      'UPDATE t SET v = (SELECT 1)',
    ],
  ],
  [
    'WITH',
    [
      'WITH RECURSIVE x (n) AS (SELECT 1 UNION SELECT 2) SELECT * FROM x',
      'WITH x AS (SELECT 1) DELETE FROM t',
    ],
  ],
  ['UNION', ['(SELECT 1) UNION (SELECT 2)', 'SELECT id FROM t UNION TABLE u']],
  ['EXCEPT', ['SELECT id FROM t EXCEPT SELECT id FROM u']],
  ['GROUP BY', ['SELECT YEAR(d), COUNT(*) FROM t GROUP BY 1 WITH ROLLUP']],
  ['HAVING', ['SELECT 1 HAVING 0']],
  [
    'A window function (OVER)',
    [
      'SELECT SUM(v) OVER (PARTITION BY w RANGE 1 PRECEDING) FROM t',
      'SELECT RANK() OVER w FROM t WINDOW w AS (ORDER BY v)',
    ],
  ],
  ['INSERT … SELECT', ['INSERT INTO t (id) (SELECT 1)', 'REPLACE t SELECT * FROM u']],
  ['The operator ||', ['SELECT id FROM t WHERE id = 1 || id = 2']],
  ['The operator XOR', ['SELECT id FROM t WHERE id = 1 XOR id = 2']],
  [
    'A condition used as a value',
    ['SELECT id FROM t WHERE !v = 0', 'SELECT id FROM t WHERE v = 1 = 1'],
  ],
  [
    'A hexadecimal or bit literal',
    [
      'SELECT id FROM t WHERE v = 0x0A',
      "SELECT x'41'",
      'SELECT id FROM t WHERE v = 0b1010',
      "SELECT b'1'",
    ],
  ],
  ['Arithmetic inside SUM()', ['SELECT SUM(DISTINCT v + 1) FROM t']],
  ['A literal value inside COUNT()', ['SELECT COUNT(DISTINCT 1) FROM t']],
  ['An argument to this function', ['SELECT LAST_INSERT_ID(5)']],
  ['BINARY', ['SELECT BINARY s FROM t', "SELECT id FROM t WHERE BINARY s = 'a'"]],
  ['This character set introducer', ["SELECT _latin1 'a' FROM t"]],
  ['INTO', ['SELECT 1 INTO @a']],
  ['WHERE without a table', ['SELECT 1 FROM dual WHERE 0']],
  ['ORDER BY a position in or after *', ['SELECT *, id FROM t ORDER BY 2']],
  [
    'The isolation level READ UNCOMMITTED',
    ['SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED'],
  ],
])('names %s as the cause', async (feature, statements) => {
  for (const sql of statements)
    expect((await problemOf(sql))?.split(' is not supported')[0], sql).toBe(feature);
});

it.each([
  ["SELECT UPPER(s) FROM t WHERE s = 'a, b JOIN (SELECT 1)' -- GROUP BY", 'UPPER()'],
  ['SELECT UPPER(t.join), `union`, joined FROM t ORDER BY a, b LIMIT 1, 2', 'UPPER()'],
  ['SELECT EXTRACT(YEAR FROM d), id FROM t', 'EXTRACT in SELECT'],
  ['SELECT a FROM t, WHERE id = 1', 'Remove the extra comma'],
  ['CREATE VIEW x AS SELECT 1 FROM t JOIN u', 'CREATE VIEW'],
  [
    'SELECT UPPER(a.id) FROM information_schema.processlist a JOIN information_schema.innodb_trx b',
    'UPPER()',
  ],
])('does not blame a join or a subquery for %s', async (sql, cause) => {
  expect(await problemOf(sql)).toContain(cause);
});

it.each([
  ['SHOW REPLICA STATUS;', 'is empty on an Aurora replica'],
  ['show slave status\\G', 'is empty on an Aurora replica'],
  ["SHOW REPLICA STATUS FOR CHANNEL 'a'", 'is empty on an Aurora replica'],
  ['SHOW ALL SLAVES STATUS', 'is empty on an Aurora replica'],
  ['SHOW REPLICAS', 'lists no Aurora replica'],
  ['SHOW SLAVE HOSTS', 'lists no Aurora replica'],
])('leads from %s to replica_host_status', async (sql, cause) => {
  expect(await problemOf(sql)).toMatch(new RegExp(`${cause}.*replica_host_status`));
});
