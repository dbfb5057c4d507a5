import type { Lsn } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';

/** A stored page of one version, undamaged. */
export const newStoredPage = (page: Page): StoredPage => ({
  versions: [page],
  originals: [page],
  headLsn: page.lsn,
  chainLength: 0,
});

/** One page of the group as this segment stores it. */
export interface StoredPage {
  /** Versions written out of place, oldest first. The first one holds everything up to the floor. */
  readonly versions: readonly Page[];
  /** Each version as it was written, which its check sum is held to. */
  readonly originals: readonly Page[];
  /** The page's newest record at or below SCL; the newest version's LSN when there is none above. */
  readonly headLsn: Lsn;
  /** Records of the page above its newest version. */
  readonly chainLength: number;
}
