import type { KeyboardEvent } from 'react';
import { groupAtCell, type HexGrid } from '../../../../graphics/scene/fleet/comb.ts';
import type { FleetCursor, FleetLayout } from '../../../../graphics/scene/fleet/plan.ts';

/** Rows down and columns across. */
const STEPS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
};

/** The next group that way, across the free middle and the end of a row; the same where there is none. */
function beside(grid: HexGrid, group: number, [down, across]: readonly [number, number]): number {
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

/** With Shift around the copies of one group: the middle, then places a to f. */
const TURNS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

const STOPS = 7;

/** Where a key takes the cursor; null when it means nothing. The first key shows where one is. */
export function movedCursor(
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
  { grid, fleet: { groupCount } }: FleetLayout,
  cursor: FleetCursor | null,
): FleetCursor | null {
  const { group, slotIndex } = cursor ?? { group: 0, slotIndex: null };
  if (shiftKey) return turned({ group, slotIndex }, TURNS[key]);
  if (key === 'Home' || key === 'End')
    return { group: key === 'Home' ? 0 : groupCount - 1, slotIndex };
  const step = STEPS[key];
  return step ? { group: cursor ? beside(grid, group, step) : group, slotIndex } : null;
}

function turned({ group, slotIndex }: FleetCursor, turn: number | undefined): FleetCursor | null {
  if (turn === undefined) return null;
  const stop = ((slotIndex ?? -1) + 1 + turn + STOPS) % STOPS;
  return { group, slotIndex: stop === 0 ? null : stop - 1 };
}
