import type { Value } from '../../sim/database/ids.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { type ClientSnapshot, checkSnapshotRead } from './check-read.ts';
import type { CommitTracker } from './commit-tracker.ts';
import type { ConnectionState } from './connection-state.ts';
import { formatObservation, observeRows, type RowObservation } from './observations.ts';
import { areRowStatesCompatible, type LogicalTime } from './row-history.ts';
import type { HistoryAnomaly } from './rules.ts';
import type { TableRegistry } from './table-model.ts';
import { rowAfterWrites } from './writes.ts';

/**
 * Returns the snapshot that a statement sent at `now` will read from or create, or null if there is
 * none to check.
 */
export function snapshotForStatement(
  commits: CommitTracker,
  connection: ConnectionState,
  statement: Statement,
  now: LogicalTime,
): ClientSnapshot | null {
  const { instance, transaction } = connection;
  if (statement.kind === 'begin' && statement.snapshot)
    return createSnapshot(commits, connection, connection.isolation, now);
  // Locking reads are not checked, because they see the newest row versions, even those that are
  // not yet durable.
  if (statement.kind !== 'select' || statement.lock) return null;
  if (transaction === null) return createSnapshot(commits, connection, null, now);
  const { isolation, mayHaveEnded } = transaction;
  transaction.snapshot ??= createSnapshot(commits, connection, isolation, now);
  const first = transaction.snapshot;
  if (isolation === 'read-committed') return { ...first, minLsn: commits.minSnapshotLsn(instance) };
  return mayHaveEnded ? { ...first, earlierReads: null } : first;
}

function createSnapshot(
  commits: CommitTracker,
  { instance, consistency, lastCommitLsn }: ConnectionState,
  isolation: ConnectionState['isolation'] | null,
  requestedAt: LogicalTime,
): ClientSnapshot {
  const minLsn = commits.minSnapshotLsn(instance);
  const consistencyMinLsn =
    consistency === 'global'
      ? commits.minGlobalSnapshotLsn(instance)
      : consistency === 'session'
        ? lastCommitLsn
        : 0;
  const earlierReads = isolation === 'repeatable-read' ? new Map() : null;
  return { instance, requestedAt, minLsn, consistencyMinLsn, takenAt: Infinity, earlierReads };
}

interface CompletedSelect {
  readonly select: Select;
  readonly rows: readonly (readonly Value[])[];
  readonly snapshot: ClientSnapshot;
  readonly now: LogicalTime;
}

/**
 * Checks the result of a SELECT. Rows that the transaction has modified must reflect its own
 * writes, and all other rows must come from the snapshot.
 */
export function checkSelect(
  tables: TableRegistry,
  commits: CommitTracker,
  { transaction, mayForward, consistency }: ConnectionState,
  { select, rows, snapshot, now }: CompletedSelect,
): HistoryAnomaly | null {
  const table = tables.find(select.table);
  if (table === null) return null;
  const writes = transaction?.statements.flat() ?? [];
  const seesOwnWrites =
    !transaction?.mayHaveEnded &&
    (!mayForward || consistency === 'session' || consistency === 'global');
  const others: RowObservation[] = [];
  for (const observation of observeRows(table, select, rows)) {
    const ownWrite = rowAfterWrites(writes, observation.history);
    if (ownWrite === null) others.push(observation);
    else if (seesOwnWrites && !areRowStatesCompatible(ownWrite.row, observation.row))
      return {
        rule: 'H7',
        says: `read ${formatObservation(observation)}, without its own change.`,
      };
  }
  return checkSnapshotRead(commits, snapshot, others, now);
}
