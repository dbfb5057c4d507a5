import type { Account } from '../../analysis/account/account.ts';
import type { Stretch } from '../../analysis/account/clients/experience.ts';
import { startOf } from '../../analysis/account/clients/thinned-series.ts';
import { causesOf } from '../../analysis/account/cluster/outage-parts.ts';
import { OVERDUE_LAG_US } from '../../analysis/account/machines/lag-recorder.ts';
import { isRunningReplica, type Period } from '../../analysis/account/machines/machine.ts';
import { nameCause } from '../../analysis/account/words/causes.ts';
import type { Gap, Interval, PlotContext } from '../../analysis/metrics/charts/period.ts';
import type { ReplicaRecord } from '../../analysis/metrics/charts/replica-lag.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { comparePositions, seconds } from '../../sim/engine/time.ts';

/** Every action starts a stretch, so a shorter one without writes can lie between two of a steady load. */
const MIN_IDLE_US = seconds(1);

/** The published account trails playback, so an open stretch is taken to last. */
const intervalOf = ({ fromUs, toUs, isOpen }: Period): Interval => ({
  fromUs,
  toUs: isOpen ? Infinity : toUs,
});

function causeAt({ states }: Account, timeUs: number): string {
  const state = states.findLast(({ at }) => at.timeUs <= timeUs);
  return nameCause((state && causesOf(state)[0]) ?? 'unknown');
}

function gapsOf(stretch: Stretch, account: Account): readonly Gap[] {
  const { kind, fromUs, toUs, evidentUs = fromUs, blockedFromUs, caveat } = stretch;
  const interval = intervalOf(stretch);
  if (kind === 'stopped')
    return [{ ...interval, kind: 'outage', cause: causeAt(account, evidentUs), caveat }];
  if (blockedFromUs !== undefined) {
    const cause = causeAt(account, blockedFromUs);
    return [{ ...interval, fromUs: blockedFromUs, kind: 'blocked', cause }];
  }
  if (stretch.waitsForLock)
    return [{ ...interval, kind: 'blocked', cause: 'writes waited for a row lock' }];
  if (stretch.onlyFails) return [{ ...interval, kind: 'blocked', cause: 'every write failed' }];
  const isIdle = kind === 'none' && toUs - fromUs >= MIN_IDLE_US;
  return isIdle ? [{ ...interval, kind: 'idle', cause: 'no client wrote' }] : [];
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
    gaps: account?.writes.flatMap((stretch) => gapsOf(stretch, account)) ?? [],
    slowdowns: account?.writes.filter(({ kind }) => kind === 'slower').map(intervalOf) ?? [],
    knownUntilUs: account && !isBehind ? Infinity : (account?.untilUs ?? -1),
  };
}

/** Returns each replica's lag as the account has it, with the times in which it had none. */
export const replicaRecordsOf = ({ replicas, machines }: Account): readonly ReplicaRecord[] =>
  replicas.map(({ id, lags, behindSinceUs }) => {
    const spans = machines.find((machine) => machine.id === id)?.spans ?? [];
    const overdue = lags.map(({ max }) => max).filter(({ value }) => value >= OVERDUE_LAG_US);
    return {
      id,
      lags: lags.flatMap(({ min, max }) => [...new Set([min, max])].sort(comparePositions)),
      arrears: [
        ...overdue.map((lag) => ({ fromUs: startOf(lag), toUs: lag.timeUs })),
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
