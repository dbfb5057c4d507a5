import { describe, expect, it } from 'vitest';
import { describeDelta } from '../../sim/database/pages/describe-delta.ts';
import { DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import { parseSql } from '../parse-sql.ts';
import { createScriptedCluster } from './cluster.testkit.ts';

const CREATE = 'CREATE TABLE pets (name VARCHAR(20) PRIMARY KEY, age INT)';

async function repliesTo(script: readonly string[], overrides = {}) {
  const steps = script.map((sql, i) => [1 + 100 * i, sql] as const);
  const { cluster, replies } = await createScriptedCluster(steps, overrides);
  cluster.runTo(100 * script.length);
  return replies;
}

describe('a text primary key', () => {
  const script = [
    "INSERT INTO pets VALUES ('Bowser', 1)",
    "SELECT * FROM pets WHERE name = 'bowser'",
    "INSERT INTO pets VALUES ('BÖWSER', 2)",
  ];

  it('ignores case and accents', async () => {
    expect(await repliesTo([CREATE, ...script])).toEqual([
      'Table pets created.',
      '1 row inserted.',
      [['Bowser', 1]],
      "Duplicate entry 'BÖWSER' for key 'pets.PRIMARY' (error 1062).",
    ]);
  });

  it.each([
    ['in engine version 6', CREATE, 6],
    ['if the table has a binary collation', `${CREATE} COLLATE utf8mb4_bin`, 7],
  ])('is case-sensitive %s', async (_, create, engine) => {
    expect(await repliesTo([create, ...script], { engine })).toEqual([
      engine < 7
        ? expect.stringContaining('primary key is case- and accent-sensitive')
        : 'Table pets created.',
      '1 row inserted.',
      [],
      '1 row inserted.',
    ]);
  });

  it('has one lock for all of its spellings, which survives a failover', async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, `${CREATE}; BEGIN; INSERT INTO pets VALUES ('Rex_2', 1)`],
      [100, "SET innodb_lock_wait_timeout = 1; INSERT INTO pets VALUES ('REX_2', 2)", 102],
      [2_000, { op: 'promote', target: null }],
      [18_000, "INSERT INTO pets VALUES ('rex_2', 3); SELECT * FROM pets", 103],
    ]);
    cluster.runTo(20_000);
    expect(replies).toContainEqual(expect.stringContaining('row Rex_2 of pets was still locked'));
    expect(replies.at(-1)).toEqual([['rex_2', 3]]);
  });

  it('is readable in the descriptions of redo records, also when pages split and rows are removed', async () => {
    const rows = Array.from({ length: 20 }, (_, i) => `('Pet.${i}', ${i})`);
    const { cluster } = await createScriptedCluster([
      [
        1,
        `${CREATE}; INSERT INTO pets VALUES ${rows.join(', ')}; BEGIN; INSERT INTO pets VALUES ('Ann', 1); ROLLBACK`,
      ],
    ]);
    const descriptions: string[] = [];
    cluster.watch(({ envelope: { message } }) => {
      if (message.type === 'WRITE')
        descriptions.push(...message.records.map(({ delta }) => describeDelta(delta)));
    });
    cluster.runTo(2_000);
    expect(descriptions).toEqual(
      expect.arrayContaining([
        'row Pet.7 written',
        'row Ann removed',
        'undo record for new row Pet.7',
      ]),
    );
    expect(descriptions.filter((text) => /[^ -~]/.test(text))).toEqual([]);
  });

  it.each([
    { names: ['Bob', 'ann'], found: [['Bob']], all: [['ann'], ['Bob']] },
    { names: ['Bob', 'bob'], found: [['bob']], all: [['Bob'], ['bob']] },
  ])('keeps all initial rows of a scenario: $names', async ({ names, found, all }) => {
    const parsed = await parseSql(CREATE);
    const create = parsed.ok ? parsed.value[0] : null;
    const [shop] = DEFAULT_VOLUME.databases;
    const pets = { create, rows: names.map((name) => [name, 1]) };
    const volume = { databases: [{ name: 'shop', tables: [...(shop?.tables ?? []), pets] }] };
    const queries = ["SELECT name FROM pets WHERE name = 'bob'", 'SELECT name FROM pets'];
    expect(await repliesTo(queries, { volume })).toEqual([found, all]);
  });
});

/** Runs a duplicate key, a deadlock, a lock wait timeout, a page split and a read at a replica. */
async function runWithKeys(type: string, literal: (n: number) => string) {
  const update = (n: number) => `UPDATE t SET v = v + 1 WHERE k = ${literal(n)}`;
  const rows = Array.from({ length: 30 }, (_, n) => `(${literal(n + 10)}, 0)`);
  const { cluster, replies } = await createScriptedCluster(
    [
      [1, `CREATE TABLE t (k ${type} PRIMARY KEY, v INT); INSERT INTO t VALUES ${rows.join()}`],
      [50, `BEGIN; INSERT INTO t VALUES (${literal(50)}, 0); ROLLBACK`],
      [60, 'SELECT COUNT(*) FROM t', 103, 'R1'],
      [100, `INSERT INTO t VALUES (${literal(10)}, 0)`],
      [200, `BEGIN; ${update(10)}`],
      [300, `BEGIN; ${update(11)}; ${update(10)}`, 102],
      [400, update(11)],
      [500, `SET innodb_lock_wait_timeout = 1; ${update(11)}`],
    ],
    { engine: 11 },
  );
  const sentences: string[] = [];
  cluster.watch(({ notes }) => {
    for (const note of notes) {
      if (note.type === 'lock-wait' || note.type === 'record-applied') sentences.push(note.what);
      if (note.type === 'mtr-closed')
        sentences.push(...note.records.map(({ delta }) => describeDelta(delta)));
    }
  });
  cluster.runTo(2_000);
  return { hash: cluster.kernel.hash(), text: [...replies, ...sentences].join('\n') };
}

describe.each([
  ['DECIMAL(6,2)', (n: number) => `${n}.50`, 'e8df20bc9a68a842'],
  ['VARCHAR(9)', (n: number) => `Zoë${n}`, '350ad0bf9a68a842'],
])('a %s key', (type, key, releasedHash) => {
  const literal = (n: number) => `'${key(n)}'`;

  it('is written as a query shows it in errors, lock waits and redo records', async () => {
    const { text } = await runWithKeys(type, literal);
    for (const sentence of [
      `Duplicate entry '${key(10)}' for key 't.PRIMARY'`,
      `session 1 is waiting for row ${key(11)} of t and session 2 is waiting for row ${key(10)} of t`,
      `row ${key(11)} of t was still locked`,
      `\nrow ${key(10)} of t\n`,
      `row ${key(39)} written`,
      `row ${key(50)} removed`,
      `page split at key ${key(22)}`,
      `linked at key ${key(22)}`,
      `undo record for new row ${key(50)}`,
      `undo record with the old row ${key(10)}`,
    ])
      expect(text).toContain(sentence);
  });

  it('leaves the hash as it was in 1.6.0, which wrote keys as they are stored', async () => {
    expect((await runWithKeys(type, literal)).hash).toBe(releasedHash);
  });
});
