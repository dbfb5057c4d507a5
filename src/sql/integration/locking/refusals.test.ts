/** Statements that MySQL would make wait for a gap lock or a metadata lock, or fail with error 1412. */
import { describe, expect, it } from 'vitest';
import { createScriptedCluster } from '../cluster.testkit.ts';
import { parseStatement, SimulatedServer } from './simulator.testkit.ts';
import { stepOfLine } from './transcript.testkit.ts';

const GAP = 'error Waiting for a gap lock is not supported in Redoscope';
const IN_USE = 'error Waiting for a metadata lock is not supported in Redoscope';
const TOO_OLD = 'was created, altered or truncated after this transaction took its snapshot';
/** Even keys, which fill several leaves. */
const ROWS = Array.from({ length: 20 }, (_, i) => `(${2 * i + 2},0)`).join(',');

async function serverAfter(...lines: readonly string[]) {
  const server = await SimulatedServer.start({ frozen: true });
  server.formatFailure = (problem) => `error ${problem.split(':')[0]}`;
  const expectLines = async (...more: readonly string[]) => {
    for (const line of more) expect(await server.run(stepOfLine(line))).toBe(line);
  };
  await expectLines(`A: INSERT INTO t VALUES ${ROWS} -> changed: 20`, ...lines);
  return { server, expectLines };
}

/** Returns the odd keys up to 41 that session B may not insert. */
async function lockedKeys(server: SimulatedServer): Promise<readonly number[]> {
  const keys: number[] = [];
  for (let key = 1; key <= 41; key += 2) {
    const line = await server.run({ session: 'B', sql: `INSERT INTO t VALUES (${key},0)` });
    if (line.endsWith(GAP)) keys.push(key);
  }
  return keys;
}

describe('a locked gap', () => {
  it.each([
    ['id = 8', []],
    ['id = 9', [9]],
    ['id BETWEEN 8 AND 14', [9, 11, 13]],
    ['id > 7 AND id < 13', [7, 9, 11, 13]],
    ['id > 36', [37, 39, 41]],
    ['v = 0 LIMIT 2', [1, 3]],
    ['v = 0 ORDER BY id DESC LIMIT 1', [39, 41]],
  ])('of WHERE %s holds the keys %j', async (where, keys) => {
    const { server } = await serverAfter('A: BEGIN');
    await server.run({ session: 'A', sql: `SELECT id FROM t WHERE ${where} FOR SHARE` });
    expect(await lockedKeys(server)).toEqual(keys);
  });

  it('refuses every kind of insert, which changes nothing, until the transaction ends', async () => {
    await serverAfter(
      'A: BEGIN',
      'A: DELETE FROM t WHERE id=9 -> changed: 0',
      `B: INSERT INTO t VALUES (1,0),(9,0) -> ${GAP}`,
      `B: INSERT IGNORE INTO t VALUES (9,0) -> ${GAP}`,
      `B: REPLACE INTO t VALUES (9,0) -> ${GAP}`,
      `B: INSERT INTO t VALUES (9,0) ON DUPLICATE KEY UPDATE v=1 -> ${GAP}`,
      'B: SELECT COUNT(*) FROM t -> (20)',
      'A: COMMIT',
      'B: INSERT INTO t VALUES (9,0) -> changed: 1',
    );
  });

  it('uses up no AUTO_INCREMENT value', async () => {
    await serverAfter(
      'A: CREATE TABLE n (id INT PRIMARY KEY AUTO_INCREMENT, v INT)',
      'A: BEGIN',
      'A: SELECT * FROM n FOR UPDATE -> no rows',
      `B: INSERT INTO n (v) VALUES (7) -> ${GAP}`,
      'A: INSERT INTO n (v) VALUES (8) -> changed: 1',
      'A: SELECT * FROM n -> (1,8)',
    );
  });

  it('is left by an insert that was rolled back', async () => {
    const { server } = await serverAfter(
      'A: BEGIN',
      'A: INSERT INTO t VALUES (5,0) -> changed: 1',
      'A: SAVEPOINT s',
      'A: INSERT INTO t VALUES (50,0) -> changed: 1',
      'A: ROLLBACK TO s',
    );
    expect(await server.run({ session: 'B', sql: 'INSERT INTO t VALUES (60,0)' })).toContain(GAP);
  });

  it('does not exist at READ COMMITTED', async () => {
    const { server } = await serverAfter(
      'A: SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
      'A: BEGIN',
      'A: UPDATE t SET v=1 -> changed: 20',
    );
    expect(await lockedKeys(server)).toEqual([]);
  });

  it('admits the workload, whose row does not open it to the console', async () => {
    const { server, expectLines } = await serverAfter(
      'A: BEGIN',
      'A: DELETE FROM t WHERE id>40 -> changed: 0',
    );
    server.harness.open(1).runOk(1, await parseStatement('INSERT INTO t VALUES (60,0)'));
    await expectLines(`B: INSERT INTO t VALUES (50,0) -> ${GAP}`);
  });

  it.each([
    [13, '1 row inserted.'],
    [14, expect.stringContaining('session 1 has locked the range of orders')],
  ] as const)('on a cluster of engine %i', async (engine, reply) => {
    const { cluster, replies } = await createScriptedCluster(
      [
        [0, 'BEGIN; SELECT * FROM orders WHERE id > 90000 FOR UPDATE'],
        [100, "INSERT INTO orders VALUES (90001, 'tea')", 102],
      ],
      { engine },
    );
    cluster.runTo(200);
    expect(replies.at(-1)).toEqual(reply);
  });
});

describe.each(['ALTER TABLE t ADD w INT', 'ALTER TABLE t ADD CHECK (v < 9)', 'TRUNCATE t'])(
  '%s',
  (ddl) => {
    it('is refused while another transaction has read the table', async () => {
      await serverAfter(
        'A: SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED',
        'A: BEGIN',
        'A: SELECT * FROM t LIMIT 1 -> (2,0)',
        `B: ${ddl} -> ${IN_USE}`,
        `B: DROP TABLE t -> ${IN_USE}`,
        `B: DROP DATABASE shop -> ${IN_USE}`,
        'A: UPDATE t SET v=9 WHERE id=2 -> changed: 1',
        'A: SELECT * FROM t LIMIT 1 -> (2,9)',
        'A: ROLLBACK',
        `B: ${ddl}`,
      );
    });

    it('closes the table to an older snapshot', async () => {
      await serverAfter(
        'A: START TRANSACTION WITH CONSISTENT SNAPSHOT',
        `B: ${ddl}`,
        `A: SELECT * FROM t -> error Table t ${TOO_OLD}`,
        `A: SELECT * FROM t FOR UPDATE -> error Table t ${TOO_OLD}`,
        `A: DELETE FROM t -> error Table t ${TOO_OLD}`,
        'A: BEGIN',
        'A: SELECT * FROM t WHERE id=1 -> no rows',
      );
    });
  },
);

it('ADD COLUMN is refused while another transaction has written the table', async () => {
  await serverAfter(
    'A: BEGIN',
    'A: INSERT INTO t VALUES (1,0) -> changed: 1',
    `B: ALTER TABLE t ADD w INT -> ${IN_USE}`,
  );
});

it.each(['cluster', 'R1'])('a snapshot at %s cannot read a newer table', async (endpoint) => {
  const { cluster, replies } = await createScriptedCluster([
    [100, 'START TRANSACTION WITH CONSISTENT SNAPSHOT', 101, endpoint],
    [200, 'CREATE TABLE n (id INT PRIMARY KEY); INSERT INTO n VALUES (1)', 102],
    [400, 'SELECT * FROM n', 101, endpoint],
    [500, 'COMMIT; SELECT * FROM n', 101, endpoint],
  ]);
  cluster.runTo(600);
  expect(replies.slice(-3)).toEqual([
    expect.stringContaining(TOO_OLD),
    'Transaction committed.',
    [[1]],
  ]);
});
