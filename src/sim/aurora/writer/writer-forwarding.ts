import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardRequest, ForwardTimerMessage } from '../messages/messages-forwarding.ts';
import type { Writer } from './writer.ts';

/** The writer's side of write forwarding, loaded lazily from the `forwarding` folder. */
export const lazyWriterForwarding = new Lazy<{
  onDirectQuery(writer: Writer, query: Delivery<QueryMessage>): RuleResult<Writer>;
  onForwardRequest(writer: Writer, request: Delivery<ForwardRequest>): RuleResult<Writer>;
  expireIdleSession(writer: Writer, due: Delivery<ForwardTimerMessage>): RuleResult<Writer>;
  relayRepliesToReplicas(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void;
  notifyReplicasOfStop(writer: Writer, effects: Effect[]): void;
}>();
