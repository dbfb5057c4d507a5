import type { TxnId } from '../../sim/database/ids.ts';
import type { BaselineView } from '../../sim/mysql/view.ts';
import type { CommitPath, MysqlCommitPath } from './commit-path.ts';

/** The transaction being compared, with its commit path on each system. */
export interface ComparedTransaction {
  readonly txn: TxnId;
  readonly aurora: CommitPath;
  /** Null if MySQL has not committed it yet. */
  readonly mysql: MysqlCommitPath | null;
}

/** The state of the comparison at one simulated instant. */
export interface ComparisonMoment {
  /** Whether writes have stopped on each system, or null if that is unknown. */
  readonly stopped: Readonly<Record<'aurora' | 'mysql', boolean | null>>;
  /** Says why an outage does not compare the systems. Neither then gets credit for continuing. */
  readonly unevenOutage: string | null;
  /** True if the MySQL simulation has not caught up to this instant yet. */
  readonly isBehind: boolean;
  readonly transaction: ComparedTransaction | null;
  readonly emptyText: string;
}

/** The result for MySQL is null if its view is not available. */
export const findStoppedSystems = (
  isAuroraStopped: boolean,
  mysql: BaselineView | null,
): ComparisonMoment['stopped'] => ({
  aurora: isAuroraStopped,
  mysql: mysql?.isStopped ?? null,
});
