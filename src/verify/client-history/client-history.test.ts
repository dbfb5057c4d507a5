import { describe, expect, it } from 'vitest';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import { EMPTY_REPLY } from '../../sim/aurora/messages/reply.ts';
import type { Value } from '../../sim/database/ids.ts';
import { DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { ClientHistory } from './client-history.ts';

type Answer = Partial<QueryReply> | 'pending';

const changed = (count: number): Answer => ({ result: { kind: 'done', changed: count, says: '' } });
const OK = changed(0);
const IGNORED: Answer = { result: { kind: 'done', changed: 0, says: '', ignored: true } };
const committed = (lsn: number, count = 1): Answer => ({
  ...(changed(count) as QueryReply),
  commit: { txn: lsn, lsn },
});
const rows = (...found: Value[][]): Answer => ({
  result: { kind: 'rows', columns: [], rows: found },
});
const ERROR: Answer = { problem: 'An error.' };
const LOST: Answer = { problem: 'The connection was lost.', lost: true };

/** `client@instance`, its statement, and the reply. Without a statement, the reply is to the client's last one. */
type Step = readonly [who: string, sql: string | null, answer: Answer] | { endpoint: string };

/** The rules that a written-out history breaks. */
async function brokenBy(...steps: readonly Step[]): Promise<readonly string[]> {
  const history = new ClientHistory(DEFAULT_VOLUME, 'W');
  const broken: string[] = [];
  for (const step of steps) {
    if ('endpoint' in step) {
      history.onEndpointMoved(step.endpoint);
      continue;
    }
    const [who, text, answer] = step;
    const [client = '', instance = 'W'] = who.split('@');
    if (text !== null) history.onRequest(client, instance, await queryOf(text));
    if (answer === 'pending') continue;
    const anomaly = history.onReply(client, instance, { ...EMPTY_REPLY, session: 101, ...answer });
    if (anomaly) broken.push(anomaly.rule);
  }
  return broken;
}

async function queryOf(text: string) {
  const parsed = await parseSql(text);
  if (!parsed.ok || !parsed.value[0]) throw new Error(`Cannot parse ${text}`);
  return { type: 'QUERY', session: 101, begins: false, statement: parsed.value[0], text } as const;
}

const LOOK = 'SELECT * FROM orders WHERE id < 10';
const ONE = "INSERT INTO orders VALUES (1, 'a')";
const TWO = "INSERT INTO orders VALUES (2, 'b')";
const BOTH = "INSERT INTO orders VALUES (1, 'a'), (2, 'b')";
const A = [1, 'a'];
const B = [2, 'b'];
const level = (name: string): string => `SET aurora_replica_read_consistency = '${name}'`;
const begun = (who: string): readonly Step[] => [
  [who, 'BEGIN', OK],
  [who, ONE, changed(1)],
];
const ACCOUNT: readonly Step[] = [
  ['x', 'CREATE TABLE t (id INT PRIMARY KEY, n INT, at DATETIME)', committed(1, 0)],
  ['x', 'INSERT INTO t VALUES (1, 10, NOW())', committed(2)],
];

// biome-ignore format: one history per line
const ANOMALIES: readonly (readonly [string, string, readonly Step[]])[] = [
  ['H1', 'COMMIT succeeds without a commit', [...begun('x'), ['x', 'COMMIT', OK]]],
  ['H1', 'autocommit commits nothing', [['x', ONE, changed(1)]]],
  ['H1', 'a statement commits inside a transaction', [...begun('x'), ['x', TWO, committed(5)]]],
  ['H6', 'a replica ignores READ COMMITTED but shows a newer row', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', IGNORED], ['y@R1', 'BEGIN', OK], ['y@R1', LOOK, rows()], ['x', ONE, committed(5)], ['y@R1', LOOK, rows(A)]]],
  ['H2', 'the writer loses an insert', [['x', ONE, committed(5)], ['y', LOOK, rows()]]],
  ['H2', 'a new writer loses it', [['x', ONE, committed(5)], { endpoint: 'R1' }, ['y@R1', LOOK, rows()]]],
  ['H2', 'an implicit commit is lost', [...begun('x'), ['x', 'CREATE DATABASE d', committed(9, 0)], ['y', LOOK, rows()]]],
  ['H2', 'an increment is lost', [...ACCOUNT, ['x', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(3)], ['y', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(4)], ['x', 'SELECT n FROM t WHERE id = 1', rows([11])]]],
  ['H3', 'an open transaction is read', [...begun('x'), ['y', LOOK, rows(A)]]],
  ['H3', 'a rolled-back row is read', [...begun('x'), ['x', 'ROLLBACK', OK], ['y@R1', LOOK, rows(A)]]],
  ['H3', 'a row from after a savepoint is read', [...begun('x'), ['x', 'SAVEPOINT s', OK], ['x', TWO, changed(1)], ['x', 'ROLLBACK TO s', OK], ['x', 'COMMIT', committed(5, 0)], ['y', LOOK, rows(A, B)]]],
  ['H3', 'a statement fails after its row was read', [['x', ONE, 'pending'], ['y', LOOK, rows(A)], ['x', null, ERROR]]],
  ['H3', 'a transaction outlives its connection', [...begun('x'), ['x', TWO, LOST], ['y', LOOK, rows(A)]]],
  ['H4', 'half a transaction is read', [['x', BOTH, committed(5, 2)], ['y@R1', LOOK, rows(A)]]],
  ['H4', 'a replica skips a commit', [['x', ONE, committed(5)], ['x', TWO, committed(6)], ['y@R1', LOOK, rows(B)]]],
  ['H5', 'half an unknown outcome is read', [['x', BOTH, LOST], ['y', LOOK, rows(A)]]],
  ['H5', 'an unknown outcome disappears', [['x', ONE, LOST], ['y', LOOK, rows(A)], ['y', LOOK, rows()]]],
  ['H5', 'it disappears in a failover', [['x', ONE, LOST], ['y', LOOK, rows(A)], { endpoint: 'R1' }, ['y@R1', LOOK, rows()]]],
  ['H6', 'a phantom appears', [['y', 'BEGIN', OK], ['y', LOOK, rows()], ['x', ONE, committed(5)], ['y', LOOK, rows(A)]]],
  ['H6', 'a replica moves its snapshot', [['x', ONE, committed(5)], ['y@R1', 'BEGIN', OK], ['y@R1', LOOK, rows()], ['y@R1', LOOK, rows(A)]]],
  ['H6', 'a consistent snapshot is taken late', [['y', 'START TRANSACTION WITH CONSISTENT SNAPSHOT', OK], ['x', ONE, committed(5)], ['y', LOOK, rows(A)]]],
  ['H7', 'a transaction misses its insert', [...begun('x'), ['x', LOOK, rows()]]],
  ['H8', 'a session misses its commit', [['x@R1', level('session'), OK], ['x@R1', ONE, committed(5)], ['x@R1', LOOK, rows()]]],
  ['H8', 'a global read misses a commit', [['y@R1', level('global'), OK], ['x', ONE, committed(5)], ['y@R1', LOOK, rows()]]],
];

// biome-ignore format: one history per line
const LEGAL: readonly (readonly [string, readonly Step[]])[] = [
  ['a stale replica', [['x', ONE, committed(5)], ['x', TWO, committed(6)], ['y@R1', LOOK, rows(A)]]],
  ['a replaced writer that still serves reads', [{ endpoint: 'R1' }, ['x@R1', ONE, committed(5)], ['y', LOOK, rows()]]],
  ['a global read at a replica of that writer', [['y@R2', level('global'), OK], ['x@R1', ONE, committed(5)], ['y@R2', LOOK, rows()]]],
  ['a read that overlaps a commit', [['y', LOOK, 'pending'], ['x', ONE, committed(5)], ['y', null, rows()]]],
  ['a read before the commit’s reply', [['x', ONE, 'pending'], ['y', LOOK, rows(A)], ['x', null, committed(5)]]],
  ['replies out of commit order', [['x', ONE, 'pending'], ['y', 'DELETE FROM orders WHERE id = 1', committed(6)], ['x', null, committed(5)], ['y', LOOK, rows()]]],
  ['an unknown outcome that shows late', [['x', BOTH, LOST], ['y', LOOK, rows()], ['y', LOOK, rows(A, B)]]],
  ['an unknown outcome, partly overwritten', [['x', BOTH, LOST], ['y', 'DELETE FROM orders WHERE id = 2', committed(6)], ['y', LOOK, rows(A)]]],
  ['an increment after an unknown one', [...ACCOUNT, ['x', 'UPDATE t SET n = n + 1 WHERE id = 1', LOST], ['y', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(4)], ['x', 'SELECT n FROM t WHERE id = 1', rows([12])]]],
  ['COMMIT after a deadlock', [...begun('x'), ['x', TWO, ERROR], ['x', 'COMMIT', OK], ['y', LOOK, rows()]]],
  ['COMMIT after a failed statement', [...begun('x'), ['x', TWO, ERROR], ['x', 'COMMIT', committed(5, 0)], ['y', LOOK, rows(A)]]],
  ['a commit by DDL that fails', [...begun('x'), ['x', 'DROP TABLE nothing', ERROR], ['y', LOOK, rows(A)]]],
  ['READ COMMITTED', [['y', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', OK], ['y', 'BEGIN', OK], ['y', LOOK, rows()], ['x', ONE, committed(5)], ['y', LOOK, rows(A)]]],
  ['READ COMMITTED that a replica ignores', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', IGNORED], ['y@R1', 'BEGIN', OK], ['y@R1', LOOK, rows()], ['x', ONE, committed(5)], ['z@R1', LOOK, rows(A)], ['y@R1', LOOK, rows()]]],
  ['READ COMMITTED that is turned off again', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', OK], ['y@R1', 'SET aurora_read_replica_read_committed = OFF', OK], ['y@R1', 'BEGIN', OK], ['y@R1', LOOK, rows()], ['x', ONE, committed(5)], ['z@R1', LOOK, rows(A)], ['y@R1', LOOK, rows()]]],
  ['eventual consistency', [['x@R1', level('eventual'), OK], ...begun('x@R1'), ['x@R1', LOOK, rows()], ['x@R1', 'COMMIT', committed(5, 0)], ['x@R1', LOOK, rows()]]],
  ['a change by another column', [['x', BOTH, committed(5, 2)], ['x', "DELETE FROM orders WHERE item = 'B'", committed(6)], ['x', LOOK, rows(A)]]],
  ['a read with LIMIT', [['x', BOTH, committed(5, 2)], ['x', `${LOOK} LIMIT 1`, rows(A)]]],
  ['a converted value', [['x', 'INSERT INTO orders VALUES (1, 2.50)', committed(5)], ['x', LOOK, rows([1, '2.50'])]]],
  ['a truncated table', [['x', ONE, committed(5)], ['x', 'TRUNCATE TABLE orders', committed(6, 0)], ['x', LOOK, rows()]]],
];

describe('the client-history checker', () => {
  it.each(ANOMALIES)('reports %s when %s', async (rule, _, steps) => {
    expect(await brokenBy(...steps)).toEqual([rule]);
  });

  it.each(LEGAL)('accepts %s', async (_, steps) => {
    expect(await brokenBy(...steps)).toEqual([]);
  });
});
