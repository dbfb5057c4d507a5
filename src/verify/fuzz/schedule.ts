import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { Micros } from '../../sim/engine/time.ts';

/**
 * One fuzz test case: a cluster configuration, a seed, and the timed faults, requests and repairs
 * to apply.
 */
export interface FuzzSchedule {
  readonly profile: string;
  readonly config: ClusterConfig;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  /**
   * The time at which the faults are healed and the workload stops, or null if the schedule never
   * heals.
   */
  readonly healedUs: Micros | null;
  /** The time limit of the run, which is also the deadline for the liveness properties. */
  readonly endUs: Micros;
  /**
   * The IDs of the invariants that may fail, because the protocol does not guarantee them under
   * these faults.
   */
  readonly ignoredInvariants: readonly string[];
  /** If set, commit stalls are checked against their bound. */
  readonly boundsCommitStalls?: true;
}
