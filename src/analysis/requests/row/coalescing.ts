/**
 * Follows a committed row until a storage node has coalesced its redo record into the page on disk,
 * and has discarded the record (SIGMOD'17 §3.2). Garbage collection does both at once for a page
 * with few records.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { type Micros, type Position, seconds } from '../../../sim/engine/time.ts';
import { positionOf, type WithSteps, withStep } from '../../events/step.ts';
import type { WriteLifecycle } from '../write/write-lifecycle.ts';
import { type RowChange, rowChangeOf } from './row-change.ts';
import type { RowRead } from './row-read.ts';

/** A healthy cluster needs a backup and a garbage collection, each of which runs about once a second. */
const TIMEOUT_US = seconds(10);
/** The nodes discard nothing until a writer reports to them, so a failover extends the wait. */
const FAILOVER_TIMEOUT_US = seconds(30);

export interface Coalescing
  extends WithSteps<'waiting' | 'coalesced' | 'discarded' | 'timeout' | 'annulled'> {
  readonly write: WriteLifecycle;
  /** The SELECT that read the row back. */
  readonly select: RowRead | null;
  readonly change: RowChange;
  readonly group: GroupId;
  /** The segment that the latest step is about. */
  readonly segment: SegmentId | null;
  /** True if that segment has gone down, so that the next step may be about another. */
  readonly isAbandoned?: true;
  readonly deadlineUs: Micros;
}

/** Returns the segments whose page on disk includes the change. */
export const segmentsWithPage = (
  change: RowChange,
  { segments }: GroupView,
): readonly SegmentView[] =>
  segments.filter(({ pages }) =>
    pages.some(({ page, lsn }) => page === change.page && lsn >= change.lsn),
  );

export const isCoalescingFinished = ({ steps }: Coalescing): boolean =>
  steps.some(({ kind }) => kind === 'discarded' || kind === 'timeout' || kind === 'annulled');

export function startCoalescing(
  event: AuroraEvent,
  write: WriteLifecycle | null,
  select: RowRead | null,
): Coalescing | null {
  const change = write && rowChangeOf(write);
  const group = write?.logged.find(({ lsn }) => lsn === change?.lsn)?.group;
  if (!write || !change || group === undefined) return null;
  const steps = [{ kind: 'waiting', at: positionOf(event) }] as const;
  const deadlineUs = event.timeUs + TIMEOUT_US;
  const waiting = { write, select, change, group, segment: null, steps, deadlineUs };
  return followCoalescing(waiting, event);
}

function applyNote(before: Coalescing, note: AuroraNote, at: Position): Coalescing {
  if (note.type === 'segment-state' && note.segment === before.segment && note.state === 'down')
    return { ...before, isAbandoned: true };
  if (note.type !== 'coalesced' && note.type !== 'collected') return before;
  const { change, group, segment } = before;
  const coversRow =
    note.type === 'coalesced'
      ? note.page === change.page && note.to >= change.lsn
      : parseSegmentId(note.segment).group === group && note.floor >= change.lsn;
  const isFollowed = before.isAbandoned || [null, note.segment].includes(segment);
  if (!coversRow || !isFollowed) return before;
  const next = segment ? before : withStep({ ...before, segment: note.segment }, 'coalesced', at);
  return note.type === 'collected'
    ? withStep({ ...next, segment: note.segment }, 'discarded', at)
    : next;
}

const advancesFailover = (note: AuroraNote): boolean =>
  note.type === 'failover' && (note.step === 'detecting' || note.step === 'promoting');

/** Returns the same object if the event does not concern the row. */
export function followCoalescing(coalescing: Coalescing, event: AuroraEvent): Coalescing {
  if (isCoalescingFinished(coalescing)) return coalescing;
  const at = positionOf(event);
  if (at.timeUs > coalescing.deadlineUs) return withStep(coalescing, 'timeout', at);
  if (event.notes.some(advancesFailover))
    return { ...coalescing, deadlineUs: at.timeUs + FAILOVER_TIMEOUT_US };
  // A segment's floor passes over annulled LSNs too, so it would seem to discard the record.
  const recovery = event.notes.find((note) => note.type === 'range-recorded');
  if (recovery && !isKeptByRecovery(recovery, coalescing.change.lsn, coalescing.group))
    return withStep(coalescing, 'annulled', at);
  return event.notes.reduce((current, note) => applyNote(current, note, at), coalescing);
}
