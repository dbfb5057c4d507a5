import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Key, Lsn, PageNo, Row } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';

/** The stages of a page read, in order. The names are public, because embed messages report them. */
export const PAGE_READ_STAGES = ['asked', 'base', 'built', 'returned'] as const;

/**
 * The progress of a page read, from an instance's cache miss until the page is in its buffer cache.
 */
export interface PageReadLifecycle {
  readonly page: PageNo;
  readonly instance: ActorId;
  readonly segment: SegmentId;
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

const toPosition = ({ timeUs, n }: Position): Position => ({ timeUs, n });

/** Returns the rows that a record inserted or modified. */
const changedRows = (before: readonly Row[], after: readonly Row[]): readonly Row[] =>
  after.filter((row) => !before.includes(row));

type PageReadNote = Extract<
  AuroraNote,
  { readonly type: 'page-base' | 'record-applied' | 'page-admitted' }
>;

const belongsToRead = (
  { page, instance }: PageReadLifecycle,
  note: AuroraNote,
): note is PageReadNote =>
  (note.type === 'page-base' || note.type === 'record-applied' || note.type === 'page-admitted') &&
  note.page === page &&
  note.instance === instance;

/**
 * Starts a new lifecycle if the note is a page request. A hedged request repeats an existing read
 * on a second segment, so it is ignored.
 */
function startLifecycle(note: AuroraNote, at: Position): PageReadLifecycle | null {
  if (note.type !== 'page-requested' || note.hedged) return null;
  const { page, instance, segment } = note;
  const initial = { rows: [], recordCount: null, lsnByKey: new Map() };
  return { page, instance, segment, ...initial, stages: [toPosition(at)] };
}

function applyNote(
  lifecycle: PageReadLifecycle,
  note: PageReadNote,
  at: Position,
): PageReadLifecycle {
  const stages = [...lifecycle.stages, toPosition(at)];
  switch (note.type) {
    case 'page-base': {
      const { segment, rows, records } = note;
      const recordCount = records.length;
      // With no records to apply, the base page is already the final page, so the `built` stage is
      // reached at once.
      const built = recordCount > 0 ? stages : [...stages, toPosition(at)];
      return { ...lifecycle, segment, rows, recordCount, stages: built };
    }
    case 'record-applied': {
      const lsnByKey = new Map(lifecycle.lsnByKey);
      for (const { key } of changedRows(note.before, note.after)) lsnByKey.set(key, note.lsn);
      return {
        ...lifecycle,
        rows: note.after,
        lsnByKey,
        stages: note.left === 0 ? stages : lifecycle.stages,
      };
    }
    case 'page-admitted':
      return { ...lifecycle, stages };
  }
}

/**
 * Returns the lifecycle of the latest page read after applying `event`. Returns null until the
 * first read.
 */
export const advancePageReadLifecycle = (
  lifecycle: PageReadLifecycle | null,
  event: AuroraEvent,
): PageReadLifecycle | null =>
  event.notes.reduce<PageReadLifecycle | null>(
    (current, note) =>
      startLifecycle(note, event) ??
      (current && belongsToRead(current, note) ? applyNote(current, note, event) : current),
    lifecycle,
  );
