import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query } from '../messages/messages.ts';
import type { Forward, ForwardDue } from '../messages/messages-forwarding.ts';
import type { Writer } from './writer.ts';

/** The writer's part in write forwarding, from `protocol/forwarding`. */
export const lazyWriterForwarding = new Lazy<{
  takeDirect(writer: Writer, query: Delivery<Query>): RuleResult<Writer>;
  takeRequest(writer: Writer, request: Delivery<Forward>): RuleResult<Writer>;
  expire(writer: Writer, due: Delivery<ForwardDue>): RuleResult<Writer>;
  relay(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void;
  relayStop(writer: Writer, effects: Effect[]): void;
}>();
