import type { Lsn, PageNo, SessionId } from '../../database/ids.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from '../../database/reads/commit-history.ts';
import { get, put, type SortedMap } from '../../database/sorted-map.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { RestoredGroup, VdlTimestamp } from '../messages/messages-maintenance.ts';

interface RestoredSession {
  readonly id: SessionId;
  readonly database: string | null;
}

/**
 * A new volume restored from backup, with an instance that serves reads. It is independent of the
 * source volume. In Aurora, restore is a control plane workflow (SIGMOD'17 §5).
 */
export interface RestoredVolume extends RestoredVolumeInput {
  /**
   * The restore point. The volume contains every record up to its VDL and none above. Null before
   * the first restore.
   */
  readonly mark: VdlTimestamp | null;
  readonly targetUs: Micros;
  /** The protection groups whose pages have not been rebuilt yet. */
  readonly pendingGroups: readonly RestoredGroup[];
  readonly groupCount: number;
  readonly records: number;
  readonly pages: SortedMap<PageNo, Page>;
  /**
   * Identifies the transactions that were still open at the restore point. Reads use undo to hide
   * their changes.
   */
  readonly history: CommitHistory;
  readonly sessions: readonly RestoredSession[];
}

export interface RestoredVolumeInput {
  readonly id: ActorId;
  /** The time to copy one protection group from the object store. Groups are copied in parallel. */
  readonly copyUs: Micros;
  readonly firstDatabase: string | null;
  readonly pagesPerGroup: number;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
}

/** Creates the state of a volume for which no restore has been requested yet. */
export const newRestoredVolume = (input: RestoredVolumeInput): RestoredVolume => ({
  ...input,
  mark: null,
  targetUs: 0,
  pendingGroups: [],
  groupCount: 0,
  records: 0,
  pages: null,
  history: EMPTY_COMMIT_HISTORY,
  sessions: [],
});

/**
 * Returns a page of the restored volume. A page that was never written has its initial contents.
 */
export const getRestoredPage = ({ pages, initialPages }: RestoredVolume, no: PageNo): Page =>
  get(pages, no) ?? initialPages.get(no) ?? emptyPage(no);

/** Returns `pages` with `newPages` added, replacing any older versions. */
export const upsertPages = (
  pages: RestoredVolume['pages'],
  newPages: readonly Page[],
): RestoredVolume['pages'] => newPages.reduce((all, page) => put(all, page.no, page), pages);

/** Returns the LSN of the restore point, or 0 before the first restore. */
export const restorePointLsn = ({ mark }: RestoredVolume): Lsn => mark?.vdl ?? 0;
