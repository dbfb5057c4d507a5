import { describe, expect, it } from 'vitest';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import { EMPTY_REPLY } from '../../sim/aurora/messages/reply.ts';
import type { Value } from '../../sim/database/ids.ts';
import { DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { ClientHistory } from './client-history.ts';

type StepReply = Partial<QueryReply> | 'pending';

const changed = (count: number): StepReply => ({
  result: { kind: 'done', changed: count, says: '' },
});
const OK = changed(0);
const IGNORED: StepReply = { result: { kind: 'done', changed: 0, says: '', ignored: true } };
const committed = (lsn: number, count = 1): StepReply => ({
  ...(changed(count) as QueryReply),
  commit: { txn: lsn, lsn },
});
const rows = (...found: Value[][]): StepReply => ({
  result: { kind: 'rows', columns: [], rows: found },
});
const ERROR: StepReply = { problem: 'An error.' };
const LOST: StepReply = { problem: 'The connection was lost.', lost: true };

/**
 * One step of a history: `client@instance`, a statement and its reply, or a move of the cluster
 * endpoint. If `sql` is null, the reply belongs to the client's pending statement.
 */
type Step = readonly [sender: string, sql: string | null, reply: StepReply] | { endpoint: string };

/** Feeds the steps to a new checker and returns the IDs of the rules that they violate. */
async function violatedRules(...steps: readonly Step[]): Promise<readonly string[]> {
  const history = new ClientHistory(DEFAULT_VOLUME, 'W');
  const violated: string[] = [];
  for (const step of steps) {
    if ('endpoint' in step) {
      history.onEndpointMoved(step.endpoint);
      continue;
    }
    const [sender, text, reply] = step;
    const [client = '', instance = 'W'] = sender.split('@');
    if (text !== null) history.onRequest(client, instance, await queryOf(text));
    if (reply === 'pending') continue;
    const anomaly = history.onReply(client, instance, { ...EMPTY_REPLY, session: 101, ...reply });
    if (anomaly) violated.push(anomaly.rule);
  }
  return violated;
}

async function queryOf(text: string) {
  const parsed = await parseSql(text);
  if (!parsed.ok || !parsed.value[0]) throw new Error(`Cannot parse ${text}`);
  return { type: 'QUERY', session: 101, begins: false, statement: parsed.value[0], text } as const;
}

const SELECT_ORDERS = 'SELECT * FROM orders WHERE id < 10';
const INSERT_A = "INSERT INTO orders VALUES (1, 'a')";
const INSERT_B = "INSERT INTO orders VALUES (2, 'b')";
const INSERT_BOTH = "INSERT INTO orders VALUES (1, 'a'), (2, 'b')";
const A = [1, 'a'];
const B = [2, 'b'];
const setConsistency = (name: string): string => `SET aurora_replica_read_consistency = '${name}'`;
const beginAndInsert = (sender: string): readonly Step[] => [
  [sender, 'BEGIN', OK],
  [sender, INSERT_A, changed(1)],
];
const COUNTER_SETUP: readonly Step[] = [
  ['x', 'CREATE TABLE t (id INT PRIMARY KEY, n INT, at DATETIME)', committed(1, 0)],
  ['x', 'INSERT INTO t VALUES (1, 10, NOW())', committed(2)],
];

// biome-ignore format: one history per line
const ANOMALIES: readonly (readonly [string, string, readonly Step[]])[] = [
  ['H1', 'COMMIT succeeds without a commit', [...beginAndInsert('x'), ['x', 'COMMIT', OK]]],
  ['H1', 'autocommit commits nothing', [['x', INSERT_A, changed(1)]]],
  ['H1', 'a statement commits inside a transaction', [...beginAndInsert('x'), ['x', INSERT_B, committed(5)]]],
  ['H6', 'a replica ignores READ COMMITTED but shows a newer row', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', IGNORED], ['y@R1', 'BEGIN', OK], ['y@R1', SELECT_ORDERS, rows()], ['x', INSERT_A, committed(5)], ['y@R1', SELECT_ORDERS, rows(A)]]],
  ['H2', 'the writer loses an insert', [['x', INSERT_A, committed(5)], ['y', SELECT_ORDERS, rows()]]],
  ['H2', 'a new writer loses an insert', [['x', INSERT_A, committed(5)], { endpoint: 'R1' }, ['y@R1', SELECT_ORDERS, rows()]]],
  ['H2', 'an implicit commit is lost', [...beginAndInsert('x'), ['x', 'CREATE DATABASE d', committed(9, 0)], ['y', SELECT_ORDERS, rows()]]],
  ['H2', 'an increment is lost', [...COUNTER_SETUP, ['x', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(3)], ['y', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(4)], ['x', 'SELECT n FROM t WHERE id = 1', rows([11])]]],
  ['H3', 'an open transaction is read', [...beginAndInsert('x'), ['y', SELECT_ORDERS, rows(A)]]],
  ['H3', 'a rolled-back row is read', [...beginAndInsert('x'), ['x', 'ROLLBACK', OK], ['y@R1', SELECT_ORDERS, rows(A)]]],
  ['H3', 'a row from after a savepoint is read', [...beginAndInsert('x'), ['x', 'SAVEPOINT s', OK], ['x', INSERT_B, changed(1)], ['x', 'ROLLBACK TO s', OK], ['x', 'COMMIT', committed(5, 0)], ['y', SELECT_ORDERS, rows(A, B)]]],
  ['H3', 'a statement fails after its row was read', [['x', INSERT_A, 'pending'], ['y', SELECT_ORDERS, rows(A)], ['x', null, ERROR]]],
  ['H3', 'a transaction outlives its connection', [...beginAndInsert('x'), ['x', INSERT_B, LOST], ['y', SELECT_ORDERS, rows(A)]]],
  ['H4', 'half a transaction is read', [['x', INSERT_BOTH, committed(5, 2)], ['y@R1', SELECT_ORDERS, rows(A)]]],
  ['H4', 'a replica skips a commit', [['x', INSERT_A, committed(5)], ['x', INSERT_B, committed(6)], ['y@R1', SELECT_ORDERS, rows(B)]]],
  ['H5', 'half of an in-doubt transaction is read', [['x', INSERT_BOTH, LOST], ['y', SELECT_ORDERS, rows(A)]]],
  ['H5', 'an in-doubt transaction is read and then disappears', [['x', INSERT_A, LOST], ['y', SELECT_ORDERS, rows(A)], ['y', SELECT_ORDERS, rows()]]],
  ['H5', 'an in-doubt transaction is read and then lost in a failover', [['x', INSERT_A, LOST], ['y', SELECT_ORDERS, rows(A)], { endpoint: 'R1' }, ['y@R1', SELECT_ORDERS, rows()]]],
  ['H6', 'a phantom appears', [['y', 'BEGIN', OK], ['y', SELECT_ORDERS, rows()], ['x', INSERT_A, committed(5)], ['y', SELECT_ORDERS, rows(A)]]],
  ['H6', 'a replica moves its snapshot', [['x', INSERT_A, committed(5)], ['y@R1', 'BEGIN', OK], ['y@R1', SELECT_ORDERS, rows()], ['y@R1', SELECT_ORDERS, rows(A)]]],
  ['H6', 'a consistent snapshot is taken late', [['y', 'START TRANSACTION WITH CONSISTENT SNAPSHOT', OK], ['x', INSERT_A, committed(5)], ['y', SELECT_ORDERS, rows(A)]]],
  ['H7', 'a transaction misses its insert', [...beginAndInsert('x'), ['x', SELECT_ORDERS, rows()]]],
  ['H8', 'a session misses its commit', [['x@R1', setConsistency('session'), OK], ['x@R1', INSERT_A, committed(5)], ['x@R1', SELECT_ORDERS, rows()]]],
  ['H8', 'a global read misses a commit', [['y@R1', setConsistency('global'), OK], ['x', INSERT_A, committed(5)], ['y@R1', SELECT_ORDERS, rows()]]],
];

// biome-ignore format: one history per line
const LEGAL: readonly (readonly [string, readonly Step[]])[] = [
  ['a stale replica', [['x', INSERT_A, committed(5)], ['x', INSERT_B, committed(6)], ['y@R1', SELECT_ORDERS, rows(A)]]],
  ['a replaced writer that still serves reads', [{ endpoint: 'R1' }, ['x@R1', INSERT_A, committed(5)], ['y', SELECT_ORDERS, rows()]]],
  ['a stale global read on a replica of a replaced writer', [['y@R2', setConsistency('global'), OK], ['x@R1', INSERT_A, committed(5)], ['y@R2', SELECT_ORDERS, rows()]]],
  ['a read that overlaps a commit', [['y', SELECT_ORDERS, 'pending'], ['x', INSERT_A, committed(5)], ['y', null, rows()]]],
  ['a read before the commit’s reply', [['x', INSERT_A, 'pending'], ['y', SELECT_ORDERS, rows(A)], ['x', null, committed(5)]]],
  ['replies out of commit order', [['x', INSERT_A, 'pending'], ['y', 'DELETE FROM orders WHERE id = 1', committed(6)], ['x', null, committed(5)], ['y', SELECT_ORDERS, rows()]]],
  ['an in-doubt transaction that becomes visible late', [['x', INSERT_BOTH, LOST], ['y', SELECT_ORDERS, rows()], ['y', SELECT_ORDERS, rows(A, B)]]],
  ['a partly overwritten in-doubt transaction', [['x', INSERT_BOTH, LOST], ['y', 'DELETE FROM orders WHERE id = 2', committed(6)], ['y', SELECT_ORDERS, rows(A)]]],
  ['an increment after an in-doubt increment', [...COUNTER_SETUP, ['x', 'UPDATE t SET n = n + 1 WHERE id = 1', LOST], ['y', 'UPDATE t SET n = n + 1 WHERE id = 1', committed(4)], ['x', 'SELECT n FROM t WHERE id = 1', rows([12])]]],
  ['COMMIT after a deadlock', [...beginAndInsert('x'), ['x', INSERT_B, ERROR], ['x', 'COMMIT', OK], ['y', SELECT_ORDERS, rows()]]],
  ['COMMIT after a failed statement', [...beginAndInsert('x'), ['x', INSERT_B, ERROR], ['x', 'COMMIT', committed(5, 0)], ['y', SELECT_ORDERS, rows(A)]]],
  ['an implicit commit by a failed DDL statement', [...beginAndInsert('x'), ['x', 'DROP TABLE nothing', ERROR], ['y', SELECT_ORDERS, rows(A)]]],
  ['READ COMMITTED', [['y', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', OK], ['y', 'BEGIN', OK], ['y', SELECT_ORDERS, rows()], ['x', INSERT_A, committed(5)], ['y', SELECT_ORDERS, rows(A)]]],
  ['READ COMMITTED that a replica ignores', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', IGNORED], ['y@R1', 'BEGIN', OK], ['y@R1', SELECT_ORDERS, rows()], ['x', INSERT_A, committed(5)], ['z@R1', SELECT_ORDERS, rows(A)], ['y@R1', SELECT_ORDERS, rows()]]],
  ['READ COMMITTED that is turned off again', [['y@R1', 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', OK], ['y@R1', 'SET aurora_read_replica_read_committed = OFF', OK], ['y@R1', 'BEGIN', OK], ['y@R1', SELECT_ORDERS, rows()], ['x', INSERT_A, committed(5)], ['z@R1', SELECT_ORDERS, rows(A)], ['y@R1', SELECT_ORDERS, rows()]]],
  ['eventual consistency', [['x@R1', setConsistency('eventual'), OK], ...beginAndInsert('x@R1'), ['x@R1', SELECT_ORDERS, rows()], ['x@R1', 'COMMIT', committed(5, 0)], ['x@R1', SELECT_ORDERS, rows()]]],
  ['a DELETE that filters on a non-key column', [['x', INSERT_BOTH, committed(5, 2)], ['x', "DELETE FROM orders WHERE item = 'B'", committed(6)], ['x', SELECT_ORDERS, rows(A)]]],
  ['a read with LIMIT', [['x', INSERT_BOTH, committed(5, 2)], ['x', `${SELECT_ORDERS} LIMIT 1`, rows(A)]]],
  ['a converted value', [['x', 'INSERT INTO orders VALUES (1, 2.50)', committed(5)], ['x', SELECT_ORDERS, rows([1, '2.50'])]]],
  ['a truncated table', [['x', INSERT_A, committed(5)], ['x', 'TRUNCATE TABLE orders', committed(6, 0)], ['x', SELECT_ORDERS, rows()]]],
];

describe('the client-history checker', () => {
  it.each(ANOMALIES)('reports %s when %s', async (rule, _, steps) => {
    expect(await violatedRules(...steps)).toEqual([rule]);
  });

  it.each(LEGAL)('accepts %s', async (_, steps) => {
    expect(await violatedRules(...steps)).toEqual([]);
  });
});
