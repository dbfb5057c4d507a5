import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { ActorId } from '../../engine/effect.ts';
import { fullSegmentsOf } from '../replica/replica-sessions.ts';
import { pageRecordsBetween, pageVersionAt } from '../storage/rebuild-page.ts';
import type { Segment } from '../storage/segment.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import { getReplica, getSegment, type World } from './view-actors.ts';

/** A page as one copy has it. */
export interface SegmentPageView {
  readonly no: PageNo;
  /** The newest version on its disk. */
  readonly stored: Page;
  /** Records that came after that version, oldest first. */
  readonly laterRecords: readonly LogRecord[];
  /** The newest that was made of both for somebody who asked; the stored version until then. */
  readonly materialized: Page;
}

/** What one copy holds: its log, and its pages, of which the view of a cluster tells only where they stand. */
export interface SegmentContentsView {
  /** So many records in a row, without a gap. */
  readonly records: number;
  /** Records above the first gap. */
  readonly recordsAboveGap: number;
  /** None in a copy that keeps the log alone. */
  readonly pages: readonly PageNo[];
  /** The place of a record in the log, from 0. */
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

/** The copy that a replica asks first for a page of a group. */
export function nearestSegment(world: World, replica: ActorId, group: GroupId): SegmentId | null {
  const holders = fullSegmentsOf(getReplica(world, replica).context.groups.at(group));
  return holders.toSorted((a, b) => a.latencyUs - b.latencyUs)[0]?.segment ?? null;
}
