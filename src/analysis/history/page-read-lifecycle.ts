import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Key, Lsn, PageNo, Row } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';

/** What a page passes that is asked for, in order. */
export const PAGE_READ_STAGES = ['asked', 'base', 'built', 'returned'] as const;

/** A page that an instance did not have, from the question to the page in its memory. */
export interface PageReadLifecycle {
  readonly page: PageNo;
  readonly instance: ActorId;
  readonly segment: SegmentId;
  readonly rows: readonly Row[];
  /** How many records it takes; null until the copy has looked. */
  readonly recordCount: number | null;
  /** Which record wrote a row last, of those that were applied. */
  readonly lsnByKey: ReadonlyMap<Key, Lsn>;
  readonly stages: readonly Position[];
}

const toPosition = ({ timeUs, n }: Position): Position => ({ timeUs, n });

/** The rows that one record left otherwise than it found them. */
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

/** A question for a page begins a tale of its own; a second copy that is asked for speed tells nothing new. */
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
      // Without later records the old page is the page.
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

/** The newest page asked for, after one more event; null before the first. */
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
