import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { RULES_OF_DURABLE_DATA } from '../../client-history/rules.ts';
import type { ClusterChanges } from '../cluster.ts';
import type { SeededRng } from '../dice.ts';
import type { Fault } from '../faults.ts';

/** What nobody claims when a group has lost what only the backup has. */
export const OF_LOST_DATA: readonly string[] = [
  'I12',
  'I13',
  'I15',
  'I34',
  ...RULES_OF_DURABLE_DATA,
];

/** A kind of trouble: what the cluster is like, what goes wrong, and what is promised nevertheless. */
export interface Profile {
  readonly id: string;
  readonly title: string;
  readonly says: string;
  /** The rows of the fault matrix that it plays. */
  readonly rows: readonly string[];
  readonly changes: (rng: SeededRng) => ClusterChanges;
  /** What may go wrong, each as often as it stands here. */
  readonly faults: readonly Fault[];
  /** How many of them a schedule has. */
  readonly count: readonly [min: number, max: number];
  /** How long the trouble lasts, in milliseconds. */
  readonly lengthMs?: readonly [min: number, max: number];
  /** What always happens, as a share of the time of trouble in thousandths. */
  readonly always?: (
    rng: SeededRng,
    cluster: ClusterConfig,
  ) => readonly { readonly atPermille: number; readonly act: Act }[];
  /** Faults that healing leaves in place. L6 is then demanded instead of L1 to L5. */
  readonly permanent?: Fault;
  /** Whether it says all that happens: no load and no healing is added. */
  readonly isAll?: boolean;
  /** How long everything may take to be well again; 30 s without it. */
  readonly recoveryTimeoutUs?: Micros;
  /** Invariants and promises of liveness that these faults may break, because nobody claims otherwise. */
  readonly excused?: readonly string[];
  /** False when what was lost does not come back, so that no progress is promised. */
  readonly heals?: boolean;
  /** Its faults spare the writer and every write quorum, so commit stalls are checked against their bound. */
  readonly boundsCommitStalls?: true;
}
