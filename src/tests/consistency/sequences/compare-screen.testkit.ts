import { accountFeedOf } from '../../../app/account/account-feed.ts';
import type { AppServices } from '../../../app/app.ts';
import { mirroredRunOf } from '../../../app/compare/mysql-run.ts';
import { mainAction, otherActions } from '../../../app/compare-view/race-controls.ts';
import { TwoClustersReader } from '../../../app/compare-view/reader.ts';
import { TwoClustersPainter } from '../../../graphics/scene/compare/clusters/two-clusters.ts';
import { testViewport } from '../../../graphics/scene/texts.testkit.ts';
import type { Screen } from './driver.testkit.ts';

const VIEWPORT = testViewport({ widthPx: 1_166, heightPx: 560 });

/** Stands in for Compare's two clusters. As on the page, MySQL is simulated only while they are shown. */
export class CompareScreen {
  readonly #app: AppServices;
  readonly #reader: TwoClustersReader;
  readonly #painter = new TwoClustersPainter(VIEWPORT);
  readonly #subscriptions: readonly (() => void)[];

  constructor(app: AppServices) {
    const mirrored = mirroredRunOf(app);
    this.#app = app;
    this.#reader = new TwoClustersReader(app, mirrored);
    this.#subscriptions = [mirrored, accountFeedOf(app.playing).state].map((source) =>
      source.subscribe(() => {}),
    );
  }

  close(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  render(
    controls: Map<string, () => unknown>,
  ): Partial<Pick<Screen, 'headline' | 'detail' | 'isInPassingOutage'>> {
    const [app, both] = [this.#app, this.#reader.read(null)];
    if (!both) return {};
    const { player } = app;
    for (const { label, run } of [mainAction(app, both), ...otherActions(app, both)])
      controls.set(label, run);
    const time = { shownUs: player.shownUs(), rateUs: player.rateUs() };
    const display = { ...time, theme: 'dark', reducedMotion: true } as const;
    for (const { name, action } of this.#painter.frame(both.model, both.side, display).hitTargets) {
      const act = action?.act;
      if (act) controls.set(name, () => player.executeAct(act));
    }
    const { headline, detail } = both.caption;
    const { phases, isAuroraBlocked, pair } = both.failover;
    const isReconnecting = !!pair && !phases.aurora && !isAuroraBlocked;
    const isInPassingOutage =
      !!both.resumption || (isReconnecting && headline.includes('stopped on Aurora'));
    return { headline, detail, isInPassingOutage };
  }
}
