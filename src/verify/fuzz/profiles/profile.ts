import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { RULES_REQUIRING_DURABILITY } from '../../client-history/rules.ts';
import type { ClusterOverrides } from '../cluster.ts';
import type { FaultGenerator } from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';

/** What nobody claims when a group has lost what only the backup has. */
export const INVARIANTS_BROKEN_BY_DATA_LOSS: readonly string[] = [
  'I12',
  'I13',
  'I15',
  'I34',
  ...RULES_REQUIRING_DURABILITY,
];

/** A kind of trouble: what the cluster is like, what goes wrong, and what is promised nevertheless. */
export interface FaultProfile {
  readonly id: string;
  readonly title: string;
  readonly says: string;
  /** The rows of the fault matrix that it plays. */
  readonly matrixRows: readonly string[];
  readonly overrides: (rng: SeededRng) => ClusterOverrides;
  /** What may go wrong, each as often as it stands here. */
  readonly faults: readonly FaultGenerator[];
  /** How many of them a schedule has. */
  readonly faultCount: readonly [min: number, max: number];
  /** How long the trouble lasts, in milliseconds. */
  readonly lengthMs?: readonly [min: number, max: number];
  /** What always happens, as a share of the time of trouble in thousandths. */
  readonly script?: (
    rng: SeededRng,
    cluster: ClusterConfig,
  ) => readonly { readonly atPermille: number; readonly act: Act }[];
  /** Faults that healing leaves in place. L6 is then demanded instead of L1 to L5. */
  readonly permanentFaults?: FaultGenerator;
  /** Whether it says all that happens: no load and no healing is added. */
  readonly scriptOnly?: boolean;
  /** How long everything may take to be well again; 30 s without it. */
  readonly recoveryTimeoutUs?: Micros;
  /** Invariants and promises of liveness that these faults may break, because nobody claims otherwise. */
  readonly ignoredInvariants?: readonly string[];
  /** False when what was lost does not come back, so that no progress is promised. */
  readonly heals?: boolean;
  /** Its faults spare the writer and every write quorum, so commit stalls are checked against their bound. */
  readonly boundsCommitStalls?: true;
}
