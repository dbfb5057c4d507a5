/** Sets the two systems' failovers side by side, and finds what separates them. */

import { greatest, sum } from 'd3-array';
import { type Micros, millis } from '../../../../sim/engine/time.ts';
import { lengthOf } from '../../../events/period.ts';
import type { Failover, Phase, PhaseKind } from '../../../failover/phases.ts';
import type { Side } from '../model.ts';
import type { CrashBurst } from './crash-burst.ts';

/** The latest failover of each system, if one fault began both. */
export type FailoverPair = Readonly<Record<Side, Failover>>;

export interface FailoverFacts {
  /** The phase that each system is in, paired or not. It has none while its writer is open. */
  readonly phases: Readonly<Record<Side, Phase | undefined>>;
  readonly pair: FailoverPair | null;
  /** The burst that is under way, or whose crash began `pair`. */
  readonly burst: CrashBurst | null;
  /** What each system had confirmed between the start of that burst and its crash. */
  readonly commits: Readonly<Record<Side, number>> | null;
  /** True if MySQL's writes waited for space in its log during that burst. */
  readonly wasLogFull: boolean;
  /** True if that crash came just before a checkpoint. */
  readonly wasAtPeak: boolean;
  /** True if neither a burst nor a heavy workload preceded the fault. */
  readonly wasIdle: boolean;
  /** The Aurora replicas that answer reads. */
  readonly readers: readonly string[];
  /** True if Aurora's writes lack more than a writer, such as a quorum. */
  readonly isAuroraBlocked: boolean;
}

export const currentPhase = (failover: Failover | undefined): Phase | undefined =>
  failover?.isOpen ? failover.phases.at(-1) : undefined;

export const pairOf = (aurora?: Failover, mysql?: Failover): FailoverPair | null =>
  aurora && mysql && aurora.fromUs === mysql.fromUs ? { aurora, mysql } : null;

export const timeIn = ({ phases }: Failover, kind: PhaseKind): Micros =>
  sum(phases, (each) => (each.kind === kind ? lengthOf(each) : 0));

/** A smaller difference is about 1% of a failover, and changes sides with a heartbeat's delay. */
export const MAX_TIE_US = millis(200);

export interface Difference {
  readonly later: Side;
  readonly byUs: Micros;
  /** The phase in which it lost the most time. */
  readonly cause: PhaseKind;
}

/** Compares the times at which the writers opened, so clients that reconnect late decide nothing. */
export function findDifference({ aurora, mysql }: FailoverPair): Difference | null {
  const [later, slow, fast] =
    mysql.toUs > aurora.toUs
      ? (['mysql', mysql, aurora] as const)
      : (['aurora', aurora, mysql] as const);
  const byUs = slow.toUs - fast.toUs;
  const worst = greatest(slow.phases, ({ kind }) => timeIn(slow, kind) - timeIn(fast, kind));
  return worst && byUs > MAX_TIE_US ? { later, byUs, cause: worst.kind } : null;
}
