/** Draws the volume map, and the cluster in the space that is left below it. */

import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import { createMemo } from '../../../../base/memoize.ts';
import type { DisplayItem, MeasureText } from '../../drawing/display-list.ts';
import type { ClusterViewport } from '../display.ts';
import { magnifyRect } from '../layout/magnify.ts';
import { type ClusterRenderer, scaleFor } from '../painter.ts';
import { PartCache } from '../part-cache.ts';
import { explainWithMap } from './explain.ts';
import { type DrawnMap, layoutMap } from './layout.ts';
import { listMapParts } from './parts.ts';

/** The picture has no map if its run has none, or if it is too low. */
export type RendererWithMap = (
  ...input: Parameters<ClusterRenderer>
) => ReturnType<ClusterRenderer> & { readonly map?: DrawnMap };

type Items = readonly DisplayItem[];

/** A presented picture is magnified to fill its height, so it must leave this share for the map. */
const PRESENTED_MAP_SHARE = 0.08;

const withoutMap = ({ area, ...rest }: ClusterViewport): ClusterViewport => ({
  ...rest,
  area: { ...area, h: area.h * (1 - PRESENTED_MAP_SHARE) },
});

function divide(
  viewport: ClusterViewport,
  { placeCount, lanes }: VolumeMapModel,
  hasLine: boolean,
) {
  const { area, isPresenting } = viewport;
  const scale = scaleFor(isPresenting ? withoutMap(viewport) : viewport);
  const whole = magnifyRect(area, 1 / scale);
  const layout = layoutMap(whole, placeCount, lanes.length, hasLine, isPresenting);
  if (!layout) return null;
  const mapPx = Math.round(layout.box.h * scale);
  const below = { ...viewport, scale, area: { ...area, y: area.y + mapPx, h: area.h - mapPx } };
  return { layout, scale, below };
}

export function withMap(measure: MeasureText, renderCluster: ClusterRenderer): RendererWithMap {
  const spaceMemo = createMemo<ReturnType<typeof divide>>();
  const cacheMemo = createMemo<PartCache>();
  const mapMemo = createMemo<{ drawn: DrawnMap; items: Items; description: string }>();
  const actorsMemo = createMemo<Items>();
  let shownActors: Items | undefined;
  return (model, viewport, display) => {
    const [{ map }, hasLine] = [model, !!model.client?.line];
    const space =
      map &&
      spaceMemo([viewport, map.placeCount, map.lanes.length, hasLine], () =>
        divide(viewport, map, hasLine),
      );
    if (!space) return renderCluster(model, viewport, display);
    const { layout, scale, below } = space;
    const cache = cacheMemo([space, display.theme], () => new PartCache(measure, scale, display));
    const cluster = renderCluster(model, below, display);
    const { drawn, items, description } = mapMemo([map, cache, cluster.layout], () => {
      const hasButtons = map.isPickable && !viewport.isReadOnly;
      const { parts, description } = listMapParts(map, layout, hasButtons, cluster.boxesOfGroup);
      return { drawn: { model: map, layout, scale }, items: cache.actors(parts), description };
    });
    const { scene, dirty } = cluster;
    const actors = actorsMemo([scene.actors, items], () => scene.actors.concat(items));
    const hasChanged = actors !== shownActors;
    shownActors = actors;
    return {
      ...cluster,
      map: drawn,
      scene: { ...scene, actors },
      dirty: { ...dirty, actors: hasChanged },
      description: `${cluster.description} ${description}`,
      explainAt: (at) => explainWithMap(drawn, cluster, at),
    };
  };
}
