import {
  advancePageReadLifecycle,
  type PageReadLifecycle,
} from '../../../analysis/history/page-read-lifecycle.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  nearestSegment,
  type SegmentPageView,
  segmentContentsView,
} from '../../../sim/aurora/view/view-segment-contents.ts';
import { runningReplicas } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';
import type { SegmentFocus } from '../segment/segment-picture.ts';
import { findUncachedRows, type UncachedRow } from '../uncached-rows.ts';

/** A row to read, and how many changes its page has to take in. */
export interface NextPageRead {
  readonly row: UncachedRow;
  readonly changes: number;
}

/** What the question is about at a moment. */
export interface PageQuestionState {
  /** The page that was read last; null before the reader has read any. */
  readonly lastRead: PageReadLifecycle | null;
  /** What to read next: of all rows on pages that the replica lacks, one whose page has changed most. */
  readonly nextRead: NextPageRead | null;
  readonly focus: SegmentFocus;
  /** The page that is shown; null where all are. */
  readonly page: SegmentPageView | null;
}

const stateCache = new WeakMap<QuestionMoment, PageQuestionState>();

/** The same for the same moment. */
export function getPageQuestionState(moment: QuestionMoment): PageQuestionState {
  const state = stateCache.get(moment) ?? computeState(moment);
  stateCache.set(moment, state);
  return state;
}

function computeState(moment: QuestionMoment): PageQuestionState {
  const lastRead = findLastRead(moment);
  const nextRead = findNextRead(moment);
  const focus = chooseFocus(moment, lastRead, nextRead);
  return { lastRead, nextRead, focus, page: focusedPage(moment, focus) };
}

const focusedPage = (
  { inspect }: QuestionMoment,
  { segment, page }: SegmentFocus,
): SegmentPageView | null =>
  page === null ? null : inspect((world) => segmentContentsView(world, segment).page(page));

/** What came of the reader's own last read: the writer fetches pages, too. */
function findLastRead({ run, view, eventsNewestFirst }: QuestionMoment): PageReadLifecycle | null {
  const lastQuery = run.interventions.findLast(
    ({ act, at }) => act.op === 'sql' && at.timeUs <= view.timeUs,
  );
  if (lastQuery?.act.op !== 'sql') return null;
  const { endpoint } = lastQuery.act;
  const laterEvents: AuroraEvent[] = [];
  for (const event of eventsNewestFirst()) {
    if (event.timeUs < lastQuery.at.timeUs) break;
    laterEvents.push(event);
  }
  return laterEvents.reduceRight<PageReadLifecycle | null>((lifecycle, { notes, ...at }) => {
    const endpointNotes = notes.filter((note) => 'instance' in note && note.instance === endpoint);
    return advancePageReadLifecycle(lifecycle, { ...at, notes: endpointNotes });
  }, null);
}

/** So many rows are older on the page than in the log. */
const countPendingRows = ({ laterRecords, materialized }: SegmentPageView): number =>
  new Set(
    laterRecords.flatMap(({ lsn, delta }) =>
      lsn > materialized.lsn && delta.kind === 'put-row' ? [delta.row.key] : [],
    ),
  ).size;

/** A replica that serves reads, or else one that will. */
const pickReplica = (view: ClusterView): InstanceView | undefined =>
  runningReplicas(view)[0] ?? view.instances.find(({ role }) => role === 'replica');

function findNextRead(moment: QuestionMoment): NextPageRead | null {
  const { view, group, eventsNewestFirst, inspect } = moment;
  const replica = pickReplica(view);
  const segment = replica && inspect((world) => nearestSegment(world, replica.id, group.id));
  if (!replica || !segment) return null;
  // The row that was changed last stands for its page.
  const rows = new Map(
    [...findUncachedRows(replica, eventsNewestFirst())].reverse().map((row) => [row.page, row]),
  );
  let best: NextPageRead | null = null;
  let maxPending = -1;
  for (const row of rows.values()) {
    if (row.page < group.firstPage || row.page > group.lastPage) continue;
    const page = inspect((world) => segmentContentsView(world, segment).page(row.page));
    const count = countPendingRows(page);
    if (count > maxPending)
      [best, maxPending] = [{ row, changes: page.laterRecords.length }, count];
  }
  return best;
}

function chooseFocus(
  { group, inspect }: QuestionMoment,
  read: PageReadLifecycle | null,
  next: NextPageRead | null,
): SegmentFocus {
  if (read) return { segment: read.segment, page: read.page, requesterId: read.instance };
  const nearest = next && inspect((world) => nearestSegment(world, next.row.replica, group.id));
  if (next && nearest)
    return { segment: nearest, page: next.row.page, requesterId: next.row.replica };
  const [first] = group.segments;
  if (!first) throw new Error('every group has copies');
  return { segment: first.id, page: null };
}
