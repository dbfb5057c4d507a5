import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement } from '../../graphics/host/dom.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import type { Run } from '../../scenario/run.ts';
import styles from './landing.module.css';
import { matchesQuorum, QUORUM_OPTIONS, withQuorum } from './quorum-rules.ts';

/**
 * A dropdown over the number at the center of the picture. Choosing a write quorum replays the run
 * to the same time with that setting.
 */
export class QuorumSelect {
  readonly root = createElement('select', styles['dial']);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;
  #layout: LandingLayout | null = null;

  constructor(player: RunPlayer, replaceRun: (run: Run) => void) {
    this.#player = player;
    this.root.ariaLabel = 'Write quorum';
    this.root.append(...QUORUM_OPTIONS.map(([label], k) => new Option(label, String(k))));
    this.root.addEventListener('change', () => {
      const rule = QUORUM_OPTIONS[Number(this.root.value)]?.[1];
      if (rule) replaceRun(withQuorum(player.run(), rule));
    });
  }

  /** Positions the dropdown over the number and selects the run's current quorum. */
  render(layout: LandingLayout): void {
    const { config } = this.#player.run().scenario;
    if (config === this.#renderedConfig && layout === this.#layout) return;
    this.#renderedConfig = config;
    this.#layout = layout;
    const { center, r } = layout;
    this.root.value = String(QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule)));
    const size = Math.max(44, r * 0.8);
    const [left, top] = [center.x - size / 2, center.y - size / 2];
    this.root.style.cssText = `left:${left}px;top:${top}px;width:${size}px;height:${size}px`;
  }
}
