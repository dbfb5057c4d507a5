import type { Lsn } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';

/** Returns a stored page whose only version is `page`. */
export const newStoredPage = (page: Page): StoredPage => ({
  versions: [page],
  originals: [page],
  headLsn: page.lsn,
  chainLength: 0,
});

/** One page as stored on a segment, with all of its retained versions. */
export interface StoredPage {
  /**
   * The page's versions, written out of place, oldest first. The first includes every record up to
   * the segment's floor.
   */
  readonly versions: readonly Page[];
  /** Each version as originally written, used to verify its checksum. */
  readonly originals: readonly Page[];
  /**
   * The LSN of the page's newest record at or below the SCL, or of its newest version if no record
   * is newer.
   */
  readonly headLsn: Lsn;
  /** The number of the page's records that are newer than its newest version. */
  readonly chainLength: number;
}
