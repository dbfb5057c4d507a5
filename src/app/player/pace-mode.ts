import type { RunPlayer } from '../run/run-player.ts';
import { MAX_SLOW_MOTION_RATE_US } from './guided-pace.ts';

/** `guided` skips idle time between key events, `constant` does not, and `auto` does in slow motion. */
export type PaceMode = 'auto' | 'guided' | 'constant';

/** True if the pace setting asks for idle time to be skipped at the player's rate. */
export const paceSkipsIdleTime = (pace: PaceMode, player: RunPlayer): boolean =>
  pace === 'auto'
    ? player.rateUs() <= MAX_SLOW_MOTION_RATE_US && !player.isRateExact()
    : pace === 'guided';
