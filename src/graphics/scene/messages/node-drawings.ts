import type { DisplayItem } from '../drawing/display-list.ts';

/** The display items of one node in the cluster view. */
export interface NodeDrawing {
  readonly node: string;
  readonly items: readonly DisplayItem[];
  /**
   * The values that the items were computed from, or null if they are not tracked. The same inputs
   * produce the same items.
   */
  readonly inputs: readonly unknown[] | null;
}

/** Returns the previous drawing if it was computed from the same inputs, or null otherwise. */
export function reuseIfUnchanged(
  previous: NodeDrawing | undefined,
  node: string,
  inputs: readonly unknown[],
): NodeDrawing | null {
  if (previous?.node !== node || previous.inputs?.length !== inputs.length) return null;
  return previous.inputs.every((input, k) => input === inputs[k]) ? previous : null;
}
