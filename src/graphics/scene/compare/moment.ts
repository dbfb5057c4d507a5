import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { BaselineView } from '../../../sim/mysql/view.ts';
import { isActiveWriter } from '../../../status/components/nodes.ts';
import type { TxnId } from '../drawing/view-types.ts';
import type { CommitWaterfall } from './waterfall.ts';

/** The two systems. */
export type ComparedSystem = 'aurora' | 'mysql';

/** The stretch of a wait that arrow keys have come to. */
export interface WaterfallCursor {
  readonly side: ComparedSystem;
  readonly bar: number;
}

/** The transaction whose waits are drawn. */
export interface ComparedTransaction {
  readonly txn: TxnId;
  /** What MySQL numbers it; null while it has not been answered there. */
  readonly mysqlTxn: TxnId | null;
  readonly text: string;
  readonly aurora: CommitWaterfall;
  readonly mysql: CommitWaterfall | null;
}

/** What is compared at one moment. */
export interface ComparisonMoment {
  /** Null while that is not known. */
  readonly stopped: Readonly<Record<ComparedSystem, boolean | null>>;
  /** The other system has not been computed this far yet. */
  readonly isBehind: boolean;
  readonly transaction: ComparedTransaction | null;
  /** Why none is shown. */
  readonly emptyText: string;
}

/** Who cannot answer a write until something changes. Of MySQL nothing is known without its view. */
export const findStoppedSystems = (
  aurora: ClusterView,
  mysql: BaselineView | null,
): ComparisonMoment['stopped'] => ({
  aurora: !aurora.instances.some(isActiveWriter) || aurora.groups.some(({ writesOk }) => !writesOk),
  mysql: mysql?.isStopped ?? null,
});

/** What the comparison says first. */
export function comparisonHeadline({ stopped, transaction, emptyText }: ComparisonMoment): string {
  if (stopped.aurora && stopped.mysql) return 'Writes have stopped on both systems.';
  if (stopped.mysql) return 'Writes have stopped on MySQL, but continue on Aurora.';
  if (stopped.aurora)
    return `Writes have stopped on Aurora${stopped.mysql === null ? '' : ', but continue on MySQL'}.`;
  if (!transaction) return emptyText;
  if (!transaction.mysql) return 'Aurora has committed. MySQL is still waiting.';
  return `One parallel round trip versus ${transaction.mysql.hops} sequential hops.`;
}
