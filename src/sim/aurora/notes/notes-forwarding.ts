import type { Lsn, SessionId } from '../../database/ids.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

/** Writes that go through a replica, and the reads of their sessions. */
export type ForwardingNote = { readonly replica: ActorId; readonly session: SessionId } & (
  | { readonly type: 'forwarded'; readonly writer: ActorId }
  | { readonly type: 'forward-answered'; readonly waitedUs: Micros }
  | { readonly type: 'forward-cancelled'; readonly cause: 'idle' | 'given up' }
  | {
      readonly type: 'read-held';
      /** How far the replica is, and has to be; null while the writer is asked for that. */
      readonly vdl: Lsn;
      readonly needs: Lsn | null;
    }
  | {
      readonly type: 'read-admitted';
      readonly level: ReadConsistency;
      readonly vdl: Lsn;
      /** The session's own writes lie at or below this; 0 without any. */
      readonly written: Lsn;
      readonly waitedUs: Micros;
    }
);
