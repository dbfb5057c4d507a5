/** One case of each kind that could silently differ. The expected results are MySQL 8.0.33's. */
import { describe, expect, it } from 'vitest';
import { formatOutcome, isRefusal, startSimulator } from './compare.testkit.ts';

async function outcomeOf(definition: string, values: string, ...statements: readonly string[]) {
  const simulate = startSimulator();
  const setup = [
    ...definition.split('; '),
    `INSERT INTO t VALUES ${values}`,
    ...statements.slice(0, -1),
  ];
  for (const sql of setup) await simulate(sql);
  const before = await simulate('SELECT * FROM t');
  const sql = statements.at(-1) ?? '';
  const outcome = await simulate(sql);
  if (!('error' in outcome)) return formatOutcome(sql, outcome).replaceAll("'", '');
  expect(await simulate('SELECT * FROM t')).toEqual(before);
  return `${isRefusal(outcome) ? 'refused' : 'failed'}: ${outcome.error}`;
}

const table = (column: string, options = '') => `CREATE TABLE t (c ${column}) ${options}`;
const TEXT = table('VARCHAR(20)');
const LATIN1 = table('VARCHAR(20)', 'CHARSET=latin1');
const COUNTER = 'CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, c INT UNIQUE CHECK (c > 0))';

describe('as in MySQL', () => {
  it.each([
    [
      TEXT,
      "('100'), ('9.00'), ('50'), ('on request')",
      'SELECT c FROM t WHERE c > 49.5',
      '(100) (50)',
    ],
    [TEXT, "('100'), ('9.00'), ('50')", "SELECT c FROM t WHERE c > '49.5'", '(50) (9.00)'],
    [TEXT, "('100'), ('9.00'), ('20')", 'DELETE FROM t WHERE c < 9.5', 'changed: 1'],
    [TEXT, "('9'), ('n/a')", "DELETE FROM t WHERE c <> 'n/a' AND c < 9.5", 'changed: 1'],
    [table('VARCHAR(9) PRIMARY KEY'), "('100'), ('9')", 'SELECT c FROM t WHERE c < 10', '(9)'],
    [
      table('TIME'),
      "('09:30:00'), ('10:30:00')",
      "SELECT c FROM t WHERE c > '09:45:00'",
      '(10:30:00)',
    ],
    [
      'CREATE TABLE t (id INT) COLLATE utf8mb4_bin; ALTER TABLE t ADD c CHAR(1)',
      "(1, 'a'), (2, 'A')",
      "DELETE FROM t WHERE c = 'a'",
      'changed: 1',
    ],
    [
      `CREATE DATABASE d COLLATE utf8mb4_bin; USE d; ${TEXT}`,
      "('a'), ('A')",
      "DELETE FROM t WHERE c = 'a'",
      'changed: 1',
    ],
    [table('VARCHAR(9)', 'CHARSET=utf8'), "('ann ')", "SELECT c FROM t WHERE c = 'ann'", '(ann )'],
    [
      table('VARCHAR(9) BINARY PRIMARY KEY'),
      "('ann ')",
      "SELECT c FROM t WHERE c = 'ann'",
      '(ann )',
    ],
    [
      LATIN1,
      "('Müller'), ('Miller'), ('Möller')",
      "SELECT c FROM t WHERE c = 'MÜLLER'",
      '(Müller)',
    ],
    [
      TEXT,
      "('Müller'), ('Muller'), ('محمد')",
      "SELECT c FROM t WHERE c = 'Müller'",
      '(Muller) (Müller)',
    ],
    [
      table('VARCHAR(9)', 'CHARSET=utf8'),
      "('a_b'), ('az'), ('a@'), ('a1')",
      'SELECT c FROM t ORDER BY c',
      '(a1) (a@) (az) (a_b)',
    ],
    [
      table('INT UNSIGNED'),
      '(3), (12)',
      'DELETE FROM t WHERE c >= 10 AND c - 10 < 5',
      'changed: 1',
    ],
    [table('FLOAT'), '(1.1), (1234567)', 'SELECT c FROM t WHERE c > 1.1', '(1.1) (1234570)'],
    [LATIN1, "('Müller'), ('Moreno')", 'SELECT c FROM t ORDER BY c', '(Moreno) (Müller)'],
    [table('DOUBLE'), '(1), (2), (7)', 'SELECT AVG(c) FROM t', '(3.3333333333333335)'],
    [table('INT'), '(1/6*3), (2.5e0), (2.5)', 'SELECT c FROM t', '(0) (2) (3)'],
    [table('JSON'), `('{"bb":1.50,"c":[]}')`, 'SELECT c FROM t', '({"c": [], "bb": 1.5})'],
  ])('%s with %s: %s', async (definition, values, sql, expected) => {
    expect(await outcomeOf(definition, values, sql)).toBe(expected);
  });

  it.each([
    ['a failed CHECK', 'INSERT INTO t (c) VALUES (0)', 2],
    ['a duplicate', 'INSERT INTO t (c) VALUES (1)', 3],
    ['a duplicate with its own key', 'INSERT INTO t VALUES (50, 1)', 2],
    ['an ignored duplicate', 'INSERT IGNORE INTO t (c) VALUES (1), (2), (3)', 5],
    ['rows with and without keys', 'INSERT INTO t VALUES (NULL, 2), (-5, 3), (NULL, 4)', 5],
  ])('the next AUTO_INCREMENT value after %s', async (_, sql, next) => {
    const statements = [sql, 'INSERT INTO t (c) VALUES (9)', 'SELECT LAST_INSERT_ID()'];
    expect(await outcomeOf(COUNTER, '(1, 1)', ...statements)).toBe(`(${next})`);
  });
});

it.each([
  [
    TEXT,
    "('9'), ('on request')",
    'DELETE FROM t WHERE c < 9.5',
    "the text 'on request' with a number",
  ],
  [
    table('TIME'),
    "('09:30:00'), ('10:30:00')",
    "SELECT c FROM t WHERE c > '9:45'",
    "write it like '09:30:00'",
  ],
  [table('INT UNSIGNED'), '(12), (3)', 'DELETE FROM t WHERE c - 10 < 5', 'UNSIGNED'],
  [table('BIGINT'), '(9007199254740991)', 'SELECT c FROM t WHERE c * c > 0', 'this many digits'],
  [LATIN1, "('Müller'), ('Muller')", "DELETE FROM t WHERE c = 'Müller'", 'latin1_swedish_ci'],
  [
    table('VARCHAR(9) UNIQUE', 'CHARSET=latin1'),
    "('Muller')",
    "INSERT INTO t VALUES ('Müller')",
    'latin1_swedish_ci',
  ],
  [
    table('VARCHAR(9) PRIMARY KEY', 'CHARSET=latin1'),
    "('Müller')",
    "INSERT INTO t VALUES ('Myller')",
    'latin1_swedish_ci',
  ],
  [TEXT, "('O’Neil'), ('Oscar')", 'SELECT c FROM t ORDER BY c', 'Ordering'],
  [TEXT, "('あ'), ('ア')", 'SELECT DISTINCT c FROM t', 'Comparing'],
  [
    table("SET('b','a')"),
    "('a'), ('b')",
    'SELECT c FROM t ORDER BY c',
    'Sorting by the SET column',
  ],
  [table('JSON'), `('"a"')`, "SELECT c FROM t WHERE c = 'a'", 'JSON column'],
  [TEXT, "('a')", `DELETE FROM t WHERE "c" = 'a'`, 'MySQL reads it as text'],
])(
  'refuses by name, and changes nothing: %s with %s: %s',
  async (definition, values, sql, reason) => {
    const outcome = await outcomeOf(definition, values, sql);
    expect(outcome).toMatch(/^refused: /);
    expect(outcome).toContain(reason);
  },
);

it('keeps the first generated key of an INSERT that fails at a later row, as MySQL does', async () => {
  const statements = ['INSERT INTO t (c) VALUES (2), (1)', 'SELECT LAST_INSERT_ID()'];
  expect(await outcomeOf(COUNTER, '(1, 1)', ...statements)).toBe('(2)');
});
