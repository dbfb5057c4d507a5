import { easeSinInOut } from 'd3-ease';
import type { DisplayItem, Point, Rect } from '../drawing/display.ts';
import { center, clamp, contains, pointBetween } from '../drawing/geometry.ts';

/** What can be seen, and where things are in it that may be seen elsewhere, too. */
export interface DiagramFrame {
  readonly items: readonly DisplayItem[];
  readonly places: Readonly<Record<string, Rect>>;
}

/** Items drawn alike, and how: `screen = k · item + (x, y)`, with so much strength. */
export interface Passage {
  readonly items: readonly DisplayItem[];
  readonly k: number;
  readonly x: number;
  readonly y: number;
  readonly strength: number;
}

const sizeOf = ({ w, h }: Rect): number => Math.sqrt(Math.max(1, w * h));

/** From one place to another: the middle goes straight, the size grows evenly. */
function placed(
  source: Rect,
  from: Rect,
  to: Rect,
  share: number,
): Omit<Passage, 'items' | 'strength'> {
  const size = sizeOf(from) * (sizeOf(to) / sizeOf(from)) ** share;
  const k = size / sizeOf(source);
  const { x, y } = pointBetween(center(from), center(to), share);
  const middle = center(source);
  return { k, x: x - middle.x * k, y: y - middle.y * k };
}

/** The largest thing that both show is what the camera moves around; null where they share nothing. */
function heldIn(from: DiagramFrame, to: DiagramFrame): string | null {
  const shared = Object.keys(from.places).filter((name) => name in to.places);
  const sizeIn = ({ places }: DiagramFrame, name: string): number => {
    const place = places[name];
    return place ? sizeOf(place) : 0;
  };
  const size = (name: string): number => Math.max(sizeIn(from, name), sizeIn(to, name));
  return shared.reduce<string | null>(
    (best, name) => (best === null || size(name) > size(best) ? name : best),
    null,
  );
}

/** One picture on its way: what both show goes to its new place, all else with the camera. */
function passages(
  frame: DiagramFrame,
  from: DiagramFrame,
  to: DiagramFrame,
  share: number,
  strength: number,
) {
  const held = heldIn(from, to);
  const found: Passage[] = [];
  let run: DisplayItem[] = [];
  let name: string | null | undefined;
  for (const item of frame.items) {
    const isShared = item.of !== undefined && item.of in from.places && item.of in to.places;
    const by = isShared ? (item.of ?? held) : held;
    if (by !== name || run.length === 0) {
      run = [];
      name = by;
      const [source, a, b] = [frame, from, to].map(({ places }) => (by ? places[by] : undefined));
      const transform = source && a && b ? placed(source, a, b, share) : { k: 1, x: 0, y: 0 };
      found.push({ items: run, ...transform, strength });
    }
    run.push(item);
  }
  return found;
}

const smooth = (share: number): number => easeSinInOut(clamp(share, 0, 1));

/** What lies between two pictures, bottom first: the old one goes as the new one comes, around what both show. */
export const between = (
  from: DiagramFrame,
  to: DiagramFrame,
  share: number,
): readonly Passage[] => [
  ...passages(from, from, to, share, 1 - smooth((share - 0.35) / 0.5)),
  ...passages(to, from, to, share, smooth((share - 0.15) / 0.5)),
];

/** Less is no way to go. */
const MIN_MOVE_PX = 8;

/** Whether anything that both pictures show stands elsewhere in the later one, or there is nothing in common. */
export function hasMoved(before: DiagramFrame['places'], now: DiagramFrame['places']): boolean {
  const shared = Object.entries(now).filter(([name]) => name in before);
  return (
    shared.length === 0 ||
    shared.some(([name, place]) => {
      const [a, b] = [center(before[name] ?? place), center(place)];
      const grown = Math.abs(sizeOf(before[name] ?? place) - sizeOf(place));
      return Math.hypot(a.x - b.x, a.y - b.y) + grown > MIN_MOVE_PX;
    })
  );
}

/** The smallest thing at a place that other pictures show as well; null where there is none. */
export function entityIdAt(frame: DiagramFrame | null, at: Point): string | null {
  const hits = Object.entries(frame?.places ?? {}).filter(([, place]) => contains(place, at));
  const [smallest] = hits.sort(([, a], [, b]) => a.w * a.h - b.w * b.h);
  return smallest?.[0] ?? null;
}
