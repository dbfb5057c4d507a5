import type { Act } from '../../../sim/aurora/intervention.ts';
import type { MenuAction } from '../actions/power-action.ts';

/** The act whose consequences are worth knowing before: what breaks, heals or changes the cluster, if it can be done. */
export function previewableAct({ group, disabledReason, effect }: MenuAction): Act | null {
  if (disabledReason !== undefined || group === 'Workload' || !('act' in effect)) return null;
  return effect.act;
}
