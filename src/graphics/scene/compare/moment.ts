import type { CommitPath } from '../../../analysis/compare/commit-path.ts';
import type { BaselineView } from '../../../sim/mysql/view.ts';
import type { TxnId } from '../drawing/view-types.ts';
import { logShare } from './log-share.ts';
import type { ComparedSystem } from './race.ts';

/** The transaction being compared, with its commit path on each system. */
export interface ComparedTransaction {
  readonly txn: TxnId;
  readonly aurora: CommitPath;
  /** Null if MySQL has not committed it yet. */
  readonly mysql: CommitPath | null;
}

/** The state of the comparison at one simulated instant. */
export interface ComparisonMoment {
  /** Whether writes have stopped on each system, or null if that is unknown. */
  readonly stopped: Readonly<Record<ComparedSystem, boolean | null>>;
  /** If false, neither system gets credit for continuing while the other has stopped. */
  readonly hasSameFaults: boolean;
  /** True if the MySQL simulation has not caught up to this instant yet. */
  readonly isBehind: boolean;
  readonly transaction: ComparedTransaction | null;
  /** The text to show when there is no transaction. */
  readonly emptyText: string;
}

/**
 * Returns whether each system is currently unable to commit writes. The result for MySQL is null if
 * its view is not available.
 */
export const findStoppedSystems = (
  isAuroraStopped: boolean,
  mysql: BaselineView | null,
): ComparisonMoment['stopped'] => ({
  aurora: isAuroraStopped,
  mysql: mysql?.isStopped ?? null,
});

export function comparisonHeadline({
  stopped,
  hasSameFaults,
  transaction,
  emptyText,
}: ComparisonMoment): string {
  if (stopped.aurora && stopped.mysql) return 'Writes have stopped on both systems.';
  if (!hasSameFaults && (stopped.aurora || stopped.mysql))
    return 'The two systems got different faults, so this outage does not compare them.';
  if (stopped.mysql) return 'Writes have stopped on MySQL, but continue on Aurora.';
  if (stopped.aurora)
    return `Writes have stopped on Aurora${stopped.mysql === null ? '' : ', but continue on MySQL'}.`;
  if (!transaction) return emptyText;
  if (!transaction.mysql) return 'Aurora has committed. MySQL is still waiting.';
  const { hops, steps } = transaction.mysql;
  const binlog = logShare(steps, 'binlog').hops;
  return `One round trip versus ${hops - binlog} sequential hops${binlog > 0 ? `, plus ${binlog} for MySQL’s binlog` : ''}.`;
}
