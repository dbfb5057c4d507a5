import { describe, expect, it } from 'vitest';
import { MIN_CACHE_PAGES } from '../../../sim/database/database.ts';
import { createScriptedCluster, type ScriptStep } from '../cluster.testkit.ts';
import { SimulatedServer } from '../locking/simulator.testkit.ts';
import { runAndGetLastOutcome } from '../run-sql.testkit.ts';

/** Runs the steps with the invariant checker attached, which throws on a violation. */
async function repliesTo(steps: readonly ScriptStep[], overrides = {}) {
  const { cluster, replies } = await createScriptedCluster(steps, overrides);
  cluster.runTo((steps.at(-1)?.[0] ?? 0) + 200);
  return replies;
}

const inTurn = (...script: readonly string[]) => script.map((sql, i) => [1 + 50 * i, sql] as const);

describe('the invariant checker raises no alarm', () => {
  it.each(['a INT, b INT', 'a INT, b INT, PRIMARY KEY (a, b)'])(
    'on a table of %s',
    async (parts) => {
      const script = [
        `CREATE TABLE t (${parts})`,
        'INSERT INTO t VALUES (1, 2)',
        'SELECT * FROM t',
      ];
      expect((await repliesTo(inTurn(...script))).at(-1)).toEqual([[1, 2]]);
    },
  );

  it('if a statement changes a row with another primary key', async () => {
    const replies = await repliesTo(
      inTurn(
        'CREATE TABLE t (id INT PRIMARY KEY, u INT, n INT); INSERT INTO t VALUES (1, 1, 0), (2, 2, 0)',
        'ALTER TABLE t ADD UNIQUE (u); REPLACE INTO t VALUES (3, 1, 0)',
        'INSERT INTO t VALUES (4, 2, 0) ON DUPLICATE KEY UPDATE n = 1; SELECT * FROM t',
      ),
    );
    expect(replies.at(-1)).toEqual([
      [2, 2, 1],
      [3, 1, 0],
    ]);
  });

  it('on an ENUM or a case-sensitive column', async () => {
    const replies = await repliesTo(
      inTurn(
        "CREATE TABLE t (k CHAR(1) BINARY PRIMARY KEY, e ENUM('z', 'a'), b TEXT BINARY, c TEXT BINARY)",
        "INSERT INTO t VALUES ('a', 'A', 'x', 'X'), ('A', 1, 'X', 'X')",
        "SELECT k, e FROM t ORDER BY e DESC; SELECT k FROM t WHERE b = 'x'; SELECT k FROM t WHERE b = c",
      ),
    );
    expect(replies.slice(2)).toEqual([
      [
        ['a', 'a'],
        ['A', 'z'],
      ],
      [['a']],
      [['A']],
    ]);
  });
});

it('keeps constraints on replicas and across a failover, which rolls an open deletion back', async () => {
  const replies = await repliesTo([
    [1, 'CREATE TABLE t (id INT PRIMARY KEY, u INT); INSERT INTO t VALUES (1, 7)'],
    [50, 'CREATE UNIQUE INDEX i ON t (u); BEGIN; DELETE FROM t'],
    [300, 'SHOW CREATE TABLE t', 102, 'R1'],
    [400, { op: 'promote', target: null }],
    [18_000, 'INSERT INTO t VALUES (2, 7)', 103],
  ]);
  expect(replies.slice(-2)).toEqual([
    [['t', expect.stringContaining('CONSTRAINT i UNIQUE (`u`)')]],
    "Duplicate entry '7' for key 't.i' (error 1062).",
  ]);
});

it('lets only one of two simultaneous inserts have a value, although both wait for pages', async () => {
  const rows = Array.from({ length: 160 }, (_, i) => `(${i + 1}, ${i + 1})`);
  const replies = await repliesTo(
    [
      [1, `CREATE TABLE t (id INT PRIMARY KEY, u INT); INSERT INTO t VALUES ${rows}`],
      [300, 'ALTER TABLE t ADD UNIQUE (u)'],
      [301, 'INSERT INTO t VALUES (0, 160)', 102],
      [500, 'INSERT INTO t VALUES (0, 999)', 102],
      [500, 'INSERT INTO t VALUES (999, 999)', 103],
      [700, 'SELECT COUNT(*) FROM t'],
    ],
    { groups: 8, cachePages: 16 },
  );
  expect(replies.filter((reply) => String(reply).includes('error 1062'))).toHaveLength(2);
  expect(replies.at(-1)).toEqual([[161]]);
});

describe('a write is refused by name only if it needs', () => {
  const family = (action: string) => [
    'CREATE TABLE p (id INT PRIMARY KEY, k INT UNIQUE); INSERT INTO p VALUES (1, 1), (2, 2)',
    `CREATE TABLE c (k INT, FOREIGN KEY (k) REFERENCES p (k) ${action}); INSERT INTO c VALUES (1)`,
  ];

  it.each([
    ['ON DELETE CASCADE', 'DELETE FROM p'],
    ['ON DELETE SET NULL', 'DELETE FROM p'],
    ['ON UPDATE CASCADE', 'UPDATE p SET k = 3'],
  ])('%s', async (action, sql) => {
    expect(await runAndGetLastOutcome(...family(action), `${sql} WHERE id = 1`)).toContain(
      `${action} is not supported`,
    );
    expect(await runAndGetLastOutcome(...family(action), `${sql} WHERE id = 2`)).toMatch(/^1 row/);
  });

  it.each([
    ['CHECK (CHAR_LENGTH(a) > 1)', 'CHAR_LENGTH()'],
    ["CHECK (a REGEXP '^x')", 'REGEXP'],
    ['UNIQUE ((LOWER(a)))', 'unique key on an expression'],
    ['b INT AS (id + 1)', 'Column b is generated'],
  ])('%s', async (part, name) => {
    const create = `CREATE TABLE t (id INT PRIMARY KEY, a TEXT, ${part})`;
    const insert = "INSERT IGNORE INTO t (id, a) VALUES (1, 'xy')";
    expect(await runAndGetLastOutcome(create, insert)).toContain(name);
    expect(await runAndGetLastOutcome(create, 'DELETE FROM t')).toBe('0 rows deleted.');
  });
});

it('enforces a primary key that ALTER TABLE adds', async () => {
  const setup = ['CREATE TABLE t (a INT)', 'ALTER TABLE t ADD PRIMARY KEY (a)'];
  expect(await runAndGetLastOutcome(...setup, 'INSERT INTO t VALUES (1), (1)')).toContain(
    "'t.PRIMARY'",
  );
  expect(await runAndGetLastOutcome(...setup, 'INSERT INTO t VALUES (NULL)')).toContain(
    'cannot hold NULL',
  );
});

describe('a statement scans a table once for its constraints', () => {
  const TABLES =
    'CREATE TABLE p (id INT PRIMARY KEY); CREATE TABLE c (id INT PRIMARY KEY, p INT, u INT UNIQUE, FOREIGN KEY (p) REFERENCES p (id))';
  const valuesOf = (from: number, row: (id: number) => string) =>
    Array.from({ length: 150 }, (_, i) => `(${row(from + i)})`).join(',');

  /** Returns the pages that the last statement reads from storage, through the smallest cache. */
  async function missesOf(...script: readonly string[]): Promise<number> {
    const server = await SimulatedServer.start({ cache: MIN_CACHE_PAGES, groups: 24 });
    const { harness } = server;
    for (const sql of [...TABLES.split('; '), ...script]) {
      harness.misses = 0;
      expect(await server.run({ session: 'A', sql })).not.toContain('error');
    }
    return harness.misses;
  }

  it.each(['DELETE FROM c', 'UPDATE c SET p = NULL'])('to delete parents after %s', async (sql) => {
    const rows = [1, 151].flatMap((from) => [
      `INSERT INTO p VALUES ${valuesOf(from, String)}`,
      `INSERT INTO c VALUES ${valuesOf(from, (id) => `${id},${id},NULL`)}`,
    ]);
    expect(await missesOf(...rows, sql, 'DELETE FROM p')).toBeLessThan(300);
  });

  it('to change unique values', async () => {
    const insert = `INSERT INTO c VALUES ${valuesOf(1, (id) => `${id},NULL,${id}`)}`;
    expect(await missesOf(insert, 'UPDATE c SET u = u + 1000')).toBeLessThan(150);
  });

  it.each([
    ['COMMIT', 'error 1451'],
    ['ROLLBACK', 'changed: 2'],
  ])('and still sees another session’s %s of a child', async (end, outcome) => {
    const insert = 'INSERT INTO c VALUES (9, 2, NULL)';
    const server = await SimulatedServer.start({ frozen: true });
    server.formatFailure = (problem) => /error \d+/.exec(problem)?.[0] ?? problem;
    const run = (session: string, sql: string) => server.run({ session, sql });
    for (const sql of [...TABLES.split('; '), 'INSERT INTO p VALUES (1), (2)', 'BEGIN'])
      await run('B', sql);
    await run('B', 'SELECT * FROM p WHERE id = 2 FOR UPDATE');
    if (end === 'ROLLBACK') await run('B', insert);
    // A has scanned the children for parent 1 when it starts to wait.
    expect(await run('A', 'DELETE FROM p')).toContain('waits');
    if (end === 'COMMIT') await run('B', insert);
    expect(await run('B', end)).toBe(`B: ${end} -> A: ${outcome}`);
  });
});
