import type { Lsn, SessionId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { StaleEpochReason } from '../messages/messages.ts';
import type { RecoveryPhase } from '../volume/control-views.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/** Notes about epochs, truncation, crash recovery and failover (SIGMOD'17 §4.3, SIGMOD'18 §2.4). */
export type RecoveryNote =
  | {
      readonly type: 'refused';
      readonly segment: SegmentId;
      readonly sender: ActorId;
      /** The type of the rejected message, such as `WRITE` or `GOSSIP`. */
      readonly what: string;
      readonly reason: StaleEpochReason;
      /**
       * `presented` is the stale epoch in the message, and `known` is the segment's current epoch.
       */
      readonly presented: number;
      readonly known: number;
    }
  | {
      readonly type: 'epoch-adopted';
      readonly segment: SegmentId;
      readonly from: number;
      readonly to: number;
    }
  /**
   * A segment discarded its annulled records. This is the only case in which an SCL can decrease.
   */
  | {
      readonly type: 'truncated';
      readonly segment: SegmentId;
      readonly epoch: number;
      readonly above: Lsn;
      readonly upTo: Lsn;
      readonly dropped: number;
      readonly sclFrom: Lsn;
      readonly sclTo: Lsn;
    }
  /**
   * The control plane's compare-and-set succeeded, so the instance may open the volume in the new
   * epoch.
   */
  | { readonly type: 'epoch-raised'; readonly instance: ActorId; readonly epoch: number }
  | {
      readonly type: 'claim-refused';
      readonly instance: ActorId;
      /**
       * `presented` is the volume epoch that the instance expected, and `known` is the actual one.
       */
      readonly presented: number;
      readonly known: number;
    }
  /**
   * The control plane recorded a truncation range. Records from older epochs with LSNs in (`above`,
   * `upTo`] are annulled.
   */
  | {
      readonly type: 'range-recorded';
      readonly epoch: number;
      readonly above: Lsn;
      readonly upTo: Lsn;
      /** The LSN of the last record that each protection group keeps. */
      readonly tails: readonly Lsn[];
    }
  | {
      readonly type: 'recovery';
      readonly instance: ActorId;
      readonly phase: RecoveryPhase;
      /**
       * The volume epoch being opened. During the claiming phase, this is still the previous epoch.
       */
      readonly epoch: number;
    }
  | {
      readonly type: 'recovery-answered';
      readonly instance: ActorId;
      readonly segment: SegmentId;
      readonly group: GroupId;
      readonly scl: Lsn;
      /** The number of records on the segment that may not be durable yet. */
      readonly records: number;
      readonly answers: number;
      readonly hasReadQuorum: boolean;
    }
  /**
   * Recovery computed the VCL and VDL from the segments' responses. The log is truncated above the
   * VDL.
   */
  | {
      readonly type: 'recovery-points';
      readonly instance: ActorId;
      readonly epoch: number;
      readonly vcl: Lsn;
      readonly vdl: Lsn;
      readonly surviving: number;
      readonly annulled: number;
      /** The LSN of the last record that each protection group keeps. */
      readonly tails: readonly Lsn[];
    }
  | {
      readonly type: 'volume-opened';
      readonly instance: ActorId;
      readonly epoch: number;
      /** The initial VDL of the new epoch, which is the end of the truncation range. */
      readonly vdl: Lsn;
      readonly next: Lsn;
      /** The number of interrupted transactions, which are rolled back in the background. */
      readonly undo: number;
      readonly tookUs: Micros;
    }
  /** A writer discovered that it has been replaced. */
  | {
      readonly type: 'fenced';
      readonly instance: ActorId;
      readonly epoch: number;
      readonly known: number;
    }
  | {
      readonly type: 'failover';
      readonly step: FailoverStep;
      readonly from: ActorId;
      readonly to: ActorId | null;
      /** Why `to` takes the place of `replaced`, an earlier target that is still running. */
      readonly reason?: FailoverReason;
      readonly replaced?: ActorId;
    }
  | { readonly type: 'endpoint'; readonly writer: ActorId; readonly epoch: number }
  | {
      readonly type: 'reconnect';
      readonly session: SessionId;
      readonly endpoint: ActorId;
      readonly state: 'lost' | 'found';
    };

/**
 * A step of a failover. The control plane starts one when the writer misses its heartbeats or when
 * the user requests it.
 */
export type FailoverStep =
  | 'detecting'
  | 'electing'
  | 'promoting'
  | 'launching'
  | 'blocked'
  | 'reconnecting'
  | 'done'
  | 'cancelled';

export type FailoverReason = 'live-instance' | 'recovery-timeout';
