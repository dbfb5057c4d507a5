import {
  advancePageReadLifecycle,
  type PageReadLifecycle,
} from '../../../analysis/history/page-tale.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  nearestSegment,
  type SegmentPageView,
  segmentContentsView,
} from '../../../sim/aurora/view/view-copy.ts';
import { runningReplicas } from '../../../status/components/machines.ts';
import type { SegmentFocus } from '../copy/copy-picture.ts';
import { type LackedRow, lackedRows } from '../lacked-rows.ts';
import type { Moment } from '../question.ts';

/** A row to read, and how many changes its page has to take in. */
export interface Next {
  readonly row: LackedRow;
  readonly changes: number;
}

/** What the question is about at a moment. */
export interface Seen {
  /** The page that was read last; null before the reader has read any. */
  readonly read: PageReadLifecycle | null;
  /** What to read next: of all rows on pages that the replica lacks, one whose page has changed most. */
  readonly next: Next | null;
  readonly focus: SegmentFocus;
  /** The page that is shown; null where all are. */
  readonly page: SegmentPageView | null;
}

const seen = new WeakMap<Moment, Seen>();

/** The same for the same moment. */
export function seenIn(moment: Moment): Seen {
  const state = seen.get(moment) ?? computeState(moment);
  seen.set(moment, state);
  return state;
}

function computeState(moment: Moment): Seen {
  const read = readIn(moment);
  const next = nextIn(moment);
  const focus = chooseFocus(moment, read, next);
  return { read, next, focus, page: pageOf(moment, focus) };
}

const pageOf = ({ see }: Moment, { segment, page }: SegmentFocus): SegmentPageView | null =>
  page === null ? null : see((world) => segmentContentsView(world, segment).page(page));

/** What came of the reader's own last read: the writer fetches pages, too. */
function readIn({ run, view, back }: Moment): PageReadLifecycle | null {
  const lastQuery = run.interventions.findLast(
    ({ act, at }) => act.op === 'sql' && at.timeUs <= view.timeUs,
  );
  if (lastQuery?.act.op !== 'sql') return null;
  const { endpoint } = lastQuery.act;
  const since: AuroraEvent[] = [];
  for (const event of back()) {
    if (event.timeUs < lastQuery.at.timeUs) break;
    since.push(event);
  }
  return since.reduceRight<PageReadLifecycle | null>((lifecycle, { notes, ...at }) => {
    const endpointNotes = notes.filter((note) => 'instance' in note && note.instance === endpoint);
    return advancePageReadLifecycle(lifecycle, { ...at, notes: endpointNotes });
  }, null);
}

/** So many rows are older on the page than in the log. */
const rowsToCome = ({ laterRecords, materialized }: SegmentPageView): number =>
  new Set(
    laterRecords.flatMap(({ lsn, delta }) =>
      lsn > materialized.lsn && delta.kind === 'put-row' ? [delta.row.key] : [],
    ),
  ).size;

/** A replica that serves reads, or else one that will. */
const readerIn = (view: ClusterView): InstanceView | undefined =>
  runningReplicas(view)[0] ?? view.instances.find(({ role }) => role === 'replica');

function nextIn(moment: Moment): Next | null {
  const { view, group, back, see } = moment;
  const replica = readerIn(view);
  const segment = replica && see((world) => nearestSegment(world, replica.id, group.id));
  if (!replica || !segment) return null;
  // The row that was changed last stands for its page.
  const rows = new Map([...lackedRows(replica, back())].reverse().map((row) => [row.page, row]));
  let best: Next | null = null;
  let maxPending = -1;
  for (const row of rows.values()) {
    if (row.page < group.firstPage || row.page > group.lastPage) continue;
    const page = see((world) => segmentContentsView(world, segment).page(row.page));
    const count = rowsToCome(page);
    if (count > maxPending)
      [best, maxPending] = [{ row, changes: page.laterRecords.length }, count];
  }
  return best;
}

function chooseFocus(
  { group, see }: Moment,
  read: PageReadLifecycle | null,
  next: Next | null,
): SegmentFocus {
  if (read) return { segment: read.segment, page: read.page, reader: read.instance };
  const nearest = next && see((world) => nearestSegment(world, next.row.replica, group.id));
  if (next && nearest) return { segment: nearest, page: next.row.page, reader: next.row.replica };
  const [first] = group.segments;
  if (!first) throw new Error('every group has copies');
  return { segment: first.id, page: null };
}
