import type { Lsn } from '../../sim/database/ids.ts';

/** The plain data that the "six logs" picture draws. `deriveSixLogs` computes it from a run. */
export interface SixLogs {
  /** The redo records on the shared LSN axis, in ascending order. */
  readonly columns: readonly LogColumn[];
  readonly zones: readonly LogZone[];
  /** The instance that had the volume open before the crash. */
  readonly oldWriter: string;
  readonly vdlBeforeCrash: Lsn | null;
  readonly recovery: {
    readonly replies: number;
    readonly readQuorum: number;
    readonly hasReadQuorum: boolean;
    /** The size of the write quorum, while the lack of one keeps the volume from reopening. */
    readonly missingWriteQuorum: number | null;
    /** The VCL and VDL are null until recovery has recomputed them. */
    readonly vcl: Lsn | null;
    readonly vdl: Lsn | null;
  };
  /** The state of the highlighted write's client, or null to draw no client. */
  readonly client: 'waiting' | 'error' | 'committed' | null;
  /** What a lesson is explaining. With `commit record`, the highlighted write is that record alone. */
  readonly focus?: 'highest SCL' | 'MTR end' | 'commit record';
}

export interface LogColumn {
  readonly lsn: Lsn;
  /** True for the last record of a mini-transaction, and for the LSN at which a writer starts. */
  readonly endsMtr: boolean;
  readonly isAnnulled: boolean;
  readonly isInWrite: boolean;
  /** True if a recovery skipped the LSNs between the previous column and this one. */
  readonly followsJump: boolean;
}

/** An `annulled` record is still on the segment's disk. A `truncated` one has been removed from it. */
export type RecordState = 'missing' | 'stored' | 'beyond gap' | 'annulled' | 'truncated';

export interface LogZone {
  readonly az: string;
  readonly isDown: boolean;
  readonly nodes: readonly LogNode[];
  readonly instances: readonly LogInstance[];
}

interface Component {
  readonly id: string;
  /** A label such as "down" or "recovering", or null if the component is running normally. */
  readonly status: string | null;
  readonly isDown: boolean;
}

export interface LogNode extends Component {
  /** Null if the node holds no segment of the protection group. */
  readonly segment: LogSegment | null;
}

export interface LogSegment {
  readonly slot: string;
  readonly scl: Lsn;
  /** One entry per column. */
  readonly records: readonly RecordState[];
  /** True if the recovering instance received its reply, even if the node has since failed. */
  readonly hasReplied: boolean;
  /** True if the earlier replies were already a read quorum. */
  readonly isLateReply?: boolean;
}

export interface LogInstance extends Component {
  readonly role: 'writer' | 'old writer' | 'new writer' | 'new instance' | 'read replica';
  /** The volume epoch of a current or former writer. */
  readonly epoch: number | null;
}
