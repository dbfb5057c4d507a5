/** Says how much a subject's label would lose by covering each item of a picture. */
import type { DisplayItem, ItemRole, Rect, TextItem } from '../../drawing/display-list.ts';
import { insetRect } from '../../drawing/geometry.ts';
import { boundsOf } from './bounds.ts';

export interface Obstacle {
  readonly box: Rect;
  /** One unit is as bad as one more pixel between the label and its subject. */
  readonly cost: number;
  /** True for a card, which may hold the label as long as its outline stays whole. */
  readonly isHollow?: boolean;
}

export const COSTS = {
  subject: 5_000,
  button: 2_000,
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

function textCost({ id, of, text }: TextItem): number {
  // The label of a cached page takes the place of its plain name.
  if (id.includes('.activity') && text.endsWith('in memory')) return 0;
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
