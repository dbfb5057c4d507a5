import type { KeyboardEvent } from 'react';
import { groupAtCell, type HexGrid } from '../../../../graphics/scene/fleet/hex-grid.ts';
import type { FleetCursor, FleetLayout } from '../../../../graphics/scene/fleet/layout.ts';

/** The [row, column] offset for each arrow key. */
const GRID_STEP_BY_KEY: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
};

/**
 * Returns the next group in the given direction, skipping the empty center and wrapping at row
 * ends. Returns the same group if there is none.
 */
function adjacentGroup(
  grid: HexGrid,
  group: number,
  [down, across]: readonly [number, number],
): number {
  const { columns, rows, placement } = grid;
  const step = down * columns + across;
  for (
    let cell = (placement?.cellOfGroup[group] ?? group) + step;
    cell >= 0 && cell < rows * columns;
    cell += step
  ) {
    const found = groupAtCell(grid, Math.floor(cell / columns), cell % columns);
    if (found >= 0) return found;
  }
  return group;
}

/** Shift+arrow cycles through the positions in one group: its center, then slots a to f. */
const ROTATION_BY_KEY: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

const POSITIONS_PER_GROUP = 7;

/**
 * Returns the cursor position after a key press, or null if the key is not handled. The first arrow
 * key press only reveals the cursor.
 */
export function moveFleetCursor(
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
  { grid, fleet: { groupCount } }: FleetLayout,
  cursor: FleetCursor | null,
): FleetCursor | null {
  const { group, slotIndex } = cursor ?? { group: 0, slotIndex: null };
  if (shiftKey) return rotateCursor({ group, slotIndex }, ROTATION_BY_KEY[key]);
  if (key === 'Home' || key === 'End')
    return { group: key === 'Home' ? 0 : groupCount - 1, slotIndex };
  const step = GRID_STEP_BY_KEY[key];
  return step ? { group: cursor ? adjacentGroup(grid, group, step) : group, slotIndex } : null;
}

function rotateCursor(
  { group, slotIndex }: FleetCursor,
  direction: number | undefined,
): FleetCursor | null {
  if (direction === undefined) return null;
  const position = ((slotIndex ?? -1) + 1 + direction + POSITIONS_PER_GROUP) % POSITIONS_PER_GROUP;
  return { group, slotIndex: position === 0 ? null : position - 1 };
}
