import type { Act } from '../../../sim/aurora/intervention.ts';
import type { MenuAction } from '../actions/power-action.ts';

/**
 * Returns the act to preview for a menu action: a fault, a repair or a change to the cluster.
 * Returns null for disabled actions, workload actions and navigation.
 */
export function previewableAct({ group, disabledReason, effect }: MenuAction): Act | null {
  if (disabledReason !== undefined || group === 'Workload' || !('act' in effect)) return null;
  return effect.act;
}
