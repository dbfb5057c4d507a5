/**
 * Follows one page read to its outcome. An instance that gets no timely reply asks another segment,
 * so a read may consist of several attempts.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { positionOf, type WithSteps, withStep } from '../../events/step.ts';
import {
  applyPageReadNote,
  belongsToRead,
  newPageRead,
  PAGE_READ_STAGES,
  type PageReadLifecycle,
} from './page-read-lifecycle.ts';

export type ReadStepKind = (typeof PAGE_READ_STAGES)[number] | 'retry' | 'failed';

export interface FollowedRead extends WithSteps<ReadStepKind> {
  /** The latest attempt at each segment, in the order in which the segments were first asked. */
  readonly attempts: ReadonlyMap<SegmentId, PageReadLifecycle>;
  /** The attempt that the latest step describes. */
  readonly shown: PageReadLifecycle;
  /** True if that attempt's segment went down before it sent the page. */
  readonly isAbandoned: boolean;
  /** The segment whose refusal caused the latest retry, if it refused because it is behind. */
  readonly behind?: SegmentId | null;
}

/** Returns the read that begins in this event, if there is one. `page` limits it to one page. */
export function startRead(event: AuroraEvent, page?: PageNo): FollowedRead | null {
  const [shown, ...others] = event.notes.flatMap((note) =>
    note.type === 'page-requested' && note.page === (page ?? note.page)
      ? newPageRead(note, event)
      : [],
  );
  if (!shown) return null;
  const attempts = new Map([shown, ...others].map((each) => [each.segment, each]));
  return { attempts, shown, isAbandoned: false, steps: [{ kind: 'asked', at: positionOf(event) }] };
}

export const isReadFinished = ({ steps }: FollowedRead): boolean =>
  steps.some(({ kind }) => kind === 'returned' || kind === 'failed');

function withAttempt(
  read: FollowedRead,
  attempt: PageReadLifecycle,
  event: AuroraEvent,
): FollowedRead {
  const next = { ...read, attempts: new Map(read.attempts).set(attempt.segment, attempt) };
  const shownCount = read.isAbandoned ? 1 : read.shown.stages.length;
  const count = attempt.stages.length;
  const kind = count === 1 ? 'retry' : PAGE_READ_STAGES[count - 1];
  if (kind && (count > shownCount || shownCount === 1))
    return withStep({ ...next, shown: attempt, isAbandoned: false }, kind, positionOf(event));
  return attempt.segment === read.shown.segment && count === shownCount
    ? { ...next, shown: attempt }
    : next;
}

function applyAttemptNote(read: FollowedRead, note: AuroraNote, event: AuroraEvent): FollowedRead {
  const { shown, attempts } = read;
  if (note.type === 'page-requested') {
    const isSameRead = note.page === shown.page && note.instance === shown.instance;
    // Once it has tried every segment, the instance starts over, which shows nothing new.
    const isNew = isSameRead && !attempts.has(note.segment);
    const { envelope } = event;
    const isBehind = envelope.type === 'READ_REFUSED' && envelope.message.reason === 'behind';
    const behind = isBehind ? envelope.message.segment : null;
    return isNew ? withAttempt({ ...read, behind }, newPageRead(note, event), event) : read;
  }
  if (!belongsToRead(shown, note)) return read;
  const attempt = attempts.get(
    'segment' in note ? note.segment : (event.envelope.from as SegmentId),
  );
  return attempt ? withAttempt(read, applyPageReadNote(attempt, note, event), event) : read;
}

function applyNote(read: FollowedRead, note: AuroraNote, event: AuroraEvent): FollowedRead {
  const { instance, segment, stages } = read.shown;
  if (isReadFinished(read)) return read;
  if (note.type === 'instance' && note.instance === instance)
    return withStep(read, 'failed', positionOf(event));
  if (note.type === 'segment-state' && note.segment === segment && note.state === 'down')
    return stages.length < 3 ? { ...read, isAbandoned: true } : read;
  return applyAttemptNote(read, note, event);
}

/** Applies an event to one read. Returns the same object if the event does not concern it. */
export const followRead = (read: FollowedRead, event: AuroraEvent): FollowedRead =>
  event.notes.reduce((current, note) => applyNote(current, note, event), read);
