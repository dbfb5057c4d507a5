/**
 * A caption states what it claims twice: in words for the reader, and as data for the tests. The
 * checks in `web/questions/caption-claims` compare the data with the run and with the picture. They
 * share no code with the captions, and the app does not include them.
 */

import type { Subject } from './subject.ts';

export interface Caption {
  /** Identifies the caption whatever its wording, as `topic.name`. The page has it in `data-caption`. */
  readonly id: string;
  /** One sentence, shown in large type. */
  readonly headline: string;
  /** One line of explanation, shown below the headline. */
  readonly detail: string;
  /** The statement that the step is about, shown as code. */
  readonly sql?: string;
  /** Build it from the same values as the words. It is empty if the caption only asks a question. */
  readonly claim: Claim;
  /** Without a subject, the whole picture stays in full color. */
  readonly subject?: Subject | undefined;
}

/** The short line that stands while an action plays. Its claim holds from the first frame to the last. */
export type ActionLine = Pick<Caption, 'id' | 'headline' | 'claim' | 'subject'>;

/** A part of a caption's text, with what it claims. */
export interface Clause {
  readonly text: string;
  readonly claim: Claim;
}

type Facts = RunFacts & PictureFacts;

/** Facts that must all hold while the caption is shown. A fact whose value is undefined is false. */
export type Claim = { readonly [Name in keyof Facts]?: Facts[Name] | undefined };

/** An exact number, or a range that includes its bounds. */
export type Count = number | { readonly min?: number; readonly max?: number };

/** IDs of storage nodes or instances, such as `A1` and `W`. */
type Ids = readonly string[];

interface Transfer {
  readonly from: string;
  readonly to: string;
}

export type RunFacts = ClusterFacts &
  ActFacts &
  WriteFacts &
  ReadFacts &
  DiskFacts &
  RecoveryFacts &
  VolumeFacts &
  MysqlFacts;

export interface ClusterFacts {
  up: Ids;
  down: Ids;
  destroyed: Ids;
  partitioned: Ids;
  /** Restarting, recovering or attaching. */
  starting: Ids;
  /** Down, starting or partitioned. */
  unreachable: Ids;
  /** Up, starting or partitioned. */
  notDown: Ids;
  /** These storage nodes are restarting, and no others. */
  restartingNodes: Ids;
  storageNodes: Count;
  zoneDown: string;
  /** The members of the shown protection group whose nodes are up. */
  liveSegments: Count;
  reaches: { instance: string; segments: Count };
  /** The instance that is open for writes. */
  writer: string;
  hasWriter: boolean;
  replica: string;
  liveInstances: Count;
  /** There is one writer, and a write quorum of segments is up. */
  canWrite: boolean;
  /** The writer has committed nothing for half a second. */
  isStalled: boolean;
  isUndoFull: boolean;
  isClientWaiting: boolean;
  /** None of the workload's connections that write is connected to this instance. */
  withoutClients: string;
  hasSlowNode: boolean;
  slowedNodes: Ids;
  copies: Count;
  writeQuorum: number;
  readQuorum: number;
  /** How many more live segments a write quorum takes. */
  missingSegments: Count;
  /** A write quorum of segments has no gaps to fill. */
  hasCompleteQuorum: boolean;
  /** A live segment has every durable record. */
  hasCurrentSegment: boolean;
  isControlPlaneUp: boolean;
  hasApplicationProblem: boolean;
  injectedFault: string;
  /** Six copies lose data at least this many times less often than three. */
  safetyFactor: number;
}

/** What the user's acts have changed. */
export interface ActFacts {
  slow: Ids;
  notSlow: Ids;
  /** Every protection group has a write quorum without its slow nodes. */
  hasFastQuorum: boolean;
  /** These nodes hold a segment of some protection group, and `spares` hold none. */
  holders: Ids;
  spares: Ids;
  /** These instances are not in the cluster. */
  absent: Ids;
  links: { from: Ids; to: Ids; areCut: boolean };
  lossPercent: number;
  duplicatePercent: number;
  tier: { instance: string; tier: number };
  corruptPage: { node: string; page: number; isCorrupt: boolean };
  hasRestoredVolume: boolean;
}

/** Facts about the latest write, or the one that the reader follows. */
export interface WriteFacts {
  batchesSent: Count;
  storedOn: Ids;
  missingOn: Ids;
  segmentsWithWrite: Count;
  acks: Count;
  /** The node has written a record of the write to disk, even if it lies beyond a gap. */
  persistedBy: string;
  /** Null stands for a deleted row. */
  writtenValue: string | null;
  isDurable: boolean;
  /** The writer has confirmed the commit. */
  isCommitted: boolean;
  isAnnulled: boolean;
  /** These nodes acked the last confirmed commit, and any `anyOf` members include one that still has it. */
  quorumOverlap: { acked: Ids; anyOf: number };
  /** All the commits of the run so far. */
  commits: Count;
  /** A message to or from the node has just been dropped. */
  dropped: { kind: string; node: string };
}

export interface ReadFacts {
  /** These instances, and no others, answer the workload's reads. */
  readers: Ids;
  /** Some instance can answer a read. */
  hasReader: boolean;
  /** The workload sends these instances no reads. */
  withoutReads: Ids;
  cachedPages: { instance: string; pages: Count };
  /** The queries that the instance has been sent, and has answered without fetching a page or after it. */
  queries: { instance: string; sent?: Count; fromMemory?: Count; fromStorage?: Count };
  pendingRead: Transfer;
  /** The node has served a page, with or without applying redo records or using its cache. */
  served: { node: string; appliedRedo?: boolean; fromCache?: boolean; records?: Count };
  requestedPage: number;
  /** A value in the latest result that a client received. Null stands for no row. */
  valueRead: string | null;
  readRows: Count;
  hasFailedQuery: boolean;
}

export interface DiskFacts {
  logReaches: { node: string; lsn: number };
  received: { node: string; lsn: number };
  discarded: { node: string; lsn: number };
  /** The segments that have stored the record and not discarded it. */
  logsWithRecord: { lsn: number; logs: Count };
  /** The disks whose version of the page includes the record. */
  pagesWithChange: { page: number; lsn: number; disks: Count };
  /** The written row in the page on the node's disk. Null stands for no row. */
  storedValue: { node: string; page: number; value: string | null };
}

export interface RecoveryFacts {
  recovering: string;
  /** The instance that started the latest recovery. */
  recoveredBy: string;
  hasReopened: boolean;
  recoveredVcl: number;
  recoveredVdl: number;
  recoveryKeepsWrite: boolean;
  /** If the run plays on: what a SELECT of the reader's row returns, and whether the UPDATE is confirmed. */
  endsWith: { value: string | null; isConfirmed: boolean };
  /** A segment has stored a record above the recovered VDL. */
  cutsLog: boolean;
  epoch: number;
  /** No confirmed commit is above the VDL or annulled. */
  keepsCommits: boolean;
  /** The last commit that a writer queued. `segments` counts the logs that end with it. */
  lastCommit: { segments?: Count; isAnnulled?: boolean; isConfirmed?: boolean };
}

export interface VolumeFacts {
  /** These nodes hold a member segment of the shown group. */
  members: Ids;
  /** This node is receiving a replacement segment. */
  replacement: string;
  repairs: Count;
  copied: { from: Ids; to: string };
  gossiped: Transfer;
  /** Both nodes are up. The records may still be on their way. */
  gossipSent: Transfer;
  hasFilledGap: boolean;
  groups: Count;
  volumeLimit: { tib: number; groups: number };
  /** Writes committed in this span, each at the same time as in the same run without its `grow` acts. */
  growthDelaysNoWrite: { fromUs: number; toUs: number };
  groupHealth: { group: number; segments: Count };
  /** How many more segments the group needs for a write quorum. */
  groupShortfall: { group: number; segments: Count };
  /** Exactly these groups have a segment on a node that is down. */
  damagedGroups: readonly number[];
  /** The latest write has a record for this group. */
  writtenGroup: number;
  writtenGroups: Count;
  /** The storage nodes of the groups that the latest write changed. */
  recipients: Count;
  databases: Count;
}

export interface MysqlFacts {
  /** The same run on mirrored MySQL, at the same time. */
  mysql: {
    isOpen?: boolean;
    writesPerSecond?: number;
    logMb?: number;
    /** Without the crash, MySQL would have begun the burst's last checkpoint at once. */
    crashesAtPeak?: boolean;
    hasFilledLog?: boolean;
    /** To a tenth of a second. */
    replaySeconds?: number;
    keepsCommits?: boolean;
  };
}

export interface PictureFacts {
  /** Each is part of a label, such as a number that the caption quotes. */
  showsText: readonly string[];
  /** A machine is drawn open. */
  showsInside: boolean;
  /** The hexagon's count is that of a durable write. */
  showsDurable: boolean;
  /** The number in the hexagon. */
  showsCount: Count;
  /** The hexagon counts no more acks than this from nodes that are up. */
  showsLiveAcksUpTo: number;
  /** The redo records in the opened node. */
  showsRecords: Count;
  showsChangedRows: Count;
  showsStoredPage: boolean;
  /** A value on the page that the opened node is reconstructing. */
  showsBuiltValue: string;
  /** The marker on the commit record after a recovery. */
  showsRowOutcome: 'lost' | 'found';
  showsCacheHit: boolean;
  /** A line marks the VDL that recovery actually computed. */
  showsRecoveredVdl: boolean;
  showsAnnulled: boolean;
  /** The sequential hops of MySQL's commit. */
  showsHops: Count;
}
