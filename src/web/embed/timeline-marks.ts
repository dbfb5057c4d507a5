import { bisectRight } from 'd3-array';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { ReadonlyPlayer } from '../../app/run/run-player.ts';
import { memoize } from '../../base/memoize.ts';
import { isCrashOrIsolation } from '../../scenario/acts/takes-offline.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isCommitEvent } from '../../sim/aurora/narration/key-events.ts';

const isFaultEvent = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'INTERVENTION' && isCrashOrIsolation(envelope.message.intervention.act);

/**
 * Collects the numbers of the events that get a tick mark on the timeline: faults and commits. It
 * reads each event when that is first simulated, because a later scan would simulate it again.
 */
export class TimelineMarks {
  readonly #player: ReadonlyPlayer;
  readonly #faults: number[] = [];
  readonly #commits: number[] = [];
  #readTo = 0;

  constructor({ player, subscribeToNewEvents }: PlayerHandle) {
    this.#player = player;
    this.#readMissedEvents();
    subscribeToNewEvents((event) => this.#read(event));
  }

  /** Returns the ascending marks of the events played so far, more than `minGap` events apart. */
  get(minGap: number) {
    this.#readMissedEvents();
    const { to } = this.#player.cachedRange();
    const thin = (counts: readonly number[]): readonly number[] => {
      const kept: number[] = [];
      for (let next = counts[0]; next && next <= to;) {
        kept.push(next);
        next = counts[bisectRight(counts, next + minGap)];
      }
      return kept;
    };
    return { faults: thin(this.#faults), commits: thin(this.#commits) };
  }

  /** Reads the recent events that were simulated before this object existed. */
  #readMissedEvents(): void {
    const { from, to } = this.#player.cachedRange();
    for (let count = Math.max(from, this.#readTo + 1); count <= to; count++) {
      const event = this.#player.eventAt(count);
      if (event) this.#read(event);
    }
  }

  #read(event: AuroraEvent): void {
    // The run has changed from this event on.
    if (event.count <= this.#readTo)
      for (const counts of [this.#faults, this.#commits])
        counts.length = bisectRight(counts, event.count - 1);
    this.#readTo = event.count;
    if (isFaultEvent(event)) this.#faults.push(event.count);
    if (isCommitEvent(event)) this.#commits.push(event.count);
  }
}

export const timelineMarksOf = memoize((playing: PlayerHandle) => new TimelineMarks(playing));
