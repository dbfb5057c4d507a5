import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import { type ClusterPicture, createClusterRenderer } from '../cluster/cluster-picture.ts';
import type { ClusterViewport, FrameDisplay } from '../cluster/display.ts';
import { clusterViewportIn } from '../cluster/viewport.ts';
import { rect } from '../drawing/geometry.ts';
import type { Viewport } from '../drawing/picture.ts';
import { drawMarkLegend, markLegendHeight } from './mark-legend.ts';

/** Creates a renderer for one size. A picture of whole logs gets a legend, which is also printed. */
export function createProblemRenderer(outer: Omit<Viewport, 'theme'>) {
  const { widthPx, heightPx, measure } = outer;
  const render = createClusterRenderer(measure);
  const legendPx = markLegendHeight(widthPx);
  const legendBox = rect(8, heightPx - legendPx, widthPx - 16, legendPx);
  const above = (bottom: number): ClusterViewport =>
    clusterViewportIn({ widthPx, heightPx, isReadOnly: true }, 0, bottom);
  const [full, aboveLegend] = [above(heightPx), above(legendBox.y + 2)];
  return (
    model: ClusterModel,
    display: FrameDisplay,
  ): Pick<ClusterPicture, 'scene' | 'layout' | 'scale'> => {
    if (!model.log.isWhole) return render(model, full, display);
    const { scene, layout, scale } = render(model, aboveLegend, display);
    const legend = drawMarkLegend(model, legendBox, { ...outer, theme: display.theme });
    return { scene: { ...scene, front: [...scene.front, ...legend] }, layout, scale };
  };
}
