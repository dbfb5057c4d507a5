import type { PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { pageRecordsBetween, pageVersionAt } from '../storage/rebuild-page.ts';
import type { LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import { getSegment, type World } from './view-actors.ts';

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

/** Returns the contents of a page on one segment. `ClusterView` carries only LSNs and counts. */
export function segmentPageView(world: World, id: SegmentId, no: PageNo): SegmentPageView {
  const { context: segment } = getSegment(world, id);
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
