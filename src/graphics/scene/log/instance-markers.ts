import { groups as groupedBy } from 'd3-array';
import { isActiveWriter, runningReplicas } from '../../../status/components/nodes.ts';
import { formatList, plural } from '../../../text/format.ts';
import { baselineAt, TAG_FONT } from '../cluster/marks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { INSTANCE_MARKER_PX, type LogLayout, lsnRightEdgeX } from './log-layout.ts';

/**
 * A capsule below the tracks that marks the log position of the writer, or of the replicas that are
 * at the same position.
 */
export interface InstanceMarker extends Rect {
  readonly ids: readonly string[];
  readonly text: string;
  readonly isWriter: boolean;
  /** The x coordinate of the marked LSN on the tracks. */
  readonly lsnX: number;
}

const GAP_PX = 6;

/**
 * Places the markers from right to left, each as close to its LSN as the previous marker allows.
 * Markers that do not fit are omitted.
 */
export function layoutInstanceMarkers(
  layout: LogLayout,
  { measure }: Pen,
): readonly InstanceMarker[] {
  const { view, widthPx, heightPx } = layout;
  const replicas = groupedBy(runningReplicas(view), ({ readPoint }) =>
    lsnRightEdgeX(layout, readPoint),
  ).map(([lsnX, all]) => {
    const ids = all.map(({ id }) => id);
    return {
      lsnX,
      ids,
      text: ids.length > 2 ? `${ids.length} replicas` : ids.join(' '),
      isWriter: false,
    };
  });
  const writers = view.instances
    .filter(isActiveWriter)
    .slice(0, 1)
    .map(({ id }) => {
      const lsnX = lsnRightEdgeX(layout, Math.max(view.volume.allocated, view.volume.vdl));
      return { lsnX, ids: [id], text: id === 'W' ? 'Writer' : `${id} (writer)`, isWriter: true };
    });
  const h = INSTANCE_MARKER_PX;
  const markers: InstanceMarker[] = [];
  let freeX = widthPx - GAP_PX;
  for (const { lsnX, ...each } of [
    ...writers,
    ...replicas.toSorted((a, b) => (b.lsnX ?? 0) - (a.lsnX ?? 0)),
  ]) {
    const w = measure(each.text, TAG_FONT.font) + h * 0.8;
    const x = Math.min((lsnX ?? 0) - w / 2, freeX - w);
    if (lsnX === null || x < -w / 2) continue;
    markers.push({ ...each, lsnX, ...rect(x, heightPx - h - 2, w, h) });
    freeX = x - GAP_PX;
  }
  // At the start of the log, markers can overflow the left edge, so shift them all to the right.
  const shift = Math.max(0, -freeX);
  return markers.map((marker) => ({ ...marker, x: marker.x + shift }));
}

/** Draws the markers for the writer's latest LSN and the replicas' read points. */
export function drawInstanceMarkers(
  pen: Pen,
  layout: LogLayout,
  markers: readonly InstanceMarker[],
): void {
  const { colors } = pen;
  for (const { ids, text, isWriter, lsnX, x, y, w, h } of markers)
    pen.withOwner(ids.join(' '), 1, () => {
      const leaderLine = [x + w / 2, y, lsnX, y - 6, lsnX, layout.top];
      pen.poly('line', 'ruler', leaderLine, { stroke: colors.lineStrong, width: 1 });
      const outline = isWriter
        ? { stroke: colors.text, width: 2 }
        : { stroke: colors.lineStrong, width: 1.25 };
      pen.rect('capsule', 'frame', rect(x, y, w, h), h / 2, { fill: colors.surface, ...outline });
      const textStyle = { face: TAG_FONT, fill: colors.text, align: 'center' } as const;
      pen.text('name', text, x + w / 2, baselineAt(y + h / 2, TAG_FONT), textStyle);
    });
}

export const instanceMarkerTargets = (
  { view }: LogLayout,
  markers: readonly InstanceMarker[],
): readonly HitTarget[] =>
  markers.map(({ ids, isWriter, x, y, w, h }) => {
    const [id = ''] = ids;
    const point = view.instances.find((each) => each.id === id)?.readPoint;
    const name = isWriter
      ? `The writer’s latest LSN is ${Math.max(view.volume.allocated, view.volume.vdl)}.`
      : `${formatList(ids)} ${plural(ids.length, 'serves', 'serve')} reads as of LSN ${point}.`;
    return { id: `reader ${id}`, name, entity: { kind: 'instance', id }, x, y, w, h };
  });
