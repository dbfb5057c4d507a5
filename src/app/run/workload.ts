import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { REFRESH_PERIOD_MS } from '../clock/refresh-period.ts';
import type { ReadonlyPlayer } from './run-player.ts';

/**
 * Returns the background workload at the current position: the last one that the user set, or else
 * the scenario's.
 */
export function currentWorkload(player: Pick<ReadonlyPlayer, 'run' | 'position'>): WorkloadConfig {
  const { scenario, interventions } = player.run();
  const position = player.position();
  for (const { at, act } of interventions.toReversed()) {
    if (act.op === 'workload' && comparePositions(at, position) < 0) return act.workload;
  }
  return scenario.config.workload;
}

/** The refresh interval while transactions overlap on screen, and no caption lasts long. */
const LOADED_PERIOD_MS = 3 * REFRESH_PERIOD_MS;
/** The number of transactions per second of wall-clock time from which playback is under load. */
const LOAD_PER_SECOND = 1;

export function isUnderLoad(player: Pick<ReadonlyPlayer, 'run' | 'position' | 'rateUs'>): boolean {
  const { on, perSecond } = currentWorkload(player);
  return on && (perSecond * player.rateUs()) / 1e6 >= LOAD_PER_SECOND;
}

/** Returns the interval at which the tools describe the cluster during playback. */
export const statusPeriodMs = (
  player: Pick<ReadonlyPlayer, 'run' | 'position' | 'rateUs'>,
): number => (isUnderLoad(player) ? LOADED_PERIOD_MS : REFRESH_PERIOD_MS);
