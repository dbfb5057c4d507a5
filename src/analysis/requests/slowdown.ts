import { SLOW_HOST_FACTOR } from '../../sim/aurora/cluster/network.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';

/**
 * Scales a time limit that suits a cluster at the default speed to this one. It assumes the worst:
 * that the request passes through a slow host if there is one, and that a disk stalls if any can.
 */
export function scaleToCluster({ network }: World, limitUs: Micros): Micros {
  const { latencyPermille, slow, tailPpm, tailUs } = network;
  const factor = Math.max(1, latencyPermille / 1_000) * (slow.length > 0 ? SLOW_HOST_FACTOR : 1);
  return Math.ceil(limitUs * factor) + (tailPpm > 0 ? tailUs : 0);
}

/** A client's messages are never lost, so its statement reaches an instance within this time. */
export const maxDeliveryUs = (world: World): Micros => scaleToCluster(world, millis(50));
