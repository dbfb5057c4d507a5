import type { Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

/** Notes about the redo stream, how replicas apply it, and which of them get reads (SIGMOD'17 §4.2.4, SIGMOD'18 §3.2). */
export type ReplicaNote =
  | {
      readonly type: 'stream-sent';
      readonly replicas: number;
      readonly records: number;
      readonly first: Lsn | null;
      readonly last: Lsn | null;
      readonly vdl: Lsn;
    }
  | {
      readonly type: 'stream-received';
      readonly replica: ActorId;
      readonly records: number;
      readonly last: Lsn | null;
      readonly vdl: Lsn;
    }
  | {
      readonly type: 'replica-applied';
      readonly replica: ActorId;
      readonly lsn: Lsn;
      readonly page: PageNo;
    }
  | {
      readonly type: 'replica-skipped';
      readonly replica: ActorId;
      readonly lsn: Lsn;
      readonly page: PageNo;
    }
  /**
   * The writer resent the stream messages that the replica missed, so the replica keeps its cache.
   */
  | {
      readonly type: 'stream-resumed';
      readonly replica: ActorId;
      readonly parts: number;
      readonly records: number;
    }
  /**
   * A replica reattached. It brought `pages` cached pages up to date and evicted `dropped` others.
   */
  | {
      readonly type: 'cache-kept';
      readonly replica: ActorId;
      readonly pages: number;
      readonly dropped: number;
    }
  | {
      readonly type: 'fallen-behind';
      readonly replica: ActorId;
      readonly lagUs: Micros;
      readonly limitUs: Micros;
    }
  /** A replica applied DDL and closed a connection that was using the table. */
  | {
      readonly type: 'ddl-disconnect';
      readonly replica: ActorId;
      readonly session: SessionId;
      readonly ddl: 'ALTER TABLE' | 'TRUNCATE TABLE' | 'DROP TABLE';
      readonly table: string;
    }
  /**
   * A replica added a transaction to its commit history. Read views at or above `lsn` see its
   * changes.
   */
  | {
      readonly type: 'commit-noticed';
      readonly replica: ActorId;
      readonly txn: TxnId;
      readonly lsn: Lsn;
    }
  /** The workload now sends its reads to these replicas, or to the writer if there are none. */
  | { readonly type: 'read-targets'; readonly replicas: readonly ActorId[] }
  | { readonly type: 'read-failed'; readonly instance: ActorId }
  | { readonly type: 'read-retried'; readonly from: ActorId; readonly to: ActorId }
  | {
      readonly type: 'read-view';
      readonly replica: ActorId;
      readonly from: Lsn;
      readonly to: Lsn;
      readonly lagUs: Micros;
    };
