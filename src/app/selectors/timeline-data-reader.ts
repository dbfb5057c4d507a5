import {
  type TimelineData,
  TimelineHistory,
} from '../../analysis/history/timeline/timeline-history.ts';
import type { Run } from '../../scenario/run.ts';
import {
  comparePositions,
  type Micros,
  type Position,
  START_POSITION,
} from '../../sim/engine/time.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';

/**
 * Returns the time at which two runs diverge: 0 if the scenario or seed differs, otherwise the time
 * of the first differing intervention, or infinity if there is none.
 */
export function divergenceTimeUs(one: Run, other: Run): Micros {
  if (!hasSameScenarioAndSeed(one, other)) return 0;
  return positionOfDivergence(one, other)?.timeUs ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the time to rewind to for a change at `fromUs`. If that time is inside a gap of unread
 * events, rewinds to the start of the gap, because the cluster state within it is unknown.
 */
const rewindTargetUs = (fromUs: Micros, { gaps }: TimelineData): Micros =>
  gaps.find((gap) => gap.fromUs < fromUs && fromUs <= gap.toUs)?.fromUs ?? fromUs;

/**
 * Builds the data that the timeline draws from the run's events. Each call reads only new events,
 * so its cost does not grow with the run's length. When the run changes, data from before the
 * change is kept.
 */
export class TimelineDataReader {
  readonly #player: RunPlayer;
  #run: Run | null = null;
  #upTo: Position = START_POSITION;
  /** The number of the last event read, or 0 if it is unknown. */
  #count = 0;
  #history: TimelineHistory | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /**
   * Returns the timeline data up to the furthest position computed. Events that were evicted before
   * being read become a gap.
   */
  data(): TimelineData {
    const player = this.#player;
    const run = player.run();
    const history = this.#historyOf(run);
    this.#run = run;
    this.#readNewEvents(player, history);
    history.availability = player.availability();
    return history;
  }

  #historyOf(run: Run): TimelineHistory {
    const fromUs = this.#run ? divergenceTimeUs(this.#run, run) : 0;
    if (this.#history === null || fromUs === 0) {
      this.#history = new TimelineHistory(run.scenario.config);
      this.#upTo = START_POSITION;
      this.#count = 0;
    } else if (fromUs <= this.#upTo.timeUs) {
      const rewindUs = rewindTargetUs(fromUs, this.#history);
      this.#history.truncateFrom(rewindUs);
      this.#upTo = { timeUs: rewindUs, n: 0 };
      this.#count = 0;
    }
    return this.#history;
  }

  #readNewEvents(player: RunPlayer, history: TimelineHistory): void {
    const edge = player.edge();
    if (comparePositions(edge, this.#upTo) < 0) return;
    const { from, to } = player.cachedRange();
    const oldest = from > Math.max(1, this.#count) ? player.eventAt(from) : null;
    if (oldest && comparePositions(this.#upTo, oldest) < 0) {
      // Skipping a gap needs the cluster state at the end of the gap. `view()` returns that state
      // only when the playhead is at the furthest position computed.
      if (comparePositions(player.position(), edge) < 0) return;
      history.skipGap({ fromUs: this.#upTo.timeUs, toUs: edge.timeUs }, player.view());
    } else for (const event of player.events(this.#upTo, edge)) history.read(event);
    this.#upTo = { timeUs: edge.timeUs, n: edge.n + 1 };
    this.#count = to;
  }
}
