import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { RULES_REQUIRING_DURABILITY } from '../../client-history/rules.ts';
import type { ClusterOverrides } from '../cluster.ts';
import type { FaultGenerator } from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';

/**
 * The invariants that are not guaranteed once a protection group has lost data that survives only
 * in the backup.
 */
export const INVARIANTS_BROKEN_BY_DATA_LOSS: readonly string[] = [
  'I12',
  'I13',
  'I15',
  'I34',
  ...RULES_REQUIRING_DURABILITY,
];

export type PermilleTimedActs = readonly { readonly atPermille: number; readonly act: Act }[];

/**
 * `atPermille` is an act's time, in thousandths of the profile's `lengthMs`. `restartPermille` is
 * what one failover adds to that length, or 0 before engine 14.
 */
export type Script = (
  rng: SeededRng,
  cluster: ClusterConfig,
  restartPermille: number,
) => PermilleTimedActs;

/**
 * A class of fuzz schedules: the cluster settings, the faults to inject, and the guarantees that
 * must still hold.
 */
export interface FaultProfile {
  readonly id: string;
  readonly title: string;
  readonly says: string;
  /**
   * The rows of the fault matrix (see docs/verification.md) that this profile covers, such as `F9`.
   */
  readonly matrixRows?: readonly string[];
  readonly overrides?: (rng: SeededRng) => ClusterOverrides;
  /** The faults to pick from at random. Listing a fault more than once increases its weight. */
  readonly faults: readonly FaultGenerator[];
  readonly faultCount: readonly [min: number, max: number];
  readonly lengthMs?: readonly [min: number, max: number];
  /**
   * The number of failovers in a row that the faults must outlast. From engine 14, each adds its
   * target's restart to the fault phase.
   */
  readonly failovers?: number;
  /** Generates acts that every schedule includes. */
  readonly script?: Script;
  /**
   * Generates faults that are never healed. If set, liveness property L6 is required instead of L1
   * to L5.
   */
  readonly permanentFaults?: FaultGenerator;
  /** If true, the schedule contains only the profile's own acts, with no added load or healing. */
  readonly scriptOnly?: boolean;
  /** The time that the cluster has to recover after healing. Defaults to 30 seconds. */
  readonly recoveryTimeoutUs?: Micros;
  /**
   * The IDs of the invariants and liveness properties that are not guaranteed under these faults.
   */
  readonly ignoredInvariants?: readonly string[];
  /** If false, the faults are not healed and liveness is not checked. Defaults to true. */
  readonly heals?: boolean;
  /**
   * If set, commit stalls are checked against their bound. The faults must leave the writer and
   * every write quorum intact.
   */
  readonly boundsCommitStalls?: true;
}
