/** What the recordings of Aurora and of MySQL have in common. */

import { deepEqual } from '../../base/json-values.ts';
import type { AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { SimEvent } from '../../sim/engine/sim-event.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineSystem } from '../../sim/mysql/baseline-event.ts';
import type { InstanceState, Recorder, Recording, Sample, SideState } from './model.ts';
import { failoversAt, type PhaseKind, type PhaseLog } from './phases.ts';

/** A frame of the burst covers more time than this, which is enough for some 100 events. */
const SAMPLE_INTERVAL_US = 500;
const EVENTS_PER_SLICE = 128;

type System = AuroraSystem | BaselineSystem;

/** The commits that were acknowledged before the crash. */
export class CommitTally {
  readonly all: { readonly txn: TxnId; readonly lsn: Lsn }[] = [];
  burstUs: Micros | null = null;
  /** The size that the burst gives MySQL's log. */
  logMb: number | undefined;
  #beforeBurst = 0;
  #hasCrashed = false;

  get sinceBurst(): number {
    return this.all.length - this.#beforeBurst;
  }

  read({ timeUs, envelope, notes }: SimEvent<System>): void {
    if (this.#hasCrashed) return;
    this.#hasCrashed = envelope.type === 'CRASH';
    const act = envelope.type === 'INTERVENTION' ? envelope.message.intervention.act : null;
    if (act?.op === 'write' && act.perSecond !== undefined) {
      this.burstUs = timeUs;
      this.logMb = act.logMb;
      this.#beforeBurst = this.all.length;
    }
    for (const note of notes) if (note.type === 'commit-returned') this.all.push(note);
  }
}

interface StateSource<S extends System, State> {
  onEvent(event: SimEvent<S>): void;
  /** True if the event cannot have changed the state. */
  isIdle?(event: SimEvent<S>): boolean;
  statusOf(id: string): InstanceState['status'];
  state(): State;
}

/** Samples a new timeline. A change of an instance's status is sampled at once. */
export function sampleStates<S extends System, State extends SideState>(
  timeline: Timeline<S>,
  source: StateSource<S, State>,
): Recorder<Recording<State>['samples']> {
  let latest = source.state();
  const samples: [Sample<State>, ...Sample<State>[]] = [{ timeUs: 0, state: latest }];
  const nextUs = (): Micros => timeline.nextUs() ?? Infinity;
  const step = (untilUs: Micros) => (nextUs() <= untilUs ? timeline.stepForward() : null);
  const hasNewStatus = ({ id, status }: InstanceState, receiver: string): boolean =>
    id === receiver && source.statusOf(id) !== status;
  let [sampledUs, isCurrent] = [0, true];
  function sample(timeUs: Micros): void {
    const state = isCurrent ? latest : source.state();
    [sampledUs, isCurrent] = [timeUs, true];
    if (deepEqual(state, latest)) return;
    samples.push({ timeUs, state });
    latest = state;
  }
  return function* (untilUs) {
    for (let event = step(untilUs); event; event = step(untilUs)) {
      source.onEvent(event);
      isCurrent &&= source.isIdle?.(event) ?? false;
      const { timeUs, count, envelope } = event;
      if (count % EVENTS_PER_SLICE === 0) yield;
      const isDue =
        nextUs() >= sampledUs + SAMPLE_INTERVAL_US ||
        hasNewStatus(latest.writer, envelope.to) ||
        hasNewStatus(latest.target, envelope.to);
      if (isDue) sample(timeUs);
    }
    return [...samples];
  };
}

/** Returns the ends of the first failover's phases, or null if it is not over. */
export function failoverTimes(log: PhaseLog, until: Position) {
  const [failover] = failoversAt(log, until);
  if (!failover || failover.isOpen) return null;
  const { fromUs: crashUs, toUs: openUs, phases } = failover;
  const startUs = (kind: PhaseKind) => phases.find((phase) => phase.kind === kind)?.fromUs;
  const restartedUs = startUs('recovery') ?? openUs;
  return { crashUs, noticedUs: startUs('restarting') ?? restartedUs, restartedUs, openUs };
}
