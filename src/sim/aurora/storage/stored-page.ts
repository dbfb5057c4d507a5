import { memoize } from '../../../base/memoize.ts';
import type { Lsn } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { mapped } from '../../engine/containers/arrays.ts';

export function newStoredPage(page: Page): StoredPage {
  const versions = [page];
  return { versions, originals: versions, headLsn: page.lsn, chainLength: 0 };
}

/** A group's segments share their first pages, which are most of the memory of a large volume. */
export const initialStoredPages = memoize((pages: readonly Page[]) => mapped(pages, newStoredPage));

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
