import type { RepairSettings } from '../../status/components/repair-outlook.ts';
import type { ReadonlyPlayer } from './run-player.ts';
import { currentWorkload } from './workload.ts';

export const REPAIR_LABEL = 'Let Aurora repair it';

export function currentRepairSettings(player: ReadonlyPlayer): RepairSettings {
  const { on, readPermille } = currentWorkload(player);
  const { detection } = player.run().scenario.config;
  return {
    detectsFailures: detection.on,
    checksNodes: detection.checksNodes,
    hasWrites: (on && readPermille < 1_000) || player.view().application !== undefined,
  };
}
