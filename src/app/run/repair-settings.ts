import type { RepairSettings } from '../../status/components/repair-outlook.ts';
import type { RunPlayer } from './run-player.ts';
import { currentWorkload } from './workload.ts';

export const REPAIR_LABEL = 'Let Aurora repair it';

export function currentRepairSettings(player: RunPlayer): RepairSettings {
  const { on, readPermille } = currentWorkload(player);
  return {
    detectsFailures: player.run().scenario.config.detection.on,
    hasWrites: (on && readPermille < 1_000) || player.view().application !== undefined,
  };
}
