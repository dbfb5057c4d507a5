import type { Run } from '../../scenario/run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { statusPeriodMs } from '../run/workload.ts';
import { deriveSandboxState, type SandboxState } from './sandbox-state.ts';

/** The pacer and the picture both need the state after each event, so it is derived once. */
export class SandboxStateCache {
  readonly #player: RunPlayer;
  #latest: {
    readonly run: Run;
    readonly group: GroupId | null;
    readonly state: SandboxState;
  } | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  read(group: GroupId | null): SandboxState {
    const player = this.#player;
    if (
      this.#latest?.state.view !== player.view() ||
      this.#latest.group !== group ||
      this.#latest.state.waitContext.request !== player.skipRequest()
    )
      this.#latest = {
        run: player.run(),
        group,
        state: deriveSandboxState(player, group),
      };
    return this.#latest.state;
  }

  /** True if nothing was under way at the last refresh, and the user has not acted or jumped since. */
  wasJustSteady(): boolean {
    const player = this.#player;
    if (this.#latest?.run !== player.run()) return false;
    const { view, healing, wait } = this.#latest.state;
    const playedMs = (1_000 * (player.shownUs() - view.timeUs)) / player.rateUs();
    const isRecent = playedMs >= 0 && playedMs < 2 * statusPeriodMs(player);
    return isRecent && !healing && !wait && !view.volume.blockingRecord && !player.skipRequest();
  }
}
