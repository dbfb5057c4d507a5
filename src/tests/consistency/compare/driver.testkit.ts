/** Drives the Compare view's two clusters without a browser. */

import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { mirroredRunOf } from '../../../app/compare/mysql-run.ts';
import { mainAction, otherActions } from '../../../app/compare-view/race-controls.ts';
import { TwoClustersReader } from '../../../app/compare-view/reader.ts';
import type { NarrowView } from '../../../graphics/scene/compare/clusters/layout.ts';
import { TwoClustersPainter } from '../../../graphics/scene/compare/clusters/two-clusters.ts';
import { testViewport } from '../../../graphics/scene/texts.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';

export async function openTwoClusters(run = createHomeRun(), reducedMotion = true) {
  const { app, frames, address } = await createPausedTestApp({ reducedMotion });
  const { player } = app;
  player.open(run, HOME_START_POSITION);
  const mirrored = mirroredRunOf(app);
  mirrored.subscribe(() => undefined);
  accountFeedOf(app.playing).state.subscribe(() => undefined);
  const reader = new TwoClustersReader(app, mirrored);
  const read = () => reader.read(null)!;
  // One painter draws every frame, so that a stale part would show.
  const laptop = new TwoClustersPainter(testViewport({ widthPx: 1_166, heightPx: 560 }));
  const draw = (painter = laptop, side: NarrowView = 'mysql') =>
    painter.frame(read().model, side, {
      theme: 'dark',
      shownUs: player.shownUs(),
      rateUs: 500,
      reducedMotion: true,
    });
  const actionOf = (id: string) => draw().hitTargets.find((each) => each.id === id)?.action;
  return {
    app,
    address,
    frames,
    player,
    mirrored,
    read,
    draw,
    actionOf,
    mainLabel: () => mainAction(app, read()).label,
    press: async () => mainAction(app, read()).run(),
    link: (label: RegExp) => otherActions(app, read()).find((each) => label.test(each.label)),
    wait: (us: number) => player.seek(endOfInstant(player.position().timeUs + us)),
    click(id: string): void {
      const act = actionOf(id)?.act;
      if (act) player.executeAct(act);
    },
  };
}

export type TwoClusters = Awaited<ReturnType<typeof openTwoClusters>>;
