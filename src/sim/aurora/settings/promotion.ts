import type { Micros } from '../../engine/time.ts';
import type { ClusterConfig } from './config.ts';
import { engineHasRule } from './engine-version.ts';

type PromotionSettings = Pick<ClusterConfig, 'engine' | 'detection' | 'deployment'>;

/**
 * The restart as a multiple of the failure detection timeout. This gives a deployment's default of
 * 11 s (protocol choice).
 */
const RESTART_FACTOR = 2.2;

export const targetRestarts = ({ engine, deployment }: PromotionSettings): boolean =>
  deployment !== undefined || engineHasRule(engine, 'a failover target restarts');

/** Returns how long a failover's target takes to restart as the writer, or 0 if it does not restart. */
export const promotionTimeUs = (settings: PromotionSettings): Micros =>
  settings.deployment?.promotionUs ??
  (targetRestarts(settings) ? Math.round(RESTART_FACTOR * settings.detection.instanceUs) : 0);
