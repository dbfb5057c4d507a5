import type { Account } from '../../analysis/account/account.ts';
import { type Piece, piecesOf } from '../../analysis/account/clients/pieces.ts';
import { countSlowCommits } from '../../analysis/account/clients/slow-commits.ts';
import { isRunningReplica, type Period } from '../../analysis/account/machines/machine.ts';
import { stopCauseAt } from '../../analysis/account/stop-cause.ts';
import type { Gap, Interval, PlotContext } from '../../analysis/metrics/charts/period.ts';
import type { ReplicaRecord } from '../../analysis/metrics/charts/replica-lag.ts';
import { isFeatured } from '../../analysis/tracks/featured-instances.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { OVERDUE_LAG_US } from '../../sim/database/reads/replica-lag.ts';
import { comparePositions, seconds } from '../../sim/engine/time.ts';

/** Every action starts a stretch, so a shorter one without writes can lie between two of a steady load. */
const MIN_IDLE_US = seconds(1);

/** The published account trails playback, so an open stretch is taken to last. */
const intervalOf = ({ fromUs, toUs, isOpen }: Period): Interval => ({
  fromUs,
  toUs: isOpen ? Infinity : toUs,
});

function gapsOf(piece: Piece, cause = 'the cluster could not commit'): readonly Gap[] {
  const { kind, fromUs, toUs, caveat } = piece;
  const gap = { ...intervalOf(piece), kind: 'blocked', cause } as const;
  if (kind === 'stopped') return [{ ...gap, kind: 'outage', caveat }];
  if (kind === 'blocked') return [gap];
  if (piece.waitsForLock) return [{ ...gap, cause: 'writes waited for a row lock' }];
  if (piece.onlyFails) return [{ ...gap, cause: 'every write failed' }];
  const isIdle = kind === 'none' && toUs - fromUs >= MIN_IDLE_US;
  return isIdle ? [{ ...gap, kind: 'idle', cause: 'no client wrote' }] : [];
}

/** Returns what the charts need besides their own history: the pending commits, and the account's outages. */
export function plotContextOf(
  view: ClusterView | null,
  nowUs: number,
  { account, isBehind }: { readonly account: Account | null; readonly isBehind: boolean },
): PlotContext {
  return {
    nowUs,
    pendingCommits: view?.instances.flatMap(({ waitingCommits }) => waitingCommits) ?? [],
    gaps: account
      ? piecesOf(account.writes).flatMap((piece) => gapsOf(piece, stopCauseAt(piece, nowUs)))
      : [],
    countSlowCommits: (period, stallUs) => account && countSlowCommits(account, period, stallUs),
    knownUntilUs: account && !isBehind ? Infinity : (account?.untilUs ?? -1),
  };
}

/** Returns each replica's lag as the account has it, with the times in which it had none. */
export const replicaRecordsOf = (account: Account): readonly ReplicaRecord[] =>
  account.replicas.map(({ id, lags, behindSinceUs }) => {
    const spans = account.machines.find((machine) => machine.id === id)?.spans ?? [];
    const overdue = lags.map(({ max }) => max).filter(({ value }) => value >= OVERDUE_LAG_US);
    return {
      id,
      isFeatured: isFeatured(account, id),
      lags: lags.flatMap(({ min, max }) => [...new Set([min, max])].sort(comparePositions)),
      arrears: [
        ...overdue.map((lag) => ({ fromUs: lag.timeUs - lag.value, toUs: lag.timeUs })),
        ...(behindSinceUs === null ? [] : [{ fromUs: behindSinceUs, toUs: Infinity }]),
      ],
      absences: spans
        .slice(spans.findIndex(isRunningReplica))
        .filter((span) => !isRunningReplica(span))
        .map((span) => ({
          ...intervalOf(span),
          cause: span.role === 'replica' ? span.status.name : 'promoted',
        })),
    };
  });
