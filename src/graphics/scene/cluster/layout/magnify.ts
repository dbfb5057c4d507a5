/** Enlarges a finished picture, so that one design serves a laptop and a lecture hall. */
import type { DisplayItem, Rect } from '../../drawing/display-list.ts';
import { clamp } from '../../drawing/geometry.ts';

const LENGTHS = ['x', 'y', 'w', 'h', 'r', 'width', 'scale', 'pitch', 'size'] as const;
const LENGTH_LISTS = ['points', 'dash'] as const;

const MAX_SCALE = 2.5;

/** Steps of an eighth keep the number of distinct fonts small. */
export const magnificationFor = (w: number, h: number, design: Pick<Rect, 'w' | 'h'>): number =>
  clamp(Math.floor(Math.min(w / design.w, h / design.h) * 8) / 8, 1, MAX_SCALE);

export const magnifyRect = <R extends Rect>(box: R, k: number): R =>
  k === 1 ? box : { ...box, x: box.x * k, y: box.y * k, w: box.w * k, h: box.h * k };

function magnifyItem(item: DisplayItem, k: number): DisplayItem {
  const fields: Record<string, unknown> = { ...item };
  for (const name of LENGTHS) if (typeof fields[name] === 'number') fields[name] *= k;
  for (const name of LENGTH_LISTS)
    if (Array.isArray(fields[name])) fields[name] = fields[name].map((each: number) => each * k);
  if (item.kind === 'text')
    fields['font'] = item.font.replace(`${item.size}px`, `${item.size * k}px`);
  if (item.kind === 'path' && item.clip) fields['clip'] = magnifyRect(item.clip, k);
  return { ...item, ...fields };
}

export const magnifyItems = (items: readonly DisplayItem[], k: number): readonly DisplayItem[] =>
  k === 1 ? items : items.map((item) => magnifyItem(item, k));
