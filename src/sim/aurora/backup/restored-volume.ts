import type { Lsn, PageNo, SessionId } from '../../database/ids.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { type CommitHistory, EMPTY_COMMIT_HISTORY } from '../../database/reads/commit-history.ts';
import { get, put, type SortedMap } from '../../database/sorted-map.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { RestoredGroup, VdlTimestamp } from '../messages/messages-maintenance.ts';

/** A connection to the restored volume, and the database it is in. */
interface RestoredSession {
  readonly id: SessionId;
  readonly database: string | null;
}

/**
 * A new volume made from the backup, with an instance on it that answers reads (SIGMOD'17 §5: restore is
 * a workflow of the control plane). It shares nothing with the volume it was made from.
 */
export interface RestoredVolume {
  readonly id: ActorId;
  /** The consistency point it shows: every record at or below, none above. Null before the first restore. */
  readonly mark: VdlTimestamp | null;
  readonly targetUs: Micros;
  /** Later than asked for was not in the backup: this is the latest there is. */
  readonly isLatest: boolean;
  /** Groups whose pages are not built yet. */
  readonly pendingGroups: readonly RestoredGroup[];
  readonly groupCount: number;
  readonly records: number;
  readonly pages: SortedMap<PageNo, Page>;
  /** Transactions that had not ended at the point: undo hides them. */
  readonly history: CommitHistory;
  readonly sessions: readonly RestoredSession[];
  /** How long the copy of one group from the object store takes; groups are copied side by side. */
  readonly copyUs: Micros;
  readonly firstDatabase: string | null;
  readonly pagesPerGroup: number;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
}

export interface RestoredVolumeInput {
  readonly id: ActorId;
  readonly copyUs: Micros;
  readonly firstDatabase: string | null;
  readonly pagesPerGroup: number;
  readonly initialPages: ReadonlyMap<PageNo, Page>;
}

/** A volume that nobody has asked to be restored yet. */
export const newRestoredVolume = (input: RestoredVolumeInput): RestoredVolume => ({
  id: input.id,
  mark: null,
  targetUs: 0,
  isLatest: false,
  pendingGroups: [],
  groupCount: 0,
  records: 0,
  pages: null,
  history: EMPTY_COMMIT_HISTORY,
  sessions: [],
  copyUs: input.copyUs,
  firstDatabase: input.firstDatabase,
  pagesPerGroup: input.pagesPerGroup,
  initialPages: input.initialPages,
});

/** Written out: a spread costs V8 twenty times as much. */
export const cloneRestoredVolume = (volume: RestoredVolume): Mutable<RestoredVolume> => ({
  id: volume.id,
  mark: volume.mark,
  targetUs: volume.targetUs,
  isLatest: volume.isLatest,
  pendingGroups: volume.pendingGroups,
  groupCount: volume.groupCount,
  records: volume.records,
  pages: volume.pages,
  history: volume.history,
  sessions: volume.sessions,
  copyUs: volume.copyUs,
  firstDatabase: volume.firstDatabase,
  pagesPerGroup: volume.pagesPerGroup,
  initialPages: volume.initialPages,
});

/** A page as the restored volume has it: those never written are as they were at the start. */
export const getRestoredPage = ({ pages, initialPages }: RestoredVolume, no: PageNo): Page =>
  get(pages, no) ?? initialPages.get(no) ?? emptyPage(no);

/** The pages with these in the place of their older versions. */
export const upsertPages = (
  pages: RestoredVolume['pages'],
  newPages: readonly Page[],
): RestoredVolume['pages'] => newPages.reduce((all, page) => put(all, page.no, page), pages);

/** The point it shows; 0 before there is one. */
export const restorePointLsn = ({ mark }: RestoredVolume): Lsn => mark?.vdl ?? 0;
