/** Says how much a subject's label would lose by covering each item of a picture. */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { DisplayItem, ItemRole, Rect, TextItem } from '../../drawing/display-list.ts';
import { insetRect, rect, unionOf } from '../../drawing/geometry.ts';
import { magnifyRect } from '../layout/magnify.ts';
import { routeBetween, wireColumnPx } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { wiresOf } from '../wires.ts';
import { boundsOf } from './bounds.ts';

export interface Obstacle {
  readonly box: Rect;
  /** One unit is as bad as one more pixel between the label and its subject. */
  readonly cost: number;
  /** True for a card, which may hold the label as long as its outline stays whole. */
  readonly isHollow?: boolean;
  /** True if only the label's plate must avoid it, and its pointer may cross it. */
  readonly isCrossable?: boolean;
}

export const COSTS = {
  subject: 5_000,
  button: 2_000,
  traffic: 500,
  name: 600,
  value: 220,
  text: 90,
  edge: 70,
  mark: 30,
  heading: 12,
  band: 6,
  wire: 1.5,
};

const ROLE_COSTS: Partial<Record<ItemRole, number>> = { seal: COSTS.name, ruler: COSTS.heading };

function textCost({ id, of }: TextItem): number {
  // The label of a cached page takes the place of its plain name.
  if (id.endsWith('.activity-place')) return 0;
  // Only the stopwatch shows that playback has skipped ahead.
  if (/^elapsed.*time$/.test(id)) return COSTS.button;
  // A number must not lose its unit, or the word “simulated”.
  if (/^(seat|elapsed)/.test(id)) return COSTS.name;
  if (of === 'headings') return COSTS.heading;
  if (/\.(client-)?name$/.test(id)) return COSTS.name;
  return id.endsWith('-value') ? COSTS.value : COSTS.text;
}

/** A wire is curved, so each of its pieces has its own bounds. */
function wireObstacles(item: DisplayItem & { kind: 'poly' }, cost: number): readonly Obstacle[] {
  const pieces: Obstacle[] = [];
  for (let k = 0; k + 2 < item.points.length; k += 8)
    pieces.push({ box: boundsOf({ ...item, points: item.points.slice(k, k + 10) }), cost });
  return pieces;
}

/** Half the size of a record on the redo stream. */
const STREAM_MARGIN = { x: 40, y: 10 };

/** Returns the areas through which records move: the column of wires, and each redo stream. */
export function trafficObstacles(
  model: ClusterModel,
  layout: ClusterLayout,
  scale: number,
  isPlaying: boolean,
): readonly Obstacle[] {
  if (!isPlaying && !model.flights.some(({ kind }) => kind === 'redo')) return [];
  const { nodeX, bands, instances } = layout;
  const streams = wiresOf(model).flatMap(({ from, to }) => {
    const route = instances.has(to) && routeBetween(layout, from, to);
    if (!route) return [];
    const ends = [0, 1].map((end) => ({ ...route.pointAt(end), w: 0, h: 0 }));
    return insetRect(unionOf(ends), -STREAM_MARGIN.x, -STREAM_MARGIN.y);
  });
  const w = wireColumnPx(layout);
  const isWired = model.zones.some(({ nodes }) => nodes.some(({ wire }) => wire));
  return [...(isWired ? [rect(nodeX - w, bands.y, w, bands.h)] : []), ...streams].map((box) => ({
    box: magnifyRect(box, scale),
    cost: COSTS.traffic,
    isCrossable: true,
  }));
}

export function obstaclesOf(item: DisplayItem, isSubject: boolean): readonly Obstacle[] {
  const { kind, role } = item;
  const weight = isSubject ? 4 : 1;
  if (role === 'edge' && kind === 'poly') return wireObstacles(item, COSTS.wire * weight);
  if (kind === 'hatch' || ['tail', 'sector', 'state', 'light', 'edge'].includes(role)) return [];
  const box = boundsOf(item);
  if (role === 'band') return [{ box, cost: COSTS.band, isHollow: true }];
  if (role === 'frame') return [{ box, cost: COSTS.edge * Math.sqrt(weight), isHollow: true }];
  // A message in flight is a button too, because a click drops it.
  if (role === 'icon' || role === 'flight')
    return [{ box: insetRect(box, -2), cost: COSTS.button }];
  if (kind === 'text') return [{ box, cost: textCost(item) * weight }];
  return [{ box, cost: (ROLE_COSTS[role] ?? COSTS.mark) * weight }];
}
