/** Records how far MySQL's read replica has got: its start, its copy, and each commit that it applies. */

import type { Lsn } from '../../../sim/database/ids.ts';
import { OVERDUE_LAG_US } from '../../../sim/database/reads/replica-lag.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { BinlogEntry } from '../../../sim/mysql/binlog/entry.ts';
import type { ReplicaView } from '../../../sim/mysql/replica-view.ts';
import { type Series, takeUntil, withSample } from '../clients/series.ts';
import { ThinnedSeries } from '../clients/thinned-series.ts';
import type { ReplicaLag } from '../machines/machine.ts';

export type ReplicaStatus = Pick<
  ReplicaView,
  'state' | 'copiedBytes' | 'totalBytes' | 'isBlocked' | 'isRecopy' | 'copyLsn'
>;

/** The replica up to one moment. Its lag is measured like that of Aurora's replicas. */
export interface ReplicaHistory extends Pick<ReplicaLag, 'lags' | 'behindSinceUs'> {
  /** From its launch on, after each change. */
  readonly statuses: Series<ReplicaStatus>;
  readonly applied: Series<{ readonly lsn: Lsn; readonly lagUs: Micros }>;
}

export class ReplicaRecorder {
  #statuses: ReplicaHistory['statuses'] = AppendLog.empty();
  #applied: ReplicaHistory['applied'] = AppendLog.empty();
  /** An entry can be sent a group before its client's reply, and its lag counts from then. */
  #received = AppendLog.empty<Pick<BinlogEntry, 'lsn' | 'committedUs'>>();
  #lags = new ThinnedSeries();

  /** The copy's progress has no note, so it is read from the replica's state. */
  get isCopying(): boolean {
    return this.#statuses.last?.value.state === 'copying';
  }

  copy(): ReplicaRecorder {
    const copy = new ReplicaRecorder();
    copy.#statuses = this.#statuses;
    copy.#applied = this.#applied;
    copy.#received = this.#received;
    copy.#lags = this.#lags.copy();
    return copy;
  }

  read(event: BaselineEvent, status: ReplicaStatus | null | undefined): void {
    const { timeUs, n } = event;
    const last = this.#statuses.last?.value;
    const hasChanged = (key: keyof ReplicaStatus) => status?.[key] !== last?.[key];
    if (status && (['state', 'copiedBytes', 'isBlocked', 'copyLsn'] as const).some(hasChanged))
      this.#statuses = withSample(this.#statuses, event, status);
    if (status && last?.state === 'open' && status.state !== 'open') this.#endClimb(event, last);
    const { message } = event.envelope;
    if (message.type === 'INTERVENTION') this.#lags.startSection();
    if (message.type === 'BINLOG' && event.accepted) this.#receive(message.entries);
    for (const note of event.notes) {
      if (note.type !== 'replica-applied') continue;
      this.#applied = withSample(this.#applied, event, { lsn: note.lsn, lagUs: note.lagUs });
      this.#lags.add({ timeUs, n, value: note.lagUs });
    }
  }

  /** A replica that closes while it is behind never applies its oldest entry, but its lag was real. */
  #endClimb({ timeUs, n }: Position, { copyLsn }: ReplicaStatus): void {
    const lagUs =
      timeUs - this.#oldestReceivedUs(Math.max(copyLsn, this.#applied.last?.value.lsn ?? 0));
    if (lagUs >= OVERDUE_LAG_US) this.#lags.add({ timeUs, n, value: lagUs });
  }

  #oldestReceivedUs(afterLsn: Lsn): Micros {
    const index = this.#received.firstIndex(({ lsn }) => lsn > afterLsn);
    return this.#received.at(index)?.committedUs ?? Infinity;
  }

  #receive(entries: readonly BinlogEntry[]): void {
    for (const entry of entries)
      if (entry.lsn > (this.#received.last?.lsn ?? 0)) this.#received = this.#received.push(entry);
  }

  /** `committed` has the LSNs of the primary's commits. Returns null before the replica's launch. */
  upTo(until: Position, committed: Series<Lsn>): ReplicaHistory | null {
    const statuses = takeUntil(this.#statuses, until);
    if (statuses.length === 0) return null;
    const applied = takeUntil(this.#applied, until);
    const lackedUs = Math.min(
      this.#oldestReceivedUs(latestLsn({ statuses, applied })),
      committed.at(firstLacked({ statuses, applied }, committed))?.timeUs ?? Infinity,
    );
    const isBehind =
      statuses.last?.value.state === 'open' && until.timeUs - lackedUs >= OVERDUE_LAG_US;
    const [lags] = this.#lags.splitAt(until);
    return { statuses, applied, lags, behindSinceUs: isBehind ? lackedUs : null };
  }
}

type Progress = Pick<ReplicaHistory, 'statuses' | 'applied'>;

/** Its copy has the commits from before that began. */
const latestLsn = ({ statuses, applied }: Progress): Lsn =>
  Math.max(applied.last?.value.lsn ?? 0, statuses.last?.value.copyLsn ?? 0);

/** Returns the index of the oldest commit that the replica lacks. A copy that has yet to begin gets all. */
export function firstLacked(replica: Progress, committed: Series<Lsn>): number {
  if (!replica.statuses.last?.value.copyLsn) return committed.length;
  const lsn = latestLsn(replica);
  return committed.firstIndex(({ value }) => value > lsn);
}
