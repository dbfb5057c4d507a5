import type { TxnId } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { AckedCommit } from '../writes/acked-commits.ts';
import type { AuroraCommitHistory } from './aurora-commits.ts';
import type { MysqlCommit, MysqlCommitHistory } from './mysql-commits.ts';

/** The commit histories of Aurora and mirrored MySQL. */
export interface CommitHistories {
  readonly aurora: Pick<AuroraCommitHistory, 'all' | 'isComplete' | 'startUs' | 'keyOf'>;
  readonly mysql: Pick<
    MysqlCommitHistory,
    'all' | 'isComplete' | 'startUs' | 'findByKey' | 'bytesSentBy' | 'recoveries'
  >;
  /** How far MySQL has been simulated, which can be short of the moment shown. */
  readonly mysqlReachedUs: Micros;
}

/** The same transaction on both systems. `mysql` is null if MySQL has not committed it yet. */
export interface CommitPair {
  readonly aurora: AckedCommit;
  readonly mysql: MysqlCommit | null;
}

interface CompletedCommitPair extends CommitPair {
  readonly mysql: MysqlCommit;
}

/** Returns the transactions that both systems have committed by `nowUs`, in MySQL's order. */
export function commitPairsUpTo(
  { aurora, mysql }: CommitHistories,
  nowUs: Micros,
): readonly CompletedCommitPair[] {
  const byKey = new Map(aurora.all.map((commit) => [aurora.keyOf(commit.txn), commit]));
  const pairs: CompletedCommitPair[] = [];
  for (const commit of mysql.all) {
    if (commit.returnedUs > nowUs) break;
    const other = commit.key === null ? undefined : byKey.get(commit.key);
    if (other && other.returned.timeUs <= nowUs) pairs.push({ aurora: other, mysql: commit });
  }
  return pairs;
}

/**
 * Returns the selected transaction if Aurora has committed it, or else the latest one that both
 * systems have committed.
 */
export function commitPairAt(
  histories: CommitHistories,
  nowUs: Micros,
  selectedTxn: TxnId | null,
): CommitPair | null {
  const { aurora, mysql } = histories;
  const selected =
    selectedTxn === null ? undefined : aurora.all.find(({ txn }) => txn === selectedTxn);
  if (selected && selected.returned.timeUs <= nowUs) {
    const key = aurora.keyOf(selected.txn);
    const mysqlCommit = key === null ? null : mysql.findByKey(key);
    return {
      aurora: selected,
      mysql: mysqlCommit && mysqlCommit.returnedUs <= nowUs ? mysqlCommit : null,
    };
  }
  return commitPairsUpTo(histories, nowUs).at(-1) ?? null;
}
