import type { SessionId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ForwardResponse } from '../messages/messages-forwarding.ts';

/** The last request that was forwarded for a session, kept so that a repeated one is not run twice. */
export interface ForwardedSession {
  readonly id: SessionId;
  readonly replica: ActorId;
  readonly requestedUs: Micros;
  readonly startedUs: Micros | null;
  readonly response: ForwardResponse['answer'];
}
