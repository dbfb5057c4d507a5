import { greatest } from 'd3-array';
import {
  advancePageReadLifecycle,
  belongsToRead,
  type PageReadLifecycle,
} from '../../../analysis/requests/read/page-read-lifecycle.ts';
import { memoize } from '../../../base/memoize.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { fullSegmentsOf } from '../../../sim/aurora/replica/replica-sessions.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { getReplica, getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import {
  type SegmentPageView,
  segmentPageView,
} from '../../../sim/aurora/view/view-segment-contents.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { runningReplicas } from '../../../status/components/nodes.ts';
import { isSelectAct, pastInterventions } from '../../kit/observations.ts';
import { hasNote } from '../../kit/pause-conditions.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { findUncachedRows, type UncachedRow } from '../../kit/uncached-rows.ts';
import { isResult } from '../../story/word-requests.ts';

/** The segment whose node is opened, its page to show, and the instance that needs that page. */
interface SegmentFocus {
  readonly segment: SegmentId;
  readonly page: PageNo | null;
  readonly requesterId?: string;
}

export interface UserRead extends PageReadLifecycle {
  /** True if the storage node found the page in its page cache. */
  readonly isCacheHit: boolean;
  /** True if the instance has restarted without receiving the page that was reconstructed for it. */
  readonly isUndelivered: boolean;
}

export interface PageQuestionState {
  /** The page read caused by the user's last query, or null if there is none. */
  readonly lastRead: UserRead | null;
  /**
   * The user's only query, if its node reconstructed the page and still has it in its page cache.
   * Repeating the query then shows a cache hit.
   */
  readonly repeatableQuery: Act | null;
  /**
   * The row that the user is invited to read next. Its page is not in the replica's cache, and has
   * the most changed rows of all such pages.
   */
  readonly nextRead: UncachedRow | null;
  readonly focus: SegmentFocus;
  /** The page being shown, or null if all of the segment's pages are shown. */
  readonly page: SegmentPageView | null;
}

export const getPageQuestionState = memoize(computeState);

function computeState(moment: QuestionMoment): PageQuestionState {
  const lastRead = findLastRead(moment);
  const nextRead = findNextRead(moment);
  const focus = chooseFocus(moment, lastRead, nextRead);
  const repeatableQuery = findRepeatableQuery(moment, lastRead);
  const { segment, page: no } = focus;
  const page = no === null ? null : moment.inspect((world) => segmentPageView(world, segment, no));
  return { lastRead, repeatableQuery, nextRead, focus, page };
}

function findRepeatableQuery(moment: QuestionMoment, read: UserRead | null): Act | null {
  const [query, ...later] = pastInterventions(moment).filter(({ act }) => isSelectAct(act));
  if (!query || later.length > 0 || !read?.recordCount || read.isCacheHit) return null;
  return isInPageCache(moment, read) ? query.act : null;
}

const isInPageCache = (
  { inspect }: QuestionMoment,
  { segment, page }: PageReadLifecycle,
): boolean =>
  inspect((world) => getSegment(world, segment).context).pageCache.some(({ no }) => no === page);

/**
 * Returns the page read caused by the user's last query. Reads by other instances are ignored,
 * because the writer also fetches pages.
 */
function findLastRead(moment: QuestionMoment): UserRead | null {
  const lastQuery = pastInterventions(moment).findLast(({ act }) => isSelectAct(act));
  if (lastQuery?.act.op !== 'sql') return null;
  const { endpoint } = lastQuery.act;
  const laterEvents: AuroraEvent[] = [];
  for (const event of moment.eventsNewestFirst()) {
    // The replica's restart can end in the same microsecond, just before the query.
    if (comparePositions(event, lastQuery.at) <= 0) break;
    laterEvents.push(event);
  }
  // A replica that is promoted afterward reads other pages for itself.
  const end = laterEvents.findLastIndex(
    (event) => isResult(event) && event.envelope.sentUs > lastQuery.at.timeUs,
  );
  const queryEvents = laterEvents.slice(Math.max(0, end));
  const read = queryEvents.reduceRight<PageReadLifecycle | null>((lifecycle, { notes, ...at }) => {
    const endpointNotes = notes.filter((note) => 'instance' in note && note.instance === endpoint);
    return advancePageReadLifecycle(lifecycle, { ...at, notes: endpointNotes });
  }, null);
  if (!read) return null;
  const isUndelivered =
    laterEvents.some((event) =>
      hasNote(event, 'instance', (note) => note.instance === endpoint && note.state === 'up'),
    ) &&
    !laterEvents.some((event) =>
      hasNote(
        event,
        'page-admitted',
        (note) => note.instance === endpoint && note.page === read.page,
      ),
    );
  // An unanswered read does not survive a restart, so the reader has to send another. If that would
  // be a cache hit, this read is the only chance to show the reconstruction.
  if (isUndelivered && !(read.recordCount && isInPageCache(moment, read))) return null;
  const isHit = (note: NoteOf<'page-base'>): boolean =>
    belongsToRead(read, note) && note.segment === read.segment && note.hit;
  const isCacheHit = queryEvents.some((event) => hasNote(event, 'page-base', isHit));
  return { ...read, isCacheHit, isUndelivered };
}

const countPendingRows = ({ laterRecords, materialized }: SegmentPageView): number =>
  new Set(
    laterRecords.flatMap(({ lsn, delta }) =>
      lsn > materialized.lsn && delta.kind === 'put-row' ? [delta.row.key] : [],
    ),
  ).size;

const pickReplica = (view: ClusterView): InstanceView | undefined =>
  runningReplicas(view)[0] ?? view.instances.find(({ role }) => role === 'replica');

/**
 * Returns the full segment with the lowest latency from a replica. The replica tries this segment
 * first when it reads a page of the group.
 */
function nearestSegment(world: World, replica: ActorId, group: GroupId): SegmentId | null {
  const holders = fullSegmentsOf(getReplica(world, replica).context.groups.at(group));
  return holders.toSorted((a, b) => a.latencyUs - b.latencyUs)[0]?.segment ?? null;
}

function findNextRead(moment: QuestionMoment): UncachedRow | null {
  const { view, group, eventsNewestFirst, inspect } = moment;
  const replica = pickReplica(view);
  const segment = replica && inspect((world) => nearestSegment(world, replica.id, group.id));
  if (!replica || !segment) return null;
  // Keep only the most recently updated row of each page.
  const rows = new Map(
    [...findUncachedRows(replica, eventsNewestFirst())].reverse().map((row) => [row.page, row]),
  );
  const inGroup = [...rows.values()].filter(
    ({ page }) => page >= group.firstPage && page <= group.lastPage,
  );
  const countPending = ({ page }: UncachedRow): number =>
    countPendingRows(inspect((world) => segmentPageView(world, segment, page)));
  return greatest(inGroup, countPending) ?? null;
}

function chooseFocus(
  { group, inspect }: QuestionMoment,
  read: PageReadLifecycle | null,
  next: UncachedRow | null,
): SegmentFocus {
  if (read) return { segment: read.segment, page: read.page, requesterId: read.instance };
  const nearest = next && inspect((world) => nearestSegment(world, next.replica, group.id));
  if (next && nearest) return { segment: nearest, page: next.page, requesterId: next.replica };
  const [first] = group.segments;
  if (!first) throw new Error('the protection group has no segments');
  return { segment: first.id, page: null };
}
