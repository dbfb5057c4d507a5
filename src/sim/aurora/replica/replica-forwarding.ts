import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Query } from '../messages/messages.ts';
import type { ForwardDue, Forwarded } from '../messages/messages-forwarding.ts';
import type { Forwarder } from './forwarder-state.ts';
import type { Replica } from './replica.ts';

/** A replica's part in write forwarding, from `protocol/forwarding`: nothing but a typed SET leads there. */
export const lazyReplicaForwarding = new Lazy<{
  takeStatement(replica: Replica, query: Delivery<Query>, effects: Effect[]): RuleResult<Replica>;
  onForwardResponse(replica: Replica, answer: Delivery<Forwarded>): RuleResult<Replica>;
  goOn(replica: Replica, due: Delivery<ForwardDue>): RuleResult<Replica>;
  waitOn(replica: Replica, due: Delivery<ForwardDue>): RuleResult<Replica>;
  readsDue(replica: Replica): readonly Effect[];
  abandon(replica: Mutable<Replica>): readonly Effect[];
  letGo(replica: Mutable<Replica>, forwarder: Forwarder): readonly Effect[];
  breakOff(replica: Mutable<Replica>, forwarder: Forwarder, cause: string): readonly Effect[];
}>();
