import type { SessionId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Endpoint } from '../settings/application-config.ts';

/** Why the pool closed a connection. */
export type CloseReason = 'broken' | 'timed-out' | 'read-only' | 'expired' | 'replaced';

export type ApplicationNote =
  | {
      readonly type: 'request';
      readonly request: number;
      /** A `stale` request committed its write, but then did not read it back. */
      readonly state: 'started' | 'retrying' | 'succeeded' | 'failed' | 'stale';
      /** The MySQL error number. It is null if the request failed for lack of a free connection. */
      readonly error: number | null;
      /** The instance that received the request's last statement, if any. */
      readonly instance: ActorId | null;
    }
  | {
      readonly type: 'connection';
      readonly session: SessionId;
      readonly endpoint: Endpoint;
      readonly instance: ActorId;
      readonly state: 'opened' | CloseReason;
    }
  | { readonly type: 'dns'; readonly endpoint: Endpoint; readonly instances: readonly ActorId[] };
