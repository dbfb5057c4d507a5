/** Finds a subject among the items of a drawn picture. */
import { group } from 'd3-array';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { type PartId, splitPart } from '../../../../text/subject.ts';
import type { DisplayItem, Rect } from '../../drawing/display-list.ts';
import { encloses, insetRect, rect, unionOf } from '../../drawing/geometry.ts';
import { boundsOf } from './bounds.ts';
import { nameOf, ownerOf, type Selector, selectorsOf } from './selectors.ts';

/** Where a picture has drawn its subject. */
export interface ShownSubject {
  /** The bounds of each part. The list is empty for a part that the picture lacks. */
  readonly parts: ReadonlyMap<PartId, readonly Rect[]>;
  readonly label: Rect | null;
}

export type ItemTest = (item: DisplayItem) => boolean;

/** A log or a record is small, so a subject in only one or two rows takes their outlines too. */
function cardSelectors(parts: readonly PartId[]): readonly Selector[] {
  const ids = parts.flatMap((part) => /^(?:log|gap|record):(.*)/.exec(part)?.[1] ?? []);
  return new Set(ids).size > 2 ? [] : ids.map((owner) => ({ owner, names: /^plate/ }));
}

export function createSubjectTest(
  model: ClusterModel,
  parts: readonly PartId[],
  actors: readonly DisplayItem[],
): ItemTest {
  const selectors = group(
    parts.flatMap((part) => selectorsOf(model, part)).concat(cardSelectors(parts)),
    ({ owner }) => owner,
  );
  const isNamed: ItemTest = (item) =>
    selectors.get(ownerOf(item))?.some(({ names }) => !names || names.test(nameOf(item))) ?? false;
  // The labels in an opened machine have no names, so they belong to the shape that holds them.
  const shapes = actors
    .filter((item) => item.of === 'inside' && item.role === 'chip' && isNamed(item))
    .map(boundsOf);
  return (item) =>
    isNamed(item) || (item.of === 'inside' && shapes.some((box) => encloses(box, boundsOf(item))));
}

/** A label points at the middle of a wire, whose bounds are mostly empty. */
function anchorBounds(item: DisplayItem): Rect {
  // A pointer that touches a gap's cross would read as one of its strokes.
  if (item.id.endsWith('-missing')) return insetRect(boundsOf(item), -5);
  if (item.kind !== 'poly' || item.role !== 'edge') return boundsOf(item);
  const [x = 0, y = 0] = item.points.slice(2 * Math.floor(item.points.length / 4));
  return rect(x, y, 0, 0);
}

/** Returns a function that lists the bounds of a part, with one entry for each of its members. */
export function createPartFinder(
  model: ClusterModel,
  items: readonly DisplayItem[],
  boxes: Readonly<Record<string, Rect>>,
) {
  const byOwner = group(items, ownerOf);
  const locate = ({ owner, names, anchor, box }: Selector): Rect | [] => {
    const fallback: Rect | [] = boxes[box ?? ''] ?? [];
    if (box && !anchor) return fallback;
    if (anchor === null) return [];
    const found = byOwner
      .get(owner)
      ?.filter((item) => [names, anchor].every((each) => !each || each.test(nameOf(item))));
    return found?.length ? insetRect(unionOf(found.map(anchorBounds)), -1) : fallback;
  };
  return function find(part: PartId): readonly Rect[] {
    const found = selectorsOf(model, part).flatMap(locate);
    const [kind, id] = splitPart(part);
    if (found.length > 0) return kind === 'power' ? found.map((box) => insetRect(box, -4)) : found;
    // A record that has not arrived leaves only a gap, and a video has no power icons.
    if (kind === 'record' || kind === 'gap') return find(`log:${id}`);
    if (kind === 'records') return find('logs');
    return kind === 'power' ? [...find(`machine:${id}`), ...find(`zone:${id}`)] : [];
  };
}

/** Returns the bounds of the first part that is drawn, and of the other parts of its kind. */
export function anchorsOf(parts: ShownSubject['parts']): readonly Rect[] {
  const drawn = [...parts].filter(([, boxes]) => boxes.length > 0);
  const kinds = drawn.map(([part]) =>
    /^(figure|inside|marker|messages):/.test(part) ? part : splitPart(part)[0],
  );
  const isGroup = kinds.filter((kind) => kind === kinds[0]).length > 2;
  return drawn.flatMap(([, boxes], k) =>
    k === 0 || (isGroup && kinds[k] === kinds[0]) ? boxes : [],
  );
}
