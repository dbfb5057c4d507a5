import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement, setText } from '../../graphics/host/dom.ts';
import type { Run } from '../../scenario/run.ts';
import { matchesQuorum, QUORUM_OPTIONS, withQuorum } from './quorum-rules.ts';
import styles from './sandbox.module.css';

/** Choosing a write quorum replays the run to the same time with that setting. */
export class QuorumSelect {
  readonly #label = createElement('span', undefined);
  readonly #select = createElement('select', undefined);
  readonly root = createElement('div', styles['quorum'], this.#label, this.#select);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;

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

  /** Selects the run's current quorum. */
  render(): void {
    const { config } = this.#player.run().scenario;
    if (config === this.#renderedConfig) return;
    this.#renderedConfig = config;
    const index = QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule));
    this.#select.selectedIndex = index;
    const [label = '', , size = label] = QUORUM_OPTIONS[index] ?? [];
    setText(this.#label, `Quorum ${size}`);
  }
}
