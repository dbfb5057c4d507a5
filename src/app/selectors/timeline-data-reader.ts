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
import type { RunPlayer } from '../run/run-player.ts';

/** Where two runs part: at the beginning, at the first act that only one of them has, or nowhere. */
export function divergenceTimeUs(one: Run, other: Run): Micros {
  if (one.scenario !== other.scenario || one.seed !== other.seed) return 0;
  const firstDifference = one.interventions.findIndex((act, i) => act !== other.interventions[i]);
  const index = firstDifference < 0 ? one.interventions.length : firstDifference;
  const positions = [one.interventions[index]?.at, other.interventions[index]?.at].flatMap(
    (p) => p ?? [],
  );
  return positions.toSorted(comparePositions)[0]?.timeUs ?? Number.POSITIVE_INFINITY;
}

/** As far back as a change at this time leaves something that was read: how things stood in a gap nobody knows. */
const rewindTargetUs = (fromUs: Micros, { gaps }: TimelineData): Micros =>
  gaps.find((gap) => gap.fromUs < fromUs && fromUs <= gap.toUs)?.fromUs ?? fromUs;

/**
 * What the timeline is painted from, gathered from events as they come. Only events after the last look are
 * read, so a long history costs nothing; what a change of the past leaves as it was is kept.
 */
export class TimelineDataReader {
  #run: Run | null = null;
  #upTo: Position = START_POSITION;
  /** The number of the last event read; 0 when that is not known. */
  #count = 0;
  #history: TimelineHistory | null = null;

  /** The track of a player's run, up to the furthest moment computed as far as accounts of it are at hand. */
  readToEdge(player: RunPlayer): TimelineData {
    const run = player.run();
    const history = this.#historyOf(run);
    this.#run = run;
    this.#readNewEvents(player, history);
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
      // How things stand is seen only of the present: until that is the edge, nothing is said.
      if (comparePositions(player.position(), edge) < 0) return;
      history.skipGap({ fromUs: this.#upTo.timeUs, toUs: edge.timeUs }, player.view());
    } else for (const event of player.events(this.#upTo, edge)) history.read(event);
    this.#upTo = { timeUs: edge.timeUs, n: edge.n + 1 };
    this.#count = to;
  }
}
