import { describe, expect, it } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  QUICK_PROMOTION,
  sqlAct,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createScriptedCluster, type ScriptStep } from '../../sql/integration/cluster.testkit.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { InvariantChecker } from '../checker.ts';
import { runFuzzBatch } from '../fuzz/batch.ts';
import { USER_SESSION_PROFILES } from '../fuzz/profiles/users/user-profiles.ts';
import { SeededRng } from '../fuzz/seeded-rng.ts';

async function violationsOf(
  steps: readonly ScriptStep[],
  untilMs: number,
  overrides: ConfigOverrides = {},
) {
  const acts = steps.map(async ([ms, sqlOrAct, session = 101, endpoint = 'cluster']) => {
    if (typeof sqlOrAct !== 'string') return actAt(ms, sqlOrAct);
    const parsed = await parseSql(sqlOrAct);
    if (!parsed.ok) throw new Error(`${sqlOrAct}: ${parsed.problem}`);
    return actAt(ms, sqlAct(session, parsed.value, endpoint));
  });
  const cluster = new TestCluster(idleConfig(overrides), await Promise.all(acts));
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => checker.observe(event, cluster.kernel)).runTo(untilMs);
  return checker.violations;
}

describe('a COMMIT after a failover', () => {
  const steps: readonly ScriptStep[] = [
    [1, "BEGIN; INSERT INTO orders VALUES (7, 'tea')"],
    [20, { op: 'promote', target: null }],
    [5_000, 'COMMIT'],
    [6_000, 'SELECT * FROM orders WHERE id = 7'],
  ];
  const rules = async (untilMs: number, overrides?: ConfigOverrides) =>
    (await violationsOf(steps, untilMs, overrides)).map(({ invariant }) => invariant);

  it('violates H1 immediately in engine version 6, and H2 when the row is found missing', async () => {
    expect(await rules(5_900, { engine: 6 })).toEqual(['H1']);
    expect(await rules(7_000, { engine: 6 })).toEqual(['H1', 'H2']);
  });

  it('violates no rule in the current engine version', async () => {
    expect(await rules(7_000)).toEqual([]);
  });

  it('produces a violation when engine version 6 is fuzzed', () => {
    const task = { faults: 'user-failover', mutations: [], shows: ['H1'], from: 1, to: 100 };
    expect(runFuzzBatch({ ...task, engine: 6 }, true).failed).toHaveLength(1);
  });
});

describe('a late reply to a statement that the client abandoned', () => {
  const detection = { ...QUICK_PROMOTION, endpointUs: 20_000 };
  // Session 101 waits for a row lock on W and abandons the statement after the failover. It then
  // sends W another statement just as the lock is released.
  const steps: readonly ScriptStep[] = [
    [1, "BEGIN; REPLACE INTO orders VALUES (1, 'a')", 102, 'W'],
    [5, "BEGIN; REPLACE INTO orders VALUES (1, 'b')"],
    [10, { op: 'isolate', target: 'W', on: true }],
    [10, { op: 'promote', target: null }],
    [200, 'ROLLBACK', 102, 'W'],
    [200, "REPLACE INTO orders VALUES (2, 'c')", 101, 'W'],
  ];

  it('is mistaken for the reply to the next statement in engine version 6', async () => {
    const violations = await violationsOf(steps, 300, { detection, engine: 6 });
    expect(violations).toMatchObject([{ invariant: 'H1' }]);
  });

  it('is dropped, and the session can use the instance again afterward', async () => {
    const select: ScriptStep = [220, 'SELECT * FROM orders WHERE id = 2', 101, 'W'];
    const { cluster, replies } = await createScriptedCluster(
      [...steps, select, [230, select[1], 101, 'W']],
      {
        detection,
      },
    );
    cluster.runTo(300);
    expect(replies).toContainEqual(expect.stringContaining('has not answered'));
    expect(replies.at(-1)).toEqual([]);
  });
});

it.each(USER_SESSION_PROFILES)('$id violates no rule', ({ id }) => {
  expect(runFuzzBatch({ faults: id, mutations: [], from: 1, to: 15 }).failed).toEqual([]);
});

const TABLES = [
  "CREATE TABLE t (id INT PRIMARY KEY, n INT DEFAULT 5, s VARCHAR(4) DEFAULT 'd', c CHAR(4), p DECIMAL(5,2), u DATETIME DEFAULT NOW() ON UPDATE NOW())",
  'CREATE TABLE a (id INT AUTO_INCREMENT PRIMARY KEY, n INT)',
  'CREATE TABLE w (id VARCHAR(5) PRIMARY KEY, n INT)',
];

/**
 * Statement templates, in which `#` is replaced by a small random number. Many use features that
 * the checker does not model.
 */
const STATEMENTS = [
  ...['BEGIN', 'BEGIN', 'COMMIT', 'COMMIT', 'ROLLBACK', 'START TRANSACTION READ ONLY'],
  ...['START TRANSACTION WITH CONSISTENT SNAPSHOT', 'SAVEPOINT s#', 'ROLLBACK TO S#'],
  ...['RELEASE SAVEPOINT s#', "SET aurora_replica_read_consistency = 'session'"],
  ...["SET aurora_replica_read_consistency = 'global'", 'CREATE DATABASE d#'],
  'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
  'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ',
  ...['INSERT INTO t (id) VALUES (#)', "INSERT INTO t VALUES ('#', '#', #, 'x  ', #.5)"],
  "INSERT INTO T (N, ID, s) VALUES (#, #, 'ab    '), (#.4, #, NULL)",
  'INSERT IGNORE INTO t (id, n) VALUES (#, #), (#, #)',
  'REPLACE INTO t (id, n) VALUES (#, #), (#, DEFAULT)',
  'INSERT INTO t (id, n) VALUES (#, #), (#, #) ON DUPLICATE KEY UPDATE n = VALUES(n)',
  'INSERT INTO t (id, n) VALUES (#, #) ON DUPLICATE KEY UPDATE n = n + 1',
  'INSERT INTO t (id, n) VALUES (#, #) ON DUPLICATE KEY UPDATE id = id',
  ...['UPDATE t SET n = n + # WHERE id = #', 'UPDATE t SET n = n * 2, s = n WHERE id IN (#, #)'],
  ...['UPDATE t SET n = # WHERE id = # OR id = #', 'UPDATE t SET n = DEFAULT WHERE id = #'],
  ...['UPDATE t SET n = 1, n = n + 1 WHERE id = # AND n > 1', "UPDATE t SET s = 'e' WHERE n < #"],
  ...['UPDATE t SET n = n - 1 ORDER BY n DESC LIMIT 1', 'DELETE FROM t WHERE id = #'],
  ...['DELETE FROM t WHERE id IN (#, #) LIMIT 1', 'DELETE FROM t WHERE id > # AND n != #'],
  ...['INSERT INTO a (n) VALUES (#)', 'INSERT INTO a VALUES (0, #), (#, #)'],
  ...['DELETE FROM a WHERE id = #', 'UPDATE a SET n = # WHERE id = #', 'SELECT * FROM a'],
  ...["REPLACE INTO w VALUES ('k#', #), ('K#', #), (#, #)", "DELETE FROM w WHERE id = 'k#'"],
  ...["SELECT * FROM w WHERE id >= 'K#'", "SELECT * FROM w WHERE id LIKE 'k%'"],
  ...['SELECT * FROM t', 'SELECT * FROM t', 'SELECT * FROM t', 'SELECT * FROM shop.t'],
  ...['SELECT n AS id FROM t WHERE id = #', 'SELECT n, id FROM t WHERE id != # ORDER BY n LIMIT #'],
  ...['SELECT * FROM t LIMIT 9 OFFSET 1', 'SELECT DISTINCT n FROM t', 'SELECT MAX(n) FROM t'],
  ...['SELECT * FROM t WHERE id < #.5', 'SELECT * FROM t WHERE n = # OR id = #'],
  ...['SELECT * FROM t WHERE id = # FOR UPDATE', 'ALTER TABLE t ADD COLUMN x# INT DEFAULT #'],
];

const FAULTS: readonly Act[] = [
  { op: 'promote', target: null },
  { op: 'crash', target: 'W' },
  { op: 'patch', target: 'W' },
  { op: 'isolate', target: 'R1', on: true },
];

it('reports no false positives for random SQL from three sessions', async () => {
  for (let seed = 1; seed <= Number(process.env['SEEDS'] ?? 12); seed++) {
    const rng = new SeededRng(seed);
    const random = Array.from({ length: 120 }, (): ScriptStep => {
      const text = (rng.pick(STATEMENTS) ?? '').replaceAll('#', () => `${rng.between(1, 4)}`);
      const session = rng.between(101, 103);
      return [rng.between(30, 400), text, session, session === 103 ? 'R1' : 'cluster'];
    });
    const faultMs = rng.between(30, 300);
    const steps: readonly ScriptStep[] = [
      ...TABLES.map((text): ScriptStep => [1, text]),
      [faultMs, rng.pick(FAULTS) ?? { op: 'grow' }],
      [faultMs + 20, { op: 'restore', target: 'W' }],
      ...random,
    ];
    expect(await violationsOf(steps, 1_000), `seed ${seed}`).toEqual([]);
  }
}, 600_000);
