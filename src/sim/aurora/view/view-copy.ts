import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import type { ActorId } from '../../engine/effect.ts';
import { pageHolders } from '../replica/replica-sessions.ts';
import { chainOf, versionAt } from '../storage/rebuild-page.ts';
import type { Segment } from '../storage/segment.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import { replicaIn, segmentIn, type World } from './view-actors.ts';

/** A page as one copy has it. */
export interface CopiedPage {
  readonly no: PageNo;
  /** The newest version on its disk. */
  readonly stored: Page;
  /** Records that came after that version, oldest first. */
  readonly later: readonly LogRecord[];
  /** The newest that was made of both for somebody who asked; the stored version until then. */
  readonly made: Page;
}

/** What one copy holds: its log, and its pages, of which the view of a cluster tells only where they stand. */
export interface SegmentContentsView {
  /** So many records in a row, without a gap. */
  readonly records: number;
  /** Records above the first gap. */
  readonly ahead: number;
  /** None in a copy that keeps the log alone. */
  readonly pages: readonly PageNo[];
  /** The place of a record in the log, from 0. */
  placeOf(lsn: Lsn): number;
  page(no: PageNo): CopiedPage;
}

export function segmentContentsView(world: World, id: SegmentId): SegmentContentsView {
  const { context: segment } = segmentIn(world, id);
  const { log, ahead, pages, firstPage } = segment;
  return {
    records: log.length,
    ahead: ahead.length,
    pages: pages.map((_, i) => firstPage + i),
    placeOf: (lsn) => log.firstIndex((record) => record.lsn >= lsn),
    page: (no) => copiedPage(segment, no),
  };
}

function copiedPage(segment: Segment, no: PageNo): CopiedPage {
  const index = no - segment.firstPage;
  const stored = versionAt(segment, index, segment.scl);
  const images = [...segment.reads.map(({ image }) => image), ...segment.built];
  const made = images
    .filter((image) => image.no === no)
    .reduce((newest, image) => (image.lsn > newest.lsn ? image : newest), stored);
  return { no, stored, later: chainOf(segment, index, stored.lsn, segment.scl), made };
}

/** The copy that a replica asks first for a page of a group. */
export function nearestSegment(world: World, replica: ActorId, group: GroupId): SegmentId | null {
  const holders = pageHolders(replicaIn(world, replica).context.groups.at(group));
  return holders.toSorted((a, b) => a.latencyUs - b.latencyUs)[0]?.segment ?? null;
}
