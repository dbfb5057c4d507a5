import type { RunPlayer } from '../../../app/run/run-player.ts';
import { changeKeysOf } from '../../../graphics/scene/drawing/change-keys.ts';
import {
  chooseDetailLevel,
  type DetailLevel,
  type DisplayOptions,
} from '../../../graphics/scene/drawing/display-options.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findSolePendingRead, reuseIfSameRead } from './followed-read.ts';

/** The part of a look that people choose; the rest follows from the run. */
export type UserDisplayOptions = Pick<
  DisplayOptions,
  | 'theme'
  | 'selection'
  | 'hover'
  | 'focusGroup'
  | 'followedTxn'
  | 'awaited'
  | 'reducedMotion'
  | 'moreContrast'
  | 'labels'
>;

/** What a look is read from: a run that is played, on the screen or for a video. */
export type PlaybackSource = Pick<RunPlayer, 'state' | 'rateUs' | 'count' | 'eventAt'>;

/** Share of a second of the screen for which what an event changed stays lit. */
const HIGHLIGHT_SECONDS = 0.25;
/** Up to this pace a page read takes long enough on screen for the rest to step back. */
const FOLLOW_READ_MAX_RATE_US = 2_000;
/** Dashes of ribbons run at this pace whatever the speed of the run. */
const DASH_PX_PER_MS = 0.06;
/** What a hop lasts when nothing is in flight to ask. */
const DEFAULT_HOP_US = 400;

/** How to look at one moment after the other. */
export class DisplayOptionsReader {
  readonly #player: PlaybackSource;
  #lod: DetailLevel = 0;
  #followedRead: DisplayOptions['followedRead'] = null;
  #highlighted: { readonly count: number; readonly names: ReadonlySet<string> } = {
    count: -1,
    names: new Set(),
  };
  #paintedMs = 0;
  #dashPx = 0;

  constructor(player: PlaybackSource) {
    this.#player = player;
  }

  /** `nowMs`: the time of the frame, from any origin. */
  read(userOptions: UserDisplayOptions, view: ClusterView, nowMs: number): DisplayOptions {
    const playing = this.#player.state() === 'playing';
    if (playing) this.#dashPx += (nowMs - this.#paintedMs) * DASH_PX_PER_MS;
    this.#paintedMs = nowMs;
    const rateUs = this.#player.rateUs();
    this.#lod = this.#levelFor(view, rateUs, userOptions.reducedMotion);
    const slow = rateUs <= FOLLOW_READ_MAX_RATE_US && userOptions.followedTxn === null;
    this.#followedRead = reuseIfSameRead(
      this.#followedRead,
      slow ? findSolePendingRead(view) : null,
    );
    return {
      ...userOptions,
      followedRead: this.#followedRead,
      changed: this.#changedNames(),
      highlightUs: rateUs * HIGHLIGHT_SECONDS,
      lod: this.#lod,
      dashOffsetPx: this.#dashPx,
    };
  }

  #levelFor({ flights }: ClusterView, rateUs: number, reducedMotion: boolean): DetailLevel {
    const total = flights.reduce((sum, { sentUs, dueUs }) => sum + dueUs - sentUs, 0);
    const hopUs = flights.length > 0 ? total / flights.length : DEFAULT_HOP_US;
    return chooseDetailLevel(flights.length, (hopUs / rateUs) * 1_000, reducedMotion, this.#lod);
  }

  /** What the last event changed. */
  #changedNames(): ReadonlySet<string> {
    const count = this.#player.count();
    if (count !== this.#highlighted.count) {
      const notes = this.#player.eventAt(count)?.notes ?? [];
      this.#highlighted = { count, names: changeKeysOf(notes) };
    }
    return this.#highlighted.names;
  }
}
