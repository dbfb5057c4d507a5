import type { Act } from '../../sim/aurora/intervention.ts';
import {
  insertOrdersStatement,
  sqlAct,
  ORDERS_TABLE as table,
} from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import {
  INITIAL_WRITER_ID,
  nextWriterId,
  RESTORED_INSTANCE_ID,
} from '../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { replicaIds } from './faults.ts';
import type { SeededRng } from './seeded-rng.ts';

const begin: Statement = { kind: 'begin' };
const ITEMS = ['anvil', 'bell', 'comb', 'drum'] as const;

/**
 * The ID of the writer that is created if no replica is available for failover. Until then, no
 * instance serves this endpoint.
 */
const FUTURE_WRITER = nextWriterId([INITIAL_WRITER_ID]);

/**
 * Picks from a small set of keys so that sessions conflict. Half of the picks are below 1,000, a
 * range that the workload never uses.
 */
const randomKey = (rng: SeededRng): number =>
  rng.chancePermille(500) ? rng.between(1, 40) : 1_000 + rng.below(16) * 80;

const whereId = (id: number) => [{ column: 'id', is: '=', value: id }] as const;

function randomSelect(rng: SeededRng): Statement {
  const from = randomKey(rng);
  const where = [
    { column: 'id', is: '>=', value: from },
    { column: 'id', is: '<=', value: from + rng.below(900) },
  ] as const;
  const columns = rng.pick(['all', 'all', 'count'] as const);
  return { kind: 'select', table, columns, where, limit: null };
}

function randomStatement(rng: SeededRng): Statement {
  const item = rng.pick(ITEMS);
  const id = randomKey(rng);
  const set = [{ column: 'item', value: item }];
  switch (rng.below(7)) {
    case 0:
      return { kind: 'update', table, set, where: whereId(id) };
    case 1:
      return { kind: 'delete', table, where: whereId(id) };
    case 2:
      return insertOrdersStatement([[id, item]]);
    case 3: {
      // A multi-row insert splits pages, so that one MTR spans several protection groups.
      const first = 2_200 + rng.below(900);
      const rows = Array.from({ length: 12 }, (_, i) => [first + i, item]);
      return insertOrdersStatement(rows, set);
    }
    case 4:
      return randomSelect(rng);
    default:
      return insertOrdersStatement([[id, item]], set);
  }
}

/**
 * Generates a request like a console user's: a read, a write, or a transaction that commits, rolls
 * back or stays open.
 */
export function randomRequest(rng: SeededRng, cluster: ClusterConfig): Act {
  if (rng.chancePermille(300)) return randomReadRequest(rng, cluster);
  if (rng.chancePermille(100)) return { op: 'write', count: rng.between(1, 8) };
  if (cluster.source === 'records' && rng.chancePermille(200))
    return randomRawRecords(rng, cluster);
  const statements = Array.from({ length: rng.between(1, 4) }, () => randomStatement(rng));
  const end = rng.pick<Statement | null>([{ kind: 'commit' }, { kind: 'rollback' }, null]);
  const session = rng.between(101, 104);
  const sent = rng.chancePermille(700) ? [begin, ...statements, ...(end ? [end] : [])] : statements;
  return sqlAct(session, INITIAL_WRITER_ID, ...sent);
}

/**
 * Generates one MTR of raw redo records across random protection groups. It exercises the log
 * without SQL.
 */
function randomRawRecords(rng: SeededRng, { groups }: ClusterConfig): Act {
  const all = Array.from({ length: groups }, (_, group) => group);
  return { op: 'records', groups: rng.sample(all, rng.between(1, groups)) };
}

function randomReadRequest(rng: SeededRng, cluster: ClusterConfig): Act {
  const endpoint =
    rng.pick([INITIAL_WRITER_ID, RESTORED_INSTANCE_ID, FUTURE_WRITER, ...replicaIds(cluster)]) ??
    INITIAL_WRITER_ID;
  const session = rng.between(105, 107);
  if (rng.chancePermille(200) && endpoint !== RESTORED_INSTANCE_ID && endpoint !== FUTURE_WRITER)
    return { op: 'read', target: endpoint };
  return { op: 'sql', session, endpoint, statements: randomReadStatements(rng), text: '' };
}

/** Generates one SELECT, or a transaction that reads several times and may stay open. */
function randomReadStatements(rng: SeededRng): readonly Statement[] {
  if (rng.chancePermille(500)) return [randomSelect(rng)];
  const level = rng.pick(['repeatable-read', 'read-committed'] as const);
  const selects = Array.from({ length: rng.between(1, 4) }, () => randomSelect(rng));
  const end: readonly Statement[] = rng.chancePermille(700) ? [{ kind: 'commit' }] : [];
  return [{ kind: 'set-isolation', level }, begin, ...selects, ...end];
}
