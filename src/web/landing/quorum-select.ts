import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement } from '../../graphics/host/dom.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import type { Run } from '../../scenario/run.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import styles from './landing.module.css';

type QuorumConfig = Pick<ClusterConfig, 'quorumModel' | 'mutations'>;

/** The write quorums that the user can choose from. */
const QUORUM_OPTIONS: readonly (readonly [label: string, rule: QuorumConfig])[] = [
  ['4 of 6 (Aurora)', { quorumModel: '4/6', mutations: [] }],
  ['3 of 6', { quorumModel: '4/6', mutations: ['three-writes'] }],
  ['6 of 6', { quorumModel: '6/6', mutations: [] }],
  ['2 of 3', { quorumModel: '2/3', mutations: [] }],
];

const matchesQuorum = (config: QuorumConfig, { quorumModel, mutations }: QuorumConfig): boolean =>
  config.quorumModel === quorumModel &&
  config.mutations.includes('three-writes') === mutations.includes('three-writes');

const withQuorum = (run: Run, rule: QuorumConfig): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, ...rule } },
});

/**
 * A dropdown over the number at the center of the picture. Choosing a write quorum replays the run
 * to the same time with that setting.
 */
export class QuorumSelect {
  readonly root = createElement('select', styles['dial']);
  readonly #player: RunPlayer;
  #renderedConfig: unknown = null;
  #layout: LandingLayout | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
    this.root.ariaLabel = 'Write quorum';
    this.root.append(...QUORUM_OPTIONS.map(([label], k) => new Option(label, String(k))));
    this.root.addEventListener('change', () => this.#select(Number(this.root.value)));
  }

  #select(k: number): void {
    const rule = QUORUM_OPTIONS[k]?.[1];
    if (!rule) return;
    const player = this.#player;
    player.replaceRun(withQuorum(player.run(), rule), endOfInstant(player.position().timeUs));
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
