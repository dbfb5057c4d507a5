import { expect, it } from 'vitest';
import {
  actAt,
  sqlAct,
  TestCluster,
  testConfig,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { narrateEvent } from '../../sim/aurora/narration/narrate.ts';
import { select } from '../../sim/database/database-harness.testkit.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { endOfInstant, millis, START_POSITION } from '../../sim/engine/time.ts';
import { createBaselineTimeline } from '../../sim/mysql/baseline.testkit.ts';
import { attachChecker } from '../../verify/attach-checker.testkit.ts';
import { runFuzzBatch } from '../../verify/fuzz/batch.ts';

const ALTER: Statement = {
  kind: 'alter-table',
  name: { database: 'shop', table: 'orders' },
  add: [{ name: 'n', type: { kind: 'int' }, notNull: true, default: 7 }],
};
const FIRST = select(1_000, 1_000);
const BEFORE = { rows: [[1_000, expect.any(String)]] };
const AFTER = { rows: [[1_000, expect.any(String), 7]] };

it.each([
  [30, 6, BEFORE],
  [90, 6, AFTER],
  [30, 7, BEFORE],
  [90, 7, AFTER],
] as const)(
  'a column added under load reaches replicas, survives a writer crash, and is correct in a restore to %d ms (engine %d)',
  (toMs, engine, restored) => {
    // In engine 7 and later, the ALTER would abort a replica transaction that has already read the
    // table.
    const opening: Statement[] =
      engine === 6 ? [{ kind: 'begin' }, FIRST] : [FIRST, { kind: 'begin', snapshot: true }];
    const cluster = new TestCluster(
      testConfig({ engine, segmentBytes: 1_000_000, backupEveryUs: 50_000 }),
      [
        actAt(30, sqlAct(102, opening, 'R1')),
        actAt(50, sqlAct(101, [ALTER])),
        actAt(70, sqlAct(102, [FIRST, { kind: 'commit' }, FIRST], 'R1')),
        actAt(200, { op: 'restore-volume', toUs: millis(toMs) }),
        actAt(230, sqlAct(103, [FIRST], 'restored')),
        actAt(240, { op: 'crash', target: 'W' }),
        actAt(241, { op: 'restore', target: 'W' }),
        actAt(300, sqlAct(104, [FIRST], 'cluster')),
      ],
    );
    attachChecker(cluster);
    const results: unknown[] = [];
    cluster.watch(({ envelope: { message, to } }) => {
      if (message.type === 'REPLY' && to.startsWith('you') && message.result?.kind === 'rows')
        results.push(message.result);
    });
    // The only statements allowed to fail are workload reads that are running when the ALTER
    // arrives.
    const failed = cluster.runTo(239).notesOf('statement-failed');
    expect(failed.map(({ atUs }) => atUs)).toEqual(
      cluster.notesOf('ddl-disconnect').map(({ atUs }) => atUs),
    );
    cluster.runUntil(() => results.length === 5, 5);
    expect(results).toMatchObject([BEFORE, BEFORE, AFTER, restored, AFTER]);
  },
);

it('the narration describes the ALTER and each page that the workload upgrades', () => {
  const lookups = { hostOf: () => 'A1', groupOf: () => 0, writer: 'W' } as const;
  const sentences: string[] = [];
  new TestCluster(testConfig(), [actAt(5, sqlAct(101, [ALTER]))])
    .watch((event) => {
      for (const { source, sentence } of narrateEvent(event, lookups))
        if (source.endsWith('§7.3')) sentences.push(sentence);
    })
    .runTo(600);
  expect(sentences).toEqual([
    expect.stringContaining('to add 1 column to table orders'),
    ...Array(20).fill(expect.stringMatching(/upgrades page \d+ to schema version 2/)),
  ]);
});

it('mirrored MySQL adds the column and writes the table metadata', () => {
  const timeline = createBaselineTimeline({}, [
    [millis(10), { op: 'sql', session: 101, statements: [ALTER, FIRST], text: '' }],
  ]);
  timeline.seek(endOfInstant(millis(120)));
  const events = timeline.eventsBetween(START_POSITION, timeline.position);
  const results = events.flatMap(({ envelope: { message } }) =>
    message.type === 'REPLY' && message.session === 101 ? [message.result] : [],
  );
  expect(results).toMatchObject([{ kind: 'done' }, AFTER]);
  expect(events.flatMap(({ notes }) => notes)).toContainEqual(
    expect.objectContaining({ block: 'metadata' }),
  );
});

it('all invariants hold while columns are added at random', () => {
  expect(runFuzzBatch({ faults: 'schemas', mutations: [], from: 1, to: 5 }).failed).toEqual([]);
});
