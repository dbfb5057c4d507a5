import type { RunPlayer } from '../../../app/run/run-player.ts';
import {
  type ClusterLayout,
  clusterTopologyOf,
  layoutCluster,
} from '../../../graphics/scene/layout/layout.ts';
import { createClusterSceneBuilder } from '../../../graphics/scene/stage/cluster-scene.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { lastWrittenGroupId } from '../../../status/components/groups.ts';
import { DisplayOptionsReader, type UserDisplayOptions } from '../painting/look-reader.ts';
import { createLatestCaptionReader } from './last-said.ts';
import type { Shoot, ShotSetting } from './shots.ts';

/** Room for a sentence of two lines and the clock. */
const CAPTION_HEIGHT_PX = 116;

/** What is chosen on the workbench; the group in focus is null where it goes with the newest write. */
export type WorkbenchDisplayOptions = Pick<
  UserDisplayOptions,
  'selection' | 'followedTxn' | 'labels'
> & {
  readonly focusGroup: UserDisplayOptions['focusGroup'] | null;
};

/** The whole cluster, as the workbench has it, and what happened last. */
export function clusterShots(
  player: RunPlayer,
  choice: WorkbenchDisplayOptions,
  setting: ShotSetting,
): Shoot {
  const { size, theme, rateUs, measure } = setting;
  const viewport = { widthPx: size.width, heightPx: size.height - CAPTION_HEIGHT_PX };
  const { count, eventAt } = player;
  const looks = new DisplayOptionsReader({
    state: () => 'playing',
    rateUs: () => rateUs,
    count,
    eventAt,
  });
  const latestCaption = createLatestCaptionReader(player);
  const { frame } = createClusterSceneBuilder(measure);
  const layoutOf = layouts(viewport);
  return (shownUs, timeS) => {
    const view = player.view();
    const focusGroup = choice.focusGroup ?? lastWrittenGroupId(view) ?? 0;
    const userOptions = { ...choice, focusGroup, theme };
    const still = {
      hover: null,
      awaited: null,
      reducedMotion: false,
      moreContrast: false,
    } as const;
    const display = looks.now({ ...userOptions, ...still }, view, timeS * 1_000);
    const { scene, dirty } = frame(view, shownUs, layoutOf(view, focusGroup), display);
    return { scene, dirty, sentence: latestCaption(), captionY: viewport.heightPx };
  };
}

/** The same layout for as long as nobody comes or goes. */
function layouts(viewport: ClusterLayout['viewport']) {
  let last: { readonly key: string; readonly layout: ClusterLayout } | null = null;
  return (view: ClusterView, focusGroup: UserDisplayOptions['focusGroup']): ClusterLayout => {
    const topology = clusterTopologyOf(view);
    const key = JSON.stringify([topology, focusGroup]);
    if (last?.key !== key) {
      last = {
        key,
        layout: layoutCluster(topology, viewport, { coarsePointer: false, focusGroup }),
      };
    }
    return last.layout;
  };
}
