import {
  selectAllOrdersStatement,
  sqlAct,
  ORDERS_TABLE as table,
} from '../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/** The list is short so that statements often refer to a column that already exists. */
const COLUMNS = ['a', 'b', 'c', 'd'] as const;

const addColumns: f.FaultGenerator = (rng) => {
  const add = Array.from({ length: rng.pick([1, 1, 2]) }, () => ({
    name: rng.pick(COLUMNS),
    type: { kind: 'int' } as const,
    ...rng.pick([{ notNull: false }, { notNull: true, default: rng.below(9) }]),
  }));
  return [sqlAct(108, CLUSTER_ENDPOINT, { kind: 'alter-table', name: table, add })];
};

function randomWrite(rng: SeededRng): Statement {
  const from = 1_000 + rng.below(1_200);
  const where = [
    { column: 'id', is: '>=', value: from },
    { column: 'id', is: '<', value: from + 60 },
  ] as const;
  const column = rng.pick(COLUMNS);
  // Insert up to nine rows, which is enough to split a leaf page.
  const rows = Array.from({ length: rng.between(1, 9) }, (_, i) => [from + i, 'knot']);
  return rng.pick<Statement>([
    { kind: 'insert', table, columns: null, rows, onDuplicate: 'replace' },
    { kind: 'update', table, where, set: [{ column, of: column, plus: 1 }] },
    { kind: 'update', table, where, set: [{ column, value: from }] },
    { kind: 'delete', table, where },
  ]);
}

const SELECT_ALL = selectAllOrdersStatement();

/** Runs a write transaction concurrently with an ALTER TABLE. */
const writeDuringAlter: f.FaultGenerator = (rng, cluster) => [
  sqlAct(
    rng.between(109, 110),
    CLUSTER_ENDPOINT,
    { kind: 'begin' },
    randomWrite(rng),
    SELECT_ALL,
    randomWrite(rng),
    SELECT_ALL,
    { kind: rng.pick(['commit', 'rollback']) },
  ),
  ...addColumns(rng, cluster),
];

/**
 * On each instance, reads again from the session's open read view, then ends that transaction and
 * reads from a new view.
 */
const readOnEveryInstance: f.FaultGenerator = (rng, cluster) =>
  [CLUSTER_ENDPOINT, ...f.replicaIds(cluster)].map((endpoint, i) =>
    sqlAct(
      111 + i,
      endpoint,
      SELECT_ALL,
      { kind: rng.pick(['begin', 'begin', 'commit']) },
      SELECT_ALL,
    ),
  );

export const SCHEMA_CHANGE_PROFILE: FaultProfile = {
  id: 'schemas',
  title: 'Columns are added',
  says: 'ALTER TABLE adds columns to the workload’s table during open transactions, long reads, and crashes.',
  overrides: (rng) => ({ source: 'sql', cachePages: rng.between(16, 60) }),
  faults: [
    addColumns,
    addColumns,
    writeDuringAlter,
    writeDuringAlter,
    readOnEveryInstance,
    readOnEveryInstance,
    f.crashWriter,
    f.restoreWriter,
    f.crashHost,
    f.dropNextMessage,
    f.promoteReplica,
    f.corruptRandomPage,
  ],
  faultCount: [8, 18],
};
