import type { RunPlayer } from '../../run/run-player.ts';
import type { Caption } from './caption-parts.ts';

export const NOT_LOADED_CAPTION: Caption = {
  id: 'notice.not-loaded',
  headline: 'This part of Redoscope could not be loaded.',
  detail: 'Check your connection, then reload the page.',
  claim: {},
};

const refusalCaption = (reason: string): Caption => ({
  id: 'notice.refused',
  headline: reason,
  detail: 'Nothing has changed.',
  claim: {},
});

/** How long playback leaves a refusal on screen. */
const REFUSAL_MS = 5_000;

/** Holds the reply to a click, which replaces the caption until the run moves on. */
export class NoticeState {
  readonly #player: RunPlayer;
  readonly #onChange: () => void;
  #notice: { readonly caption: Caption; isCurrent(): boolean } | null = null;

  constructor(player: RunPlayer, onChange: () => void) {
    this.#player = player;
    this.#onChange = onChange;
  }

  current(): Caption | null {
    if (!this.#notice?.isCurrent()) this.clear();
    return this.#notice?.caption ?? null;
  }

  clear(): void {
    this.#notice = null;
  }

  show(caption: Caption): void {
    const player = this.#player;
    const view = player.view();
    this.#notice = { caption, isCurrent: () => player.view() === view };
    this.#onChange();
  }

  /** Says why an act cannot be applied. */
  refuse(reason: string): void {
    const player = this.#player;
    const [view, run, untilMs] = [player.view(), player.run(), performance.now() + REFUSAL_MS];
    const isCurrent = (): boolean =>
      player.run() === run &&
      (player.isPlaying() ? performance.now() < untilMs : player.view() === view);
    this.#notice = { caption: refusalCaption(reason), isCurrent };
    this.#onChange();
  }
}
