/**
 * A deployment describes a cluster as its operator sees it: where each instance runs, its size and
 * promotion tier, and how long the managed service takes to fail over. A scenario without one uses
 * identical instances, and its failover has no DNS.
 */
import type { Micros } from '../../engine/time.ts';

/** The promotion tier of an instance that was created without one (AWS API reference). */
export const DEFAULT_TIER = 1;
export const MAX_TIER = 15;

export interface InstanceSpec {
  readonly az: 'A' | 'B' | 'C';
  /** The promotion tier, from 0 (promoted first) to 15. */
  readonly tier: number;
  /** The instance class without its `db.` prefix, such as `r6g.2xlarge`. */
  readonly size: string;
}

export interface DeploymentConfig {
  /** The instances that the cluster starts with, in the order W, R1, R2 and so on. */
  readonly instances: readonly InstanceSpec[];
  /** The time from the start of a failover until its target has restarted as the writer. */
  readonly promotionUs: Micros;
  /** The time from the start of a failover until the old writer has restarted as a reader. */
  readonly demotionUs: Micros;
  /** The time from when a new writer opens the volume until the DNS records change. */
  readonly dnsDelayUs: Micros;
  /** How long a resolver caches an endpoint's address. */
  readonly dnsTtlUs: Micros;
  /**
   * Multiplies the CPU time of every statement, so that a load that a browser can simulate
   * saturates an instance.
   */
  readonly statementCostFactor: number;
  /** How long a replica takes to apply one redo record. */
  readonly replayCostUs: Micros;
}

/**
 * Only the TTL is published. The other times are protocol choices that fall within the published
 * ranges, and `docs/model.md` explains each.
 */
export const DEFAULT_DEPLOYMENT_TUNING = {
  promotionUs: 11_000_000,
  demotionUs: 14_000_000,
  dnsDelayUs: 7_000_000,
  dnsTtlUs: 5_000_000,
  statementCostFactor: 1,
  replayCostUs: 0,
} as const satisfies Partial<DeploymentConfig>;
