import type { DisplayItem, PaintPatch, Rect } from '../drawing/display.ts';
import { inset, overlaps } from '../drawing/geometry.ts';
import { sameItems } from '../drawing/same-items.ts';

/** What is drawn for one node of the stage, and the area it may touch. */
export interface Parcel {
  readonly node: string;
  readonly area: Rect;
  readonly items: readonly DisplayItem[];
  /** What it was drawn from, when that is known: the same inputs give the same items. */
  readonly inputs: readonly unknown[] | null;
}

/** Ports, tabs and frames reach this far out of their node. */
const REACH = 13;

export const areaAround = (box: Rect): Rect => inset(box, -REACH);

/** The parcel of before, if it was drawn from the same inputs. */
export function unchanged(
  previous: Parcel | undefined,
  node: string,
  inputs: readonly unknown[],
): Parcel | null {
  if (previous?.node !== node || previous.inputs?.length !== inputs.length) return null;
  return previous.inputs.every((input, k) => input === inputs[k]) ? previous : null;
}

/**
 * The patches that turn one picture into the next; null when the nodes are not the same ones. A patch
 * holds everything that reaches into its area, so that neighbours are not cut.
 */
export function patchesBetween(
  before: readonly Parcel[],
  after: readonly Parcel[],
): readonly PaintPatch[] | null {
  if (before.length !== after.length) return null;
  const changed: Parcel[] = [];
  for (const [k, parcel] of after.entries()) {
    const previous = before[k];
    if (previous?.node !== parcel.node) return null;
    if (previous !== parcel && !sameItems(previous.items, parcel.items)) changed.push(parcel);
  }
  return changed.map(({ area }) => ({
    area,
    items: after.flatMap((each) => (overlaps(each.area, area) ? each.items : [])),
  }));
}
