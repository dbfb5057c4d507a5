import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardResponse, ForwardTimerMessage } from '../messages/messages-forwarding.ts';
import type { ForwardingSession } from './forwarding-session-state.ts';
import type { Replica } from './replica.ts';

/**
 * The replica's side of write forwarding, implemented in `../forwarding`. It is loaded lazily
 * because only a SET statement from the user enables it.
 */
export const lazyReplicaForwarding = new Lazy<{
  onForwardingSessionQuery(
    replica: Replica,
    query: Delivery<QueryMessage>,
    effects: Effect[],
  ): RuleResult<Replica>;
  onForwardResponse(replica: Replica, response: Delivery<ForwardResponse>): RuleResult<Replica>;
  resumeHeldStatement(replica: Replica, due: Delivery<ForwardTimerMessage>): RuleResult<Replica>;
  retryOrTimeOutStatement(
    replica: Replica,
    due: Delivery<ForwardTimerMessage>,
  ): RuleResult<Replica>;
  wakeReadyReads(replica: Replica): readonly Effect[];
  abortAllForwarding(replica: Mutable<Replica>): readonly Effect[];
  rollBackAtWriter(replica: Mutable<Replica>, forwarder: ForwardingSession): readonly Effect[];
  abortForwardedTransaction(
    replica: Mutable<Replica>,
    forwarder: ForwardingSession,
    cause: string,
  ): readonly Effect[];
}>();
