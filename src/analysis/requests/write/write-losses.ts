/**
 * Follows the messages of one write that the user has dropped, until the writer's resend or gossip
 * has made up for them.
 */
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { parseSegmentId, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { WriteProgress } from '../../writes/write-progress.ts';

/** `stalled` means that every ack which was not lost has arrived, and they are too few. */
export const LOSS_STEPS = ['stalled', 'resent', 'gap', 'filled'] as const;
export type LossStepKind = (typeof LOSS_STEPS)[number];

type Drop = NoteOf<'message-dropped'>;

export interface WriteLosses {
  /** Every dropped message that carried or acknowledged the write, oldest first. */
  readonly drops: readonly Drop[];
  /** The dropped redo that its segment still lacks, cut to the write's own LSNs. */
  readonly missing: readonly Drop[];
  /**
   * The kinds of step taken since the latest drop. Each kind is normally taken only once, because
   * resends and gossip repeat, and the steps would otherwise never end.
   */
  readonly taken: readonly LossStepKind[];
  /** The note that caused the latest of these steps. */
  readonly cause: AuroraNote | null;
}

interface Write extends WriteProgress {
  readonly losses: WriteLosses | null;
  readonly reply: unknown;
}

const groupOf = ({ groups }: Write, segment: SegmentId) =>
  groups.find(({ id }) => id === parseSegmentId(segment).group);

function withDrop(write: Write, drop: Drop): WriteLosses | null {
  const { losses } = write;
  const group = groupOf(write, drop.segment);
  const isAck = drop.kind === 'ack';
  const lsns = group?.records.filter((lsn) => (isAck || lsn >= drop.first) && lsn <= drop.last);
  const [first, last] = [lsns?.[0], lsns?.at(-1)];
  if (first === undefined || last === undefined) return losses;
  const opensGap = !isAck && !group?.stored.includes(drop.segment);
  return {
    drops: [...(losses?.drops ?? []), drop],
    missing: [...(losses?.missing ?? []), ...(opensGap ? [{ ...drop, first, last }] : [])],
    taken: [],
    cause: losses?.cause ?? null,
  };
}

function withoutFilled(losses: WriteLosses, note: AuroraNote): WriteLosses {
  if (note.type !== 'persisted' && note.type !== 'gossip-filled') return losses;
  const isFilled = ({ segment, first, last }: Drop): boolean =>
    segment === note.segment && (note.sclTo >= last || (note.first <= first && last <= note.last));
  return losses.missing.some(isFilled)
    ? { ...losses, missing: losses.missing.filter((drop) => !isFilled(drop)) }
    : losses;
}

function isStalled(write: Write, { drops, taken }: WriteLosses, note: NoteOf<'acked'>): boolean {
  const group = groupOf(write, note.segment);
  if (!group || taken.length > 0 || group.acked.length >= note.needed) return false;
  const lost = drops.map(({ segment }) => segment).filter((id) => groupOf(write, id) === group);
  return lost.length > 0 && new Set([...group.acked, ...lost]).size >= note.members;
}

/**
 * True if a batch repeats records that were already sent. Pass `write` as it was before the note.
 */
const isResend = (write: Write, { group, first, last }: NoteOf<'batch-sent'>): boolean =>
  write.groups.some(
    ({ id, isSent, lastLsn }) => id === group && isSent && first <= lastLsn && lastLsn <= last,
  );

function stepFor(before: Write, write: Write, losses: WriteLosses, note: AuroraNote) {
  if (note.type === 'acked') return isStalled(write, losses, note) ? 'stalled' : null;
  if (note.type === 'batch-sent') return isResend(before, note) ? 'resent' : null;
  if (note.type !== 'gap-found') return null;
  const isOwnGap = ({ segment, last }: Drop): boolean =>
    segment === note.segment && note.after < last && last < note.before;
  return losses.missing.some(isOwnGap) ? 'gap' : null;
}

/**
 * Applies a note that has turned `before` into `write`. Returns null if it changes no loss.
 * Recovery has steps of its own, so there are none here once it has begun.
 */
export function advanceLosses(
  before: Write,
  write: Write,
  note: AuroraNote,
): { readonly losses: WriteLosses | null; readonly step: LossStepKind | null } | null {
  if (note.type === 'message-dropped') return { losses: withDrop(write, note), step: null };
  if (!write.losses) return null;
  const losses = withoutFilled(write.losses, note);
  const isFill = losses !== write.losses;
  // After the commit, stepping continues until every gap is filled, so each fill gets its own step.
  const isAwaited = isFill && write.reply !== null && !write.isInterrupted;
  const filled = isAwaited || note.type === 'gossip-filled' ? 'filled' : null;
  const step = isFill ? filled : stepFor(before, write, losses, note);
  if (step && !write.recovery && (isAwaited || !losses.taken.includes(step)))
    return { losses: { ...losses, taken: [...losses.taken, step], cause: note }, step };
  return isFill ? { losses, step: null } : null;
}
