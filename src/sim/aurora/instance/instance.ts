import { ruleAction } from '../../engine/charts/rule-action.ts';
import type { Delivery, Message, Rule, RuleResult } from '../../engine/effect.ts';
import type { Replica } from '../replica/replica.ts';
import type { Writer } from '../writer/writer.ts';

/**
 * A database instance. Its role can change: a promoted replica becomes the writer, and a replaced
 * writer becomes a replica (SIGMOD'18 §3.2).
 */
export type Instance = Writer | Replica;

export type InstanceRule<M extends Message = Message> = Rule<Instance, Delivery<M>>;

/** A rule for one role, which may change that role. */
type RoleRule<Role, D> = (instance: Role, delivery: D) => RuleResult<Instance>;

/**
 * Casts a writer rule for use in a state in which the instance is always a writer. The state
 * machine guarantees the role, so there is no runtime check.
 */
export const asWriterRule = <D extends Delivery>(rule: RoleRule<Writer, D>) =>
  rule as unknown as Rule<Instance, D>;

/** Casts a replica rule for use in a state in which the instance is always a replica. */
export const asReplicaRule = <D extends Delivery>(rule: RoleRule<Replica, D>) =>
  rule as unknown as Rule<Instance, D>;

export const writerAction = <D extends Delivery>(rule: RoleRule<Writer, D>) =>
  ruleAction(asWriterRule(rule));

export const replicaAction = <D extends Delivery>(rule: RoleRule<Replica, D>) =>
  ruleAction(asReplicaRule(rule));
