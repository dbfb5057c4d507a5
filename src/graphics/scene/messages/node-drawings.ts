import type { DisplayItem, PaintPatch, Rect } from '../drawing/display-list.ts';
import { insetRect, overlaps } from '../drawing/geometry.ts';
import { areItemListsEqual } from '../drawing/same-items.ts';

/** What is drawn for one node of the stage, and the area it may touch. */
export interface NodeDrawing {
  readonly node: string;
  readonly area: Rect;
  readonly items: readonly DisplayItem[];
  /** What it was drawn from, when that is known: the same inputs give the same items. */
  readonly inputs: readonly unknown[] | null;
}

/** Ports, tabs and frames reach this far out of their node. */
const OVERFLOW_PX = 13;

export const nodePaintArea = (box: Rect): Rect => insetRect(box, -OVERFLOW_PX);

/** The parcel of before, if it was drawn from the same inputs. */
export function reuseIfUnchanged(
  previous: NodeDrawing | undefined,
  node: string,
  inputs: readonly unknown[],
): NodeDrawing | null {
  if (previous?.node !== node || previous.inputs?.length !== inputs.length) return null;
  return previous.inputs.every((input, k) => input === inputs[k]) ? previous : null;
}

/**
 * The patches that turn one picture into the next; null when the nodes are not the same ones. A patch
 * holds everything that reaches into its area, so that neighbours are not cut.
 */
export function diffNodeDrawings(
  before: readonly NodeDrawing[],
  after: readonly NodeDrawing[],
): readonly PaintPatch[] | null {
  if (before.length !== after.length) return null;
  const changed: NodeDrawing[] = [];
  for (const [k, drawing] of after.entries()) {
    const previous = before[k];
    if (previous?.node !== drawing.node) return null;
    if (previous !== drawing && !areItemListsEqual(previous.items, drawing.items))
      changed.push(drawing);
  }
  return changed.map(({ area }) => ({
    area,
    items: after.flatMap((each) => (overlaps(each.area, area) ? each.items : [])),
  }));
}
