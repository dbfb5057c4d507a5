import { describe, expect, it } from 'vitest';
import { minReadPoint } from '../../sim/aurora/writer/min-read-point.ts';
import { runFuzzBatch } from '../../verify/fuzz/batch.ts';
import { createScriptedCluster, type ScriptStep } from './cluster.testkit.ts';

const ADD = "INSERT INTO orders VALUES (7, 'tea')";
const READ = 'SELECT item FROM orders WHERE id = 7';
const ALTER = 'ALTER TABLE orders ADD COLUMN n INT';
const FORWARD = "SET aurora_replica_read_consistency = 'session'";
const onR1 = (ms: number, text: string): ScriptStep => [ms, text, 102, 'R1'];
const lostTo = (ddl: string) => expect.stringMatching(`connection was lost.*${ddl}.*orders`);

describe('DDL on the writer', () => {
  it.each([
    [ALTER, 'ALTER TABLE'],
    ['TRUNCATE TABLE orders', 'TRUNCATE TABLE'],
    ['DROP TABLE orders', 'DROP TABLE'],
    ['DROP DATABASE shop', 'DROP TABLE'],
  ])('%s ends a replica transaction that has read the table', async (ddl, name) => {
    const { cluster, replies } = await createScriptedCluster([
      [1, ADD],
      onR1(50, `BEGIN; ${READ}`),
      [100, ddl],
      onR1(500, 'COMMIT'),
      onR1(600, 'SELECT 1'),
    ]);
    const lost: boolean[] = [];
    cluster.runTo(499);
    expect(minReadPoint(cluster.writer)).toBe(cluster.writer.volume.vdl);
    cluster
      .watch(({ envelope }) => envelope.type === 'REPLY' && lost.push(envelope.message.lost))
      .runTo(700);
    expect(replies.slice(-2)).toEqual([lostTo(name), [[1]]]);
    expect(lost).toEqual([true, false]);
    expect(cluster.notesOf('ddl-disconnect')).toMatchObject([{ replica: 'R1', session: 102 }]);
  });

  it.each<[string, string, 6 | 7]>([
    ['has read only another table', 'BEGIN; SELECT * FROM other', 7],
    ['has not read yet', 'BEGIN', 7],
    ['read the table in an earlier transaction', `BEGIN; ${READ}; COMMIT; BEGIN`, 7],
    ['runs in engine 6', `BEGIN; ${READ}`, 6],
  ])('does not end a transaction that %s', async (_, before, engine) => {
    const { cluster, replies } = await createScriptedCluster(
      [
        [1, `${ADD}; CREATE TABLE other (id INT PRIMARY KEY)`],
        onR1(50, before),
        [100, ALTER],
        onR1(200, `${READ}; COMMIT`),
      ],
      { engine },
    );
    cluster.runTo(300);
    expect(replies.slice(-2)).toEqual([[['tea']], 'Transaction committed.']);
  });

  it('interrupts a running SELECT immediately, even outside a transaction', async () => {
    const congest =
      'ALTER SYSTEM SIMULATE 100 PERCENT DISK CONGESTION BETWEEN 30 AND 31 MILLISECONDS FOR INTERVAL 1 SECOND';
    const { cluster, replies } = await createScriptedCluster(
      [[1, congest], onR1(10, 'SELECT * FROM orders'), [100, ALTER], onR1(2_000, READ)],
      { cachePages: 16 },
    );
    cluster.runTo(2_100);
    expect(replies.slice(1)).toEqual(expect.arrayContaining([lostTo('ALTER TABLE')]));
    expect(replies).toHaveLength(4);
    expect(replies.at(-1)).toEqual([]);
  });

  it('reports the lost connection even if the next statement is a system query', async () => {
    const { cluster, replies } = await createScriptedCluster([
      onR1(50, `BEGIN; ${READ}`),
      [100, ALTER],
      onR1(200, 'SELECT @@version'),
    ]);
    cluster.runTo(300);
    expect(replies.at(-1)).toEqual(lostTo('ALTER TABLE'));
  });

  it('rolls back the writes that the transaction forwarded to the writer', async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, 'CREATE TABLE n (id INT PRIMARY KEY, item TEXT)'],
      onR1(50, `${FORWARD}; BEGIN; ${READ}; INSERT INTO n VALUES (7, 'tea')`),
      [100, ALTER],
      [200, "INSERT INTO n VALUES (7, 'rum')"],
      onR1(300, 'COMMIT'),
      [400, 'SELECT item FROM n'],
    ]);
    cluster.runTo(500);
    expect(replies.slice(-2)).toEqual([lostTo('ALTER TABLE'), [['rum']]]);
  });

  it('ends a transaction whose forwarded statement is waiting for a lock', async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, 'CREATE TABLE n (id INT PRIMARY KEY); BEGIN; INSERT INTO n VALUES (1)', 103],
      onR1(50, `${FORWARD}; BEGIN; ${READ}; INSERT INTO n VALUES (1)`),
      [100, ALTER],
      [200, `ROLLBACK`, 103],
      [300, 'SELECT * FROM n'],
    ]);
    cluster.runTo(150);
    expect(replies.slice(-2)).toContainEqual(lostTo('ALTER TABLE'));
    cluster.runTo(400);
    expect(replies.at(-1)).toEqual([]);
  });
});

it('all invariants hold when DDL runs concurrently with replica transactions', () => {
  expect(
    runFuzzBatch({ faults: 'replica-sessions', mutations: [], from: 1, to: 3 }).failed,
  ).toEqual([]);
});
