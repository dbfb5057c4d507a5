import type { DisplayItem, PaintPatch, Rect } from '../drawing/display-list.ts';
import { insetRect, overlaps } from '../drawing/geometry.ts';
import { areItemListsEqual } from '../drawing/same-items.ts';

/** The display items of one node in the cluster view, and the area that they may paint. */
export interface NodeDrawing {
  readonly node: string;
  readonly area: Rect;
  readonly items: readonly DisplayItem[];
  /**
   * The values that the items were computed from, or null if they are not tracked. The same inputs
   * produce the same items.
   */
  readonly inputs: readonly unknown[] | null;
}

/** Ports, tabs and frames extend up to this far outside a node's box. */
const OVERFLOW_PX = 13;

export const nodePaintArea = (box: Rect): Rect => insetRect(box, -OVERFLOW_PX);

/** Returns the previous drawing if it was computed from the same inputs, or null otherwise. */
export function reuseIfUnchanged(
  previous: NodeDrawing | undefined,
  node: string,
  inputs: readonly unknown[],
): NodeDrawing | null {
  if (previous?.node !== node || previous.inputs?.length !== inputs.length) return null;
  return previous.inputs.every((input, k) => input === inputs[k]) ? previous : null;
}

/**
 * Returns the patches that repaint the changed nodes, or null if the list of nodes itself has
 * changed. A patch includes every drawing that overlaps its area, so that repainting does not erase
 * part of a neighbor.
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
