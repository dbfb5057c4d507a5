import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { BaselineView } from '../../../sim/mysql/view.ts';
import { isActiveWriter } from '../../../status/components/machines.ts';
import type { TxnId } from '../drawing/view-types.ts';
import type { Waterfall } from './waterfall.ts';

/** The two systems. */
export type Side = 'aurora' | 'mysql';

/** The stretch of a wait that arrow keys have come to. */
export interface BarCursor {
  readonly side: Side;
  readonly bar: number;
}

/** The transaction whose waits are drawn. */
export interface Shown {
  readonly txn: TxnId;
  /** What MySQL numbers it; null while it has not been answered there. */
  readonly mysqlTxn: TxnId | null;
  readonly text: string;
  readonly aurora: Waterfall;
  readonly mysql: Waterfall | null;
}

/** What is compared at one moment. */
export interface ComparedMoment {
  /** Null while that is not known. */
  readonly stopped: Readonly<Record<Side, boolean | null>>;
  /** The other system has not been computed this far yet. */
  readonly isBehind: boolean;
  readonly shown: Shown | null;
  /** Why none is shown. */
  readonly nothing: string;
}

/** Who cannot answer a write until something changes. Of MySQL nothing is known without its view. */
export const stoppedIn = (
  aurora: ClusterView,
  mysql: BaselineView | null,
): ComparedMoment['stopped'] => ({
  aurora: !aurora.instances.some(isActiveWriter) || aurora.groups.some(({ writesOk }) => !writesOk),
  mysql: mysql?.isStopped ?? null,
});

/** What the comparison says first. */
export function comparisonHeadline({ stopped, shown, nothing }: ComparedMoment): string {
  if (stopped.aurora && stopped.mysql) return 'Writes have stopped on both systems.';
  if (stopped.mysql) return 'Writes have stopped on MySQL, but continue on Aurora.';
  if (stopped.aurora)
    return `Writes have stopped on Aurora${stopped.mysql === null ? '' : ', but continue on MySQL'}.`;
  if (!shown) return nothing;
  if (!shown.mysql) return 'Aurora has committed. MySQL is still waiting.';
  return `One parallel round trip versus ${shown.mysql.hops} sequential hops.`;
}
