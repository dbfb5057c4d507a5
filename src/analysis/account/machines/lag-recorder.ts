/** Records each replica's lag over the run, from the simulator's `ReplicaProgress`. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { lagFactsOf, type ReplicaProgress } from '../../../sim/aurora/replica/replica-progress.ts';
import { getReplica, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { OVERDUE_LAG_US } from '../../../sim/database/reads/replica-lag.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { oldestStartAt } from '../clients/bucket.ts';
import { countUntil, type Series, withSample } from '../clients/series.ts';
import { ThinnedSeries } from '../clients/thinned-series.ts';
import { isRunningReplica, type MachineHistory, type ReplicaLag } from './machine.ts';

export class LagRecorder {
  #lags = new Map<string, ThinnedSeries>();
  #progress: readonly ReplicaProgress[] = [];
  /** The user's latest commit, for each replica that has yet to apply it. */
  #awaited = new Map<string, { readonly lsn: Lsn; readonly timeUs: Micros }>();
  #arrivals = new Map<string, Series<Micros>>();

  copy(): LagRecorder {
    const copy = new LagRecorder();
    copy.#lags = new Map([...this.#lags].map(([id, series]) => [id, series.copy()]));
    copy.#progress = this.#progress;
    copy.#awaited = new Map(this.#awaited);
    copy.#arrivals = new Map(this.#arrivals);
    return copy;
  }

  read({ envelope, notes, timeUs, n, count }: AuroraEvent, world: World): void {
    if (envelope.type === 'INTERVENTION')
      for (const series of this.#lags.values()) series.startSection();
    const hasChanged = world.observed !== this.#progress;
    this.#progress = world.observed;
    for (const note of notes) if (note.type === 'commit-returned') this.#awaitCommit(note, timeUs);
    const progress = hasChanged && this.#progress.find(({ id }) => id === envelope.to);
    if (!progress) return;
    const { id, isRunning, lastLagUs: value, measuredAt } = progress;
    this.#noteArrival(id, isRunning ? getReplica(world, id).context.vdl : null, { timeUs, n });
    if (value === null || measuredAt !== count) return;
    const series = this.#lags.get(id) ?? new ThinnedSeries();
    this.#lags.set(id, series);
    series.add({ timeUs, n, value });
  }

  upTo(machines: readonly MachineHistory[], until: Position): readonly ReplicaLag[] {
    const replicas = machines.filter(({ spans }) => spans.some(isRunningReplica));
    return replicas.map(({ id }) => {
      const [lags = [], later = []] = this.#lags.get(id)?.splitAt(until) ?? [];
      const lackedUs = lagFactsOf(this.#progress, id).behindSinceUs ?? Infinity;
      const sinceUs = Math.min(lackedUs, oldestStartAt(later, until.timeUs));
      const behindSinceUs = until.timeUs - sinceUs >= OVERDUE_LAG_US ? sinceUs : null;
      const all = this.#arrivals.get(id);
      return { id, lags, behindSinceUs, arrivals: all?.slice(0, countUntil(all, until)) ?? [] };
    });
  }

  #awaitCommit({ session, lsn }: NoteOf<'commit-returned'>, timeUs: Micros): void {
    if (session === null || !isConsoleSession(session)) return;
    for (const { id, unapplied } of this.#progress)
      if (unapplied.length > 0) this.#awaited.set(id, { lsn, timeUs });
  }

  /** A replica that has stopped has no `vdl`. It will find the commit in storage instead. */
  #noteArrival(id: string, vdl: Lsn | null, at: Position): void {
    const awaited = this.#awaited.get(id);
    if (!awaited || (vdl !== null && vdl < awaited.lsn)) return;
    this.#awaited.delete(id);
    if (vdl === null) return;
    const arrivals = this.#arrivals.get(id) ?? AppendLog.empty();
    this.#arrivals.set(id, withSample(arrivals, at, at.timeUs - awaited.timeUs));
  }
}
