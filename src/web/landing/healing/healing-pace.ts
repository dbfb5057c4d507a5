import {
  advanceHealingHistory,
  type HealingHistory,
} from '../../../analysis/history/healing-history.ts';
import type { PacedPhase, RunPlayer } from '../../../app/run/run-player.ts';
import { LANDING_SIM_US_PER_SECOND } from '../../../scenario/landing-run.ts';
import { changesClusterStatus } from '../../../sim/aurora/narration/key-events.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { type HealingPhase, healingPhase } from './healing-phase.ts';

/** A phase stays long enough to read its caption. A restart has little to read or to watch. */
const SECONDS = { usual: 3.5, restart: 2 };

/** A user who plays faster than this is not reading the captions. */
const MAX_PACED_RATE_US = 25_000;
/** Links that version 1.0 made during a restart have this rate, which the user did not choose. */
const OLD_FAST_FORWARD_RATE_US = 25_000;

interface HealingState {
  readonly group: GroupView;
  readonly healing: HealingPhase | null;
  readonly healingHistory: HealingHistory;
}

const keyOf = (phase: HealingPhase | null): string => JSON.stringify(phase);

/** Returns the phase of a restart or a failover that the player should hold on screen, if any. */
export function pacedHealingPhase(
  player: RunPlayer,
  { healing, healingHistory, group: { id } }: HealingState,
): PacedPhase | null {
  if (!healing || player.rateUs() > MAX_PACED_RATE_US) return null;
  if (player.rateUs() === OLD_FAST_FORWARD_RATE_US) player.setRate(LANDING_SIM_US_PER_SECOND);
  const key = keyOf(healing);
  const slowdown = Math.max(1, LANDING_SIM_US_PER_SECOND / player.rateUs());
  return {
    key,
    seconds: SECONDS[healing.kind === 'node restarting' ? 'restart' : 'usual'] * slowdown,
    watchForEnd: (readView) => {
      let history = healingHistory;
      return (event) => {
        const before = history;
        history = advanceHealingHistory(before, event);
        // Building a view for every event would be too slow.
        if (history === before && !changesClusterStatus(event)) return false;
        const view = readView();
        const group = view.groups[id];
        return !group || keyOf(healingPhase(view, group, history)) !== key;
      };
    },
  };
}
