import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { type MachineHandlers, machineItems } from './machine-items.ts';
import { openMenu } from './menu.tsx';

/** Opens the menu of a machine or a zone. The sandbox loads this on first use. */
export function openMachineMenu(
  player: ReadonlyPlayer,
  subject: EntityRef,
  handlers: MachineHandlers,
): void {
  openMenu(player, subject, (view) => machineItems(view, subject, handlers));
}
