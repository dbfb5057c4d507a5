import type { Lsn, PageNo, SessionId, TxnId } from '../database/ids.ts';
import type { ActorId, Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { BlockKind } from './blocks.ts';
import type { Zone } from './topology.ts';

export type ReplicaState = 'launching' | 'copying' | 'recovering' | 'open' | 'down';

/** One step of a mirrored write, with its start and end times. */
export interface WriteHop {
  readonly step: 'volume' | 'mirror' | 'to standby' | 'standby volume' | 'standby mirror' | 'ack';
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * A structured log entry emitted by the mirrored MySQL model. These notes supply the data for the
 * comparison with Aurora.
 */
export type BaselineNote =
  | {
      readonly type: 'statement';
      readonly instance: ActorId;
      readonly session: SessionId;
      readonly text: string;
    }
  // Mirrored block writes
  | {
      readonly type: 'write-begun';
      readonly instance: ActorId;
      readonly io: number;
      readonly block: BlockKind;
      readonly bytes: number;
      readonly ios: number;
    }
  | {
      readonly type: 'block-stored';
      readonly volume: ActorId;
      readonly block: BlockKind;
      readonly bytes: number;
      readonly ios: number;
    }
  /**
   * A mirrored write has completed. The `hops` are consecutive, and their durations add up to
   * `tookUs`.
   */
  | {
      readonly type: 'write-done';
      readonly io: number;
      readonly block: BlockKind;
      readonly tookUs: Micros;
      readonly hops: readonly WriteHop[];
    }
  // Commits
  | {
      readonly type: 'group-begun';
      readonly commits: number;
      readonly records: number;
      readonly last: Lsn;
    }
  | {
      readonly type: 'commit-returned';
      readonly txn: TxnId;
      readonly lsn: Lsn;
      readonly session: SessionId | null;
      readonly waitedUs: Micros;
    }
  // Page flushes, and stalls on a full log or cache
  | { readonly type: 'flush-begun'; readonly pages: readonly PageNo[]; readonly urgent: boolean }
  | {
      readonly type: 'log-full';
      readonly session: SessionId;
      readonly records: number;
      readonly limit: number;
    }
  | { readonly type: 'log-free'; readonly records: number }
  | { readonly type: 'cache-full'; readonly session: SessionId }
  // The read replica, which emits no other notes
  | { readonly type: 'replica-state'; readonly state: ReplicaState }
  /** A commit has become visible, `lagUs` after the primary's and `tookUs` after an applier took it. */
  | {
      readonly type: 'replica-applied';
      readonly lsn: Lsn;
      readonly txn: TxnId;
      readonly lagUs: Micros;
      readonly tookUs: Micros;
      /** The number of entries that no applier has taken yet. */
      readonly waiting: number;
    }
  // Faults
  | { readonly type: 'replaced'; readonly machine: ActorId }
  | { readonly type: 'zone'; readonly az: Zone | 'C'; readonly state: 'down' | 'restored' }
  /**
   * A promoted standby starts its server, or a primary starts to replay its log. Older engines do not
   * emit this, because their standby starts at once and their replay takes milliseconds.
   */
  | {
      readonly type: 'recovery-phase';
      readonly instance: ActorId;
      readonly phase: 'starting' | 'replaying';
    }
  /** The instance has opened, `tookUs` after it started to replay `records`. */
  | {
      readonly type: 'recovered';
      readonly instance: ActorId;
      readonly records: number;
      readonly pages: number;
      readonly cutOff: number;
      readonly tookUs: Micros;
    }
  /** A recovery has found this commit in the redo log, but not in the binlog. */
  | { readonly type: 'commit-rolled-back'; readonly txn: TxnId; readonly session: SessionId };

export type BaselineNoteType = BaselineNote['type'];
export type BaselineNoteOf<T extends BaselineNoteType> = Extract<
  BaselineNote,
  { readonly type: T }
>;

/** Returns an effect that records a note on the current event. */
export const noteEffect = (entry: BaselineNote): Effect => ({ kind: 'note', note: entry });
