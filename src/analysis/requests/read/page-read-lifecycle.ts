import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Key, Lsn, PageNo, Row } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { positionOf } from '../../events/step.ts';

/** The stages of a page read, in order. The names are public, because embed messages report them. */
export const PAGE_READ_STAGES = ['asked', 'base', 'built', 'returned'] as const;

/**
 * The progress of a page read, from an instance's cache miss until the page is in its buffer cache.
 */
export interface PageReadLifecycle {
  readonly page: PageNo;
  readonly instance: ActorId;
  readonly segment: SegmentId;
  readonly readPoint: Lsn;
  readonly rows: readonly Row[];
  /**
   * The number of redo records to apply to the base page. Null until the segment has loaded the
   * base page.
   */
  readonly recordCount: number | null;
  /** For each row that an applied record changed, the LSN of the last such record. */
  readonly lsnByKey: ReadonlyMap<Key, Lsn>;
  readonly stages: readonly Position[];
}

type PageReadNote = NoteOf<'page-base' | 'record-applied' | 'page-admitted'>;

export const belongsToRead = (
  { page, instance }: PageReadLifecycle,
  note: AuroraNote,
): note is PageReadNote =>
  (note.type === 'page-base' || note.type === 'record-applied' || note.type === 'page-admitted') &&
  note.page === page &&
  note.instance === instance;

export function newPageRead(
  { page, instance, segment, readPoint }: NoteOf<'page-requested'>,
  at: Position,
): PageReadLifecycle {
  const initial = { rows: [], recordCount: null, lsnByKey: new Map() };
  return { page, instance, segment, readPoint, ...initial, stages: [positionOf(at)] };
}

export function applyPageReadNote(
  lifecycle: PageReadLifecycle,
  note: PageReadNote,
  at: Position,
): PageReadLifecycle {
  const stages = [...lifecycle.stages, positionOf(at)];
  switch (note.type) {
    case 'page-base': {
      const { segment, rows, records } = note;
      const recordCount = records.length;
      // A repeated request starts again from the base page.
      const based = [...lifecycle.stages.slice(0, 1), positionOf(at)];
      // With no records to apply, the base page is already the final page, so the `built` stage is
      // reached at once.
      const built = recordCount > 0 ? based : [...based, positionOf(at)];
      return { ...lifecycle, segment, rows, recordCount, lsnByKey: new Map(), stages: built };
    }
    case 'record-applied': {
      const lsnByKey = new Map(lifecycle.lsnByKey);
      for (const row of note.after) if (!note.before.includes(row)) lsnByKey.set(row.key, note.lsn);
      return {
        ...lifecycle,
        rows: note.after,
        lsnByKey,
        stages: note.left === 0 ? stages : lifecycle.stages,
      };
    }
    case 'page-admitted':
      return { ...lifecycle, stages: PAGE_READ_STAGES.map((_, k) => stages[k] ?? positionOf(at)) };
  }
}

/** False for the work of a segment that a hedged request has replaced or outrun. */
const isOnCurrentAttempt = (read: PageReadLifecycle, note: AuroraNote): note is PageReadNote =>
  read.stages.length < PAGE_READ_STAGES.length &&
  belongsToRead(read, note) &&
  (note.type === 'page-base'
    ? read.stages.length < 3
    : !('segment' in note) || note.segment === read.segment);

/** Returns the lifecycle of the latest page read, or null until the first read. */
export function advancePageReadLifecycle(lifecycle: PageReadLifecycle | null, event: AuroraEvent) {
  let read = lifecycle;
  for (const note of event.notes) {
    // A hedged request repeats an existing read on a second segment, so it starts no lifecycle.
    if (note.type === 'page-requested' && !note.hedged) read = newPageRead(note, event);
    else if (read && isOnCurrentAttempt(read, note)) read = applyPageReadNote(read, note, event);
  }
  return read;
}
