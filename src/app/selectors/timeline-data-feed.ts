import type { TimelineData } from '../../analysis/history/timeline/timeline-history.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { TimelineDataReader } from './timeline-data-reader.ts';

/**
 * Provides the timeline's data for the current run. The reader is loaded lazily and supplied
 * through `setReader`.
 */
export class TimelineDataFeed {
  readonly #player: RunPlayer;
  #reader: TimelineDataReader | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  setReader(reader: TimelineDataReader): void {
    this.#reader = reader;
  }

  /** Returns the data up to the furthest position computed, or null until the reader has loaded. */
  data(): TimelineData | null {
    return this.#reader?.readToEdge(this.#player) ?? null;
  }
}
