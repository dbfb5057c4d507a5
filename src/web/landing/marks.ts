import type { RunPlayer } from '../../app/run/run-player.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Act } from '../../sim/aurora/intervention.ts';

/** Whether an act makes somebody fall silent: a machine or a zone crashed, or was cut off. */
export const silences = (act: Act): boolean =>
  /^(crash|isolate)/.test(act.op) && (!('on' in act) || act.on);

const isFault = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'INTERVENTION' && silences(envelope.message.intervention.act);

/** Which events of a run have a mark on the track, by their number. */
export class TrackMarks {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #upTo = 0;
  acts: readonly number[] = [];
  commits: readonly number[] = [];

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /** Looks at what has happened since it was last asked. True when there is more to show. */
  refresh(): boolean {
    const { from, to } = this.#player.cachedRange();
    const run = this.#player.run();
    if (run !== this.#run || to < this.#upTo) {
      this.#run = run;
      this.#upTo = Math.max(0, from - 1);
      this.acts = [];
      this.commits = [];
    } else if (to === this.#upTo) return false;
    const acts: number[] = [];
    const commits: number[] = [];
    for (let count = this.#upTo + 1; count <= to; count++) {
      const event = this.#player.eventAt(count);
      if (event && isFault(event)) acts.push(count);
      if (event?.notes.some(({ type }) => type === 'commit-returned')) commits.push(count);
    }
    this.#upTo = to;
    if (acts.length > 0) this.acts = [...this.acts, ...acts];
    if (commits.length > 0) this.commits = [...this.commits, ...commits];
    return true;
  }
}
