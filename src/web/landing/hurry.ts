import type { RunPlayer } from '../../app/run/run-player.ts';
import { FIRST_RATE_US } from '../../scenario/first-run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { behindIn } from '../../status/components/behind.ts';
import { isStarting } from '../../status/components/machines.ts';

/** A machine takes 50 ms to start: two seconds of the screen. */
const HURRY_US = 25_000;

const isOnItsWay = ({ hosts, groups }: ClusterView): boolean =>
  hosts.some(isStarting) || groups.some((group) => behindIn(group).length > 0);

/** Lets time run faster while a machine is on its way back, and as before afterwards. */
export class Hurry {
  readonly #player: RunPlayer;
  #beforeUs: number | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  follow(view: ClusterView): void {
    const player = this.#player;
    if (player.state() !== 'playing' || !isOnItsWay(view)) this.end();
    else if (this.#beforeUs === null && player.rateUs() <= HURRY_US) {
      // A link that was copied meanwhile opens in a hurry.
      this.#beforeUs = player.rateUs() === HURRY_US ? FIRST_RATE_US : player.rateUs();
      player.setRate(HURRY_US);
    }
  }

  end(): void {
    const beforeUs = this.#beforeUs;
    if (beforeUs === null) return;
    this.#beforeUs = null;
    // Somebody may have chosen another speed meanwhile.
    if (this.#player.rateUs() === HURRY_US) this.#player.setRate(beforeUs);
  }
}
