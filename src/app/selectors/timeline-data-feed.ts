import type { TimelineData } from '../../analysis/history/timeline/timeline-history.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { TimelineDataReader } from './timeline-data-reader.ts';

/** Provides the timeline's data for the current run. */
export class TimelineDataFeed {
  readonly #player: RunPlayer;
  readonly #reader = new TimelineDataReader();

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /** Returns the data up to the furthest position computed. */
  data(): TimelineData {
    return this.#reader.readToEdge(this.#player);
  }
}
