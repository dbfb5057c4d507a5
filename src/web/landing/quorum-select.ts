import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement } from '../../graphics/host/dom.ts';
import type { Rect } from '../../graphics/scene/drawing/display-list.ts';
import { isDeepEqual } from '../../graphics/scene/drawing/same-items.ts';
import type { Run } from '../../scenario/run.ts';
import styles from './landing.module.css';
import { matchesQuorum, QUORUM_OPTIONS, withQuorum } from './quorum-rules.ts';

/**
 * A dropdown over the writer's count of acks. Choosing a write quorum replays the run
 * to the same time with that setting.
 */
export class QuorumSelect {
  readonly root = createElement('select', styles['dial']);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;
  #countBox: Rect | null = null;

  constructor(player: RunPlayer, replaceRun: (run: Run) => void) {
    this.#player = player;
    this.root.ariaLabel = 'Write quorum';
    this.root.append(...QUORUM_OPTIONS.map(([label], k) => new Option(label, String(k))));
    this.root.addEventListener('change', () => {
      const rule = QUORUM_OPTIONS[Number(this.root.value)]?.[1];
      if (rule) replaceRun(withQuorum(player.run(), rule));
    });
  }

  /** Positions the dropdown over the count, if there is one, and selects the run's current quorum. */
  render(countBox: Rect | null): void {
    const { config } = this.#player.run().scenario;
    if (config === this.#renderedConfig && isDeepEqual(countBox, this.#countBox)) return;
    this.#renderedConfig = config;
    this.#countBox = countBox;
    this.root.hidden = countBox === null;
    if (!countBox) return;
    this.root.value = String(QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule)));
    const { x, y, w, h } = countBox;
    // It covers only the number, so that the rest of the card still kills the writer.
    const size = Math.max(44, Math.min(w, h) / 2);
    const [left, top] = [x + (w - size) / 2, y + (h - size) / 2];
    this.root.style.cssText = `left:${left}px;top:${top}px;width:${size}px;height:${size}px`;
  }
}
