/**
 * The scenes between two pictures. An item that both pictures have moves and changes size, so an
 * opened machine grows in place. Every other item fades out early or fades in late.
 */
import type { DisplayItem, Scene } from '../scene/drawing/display-list.ts';
import { clamp } from '../scene/drawing/geometry.ts';

const LENGTHS = ['x', 'y', 'w', 'h', 'r', 'width', 'scale'] as const;
/** The share of the movement during which an item fades. */
const FADE_SHARE = 0.25;

/** Returns what an item must share with its counterpart, or null if it can have none. */
function likeness(item: DisplayItem): string | null {
  if (!item.of || item.kind === 'sprite') return null;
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
  const arriving = to.flatMap((item) => {
    const counterpart = candidates.get(likeness(item))?.shift();
    if (!counterpart) return faded(item, clamp(1 - (1 - progress) / FADE_SHARE, 0, 1));
    unmatched.delete(counterpart);
    return tweenItem(counterpart, item, progress);
  });
  const leaving = [...unmatched].flatMap((item) => faded(item, 1 - progress / FADE_SHARE));
  return [...arriving, ...leaving];
}

/** Returns the scene at `progress`, from 0 to 1. */
export const tweenScene = (from: Scene, to: Scene, progress: number): Scene => ({
  ...to,
  ground: tweenLayer(from.ground, to.ground, progress),
  actors: tweenLayer(from.actors, to.actors, progress),
  front: tweenLayer(from.front, to.front, progress),
});
