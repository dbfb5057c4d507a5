import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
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
  readonly changes: number | null;
  /** Which record wrote a row last, of those that were applied. */
  readonly wroteBy: ReadonlyMap<Key, Lsn>;
  readonly passed: readonly Position[];
}

const placeOf = ({ timeUs, n }: Position): Position => ({ timeUs, n });

/** The rows that one record left otherwise than it found them. */
const changed = (before: readonly Row[], after: readonly Row[]): readonly Row[] =>
  after.filter((row) => !before.includes(row));

type About = Extract<
  AuroraNote,
  { readonly type: 'page-base' | 'record-applied' | 'page-admitted' }
>;

const isAbout = ({ page, instance }: PageReadLifecycle, note: AuroraNote): note is About =>
  (note.type === 'page-base' || note.type === 'record-applied' || note.type === 'page-admitted') &&
  note.page === page &&
  note.instance === instance;

/** A question for a page begins a tale of its own; a second copy that is asked for speed tells nothing new. */
function begun(note: AuroraNote, at: Position): PageReadLifecycle | null {
  if (note.type !== 'page-requested' || note.hedged) return null;
  const { page, instance, segment } = note;
  const nothing = { rows: [], changes: null, wroteBy: new Map() };
  return { page, instance, segment, ...nothing, passed: [placeOf(at)] };
}

function noted(lifecycle: PageReadLifecycle, note: About, at: Position): PageReadLifecycle {
  const passed = [...lifecycle.passed, placeOf(at)];
  switch (note.type) {
    case 'page-base': {
      const { segment, rows, records } = note;
      const changes = records.length;
      // Without later records the old page is the page.
      const built = changes > 0 ? passed : [...passed, placeOf(at)];
      return { ...lifecycle, segment, rows, changes, passed: built };
    }
    case 'record-applied': {
      const wroteBy = new Map(lifecycle.wroteBy);
      for (const { key } of changed(note.before, note.after)) wroteBy.set(key, note.lsn);
      return {
        ...lifecycle,
        rows: note.after,
        wroteBy,
        passed: note.left === 0 ? passed : lifecycle.passed,
      };
    }
    case 'page-admitted':
      return { ...lifecycle, passed };
  }
}

/** The newest page asked for, after one more event; null before the first. */
export const pageAfterEvent = (
  lifecycle: PageReadLifecycle | null,
  event: AuroraEvent,
): PageReadLifecycle | null =>
  event.notes.reduce<PageReadLifecycle | null>(
    (current, note) =>
      begun(note, event) ??
      (current && isAbout(current, note) ? noted(current, note, event) : current),
    lifecycle,
  );
