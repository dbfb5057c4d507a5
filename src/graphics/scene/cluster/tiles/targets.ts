/** The tiles' buttons, which take the keys of the ARIA grid pattern. */
import type { MachineModel } from '../../../../analysis/cluster/model.ts';
import { center, rect, right } from '../../drawing/geometry.ts';
import type { GridKeys } from '../../drawing/picture.ts';
import type { ClusterTarget } from '../display.ts';
import type { MachinePlace } from '../layout/types.ts';
import { MIN_TARGET_PX, withIconAt } from '../menus/boxes.ts';
import { machineTargets } from '../targets.ts';

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

/** A key leads from a menu to another menu, so that the next Enter does not kill. */
const gridKeys: GridKeys = (targets, from, key, hasCtrl) => {
  const cells = targets.filter((each) => each.gridKeys && !each.menuOf === !from.menuOf);
  const row = cells.filter(({ y }) => y === from.y);
  const column = cells.filter(({ x }) => x === from.x);
  if (key === 'Home' || key === 'End') return (hasCtrl ? cells : row).at(key === 'Home' ? 0 : -1);
  const step = STEPS[key];
  if (hasCtrl || !step) return undefined;
  const line = key === 'ArrowUp' || key === 'ArrowDown' ? column : row;
  return line[line.indexOf(from) + step] ?? from;
};

/** Tiles stand close together, so a menu keeps to its tile's corner. */
export function tileTargets(machine: MachineModel, place: MachinePlace): readonly ClusterTarget[] {
  const { box, power } = place;
  const corner = rect(right(box) - MIN_TARGET_PX, box.y, MIN_TARGET_PX, MIN_TARGET_PX);
  // A fault's icon takes the place of the power icon.
  const icon = power && !machine.note?.icon && withIconAt(box, power);
  return machineTargets(machine, place).map((target) => ({
    ...target,
    ...(target.menuOf ? withIconAt(corner, center(corner)) : icon),
    gridKeys,
  }));
}
