/**
 * Tracks which durable redo each replica lacks, as an observer outside the cluster. No actor has
 * this information: a replica that receives nothing keeps its last measurement, and a writer can die.
 */
import type { Lsn } from '../../database/ids.ts';
import { type LagFacts, OVERDUE_LAG_US } from '../../database/reads/replica-lag.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { mapped } from '../../engine/containers/arrays.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { ObservedActor } from '../../engine/model.ts';
import type { Micros } from '../../engine/time.ts';
import type { AuroraNote } from '../notes/notes.ts';
import type { Replica } from './replica.ts';

/** The oldest advances matter most, so later ones are not kept for a replica that is far behind. */
const MAX_UNAPPLIED = 256;

export interface ReplicaProgress {
  readonly id: ActorId;
  /** False from when it stops or is promoted until it follows the redo stream again. */
  readonly isRunning: boolean;
  /** The VDL's advances that it has not applied, oldest first. */
  readonly unapplied: AppendLog<{ readonly lsn: Lsn; readonly timeUs: Micros }>;
  /** How old the redo was that it last applied, or that was overdue when it stopped. */
  readonly lastLagUs: Micros | null;
  /** The number of the event that measured `lastLagUs`. */
  readonly measuredAt: number;
}

interface ObservedEvent {
  readonly count: number;
  readonly timeUs: Micros;
  readonly envelope: { readonly to: ActorId };
  readonly notes: readonly AuroraNote[];
}

export const newReplicaProgress = (id: ActorId): ReplicaProgress => ({
  id,
  isRunning: true,
  unapplied: AppendLog.empty(),
  lastLagUs: null,
  measuredAt: 0,
});

export function lagFactsOf(all: readonly ReplicaProgress[], id: ActorId): LagFacts {
  const progress = all.find((each) => each.id === id && each.isRunning);
  return {
    lastLagUs: progress?.lastLagUs ?? null,
    behindSinceUs: progress?.unapplied.at(0)?.timeUs ?? null,
  };
}

/** `receiver` is the event's receiver, after the event. */
export function observeReplicas(
  before: readonly ReplicaProgress[],
  event: ObservedEvent,
  receiver: ObservedActor | undefined,
): readonly ReplicaProgress[] {
  // This runs for every event, so it creates no closure.
  let all = before;
  for (const note of event.notes)
    if (note.type === 'vdl') all = afterAdvance(all, note.to, event.timeUs);
  if (!receiver) return all;
  const { to } = event.envelope;
  for (const progress of all) {
    if (!progress.isRunning || progress.id !== to) continue;
    const next = afterEvent(progress, event, receiver);
    return next === progress ? all : all.with(all.indexOf(progress), next);
  }
  if (receiver.snapshot.value !== 'following') return all;
  return withStarted(all, afterEvent(newReplicaProgress(to), event, receiver));
}

const afterAdvance = (all: readonly ReplicaProgress[], lsn: Lsn, timeUs: Micros) =>
  mapped(all, (each) => withAdvance(each, lsn, timeUs));

const withStarted = (all: readonly ReplicaProgress[], started: ReplicaProgress) => [
  ...all.filter(({ id }) => id !== started.id),
  started,
];

function afterEvent(
  progress: ReplicaProgress,
  { notes, timeUs, count }: ObservedEvent,
  { snapshot, context }: ObservedActor,
): ReplicaProgress {
  const { id, unapplied } = progress;
  const isRunning = snapshot.value === 'following' || snapshot.value === 'attaching';
  const vdl = isRunning ? (context as Replica).vdl : Infinity;
  const doneCount = unapplied.firstIndex(({ lsn }) => lsn > vdl);
  const measuredUs = notes.findLast((note) => note.type === 'read-view')?.lagUs;
  if (isRunning && doneCount === 0 && measuredUs === undefined) return progress;
  const ageUs = doneCount > 0 ? timeUs - (unapplied.at(0)?.timeUs ?? timeUs) : 0;
  const lagUs = ageUs >= OVERDUE_LAG_US ? ageUs : measuredUs;
  return {
    id,
    isRunning,
    unapplied: unapplied.drop(doneCount),
    lastLagUs: lagUs ?? progress.lastLagUs,
    measuredAt: lagUs === undefined ? progress.measuredAt : count,
  };
}

function withAdvance(progress: ReplicaProgress, lsn: Lsn, timeUs: Micros): ReplicaProgress {
  const { id, isRunning, unapplied, lastLagUs, measuredAt } = progress;
  if (!isRunning) return progress;
  const kept = unapplied.length < MAX_UNAPPLIED ? unapplied : unapplied.take(MAX_UNAPPLIED - 1);
  // The last entry stands for all later advances, and keeps its time.
  const sinceUs = kept === unapplied ? timeUs : (unapplied.last?.timeUs ?? timeUs);
  return { id, isRunning, unapplied: kept.push({ lsn, timeUs: sinceUs }), lastLagUs, measuredAt };
}
