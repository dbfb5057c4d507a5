import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** One thing to try: a cluster, what is done to it and when, until everything is made whole again. */
export interface FuzzSchedule {
  readonly profile: string;
  readonly config: ClusterConfig;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  /** From when on nothing is broken any more and no load is added; null when it is never healed. */
  readonly healedUs: Micros | null;
  /** When it is over: nothing has to be true sooner. */
  readonly endUs: Micros;
  /** Invariants that may fail under these faults, because nobody promises them (protocol's own limits). */
  readonly ignoredInvariants: readonly string[];
  /** Whether commit stalls are checked against their bound. */
  readonly boundsCommitStalls?: true;
}
