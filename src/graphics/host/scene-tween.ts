/**
 * The scenes between two pictures. An item that both pictures have moves and changes size, so an
 * opened machine grows in place. Every other item fades out early or fades in late.
 */
import type { DisplayItem, Scene } from '../scene/drawing/display-list.ts';

const LENGTHS = ['x', 'y', 'w', 'h', 'r', 'width', 'scale'] as const;
/** The share of the movement during which an item fades. */
const FADE_SHARE = 0.25;

/** Returns what an item must share with its counterpart, or null if it can have none. */
function likeness(item: DisplayItem): string | null {
  if (!item.of || item.kind === 'sprite') return null;
  // A node's squares look alike, but each stands for one copy.
  if (/\.(copy-\d|picked)/.test(item.id)) return item.id;
  const shape =
    ('text' in item && `${item.align} ${item.text}`) ||
    ('d' in item && item.d) ||
    ('points' in item && item.points.length);
  return [item.of, item.kind, item.role, shape].join();
}

const between = (from: number, to: number, progress: number): number =>
  from + (to - from) * progress;

function tweenItem(from: DisplayItem, to: DisplayItem, progress: number): DisplayItem {
  const [a, b]: Record<string, unknown>[] = [{ ...from }, { ...to }];
  const lengths = LENGTHS.flatMap((name) => {
    const [start, end] = [a?.[name], b?.[name]];
    if (typeof start !== 'number' || typeof end !== 'number') return [];
    return [[name, between(start, end, progress)]];
  });
  const points = 'points' in from &&
    'points' in to && {
      points: to.points.map((end, k) => between(from.points[k] ?? end, end, progress)),
    };
  return { ...(progress < 0.5 ? from : to), ...Object.fromEntries(lengths), ...points, id: to.id };
}

const faded = (item: DisplayItem, opacity: number): readonly DisplayItem[] =>
  opacity > 0 ? [{ ...item, alpha: (item.alpha ?? 1) * opacity }] : [];

/**
 * Returns a wire of `own` bent toward the place that its machine has in `other`, so that it stays
 * attached while it fades. Any other item is returned as it is.
 */
function attached(
  item: DisplayItem,
  own: readonly DisplayItem[],
  other: readonly DisplayItem[],
  progress: number,
): DisplayItem {
  const machine = /^wire:.*-(.*)\.wire$/.exec(item.id)?.[1];
  if (!machine || item.kind !== 'poly') return item;
  const [a, b] = [own, other].map((items) => items.find(({ id }) => id === `${machine}.plate`));
  if (a?.kind !== 'rect' || b?.kind !== 'rect') return item;
  const [x = 0, y = 0] = item.points.slice(-2);
  const [dx, dy] = [b.x + ((x - a.x) * b.w) / a.w - x, b.y + ((y - a.y) * b.h) / a.h - y];
  const step = progress / (item.points.length / 2 - 1);
  const points = item.points.map((at, k) => at + (k % 2 ? dy : dx) * Math.floor(k / 2) * step);
  return { ...item, points };
}

function tweenLayer(
  from: readonly DisplayItem[],
  to: readonly DisplayItem[],
  progress: number,
): readonly DisplayItem[] {
  const unmatched = new Set(from);
  const candidates = new Map<string | null, DisplayItem[]>();
  for (const item of from) {
    const key = likeness(item);
    if (key !== null) candidates.set(key, [...(candidates.get(key) ?? []), item]);
  }
  /** `distance` is how far the transition is from `own`. A wire lasts for as long as its machine moves. */
  const fadeOut = (item: DisplayItem, own: typeof from, other: typeof to, distance: number) => {
    const moved = attached(item, own, other, distance);
    return faded(moved, 1 - (moved === item ? distance / FADE_SHARE : distance ** 2));
  };
  const arriving = to.flatMap((item) => {
    const counterpart = candidates.get(likeness(item))?.shift();
    if (!counterpart) return fadeOut(item, to, from, 1 - progress);
    unmatched.delete(counterpart);
    return tweenItem(counterpart, item, progress);
  });
  const leaving = [...unmatched].flatMap((item) => fadeOut(item, from, to, progress));
  return [...arriving, ...leaving];
}

/** Returns the scene at `progress`, from 0 to 1. */
export const tweenScene = (from: Scene, to: Scene, progress: number): Scene => ({
  ...to,
  ground: tweenLayer(from.ground, to.ground, progress),
  actors: tweenLayer(from.actors, to.actors, progress),
  front: tweenLayer(from.front, to.front, progress),
});
