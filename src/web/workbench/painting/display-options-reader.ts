import type { RunPlayer } from '../../../app/run/run-player.ts';
import { changeKeysOf } from '../../../graphics/scene/drawing/change-keys.ts';
import {
  chooseDetailLevel,
  type DetailLevel,
  type DisplayOptions,
} from '../../../graphics/scene/drawing/display-options.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findSolePendingRead, reuseIfSameRead } from './followed-read.ts';

/** The display options that the user controls. The others are derived from the run. */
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

/**
 * The subset of `RunPlayer` that `DisplayOptionsReader` needs. Both on-screen playback and video
 * export provide it.
 */
export type PlaybackSource = Pick<RunPlayer, 'state' | 'rateUs' | 'count' | 'eventAt'>;

/** How long the elements changed by an event stay highlighted, in wall-clock seconds. */
const HIGHLIGHT_SECONDS = 0.25;
/**
 * The fastest playback rate (simulated microseconds per second) at which a page read lasts long
 * enough on screen to be emphasized.
 */
const FOLLOW_READ_MAX_RATE_US = 2_000;
/** The speed of the dashes on traffic ribbons. It does not depend on the playback rate. */
const DASH_PX_PER_MS = 0.06;
/** The network latency to assume when no message is in flight to measure. */
const DEFAULT_HOP_US = 400;

/**
 * Computes the display options for successive frames, keeping the state that carries over from one
 * frame to the next.
 */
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

  /**
   * Returns the display options for a frame. `nowMs` is the frame's wall-clock time, relative to
   * any fixed origin.
   */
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

  /** Returns the keys of the elements that the latest event changed, for highlighting. */
  #changedNames(): ReadonlySet<string> {
    const count = this.#player.count();
    if (count !== this.#highlighted.count) {
      const notes = this.#player.eventAt(count)?.notes ?? [];
      this.#highlighted = { count, names: changeKeysOf(notes) };
    }
    return this.#highlighted.names;
  }
}
