import type { Lsn, PageNo, SessionId, TxnId } from '../database/ids.ts';
import type { ActorId, Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { BlockKind } from './blocks.ts';
import type { Zone } from './topology.ts';

/** One step of a mirrored write, with its beginning and end. */
export interface WriteHop {
  readonly step: 'volume' | 'mirror' | 'to standby' | 'standby volume' | 'standby mirror' | 'ack';
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** What rules of the mirrored database report: enough to compare it with the cluster. */
export type BaselineNote =
  | {
      readonly type: 'statement';
      readonly instance: ActorId;
      readonly session: SessionId;
      readonly text: string;
    }
  // The five steps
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
  /** All five steps are done; `hops` follow each other and add up to the whole time. */
  | {
      readonly type: 'write-done';
      readonly io: number;
      readonly block: BlockKind;
      readonly tookUs: Micros;
      readonly hops: readonly WriteHop[];
    }
  // Commit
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
  // Pages and the log's end
  | { readonly type: 'flush-begun'; readonly pages: readonly PageNo[]; readonly urgent: boolean }
  | {
      readonly type: 'log-full';
      readonly session: SessionId;
      readonly records: number;
      readonly limit: number;
    }
  | { readonly type: 'log-free'; readonly records: number }
  | { readonly type: 'cache-full'; readonly session: SessionId }
  // Faults
  | { readonly type: 'zone'; readonly az: Zone; readonly state: 'down' | 'restored' }
  | {
      readonly type: 'recovered';
      readonly instance: ActorId;
      readonly records: number;
      readonly pages: number;
      readonly cutOff: number;
      readonly tookUs: Micros;
    };

export type BaselineNoteType = BaselineNote['type'];
export type BaselineNoteOf<T extends BaselineNoteType> = Extract<
  BaselineNote,
  { readonly type: T }
>;

/** A typed fact for the account of this event. */
export const noteEffect = (entry: BaselineNote): Effect => ({ kind: 'note', note: entry });
