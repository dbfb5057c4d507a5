import type { Lsn, SessionId } from '../../database/ids.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

export type ForwardingNote = { readonly replica: ActorId; readonly session: SessionId } & (
  | { readonly type: 'forwarded'; readonly writer: ActorId }
  | { readonly type: 'forward-answered'; readonly waitedUs: Micros }
  | { readonly type: 'forward-cancelled'; readonly cause: 'idle' | 'given up' }
  | {
      readonly type: 'read-held';
      /**
       * `vdl` is the replica's current VDL, and `needs` is the LSN that it must reach. `needs` is
       * null while the replica is requesting that LSN from the writer.
       */
      readonly vdl: Lsn;
      readonly needs: Lsn | null;
    }
  | {
      readonly type: 'read-admitted';
      readonly level: ReadConsistency;
      readonly vdl: Lsn;
      /** An upper bound on the LSNs of the session's own writes, or 0 if it has not written. */
      readonly written: Lsn;
      readonly waitedUs: Micros;
    }
);
