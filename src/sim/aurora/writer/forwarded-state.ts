import type { SessionId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ForwardResponse } from '../messages/messages-forwarding.ts';

/**
 * The last request that a replica forwarded for a session. The writer keeps it so that a retried
 * request is not executed twice.
 */
export interface ForwardedSession {
  readonly id: SessionId;
  readonly replica: ActorId;
  readonly requestedUs: Micros;
  readonly startedUs: Micros | null;
  readonly response: ForwardResponse['answer'];
}
