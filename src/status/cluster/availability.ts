/** The availability that the metrics plot without building a view. */
import type { HealthView } from '../../sim/aurora/view/health/health-view.ts';
import { findLeastHealthyGroup } from '../components/groups.ts';
import { isActiveWriter, isUp } from '../components/nodes.ts';

/**
 * The availability of reads or writes:
 * - `available`: they can proceed.
 * - `blocked`: they are blocked until a failed component recovers.
 * - `lost`: for writes, a group has no read quorum, so the durable point cannot be determined. For
 *   reads, a group has no reachable full segment.
 */
type AvailabilityLevel = 'available' | 'blocked' | 'lost';

/** The availability of the whole volume, which is that of its least available group. */
export interface VolumeAvailability {
  readonly writes: AvailabilityLevel;
  readonly reads: AvailabilityLevel;
  /** The least healthy protection group. */
  readonly worst: {
    readonly group: number;
    readonly healthy: number;
    readonly copies: number;
  } | null;
  /** What blocks writes apart from the health of the segments, or null if nothing does. */
  readonly stallReason: 'no writer' | 'too few acks' | null;
}

function levelOf(isLost: boolean, isBlocked: boolean): AvailabilityLevel {
  if (isLost) return 'lost';
  return isBlocked ? 'blocked' : 'available';
}

/** `lacksAcks` is true if the writer has reported a lost write quorum, which a view does not show. */
export function classifyAvailability(view: HealthView, lacksAcks: boolean): VolumeAvailability {
  const { groups, instances } = view;
  const worst = findLeastHealthyGroup(view);
  const isPartitioned = groups.some(({ writesOk, health }) => writesOk && health === 'writes wait');
  const ackStall = lacksAcks || isPartitioned ? 'too few acks' : null;
  const stallReason = instances.some(isActiveWriter) ? ackStall : 'no writer';
  return {
    writes: levelOf(
      worst?.health === 'data at risk',
      stallReason !== null || groups.some(({ writesOk }) => !writesOk),
    ),
    reads: levelOf(!groups.every(({ servesPages }) => servesPages), !instances.some(isUp)),
    worst: worst && { group: worst.id, healthy: worst.healthy, copies: worst.copies },
    stallReason,
  };
}
