import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createClusterSceneBuilder } from '../../../graphics/scene/columns/cluster-scene.ts';
import {
  type ClusterLayout,
  layoutCluster,
  layoutTopologyOf,
} from '../../../graphics/scene/layout/layout.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { statusGroupId } from '../../../status/cluster/status-group.ts';
import {
  DisplayOptionsReader,
  type UserDisplayOptions,
} from '../painting/display-options-reader.ts';
import type { FrameBuilderOptions, VideoFrameBuilder } from './frame-builder.ts';
import { createLatestCaptionReader } from './latest-caption.ts';

/** The height reserved for a two-line caption and the clock. */
const CAPTION_HEIGHT_PX = 116;

/**
 * The display options that a video takes from the workbench. A null `focusGroup` follows the
 * status.
 */
export type WorkbenchDisplayOptions = Pick<
  UserDisplayOptions,
  'selection' | 'followedTxn' | 'labels'
> & {
  readonly focusGroup: UserDisplayOptions['focusGroup'] | null;
};

/**
 * Creates a frame builder that draws the full cluster diagram, captioned with the latest notable
 * event.
 */
export function createClusterFrameBuilder(
  player: RunPlayer,
  displayOptions: WorkbenchDisplayOptions,
  options: FrameBuilderOptions,
): VideoFrameBuilder {
  const { size, theme, rateUs, measure } = options;
  const viewport = { widthPx: size.width, heightPx: size.height - CAPTION_HEIGHT_PX };
  const { count, eventAt } = player;
  const displayReader = new DisplayOptionsReader({
    state: () => 'playing',
    rateUs: () => rateUs,
    count,
    eventAt,
  });
  const latestCaption = createLatestCaptionReader(player);
  const { frame } = createClusterSceneBuilder(measure);
  const layoutOf = createLayoutCache(viewport);
  return (shownUs, timeS) => {
    const view = player.view();
    const focusGroup = displayOptions.focusGroup ?? statusGroupId(view);
    const userOptions = { ...displayOptions, focusGroup, theme };
    const fixedOptions = {
      hover: null,
      awaited: null,
      reducedMotion: false,
      moreContrast: false,
    } as const;
    const display = displayReader.read({ ...userOptions, ...fixedOptions }, view, timeS * 1_000);
    const { scene, dirty } = frame(view, shownUs, layoutOf(view, focusGroup), display);
    return { scene, dirty, caption: latestCaption(), captionY: viewport.heightPx };
  };
}

/**
 * Returns a layout function that reuses its last result until the topology or the focused group
 * changes.
 */
function createLayoutCache(viewport: ClusterLayout['viewport']) {
  let last: { readonly key: string; readonly layout: ClusterLayout } | null = null;
  return (view: ClusterView, focusGroup: UserDisplayOptions['focusGroup']): ClusterLayout => {
    const topology = layoutTopologyOf(view);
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
