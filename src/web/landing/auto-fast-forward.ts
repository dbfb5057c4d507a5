import type { RunPlayer } from '../../app/run/run-player.ts';
import { LANDING_SIM_US_PER_SECOND } from '../../scenario/landing-run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isNodeRestarting } from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';

/**
 * Simulated microseconds per second of playback. At this rate, a node's 50 ms restart takes two
 * seconds on screen.
 */
const FAST_FORWARD_RATE_US = 25_000;

const isRecovering = ({ hosts, instances, groups, endpoint }: ClusterView): boolean =>
  hosts.some(isNodeRestarting) ||
  // Creating an instance takes minutes, which is too long to skip while a writer is serving.
  instances.some(
    (each) => each.role === 'replica' && isNodeRestarting(each) && (!each.isNew || endpoint.moving),
  ) ||
  groups.some((group) => laggingSegments(group).length > 0);

/**
 * Speeds up playback while a storage node or replica is restarting, or a segment is catching up,
 * then restores the previous speed.
 */
export class AutoFastForward {
  readonly #player: RunPlayer;
  #savedRateUs: number | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  update(view: ClusterView): void {
    const player = this.#player;
    if (player.state() !== 'playing' || !isRecovering(view)) this.stop();
    else if (this.#savedRateUs === null && player.rateUs() <= FAST_FORWARD_RATE_US) {
      // A link copied during a fast-forward opens at the fast rate. In that case, restore the
      // default rate afterward.
      this.#savedRateUs =
        player.rateUs() === FAST_FORWARD_RATE_US ? LANDING_SIM_US_PER_SECOND : player.rateUs();
      player.setRate(FAST_FORWARD_RATE_US);
    }
  }

  stop(): void {
    const savedRateUs = this.#savedRateUs;
    if (savedRateUs === null) return;
    this.#savedRateUs = null;
    // Keep the current rate if the user changed it during the fast-forward.
    if (this.#player.rateUs() === FAST_FORWARD_RATE_US) this.#player.setRate(savedRateUs);
  }
}
