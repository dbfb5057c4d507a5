import type { RunPlayer } from '../../app/run/run-player.ts';
import type {
  ActTable,
  CommandOp,
  MessageFaultOp,
  SlowdownOp,
} from '../../scenario/acts/act-families.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';

const TAKES_OFFLINE: ActTable<
  boolean,
  CommandOp | SlowdownOp | MessageFaultOp | 'lose' | 'partition' | 'control' | 'corrupt'
> = { crash: true, 'crash-zone': true, isolate: true, 'isolate-zone': true };

/** True if an act crashes or isolates a node, an instance or a zone. */
export const isCrashOrIsolation = (act: Act): boolean =>
  TAKES_OFFLINE[act.op] === true && (!('on' in act) || act.on);

const isFaultEvent = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'INTERVENTION' && isCrashOrIsolation(envelope.message.intervention.act);

/** Tracks the numbers of the events that get a tick mark on the timeline: faults and commits. */
export class TimelineMarks {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #scannedTo = 0;
  faults: readonly number[] = [];
  commits: readonly number[] = [];

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /**
   * Scans the events added since the previous call. Returns true if the marks may need to be
   * redrawn.
   */
  refresh(): boolean {
    const { from, to } = this.#player.cachedRange();
    const run = this.#player.run();
    if (run !== this.#run || to < this.#scannedTo) {
      this.#run = run;
      this.#scannedTo = Math.max(0, from - 1);
      this.faults = [];
      this.commits = [];
    } else if (to === this.#scannedTo) return false;
    const faults: number[] = [];
    const commits: number[] = [];
    for (let count = this.#scannedTo + 1; count <= to; count++) {
      const event = this.#player.eventAt(count);
      if (event && isFaultEvent(event)) faults.push(count);
      if (event?.notes.some(({ type }) => type === 'commit-returned')) commits.push(count);
    }
    this.#scannedTo = to;
    if (faults.length > 0) this.faults = [...this.faults, ...faults];
    if (commits.length > 0) this.commits = [...this.commits, ...commits];
    return true;
  }
}
