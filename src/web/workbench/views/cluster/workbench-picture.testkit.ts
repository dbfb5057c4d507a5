import type { ClusterOptions, ClusterSource } from '../../../../analysis/cluster/options.ts';
import { deriveWorkbenchModel } from '../../../../analysis/cluster/workbench-model.ts';
import { createClusterRenderer } from '../../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterDisplay } from '../../../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../../../graphics/scene/cluster/viewport.ts';
import type { PictureSize } from '../../../../graphics/scene/drawing/picture.ts';
import { estimateTextWidth } from '../../../../graphics/scene/measure.testkit.ts';
import { sceneItems, sceneTexts } from '../../../../graphics/scene/texts.testkit.ts';

interface DrawOptions {
  readonly options?: ClusterOptions;
  readonly size?: PictureSize;
  readonly display?: Partial<ClusterDisplay>;
}

/** Draws one paused moment as the Cluster view does. */
export function drawWorkbench(
  source: ClusterSource,
  { options, size = { widthPx: 1_088, heightPx: 692 }, display }: DrawOptions = {},
) {
  const { view } = source;
  const model = deriveWorkbenchModel(source, options);
  const picture = createClusterRenderer(estimateTextWidth)(model, clusterViewportIn(size), {
    theme: 'light',
    shownUs: view.timeUs,
    rateUs: 500,
    reducedMotion: false,
    messageLabels: 'contents',
    hasMenus: true,
    offersReplica: true,
    ...display,
  });
  const items = sceneItems(picture.scene);
  return {
    model,
    picture,
    ids: items.map(({ id }) => id),
    texts: sceneTexts(picture.scene),
    /** Returns the line under a machine's name, or a service's label. */
    noteOf: (id: string) =>
      items.flatMap((item) =>
        item.kind === 'text' && item.id === `${id}.state` ? item.text : [],
      )[0],
  };
}
