import type { Delivery, Rule, RuleResult } from '../../engine/effect.ts';
import type { Replica } from '../replica/replica.ts';
import type { Writer } from '../writer/writer.ts';

/**
 * A database instance. Its role can change: a promoted replica becomes the writer, and a replaced
 * writer becomes a replica (SIGMOD'18 §3.2).
 */
export type Instance = Writer | Replica;

/**
 * Casts a writer rule for use in a state in which the instance is always a writer. The state
 * machine guarantees the role, so there is no runtime check.
 */
export const asWriterRule = <D extends Delivery>(
  rule: (writer: Writer, delivery: D) => RuleResult<Instance>,
): Rule<Instance, D> => rule as unknown as Rule<Instance, D>;

/** Casts a replica rule for use in a state in which the instance is always a replica. */
export const asReplicaRule = <D extends Delivery>(
  rule: (replica: Replica, delivery: D) => RuleResult<Instance>,
): Rule<Instance, D> => rule as unknown as Rule<Instance, D>;
