/**
 * A caption states what it claims twice: in words for the reader, and as data for the tests. The
 * checks in `web/questions/caption-claims` compare the data with the run and with the picture. They
 * share no code with the captions, and the app does not include them.
 */

export interface Caption {
  /** Identifies the caption whatever its wording, as `topic.name`. The page has it in `data-caption`. */
  readonly id: string;
  /** One sentence, shown in large type. */
  readonly headline: string;
  /** One line of explanation, shown below the headline. */
  readonly detail: string;
  /** Build it from the same values as the words. It is empty if the caption only asks a question. */
  readonly claim: Claim;
}

/** Facts that must all hold while the caption is shown. */
export type Claim = Partial<RunFacts & PictureFacts>;

/** An exact number, or a range that includes its bounds. */
export type Count = number | { readonly min?: number; readonly max?: number };

/** IDs of storage nodes or instances, such as `A1` and `W`. */
type Ids = readonly string[];

export interface Transfer {
  readonly from: string;
  readonly to: string;
}

export type RunFacts = ClusterFacts & WriteFacts & ReadFacts & RecoveryFacts & VolumeFacts;

export interface ClusterFacts {
  up: Ids;
  down: Ids;
  destroyed: Ids;
  /** Restarting, recovering or attaching. */
  starting: Ids;
  /** Down, starting or partitioned. */
  unreachable: Ids;
  /** Up, starting or partitioned. */
  notDown: Ids;
  /** These storage nodes are restarting, and no others. */
  restartingNodes: Ids;
  unreachableNodes: Count;
  zoneDown: string;
  /** The members of the shown protection group whose nodes are up. */
  liveSegments: Count;
  completeSegments: Count;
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
  /** No client of the workload is connected to this instance. */
  withoutClients: string;
  hasSlowNode: boolean;
  copies: Count;
}

/** Facts about the latest write, or the one that the reader follows. */
export interface WriteFacts {
  batchesSent: Count;
  /** The redo that each storage node was sent. */
  bytesSent: Count;
  storedOn: Ids;
  missingOn: Ids;
  segmentsWithWrite: Count;
  acks: Count;
  isDurable: boolean;
  /** The writer has confirmed the commit. */
  isCommitted: boolean;
  isAnnulled: boolean;
  /** The VDL has advanced to exactly this LSN. */
  vdlReached: number;
  /** All the commits of the run so far. */
  commits: Count;
  /** Whether the page on the node's disk has the reader's row. */
  rowOnDisk: { node: string; isSaved: boolean };
  /** A message to or from the node has just been dropped. */
  dropped: { kind: string; node: string };
}

export interface ReadFacts {
  /** What the reader's latest SELECT has returned to the client. */
  valueRead: string;
  pendingRead: Transfer;
  /** The node has served a page, with or without applying redo records or using its cache. */
  served: { node: string; appliedRedo?: boolean; fromCache?: boolean };
}

export interface RecoveryFacts {
  recovering: string;
  /** The instance that started the latest recovery. */
  recoveredBy: string;
  hasReopened: boolean;
  recoveredVcl: number;
  recoveredVdl: number;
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
  groups: Count;
  volumeGb: number;
  volumeLimit: { tib: number; groups: number };
  isGrowing: boolean;
  groupHealth: { group: number; segments: Count };
  /** Exactly these groups have a segment on a node that is down. */
  damagedGroups: readonly number[];
  /** The latest write has a record for this group. */
  writtenGroup: number;
  writtenGroups: Count;
  /** The storage nodes of the groups that the latest write changed. */
  recipients: Count;
  pageLocation: { page: number; group: number; nodes: number };
  databases: Count;
}

export interface PictureFacts {
  /** Each is part of a label, such as a number that the caption quotes. */
  showsText: readonly string[];
  hidesText: readonly string[];
  /** A machine is drawn open. */
  showsInside: boolean;
  /** The hexagon's count is that of a durable write. */
  showsDurable: boolean;
  /** The number in the hexagon. */
  showsCount: Count;
  /** The hexagon counts no more acks than this from nodes that are up. */
  showsLiveAcksUpTo: number;
  showsLsnAxis: boolean;
  /** The redo records in the opened node. */
  showsRecords: Count;
  showsChangedRows: Count;
  showsStoredPage: boolean;
  /** The value of the reader's row on the stored page. */
  showsStoredValue: string;
  showsCacheHit: boolean;
  /** A line marks the replica's actual read point. */
  showsReadPoint: boolean;
  /** A line marks the VDL that recovery actually computed. */
  showsRecoveredVdl: boolean;
  showsAnnulled: boolean;
  /** The wires that lead to storage nodes. */
  showsWires: Count;
  showsCopying: Transfer;
  showsGossip: Transfer;
  showsGroups: Count;
  /** The sequential hops of MySQL's commit. */
  showsHops: Count;
}
