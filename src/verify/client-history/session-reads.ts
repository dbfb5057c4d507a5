import type { Value } from '../../sim/database/ids.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Commits } from './commits.ts';
import type { ConnectionState } from './connection-state.ts';
import { judgeRead, type Snapshot } from './judge-read.ts';
import { type Observation, observationsOf, rowText } from './observations.ts';
import { isCompatible, type Tick } from './rows.ts';
import type { Anomaly } from './rules.ts';
import type { Tables } from './tables.ts';
import { resultOf } from './writes.ts';

/** The snapshot that a statement sent now will read or take; null if it has none. */
export function snapshotFor(
  commits: Commits,
  connection: ConnectionState,
  statement: Statement,
  now: Tick,
): Snapshot | null {
  const { instance, transaction } = connection;
  if (statement.kind === 'begin' && statement.snapshot)
    return newSnapshot(commits, connection, connection.isolation === 'repeatable-read', now);
  // A locking read sees the newest versions, even those that are not durable yet. It is not judged.
  if (statement.kind !== 'select' || statement.lock) return null;
  if (transaction === null) return newSnapshot(commits, connection, false, now);
  const { isolation, mayHaveEnded } = transaction;
  transaction.snapshot ??= newSnapshot(commits, connection, isolation === 'repeatable-read', now);
  const first = transaction.snapshot;
  if (isolation === 'read-committed') return { ...first, floor: commits.floorAt(instance) };
  return mayHaveEnded ? { ...first, earlier: null } : first;
}

function newSnapshot(
  commits: Commits,
  { instance, level, lastCommit }: ConnectionState,
  isRepeatable: boolean,
  requestedAt: Tick,
): Snapshot {
  const floor = commits.floorAt(instance);
  const levelFloor =
    level === 'global' ? commits.globalFloorAt(instance) : level === 'session' ? lastCommit : 0;
  const earlier = isRepeatable ? new Map() : null;
  return { instance, requestedAt, floor, levelFloor, takenAt: Infinity, earlier };
}

/** START TRANSACTION WITH CONSISTENT SNAPSHOT has succeeded. */
export function takeAtBegin({ transaction }: ConnectionState, snapshot: Snapshot, now: Tick): void {
  if (transaction) transaction.snapshot = { ...snapshot, takenAt: now };
}

/** A SELECT that has returned its rows. */
interface Read {
  readonly select: Select;
  readonly rows: readonly (readonly Value[])[];
  readonly snapshot: Snapshot;
  readonly now: Tick;
}

/** Rows that the transaction has changed must show those changes. All others must come from the snapshot. */
export function judgeSelect(
  tables: Tables,
  commits: Commits,
  { transaction, mayForward, level }: ConnectionState,
  { select, rows, snapshot, now }: Read,
): Anomaly | null {
  const table = tables.find(select.table);
  if (table === null) return null;
  const writes = transaction?.statements.flat() ?? [];
  const seesOwn =
    !transaction?.mayHaveEnded && (!mayForward || level === 'session' || level === 'global');
  const others: Observation[] = [];
  for (const observation of observationsOf(table, select, rows)) {
    const own = resultOf(writes, observation.history);
    if (own === null) others.push(observation);
    else if (seesOwn && !isCompatible(own.row, observation.row))
      return { rule: 'H7', says: `read ${rowText(observation)}, without its own change.` };
  }
  return judgeRead(commits, snapshot, others, now);
}
