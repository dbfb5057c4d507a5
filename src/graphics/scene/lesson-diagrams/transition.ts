import { easeSinInOut } from 'd3-ease';
import type { DisplayItem, Point, Rect } from '../drawing/display-list.ts';
import { center, clamp, contains, pointBetween } from '../drawing/geometry.ts';

export interface EntityBox extends Rect {
  /** Set if the diagram animates the entity itself, so that its movement needs no transition. */
  readonly isAnimated?: true;
}

/** A diagram's display items, and the bounds of the entities that other diagrams may also show. */
export interface DiagramFrame {
  readonly items: readonly DisplayItem[];
  readonly boxes: Readonly<Record<string, EntityBox>>;
}

/** A batch of items that share an opacity and a transform: `screen = scale · item + (x, y)`. */
export interface TransitionLayer {
  readonly items: readonly DisplayItem[];
  readonly scale: number;
  readonly x: number;
  readonly y: number;
  readonly opacity: number;
}

const sizeOf = ({ w, h }: Rect): number => Math.sqrt(Math.max(1, w * h));

/**
 * Returns the transform that maps `source` to a box between `from` and `to`. The center is
 * interpolated linearly, and the size geometrically.
 */
function interpolateTransform(
  source: Rect,
  from: Rect,
  to: Rect,
  progress: number,
): Omit<TransitionLayer, 'items' | 'opacity'> {
  const size = sizeOf(from) * (sizeOf(to) / sizeOf(from)) ** progress;
  const scale = size / sizeOf(source);
  const { x, y } = pointBetween(center(from), center(to), progress);
  const middle = center(source);
  return { scale, x: x - middle.x * scale, y: y - middle.y * scale };
}

/**
 * Returns the ID of the largest entity in both diagrams, which the camera follows. Null if they
 * share no entity.
 */
function findAnchor(from: DiagramFrame, to: DiagramFrame): string | null {
  const shared = Object.keys(from.boxes).filter((name) => name in to.boxes);
  const sizeIn = ({ boxes }: DiagramFrame, name: string): number => {
    const box = boxes[name];
    return box ? sizeOf(box) : 0;
  };
  const size = (name: string): number => Math.max(sizeIn(from, name), sizeIn(to, name));
  return shared.reduce<string | null>(
    (best, name) => (best === null || size(name) > size(best) ? name : best),
    null,
  );
}

/**
 * Splits one diagram into transformed layers. Each entity that appears in both diagrams moves to
 * its new position. All other items move with the largest such entity (see `findAnchor`).
 */
function layersOf(
  frame: DiagramFrame,
  from: DiagramFrame,
  to: DiagramFrame,
  progress: number,
  opacity: number,
) {
  const anchor = findAnchor(from, to);
  const layers: TransitionLayer[] = [];
  let batch: DisplayItem[] = [];
  let name: string | null | undefined;
  for (const item of frame.items) {
    const isShared = item.of !== undefined && item.of in from.boxes && item.of in to.boxes;
    const anchorId = isShared ? (item.of ?? anchor) : anchor;
    if (anchorId !== name || batch.length === 0) {
      batch = [];
      name = anchorId;
      const [source, a, b] = [frame, from, to].map(({ boxes }) =>
        anchorId ? boxes[anchorId] : undefined,
      );
      const transform =
        source && a && b ? interpolateTransform(source, a, b, progress) : { scale: 1, x: 0, y: 0 };
      layers.push({ items: batch, ...transform, opacity });
    }
    batch.push(item);
  }
  return layers;
}

const ease = (progress: number): number => easeSinInOut(clamp(progress, 0, 1));

/**
 * Returns the layers of a transition at `progress`, bottom first. The old diagram fades out and the
 * new one fades in, aligned on the entities that they share.
 */
export const transitionLayers = (
  from: DiagramFrame,
  to: DiagramFrame,
  progress: number,
): readonly TransitionLayer[] => [
  ...layersOf(from, from, to, progress, 1 - ease((progress - 0.35) / 0.5)),
  ...layersOf(to, from, to, progress, ease((progress - 0.15) / 0.5)),
];

/** A smaller change is not worth animating. */
const MIN_MOVE_PX = 8;

/** True if any shared entity has moved or changed size, or if the diagrams share no entity. */
export function hasLayoutMoved(before: DiagramFrame['boxes'], now: DiagramFrame['boxes']): boolean {
  if (before === now) return false;
  const shared = Object.entries(now).filter(([name]) => name in before);
  return (
    shared.length === 0 ||
    shared.some(([name, box]) => {
      if (box === before[name] || (box.isAnimated && before[name]?.isAnimated)) return false;
      const [a, b] = [center(before[name] ?? box), center(box)];
      const grown = Math.abs(sizeOf(before[name] ?? box) - sizeOf(box));
      return Math.hypot(a.x - b.x, a.y - b.y) + grown > MIN_MOVE_PX;
    })
  );
}

/** Returns the ID of the smallest entity at a point, or null if there is none. */
export function entityIdAt(frame: DiagramFrame | null, at: Point): string | null {
  const hits = Object.entries(frame?.boxes ?? {}).filter(([, box]) => contains(box, at));
  const [smallest] = hits.sort(([, a], [, b]) => a.w * a.h - b.w * b.h);
  return smallest?.[0] ?? null;
}
