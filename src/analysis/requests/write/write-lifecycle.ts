/**
 * Divides one write's record into the steps that a user can step through. The steps change course if
 * the writer fails, and grow if the user drops one of the write's messages.
 */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { positionOf, type Step, withStep } from '../../events/step.ts';
import {
  failedInstanceIn,
  hasLostWriter,
  holdsInEveryGroup,
  type WriteProgress,
} from '../../writes/write-progress.ts';
import {
  newWriteRecord,
  WRITE_STATEMENT_KINDS,
  type WriteRecord,
  withClientEvent,
  withNote,
} from '../../writes/write-record.ts';
import { advanceLosses, LOSS_STEPS, type LossStepKind, type WriteLosses } from './write-losses.ts';

/** The stages of a write, in order. The names are public, because embed messages report them. */
export const WRITE_STAGES = ['asked', 'sent', 'stored', 'durable', 'answered'] as const;

export type WriteStepKind =
  | (typeof WRITE_STAGES)[number]
  | LossStepKind
  /** The statement found no writer, and the client is retrying it. */
  | 'refused'
  /** Only a typed statement has these two: it waits for a lock, or leaves its transaction open. */
  | 'locked'
  | 'open'
  | 'writer-down'
  /** There is no replica to promote, so the control plane creates an instance. */
  | 'launch'
  /** The promoted replica restarts as the writer. */
  | 'restart'
  | 'failover'
  | 'recovery'
  | 'outcome';

export interface WriteLifecycle extends WriteRecord {
  readonly session: SessionId;
  readonly statement: Statement;
  /** The first storage node that persisted the commit record. */
  readonly storedBy: string | null;
  /** The position at which the write reached each of the `WRITE_STAGES` so far. */
  readonly stages: readonly Position[];
  readonly steps: readonly Step<WriteStepKind>[];
  /** Null unless the user has dropped one of the write's messages. */
  readonly losses: WriteLosses | null;
}

const isWriteQuery = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'QUERY' && WRITE_STATEMENT_KINDS.includes(envelope.message.statement.kind);

const startsStatement = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'statement');

/** True if a write arrives in this event, and a writer starts to run it. */
export const startsAcceptedWrite = (event: AuroraEvent): boolean =>
  isWriteQuery(event) && startsStatement(event);

/** Returns the lifecycle of the statement that arrives in this event, before the event's notes. */
export function newWrite(event: AuroraEvent): WriteLifecycle | null {
  const { envelope } = event;
  if (envelope.type !== 'QUERY') return null;
  const isAccepted = startsStatement(event);
  const at = positionOf(event);
  return {
    ...newWriteRecord(envelope.message, envelope.to, envelope.sentUs),
    storedBy: null,
    losses: null,
    stages: [at],
    steps: [{ kind: isAccepted ? 'asked' : 'refused', at }],
    isAccepted,
  };
}

/** Returns the lifecycle of the write whose statement arrives in this event, if there is one. */
export function startWrite(event: AuroraEvent): WriteLifecycle | null {
  const write = isWriteQuery(event) ? newWrite(event) : null;
  return write && followWrite(write, event);
}

/** The instance that the write's outcome depends on: its writer, or the one that took over. */
export const responsibleInstance = ({ recovery, instance }: WriteProgress): ActorId =>
  recovery?.instance ?? instance;

export const isLossStep = (kind: string | undefined): kind is LossStepKind =>
  LOSS_STEPS.some((each) => each === kind);

/** Returns the latest step that is not about a dropped message. */
export const mainStep = ({ steps }: WriteLifecycle): WriteStepKind | undefined =>
  steps.findLast(({ kind }) => !isLossStep(kind))?.kind;

function reachedStageCount(write: WriteLifecycle): number {
  if (write.isConfirmed) return write.reply?.problem === null ? 5 : 4;
  if (!holdsInEveryGroup(write, ({ isSent }) => isSent)) return 1;
  const isOnDisk = holdsInEveryGroup(write, ({ stored }) => stored.length > 0);
  return write.storedBy !== null && isOnDisk ? 3 : 2;
}

function withReachedStages(write: WriteLifecycle, at: Position): WriteLifecycle {
  const kind = WRITE_STAGES[write.stages.length];
  if (!kind || write.stages.length >= reachedStageCount(write)) return write;
  const next = { ...write, stages: [...write.stages, at] };
  // Records that land after their writer has failed can no longer lead to a quorum of acks.
  const isStep = !hasLostWriter(write) || (write.isConfirmed && write.recovery === null);
  return withReachedStages(isStep ? withStep(next, kind, at) : next, at);
}

/** Returns the step for what the control plane does to get a new writer. */
function successorStepFor(write: WriteLifecycle, note: AuroraNote): WriteStepKind | null {
  if (note.type === 'failover') return note.step === 'launching' ? 'launch' : null;
  const isRestart = note.type === 'instance' && note.cause === 'promotion';
  return isRestart && (hasLostWriter(write) || !write.isAccepted) ? 'restart' : null;
}

function failoverStepFor(write: WriteLifecycle, note: AuroraNote): WriteStepKind | null {
  if (!('instance' in note) || note.instance !== responsibleInstance(write))
    return successorStepFor(write, note);
  if (failedInstanceIn(note)) return 'writer-down';
  if (note.type === 'recovery') return note.phase === 'claiming' ? 'failover' : null;
  if (!write.isAccepted) return null;
  if (note.type === 'recovery-points') return 'recovery';
  return note.type === 'volume-opened' ? 'outcome' : null;
}

function applyNote(before: WriteLifecycle, note: AuroraNote, event: AuroraEvent): WriteLifecycle {
  const at = positionOf(event);
  let write = withNote(before, note, event.envelope.to);
  if (write.isAccepted && !before.isAccepted) write = withStep(write, 'asked', at);
  if (write !== before && note.type === 'persisted' && note.last >= (write.commitLsn ?? Infinity))
    write = { ...write, storedBy: write.storedBy ?? note.host };
  const loss = advanceLosses(before, write, note);
  if (loss && loss.losses !== write.losses) write = { ...write, losses: loss.losses };
  if (loss?.step) write = withStep(write, loss.step, at);
  const kind = failoverStepFor(write, note);
  if (kind && kind !== mainStep(write)) return withStep(write, kind, at);
  return write === before ? write : withReachedStages(write, at);
}

function applyReply(before: WriteLifecycle, event: AuroraEvent): WriteLifecycle {
  const write = withClientEvent(before, event);
  if (before.reply || !write.reply) return write;
  // After a lost connection, only recovery can decide the outcome.
  if (write.isAccepted && write.reply.lost && (hasLostWriter(write) || write.txn !== null))
    return write;
  const at = positionOf(event);
  return write.isConfirmed ? withReachedStages(write, at) : withStep(write, 'outcome', at);
}

/**
 * A writer that has to fetch the row's page changes it only after the statement has arrived. The
 * `asked` step then moves to the change, or repeats there if the write has had other steps.
 */
function withLateChange(write: WriteLifecycle, at: Position): WriteLifecycle {
  const last = write.steps.at(-1);
  if (last?.kind !== 'asked' || last.at.timeUs === at.timeUs) return write;
  return withStep(write.steps.length > 1 ? write : { ...write, steps: [] }, 'asked', at);
}

/** Applies an event to one write. Returns the same object if the event does not concern it. */
export function followWrite(write: WriteLifecycle, event: AuroraEvent): WriteLifecycle {
  let next = applyReply(write, event);
  for (const note of event.notes) next = applyNote(next, note, event);
  const isFirstChange = write.records.length === 0 && next.records.length > 0;
  return isFirstChange ? withLateChange(next, positionOf(event)) : next;
}

/** Returns the lifecycle of the latest write, or null until the first write. */
export function advanceWriteLifecycle(
  lifecycle: WriteLifecycle | null,
  event: AuroraEvent,
): WriteLifecycle | null {
  if (event.envelope.lost !== null) return lifecycle;
  return startWrite(event) ?? (lifecycle && followWrite(lifecycle, event));
}
