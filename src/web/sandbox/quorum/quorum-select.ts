import type { RunPlayer } from '../../../app/run/run-player.ts';
import {
  matchesQuorum,
  QUORUM_OPTIONS,
  withQuorum,
} from '../../../app/sandbox/quorum/quorum-rules.ts';
import { createElement, setText } from '../../../graphics/host/dom.ts';
import type { Run } from '../../../scenario/run.ts';
import { focusMainButton } from '../../frame/bar.ts';
import styles from '../sandbox.module.css';

/** Choosing a write quorum replays the run to the same time with that setting. */
export class QuorumSelect {
  readonly #label = createElement('span', undefined);
  readonly #select = createElement('select', undefined);
  readonly root = createElement('div', styles['quorum'], this.#label, this.#select);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;

  constructor(player: RunPlayer, replaceRun: (run: Run) => void) {
    this.#player = player;
    const select = this.#select;
    select.ariaLabel = 'Write quorum';
    select.append(...QUORUM_OPTIONS.map(([label], k) => new Option(label, String(k))));
    select.addEventListener('change', () => {
      const rule = QUORUM_OPTIONS[select.selectedIndex]?.[1];
      if (rule) replaceRun(withQuorum(player.run(), rule));
    });
  }

  /** A rule other than Aurora's always shows, as plain text where it cannot be changed. */
  render(parent: HTMLElement, canChange: boolean, showsDefault: boolean): void {
    const { config } = this.#player.run().scenario;
    const index = QUORUM_OPTIONS.findIndex(([, rule]) => matchesQuorum(config, rule));
    const isHidden = index === 0 && !(canChange && showsDefault);
    if (isHidden && document.activeElement === this.#select) focusMainButton();
    if (this.root.parentElement !== parent) parent.append(this.root);
    this.root.toggleAttribute('hidden', isHidden);
    this.#select.toggleAttribute('hidden', !canChange);
    if (this.#label.ariaHidden !== `${canChange}`) this.#label.ariaHidden = `${canChange}`;
    if (config === this.#renderedConfig) return;
    this.#renderedConfig = config;
    this.#select.selectedIndex = index;
    const [label = config.quorumModel.replace('/', ' of '), , size = label] =
      QUORUM_OPTIONS[index] ?? [];
    setText(this.#label, `Quorum ${size}`);
  }
}
