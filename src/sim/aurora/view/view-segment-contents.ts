import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { ActorId } from '../../engine/effect.ts';
import { fullSegmentsOf } from '../replica/replica-sessions.ts';
import { pageRecordsBetween, pageVersionAt } from '../storage/rebuild-page.ts';
import type { Segment } from '../storage/segment.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import { getReplica, getSegment, type World } from './view-actors.ts';

/** A page as stored on one segment. */
export interface SegmentPageView {
  readonly no: PageNo;
  /** The latest version on the segment's disk. */
  readonly stored: Page;
  /** The redo records newer than `stored`, oldest first. */
  readonly laterRecords: readonly LogRecord[];
  /**
   * The latest version that the segment has reconstructed for a read, or `stored` if there is none.
   */
  readonly materialized: Page;
}

/**
 * The redo log and page contents of one segment. `ClusterView` carries only their LSNs and counts.
 */
export interface SegmentContentsView {
  /** The number of contiguous records in the log, up to the first gap. */
  readonly records: number;
  /** The number of records above the first gap. */
  readonly recordsAboveGap: number;
  /** Empty for a tail segment, which stores only the log. */
  readonly pages: readonly PageNo[];
  /** Returns the zero-based index of a record in the log. */
  indexOfLsn(lsn: Lsn): number;
  page(no: PageNo): SegmentPageView;
}

export function segmentContentsView(world: World, id: SegmentId): SegmentContentsView {
  const { context: segment } = getSegment(world, id);
  const { log, aboveGap, pages, firstPage } = segment;
  return {
    records: log.length,
    recordsAboveGap: aboveGap.length,
    pages: pages.map((_, i) => firstPage + i),
    indexOfLsn: (lsn) => log.firstIndex((record) => record.lsn >= lsn),
    page: (no) => segmentPageView(segment, no),
  };
}

function segmentPageView(segment: Segment, no: PageNo): SegmentPageView {
  const index = no - segment.firstPage;
  const stored = pageVersionAt(segment, index, segment.scl);
  const images = [...segment.reads.map(({ image }) => image), ...segment.pageCache];
  const materialized = images
    .filter((image) => image.no === no)
    .reduce((newest, image) => (image.lsn > newest.lsn ? image : newest), stored);
  return {
    no,
    stored,
    laterRecords: pageRecordsBetween(segment, index, stored.lsn, segment.scl),
    materialized,
  };
}

/**
 * Returns the full segment with the lowest latency from a replica. The replica tries this segment
 * first when it reads a page of the group.
 */
export function nearestSegment(world: World, replica: ActorId, group: GroupId): SegmentId | null {
  const holders = fullSegmentsOf(getReplica(world, replica).context.groups.at(group));
  return holders.toSorted((a, b) => a.latencyUs - b.latencyUs)[0]?.segment ?? null;
}
