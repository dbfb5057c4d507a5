import type { TimelineData } from '../../analysis/history/timeline/timeline-history.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { TimelineDataReader } from './timeline-data-reader.ts';

/** The track of the page's run, kept up with the run from when its code is there. */
export class TimelineDataFeed {
  readonly #player: RunPlayer;
  #reader: TimelineDataReader | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  setReader(reader: TimelineDataReader): void {
    this.#reader = reader;
  }

  /** As far as anybody has seen; null before its code is there. */
  data(): TimelineData | null {
    return this.#reader?.readToEdge(this.#player) ?? null;
  }
}
