import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement, setText } from '../../graphics/host/dom.ts';
import type { Rect } from '../../graphics/scene/drawing/display-list.ts';
import { isDeepEqual } from '../../graphics/scene/drawing/same-items.ts';
import type { Run } from '../../scenario/run.ts';
import styles from './landing.module.css';
import { matchesQuorum, QUORUM_OPTIONS, withQuorum } from './quorum-rules.ts';

/** Under a narrower count, the dropdown shows only the numbers. */
const MIN_NAMED_PX = 100;

/**
 * A dropdown under the writer's count of acks. Choosing a write quorum replays the run
 * to the same time with that setting.
 */
export class QuorumSelect {
  readonly #label = createElement('span', undefined);
  readonly #select = createElement('select', undefined);
  readonly root = createElement('div', styles['quorum'], this.#label, this.#select);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;
  #countBox: Rect | null = null;

  constructor(player: RunPlayer, replaceRun: (run: Run) => void) {
    this.#player = player;
    this.#label.ariaHidden = 'true';
    const select = this.#select;
    select.ariaLabel = 'Write quorum';
    select.append(...QUORUM_OPTIONS.map(([label], k) => new Option(label, String(k))));
    select.addEventListener('change', () => {
      const rule = QUORUM_OPTIONS[select.selectedIndex]?.[1];
      if (rule) replaceRun(withQuorum(player.run(), rule));
    });
  }

  /** Positions the dropdown under the count, if there is one, and selects the run's current quorum. */
  render(countBox: Rect | null): void {
    const { config } = this.#player.run().scenario;
    if (config === this.#renderedConfig && isDeepEqual(countBox, this.#countBox)) return;
    this.#renderedConfig = config;
    this.#countBox = countBox;
    this.root.hidden = countBox === null;
    if (!countBox) return;
    const index = QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule));
    this.#select.selectedIndex = index;
    const { x, y, w, h } = countBox;
    const size = QUORUM_OPTIONS[index]?.[0].replace(' (Aurora)', '') ?? '';
    setText(this.#label, size && w < MIN_NAMED_PX ? size : `Quorum ${size}`);
    // The dropdown can overlap the empty bottom corner of a large hexagon. It must stay clear of a
    // small one, which has its unit there.
    const offsetPx = h >= MIN_NAMED_PX && w <= h ? -10 : 2;
    this.root.style.cssText = `left:${x + w / 2}px;top:${y + h + offsetPx}px`;
  }
}
