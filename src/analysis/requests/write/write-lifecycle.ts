/**
 * Follows one write from the client's statement to its outcome, and divides that into the steps
 * that a user can step through. The steps change course if the writer fails, and grow if the user
 * drops one of the write's messages.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { type SessionId, SYSTEM_TXN } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type LastSent, lastSentOf, matchReply, withLastSent } from '../../events/reply-matcher.ts';
import { positionOf, type Step, withStep } from '../../events/step.ts';
import { advanceLosses, LOSS_STEPS, type LossStepKind, type WriteLosses } from './write-losses.ts';
import {
  advanceWriteProgress,
  failedInstanceIn,
  holdsInEveryGroup,
  newWriteProgress,
  type WriteProgress,
} from './write-progress.ts';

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
  | 'failover'
  | 'recovery'
  | 'outcome';

export interface WriteLifecycle extends WriteProgress {
  readonly session: SessionId;
  readonly text: string;
  readonly statement: Statement;
  /** When the client sent the statement. */
  readonly sinceUs: Micros;
  /** The first storage node that persisted the commit record. */
  readonly storedBy: string | null;
  /** The position at which the write reached each of the `WRITE_STAGES` so far. */
  readonly stages: readonly Position[];
  readonly steps: readonly Step<WriteStepKind>[];
  readonly lastSent: LastSent;
  /** Null unless the user has dropped one of the write's messages. */
  readonly losses: WriteLosses | null;
  /** False until a writer starts to run the statement. */
  readonly isAccepted: boolean;
  /** The client's final reply, or null while it waits. */
  readonly reply: { readonly problem: string | null; readonly lost: boolean } | null;
}

export const WRITE_STATEMENT_KINDS: readonly Statement['kind'][] = ['insert', 'update', 'delete'];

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
  const { session, text, statement } = envelope.message;
  const isAccepted = startsStatement(event);
  const at = positionOf(event);
  return {
    ...newWriteProgress(envelope.to, null),
    session,
    text,
    statement,
    sinceUs: envelope.sentUs,
    storedBy: null,
    losses: null,
    stages: [at],
    steps: [{ kind: isAccepted ? 'asked' : 'refused', at }],
    lastSent: lastSentOf(envelope.message, envelope.to),
    isAccepted,
    reply: null,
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

/** True if the write's writer has failed or is being replaced. */
export const hasLostWriter = ({ isInterrupted, recovery }: WriteProgress): boolean =>
  isInterrupted || recovery !== null;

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

function failoverStepFor(write: WriteLifecycle, note: AuroraNote): WriteStepKind | null {
  if (note.type === 'failover') return note.step === 'launching' ? 'launch' : null;
  if (!('instance' in note) || note.instance !== responsibleInstance(write)) return null;
  if (failedInstanceIn(note)) return 'writer-down';
  if (note.type === 'recovery') return note.phase === 'claiming' ? 'failover' : null;
  if (!write.isAccepted) return null;
  if (note.type === 'recovery-points') return 'recovery';
  return note.type === 'volume-opened' ? 'outcome' : null;
}

/** Links the statement to its transaction, and to the writer that starts it. */
function identify(write: WriteLifecycle, note: AuroraNote, at: Position): WriteLifecycle {
  if (write.txn !== null || write.reply || !('session' in note) || note.session !== write.session)
    return write;
  if (note.type === 'statement' && !write.isAccepted) {
    const accepted = { ...write, ...newWriteProgress(note.instance, null), isAccepted: true };
    return withStep(accepted, 'asked', at);
  }
  // A statement may first split or allocate pages, which is not part of its transaction.
  const isOwn = note.type === 'mtr-closed' && note.txn !== SYSTEM_TXN;
  return isOwn ? { ...write, txn: note.txn } : write;
}

function applyNote(before: WriteLifecycle, note: AuroraNote, at: Position): WriteLifecycle {
  let write = advanceWriteProgress(identify(before, note, at), note);
  if (write !== before && note.type === 'persisted' && note.last >= (write.commitLsn ?? Infinity))
    write = { ...write, storedBy: write.storedBy ?? note.host };
  const loss = advanceLosses(before, write, note);
  if (loss && loss.losses !== write.losses) write = { ...write, losses: loss.losses };
  if (loss?.step) write = withStep(write, loss.step, at);
  const kind = failoverStepFor(write, note);
  if (kind && kind !== mainStep(write)) return withStep(write, kind, at);
  return write === before ? write : withReachedStages(write, at);
}

function applyReply(write: WriteLifecycle, event: AuroraEvent): WriteLifecycle {
  if (write.reply) return write;
  const reply = matchReply(write.lastSent, event);
  if (!reply) return withLastSent(write, event);
  const { problem, lost } = reply;
  // A transaction may have several statements.
  const isOpen =
    problem === null && write.txn !== null && !write.isConfirmed && !write.isRolledBack;
  if (isOpen) return withLastSent(write, event);
  const [replied, at] = [{ ...write, reply: { problem, lost } }, positionOf(event)];
  // After a lost connection, only recovery can decide the outcome.
  if (write.isAccepted && lost && (hasLostWriter(write) || write.txn !== null)) return replied;
  return write.isConfirmed ? withReachedStages(replied, at) : withStep(replied, 'outcome', at);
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
  for (const note of event.notes) next = applyNote(next, note, positionOf(event));
  const isFirstChange = write.records.length === 0 && next.records.length > 0;
  return isFirstChange ? withLateChange(next, positionOf(event)) : next;
}

/**
 * Returns the lifecycle of the latest write after applying `event`. Returns null until the first
 * write.
 */
export function advanceWriteLifecycle(
  lifecycle: WriteLifecycle | null,
  event: AuroraEvent,
): WriteLifecycle | null {
  if (event.envelope.lost !== null) return lifecycle;
  return startWrite(event) ?? (lifecycle && followWrite(lifecycle, event));
}
