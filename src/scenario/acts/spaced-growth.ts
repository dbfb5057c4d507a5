import { GROW_SPACING_US } from '../../sim/aurora/control/control-growth.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';

/** One press adds this many groups. The map keeps space for them, so that its columns stand still. */
export const GROUPS_PER_PRESS = 8;

export const isCountedGrowth = (act: Act): act is Act & { op: 'grow'; count: number } =>
  act.op === 'grow' && act.count !== undefined;

/**
 * Returns the `grow` acts that end the list, if they are one press of a release that had no `count`,
 * and scheduled an act for each group.
 */
export function trailingGrowth(all: readonly Intervention[]): readonly Intervention[] {
  const lastUs = all.at(-1)?.at.timeUs ?? 0;
  const isOther = ({ act, at }: Intervention, k: number): boolean =>
    act.op !== 'grow' ||
    isCountedGrowth(act) ||
    at.timeUs !== lastUs - (all.length - 1 - k) * GROW_SPACING_US;
  return all.slice(all.findLastIndex(isOther) + 1);
}
