/**
 * Records each replica's lag. A replica measures its lag only when it applies redo, so one that
 * receives nothing would keep its last value. Its lag is then the age of the oldest redo that it lacks.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { getInstance, instanceIds, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { oldestStartAt } from '../clients/bucket.ts';
import { countUntil, type Series, withSample } from '../clients/series.ts';
import { ThinnedSeries } from '../clients/thinned-series.ts';
import {
  isRunningReplica,
  type MachineHistory,
  OVERDUE_LAG_US,
  type ReplicaLag,
} from './machine.ts';

/** The oldest advances matter most, so later ones are not kept for a replica that is far behind. */
const MAX_UNAPPLIED = 256;

/** The VDL's advances that a replica has not applied. */
type Unapplied = AppendLog<{ readonly lsn: Lsn; readonly timeUs: Micros }>;

const STOPPED_STATES: readonly string[] = ['absent', 'down', 'restarting'];

export class LagRecorder {
  #lags = new Map<string, ThinnedSeries>();
  #unapplied = new Map<string, Unapplied>();
  /** The user's latest commit, for each replica that has yet to apply it. */
  #awaited = new Map<string, { readonly lsn: Lsn; readonly timeUs: Micros }>();
  #arrivals = new Map<string, Series<Micros>>();

  copy(): LagRecorder {
    const copy = new LagRecorder();
    copy.#lags = new Map([...this.#lags].map(([id, series]) => [id, series.copy()]));
    copy.#unapplied = new Map(this.#unapplied);
    copy.#awaited = new Map(this.#awaited);
    copy.#arrivals = new Map(this.#arrivals);
    return copy;
  }

  read(event: AuroraEvent, world: World): void {
    const { envelope, notes, timeUs } = event;
    if (envelope.type === 'INTERVENTION')
      for (const series of this.#lags.values()) series.startSection();
    let measuredUs: Micros | undefined;
    for (const note of notes)
      if (note.type === 'read-view') measuredUs = note.lagUs;
      else if (note.type === 'vdl') this.#addAdvance(note.to, timeUs, world);
      else if (note.type === 'commit-returned') this.#awaitCommit(note, timeUs);
    if (measuredUs !== undefined || this.#unapplied.get(envelope.to)?.length)
      this.#followReplica(event, world, measuredUs);
  }

  upTo(machines: readonly MachineHistory[], until: Position): readonly ReplicaLag[] {
    const replicas = machines.filter(({ spans }) => spans.some(isRunningReplica));
    return replicas.map(({ id }) => {
      const [lags = [], later = []] = this.#lags.get(id)?.splitAt(until) ?? [];
      const lackedUs = this.#unapplied.get(id)?.at(0)?.timeUs ?? Infinity;
      const sinceUs = Math.min(lackedUs, oldestStartAt(later, until.timeUs));
      const behindSinceUs = until.timeUs - sinceUs >= OVERDUE_LAG_US ? sinceUs : null;
      const arrivals = this.#arrivals.get(id);
      return {
        id,
        lags,
        behindSinceUs,
        arrivals: arrivals?.slice(0, countUntil(arrivals, until)) ?? [],
      };
    });
  }

  #addAdvance(lsn: Lsn, timeUs: Micros, world: World): void {
    for (const id of instanceIds(world)) {
      const { context, state } = getInstance(world, id);
      if (context.role !== 'replica' || STOPPED_STATES.includes(state)) continue;
      const unapplied = this.#unapplied.get(id) ?? AppendLog.empty();
      const kept = unapplied.length < MAX_UNAPPLIED ? unapplied : unapplied.take(MAX_UNAPPLIED - 1);
      // The last entry stands for all later advances, and keeps its time.
      const sinceUs = kept === unapplied ? timeUs : (unapplied.last?.timeUs ?? timeUs);
      this.#unapplied.set(id, kept.push({ lsn, timeUs: sinceUs }));
    }
  }

  #awaitCommit({ session, lsn }: NoteOf<'commit-returned'>, timeUs: Micros): void {
    if (session === null || !isConsoleSession(session)) return;
    for (const [id, { length }] of this.#unapplied)
      if (length > 0) this.#awaited.set(id, { lsn, timeUs });
  }

  #followReplica({ envelope, timeUs, n }: AuroraEvent, world: World, measuredUs?: Micros): void {
    const id = envelope.to;
    const { context, state } = getInstance(world, id);
    const unapplied = this.#unapplied.get(id) ?? AppendLog.empty();
    const vdl = context.role === 'replica' && !STOPPED_STATES.includes(state) ? context.vdl : null;
    const count = unapplied.firstIndex(({ lsn }) => vdl !== null && lsn > vdl);
    const ageUs = count > 0 ? timeUs - (unapplied.at(0)?.timeUs ?? timeUs) : 0;
    this.#unapplied.set(id, unapplied.drop(count));
    this.#noteArrival(id, vdl, { timeUs, n });
    const value = ageUs >= OVERDUE_LAG_US ? ageUs : measuredUs;
    if (value === undefined) return;
    const series = this.#lags.get(id) ?? new ThinnedSeries();
    this.#lags.set(id, series);
    series.add({ timeUs, n, value });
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
