import * as fc from 'fast-check';
import type { Statement } from '../../database/statements/statement.ts';
import {
  begin,
  commit,
  ordersTableStatements,
  rollback,
} from '../../database/statements/statements.testkit.ts';
import type { Act } from '../intervention.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { hostIds, INITIAL_WRITER_ID, replicaId } from '../volume/topology.ts';

export const replicaIdsOf = ({ replicas }: ClusterConfig): readonly string[] =>
  Array.from({ length: replicas }, (_, i) => replicaId(i));

/**
 * Returns the IDs of the actors that random faults may crash. The writer is excluded because these
 * tests do not recover from a writer crash.
 */
const hostAndReplicaIds = (cluster: ClusterConfig): readonly string[] => [
  ...hostIds(cluster.hostsPerZone),
  ...replicaIdsOf(cluster),
];

export const hostAndInstanceIds = (cluster: ClusterConfig): readonly string[] => [
  ...hostAndReplicaIds(cluster),
  INITIAL_WRITER_ID,
];

const orders = { database: 'shop', table: 'orders' };

export { begin, commit, rollback };
export const { insert, upsert: put, update, remove } = ordersTableStatements('shop');
export const selectOrders = (from: number, to: number = from): Statement => ({
  kind: 'select',
  table: orders,
  columns: 'all',
  where: [
    { column: 'id', is: '>=', value: from },
    { column: 'id', is: '<=', value: to },
  ],
  limit: null,
});

/**
 * Keys come from a small set so that sessions conflict. Some are below 1,000, a range that the
 * background workload never touches.
 */
const arbitraryKey = fc.oneof(
  fc.integer({ min: 1, max: 40 }),
  fc.nat(15).map((n) => 1_000 + n * 80),
);
const arbitraryItem = fc.constantFrom('anvil', 'bell', 'comb', 'drum');

const arbitraryStatement: fc.Arbitrary<Statement> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.tuple(arbitraryKey, arbitraryItem).map(([id, name]) => put(id, name)),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(arbitraryKey, arbitraryItem).map(([id, name]) => update(id, name)),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(arbitraryKey, arbitraryItem).map(([id, name]) => insert([id, name])),
  },
  { weight: 2, arbitrary: arbitraryKey.map(remove) },
  // Inserting many rows at once splits pages, so one mini-transaction spans several protection
  // groups.
  {
    weight: 2,
    arbitrary: fc.tuple(fc.nat(900), arbitraryItem).map(([from, name]) => {
      const ids = Array.from({ length: 12 }, (_, i) => 2_200 + from + i);
      return insert(...ids.map((id) => [id, name]));
    }),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(arbitraryKey, fc.nat(600)).map(([id, n]) => selectOrders(id, id + n)),
  },
);

/** An explicit transaction: BEGIN, up to four statements, then COMMIT or ROLLBACK. */
const arbitraryTransaction: fc.Arbitrary<readonly Statement[]> = fc
  .tuple(
    fc.array(arbitraryStatement, { minLength: 1, maxLength: 4 }),
    fc.constantFrom(commit, rollback),
  )
  .map(([statements, end]) => [begin, ...statements, end]);

const arbitraryZone = fc.constantFrom('A' as const, 'B' as const, 'C' as const);

/** Generates a random fault or repair affecting storage nodes, replicas or network links. */
export function arbitraryFault(cluster: ClusterConfig): fc.Arbitrary<Act> {
  const target = fc.constantFrom(...hostAndReplicaIds(cluster));
  const host = fc.constantFrom(...hostIds(cluster.hostsPerZone));
  const linked = fc.constantFrom(...hostAndInstanceIds(cluster));
  const on = fc.boolean();
  return fc.oneof(
    { weight: 4, arbitrary: target.map((target): Act => ({ op: 'crash', target })) },
    { weight: 4, arbitrary: target.map((target): Act => ({ op: 'restore', target })) },
    {
      weight: 2,
      arbitrary: arbitraryZone
        .filter((az) => az !== 'A')
        .map((az): Act => ({ op: 'crash-zone', az })),
    },
    { weight: 2, arbitrary: arbitraryZone.map((az): Act => ({ op: 'restore-zone', az })) },
    { weight: 3, arbitrary: linked.map((target): Act => ({ op: 'drop-next', target })) },
    {
      weight: 2,
      arbitrary: fc.tuple(linked, on).map(([target, on]): Act => ({ op: 'isolate', target, on })),
    },
    {
      weight: 2,
      arbitrary: fc.tuple(host, on).map(([target, on]): Act => ({ op: 'slow', target, on })),
    },
    {
      weight: 1,
      arbitrary: fc.constantFrom(0, 1_000, 100_000).map((ppm): Act => ({ op: 'loss', ppm })),
    },
  );
}

/**
 * Generates a random user request: SQL from a console session, a burst of writes, or a single read.
 */
export function arbitraryUserRequest(cluster: ClusterConfig): fc.Arbitrary<Act> {
  const session = fc.integer({ min: 101, max: 104 });
  const statements = fc.oneof(
    arbitraryTransaction,
    arbitraryStatement.map((each) => [each]),
    fc.constantFrom([begin], [commit], [rollback]),
  );
  const instance = fc.constantFrom(INITIAL_WRITER_ID, ...replicaIdsOf(cluster));
  return fc.oneof(
    {
      weight: 5,
      arbitrary: fc.tuple(session, statements).map(
        ([session, statements]): Act => ({
          op: 'sql',
          session,
          endpoint: INITIAL_WRITER_ID,
          statements,
          text: '',
        }),
      ),
    },
    {
      weight: 2,
      arbitrary: fc.tuple(fc.integer({ min: 105, max: 107 }), instance, arbitraryKey).map(
        ([session, endpoint, id]): Act => ({
          op: 'sql',
          session,
          endpoint,
          statements: [selectOrders(id, id + 900)],
          text: '',
        }),
      ),
    },
    {
      weight: 1,
      arbitrary: fc.integer({ min: 1, max: 8 }).map((count): Act => ({ op: 'write', count })),
    },
    { weight: 1, arbitrary: instance.map((target): Act => ({ op: 'read', target })) },
  );
}
