import type { RunPlayer } from '../../app/run/run-player.ts';
import { LANDING_SIM_US_PER_SECOND } from '../../scenario/landing-run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isNodeRestarting } from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';

/** A machine takes 50 ms to start: two seconds of the screen. */
const FAST_FORWARD_RATE_US = 25_000;

const isStorageRecovering = ({ hosts, groups }: ClusterView): boolean =>
  hosts.some(isNodeRestarting) || groups.some((group) => laggingSegments(group).length > 0);

/** Lets time run faster while a machine is on its way back, and as before afterwards. */
export class AutoFastForward {
  readonly #player: RunPlayer;
  #savedRateUs: number | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  update(view: ClusterView): void {
    const player = this.#player;
    if (player.state() !== 'playing' || !isStorageRecovering(view)) this.stop();
    else if (this.#savedRateUs === null && player.rateUs() <= FAST_FORWARD_RATE_US) {
      // A link that was copied meanwhile opens in a hurry.
      this.#savedRateUs =
        player.rateUs() === FAST_FORWARD_RATE_US ? LANDING_SIM_US_PER_SECOND : player.rateUs();
      player.setRate(FAST_FORWARD_RATE_US);
    }
  }

  stop(): void {
    const savedRateUs = this.#savedRateUs;
    if (savedRateUs === null) return;
    this.#savedRateUs = null;
    // Somebody may have chosen another speed meanwhile.
    if (this.#player.rateUs() === FAST_FORWARD_RATE_US) this.#player.setRate(savedRateUs);
  }
}
