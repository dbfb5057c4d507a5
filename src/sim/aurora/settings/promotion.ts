import type { Micros } from '../../engine/time.ts';
import type { ClusterConfig } from './config.ts';
import { engineHasRule } from './engine-version.ts';

type PromotionSettings = Pick<ClusterConfig, 'engine' | 'detection' | 'deployment'>;

/**
 * The restarts of the target and of the old writer, as multiples of the failure detection timeout.
 * They give a deployment's defaults of 11 s and 14 s (protocol choice).
 */
const PROMOTION_FACTOR = 2.2;
const DEMOTION_FACTOR = 2.8;

export const targetRestarts = ({ engine, deployment }: PromotionSettings): boolean =>
  deployment !== undefined || engineHasRule(engine, 'a failover target restarts');

/** Returns how long a failover's target takes to restart as the writer, or 0 if it does not restart. */
export const promotionTimeUs = (settings: PromotionSettings): Micros =>
  settings.deployment?.promotionUs ??
  (targetRestarts(settings) ? Math.round(PROMOTION_FACTOR * settings.detection.instanceUs) : 0);

export const demotionTimeUs = ({ detection }: PromotionSettings): Micros =>
  Math.round(DEMOTION_FACTOR * detection.instanceUs);
