/**
 * The plain data behind the picture of a failover on Aurora and on mirrored MySQL. Each system's run
 * is recorded once (`record-aurora.ts`, `record-mysql.ts`). `failoverModelAt` then looks up any
 * moment, and `graphics/scene/failover` draws it.
 */
import type { PageNo } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** The redo records on a disk that have yet to be turned into pages. */
export interface Pile {
  readonly records: number;
  /** The records that a recovery has taken off the pile. They are not part of `records`. */
  readonly replayed: number;
}

export interface InstanceState {
  readonly id: string;
  /** A `standby` waits to take over. On Aurora, that is a read replica. */
  readonly status: 'open' | 'standby' | 'down' | 'restarting' | 'recovering';
  readonly cachedPages: number;
}

export interface SideState {
  readonly writer: InstanceState;
  readonly target: InstanceState;
  /** The commits from the start of the burst until now, or until the crash. */
  readonly commits: number;
}

export interface AuroraState extends SideState {
  readonly nodes: readonly { readonly id: string; readonly pile: Pile }[];
}

export interface MysqlState extends SideState {
  /** The log on the standby's disk. */
  readonly pile: Pile;
  /** True while the primary writes pages. */
  readonly isFlushing: boolean;
}

export interface FailoverResult {
  readonly crashUs: Micros;
  /** The ends of the three phases: noticing, restarting and recovery. */
  readonly noticedUs: Micros;
  readonly restartedUs: Micros;
  readonly openUs: Micros;
  /** The commits from the start of the burst until the crash. */
  readonly commits: number;
  /** The acknowledged commits that the recovery did not keep. */
  readonly lostCommits: number;
  readonly replayedRecords: number;
}

export interface Sample<State> {
  readonly timeUs: Micros;
  readonly state: State;
}

export interface Recording<State> {
  /** One sample per change, oldest first. The first is at time 0. */
  readonly samples: readonly [Sample<State>, ...Sample<State>[]];
  /** Null if the run has no burst. */
  readonly burstUs: Micros | null;
  /** Null unless the recording holds a whole failover. */
  readonly result: FailoverResult | null;
}

/** A page that a storage node has sent to the new writer. */
export interface ServedPage {
  readonly timeUs: Micros;
  readonly node: string;
  readonly page: PageNo;
  /** The redo records that the node applied to build it. */
  readonly appliedRecords: number;
}

/** Simulates on to `untilUs`, in slices, and returns all that it has recorded. */
export type Recorder<R> = (untilUs: Micros) => Generator<void, R, void>;

export interface AuroraRecording extends Recording<AuroraState> {
  readonly servedPages: readonly ServedPage[];
}

export interface MysqlRecording extends Recording<MysqlState> {
  /** The real log that one simulated record stands for. The picture uses it for both sides. */
  readonly recordBytes: number;
  readonly logBytes: number;
  /** True if the crash came just before a checkpoint, when the backlog is at a peak. */
  readonly wasAtPeak: boolean;
}

export interface FailoverRecordings {
  readonly aurora: AuroraRecording;
  readonly mysql: MysqlRecording;
}

/** One system at one moment. The picture shows nothing of `recording` that comes later. */
export interface Side<R extends Recording<unknown>> {
  readonly recording: R;
  /** The same object for as long as nothing changes. */
  readonly state: R['samples'][0]['state'];
}

export interface FailoverModel {
  readonly timeUs: Micros;
  /** Both are null while they are being simulated. */
  readonly aurora: Side<AuroraRecording> | null;
  readonly mysql: Side<MysqlRecording> | null;
  /** The page that the picture follows. It may still be to come. */
  readonly servedPage: ServedPage | null;
}
