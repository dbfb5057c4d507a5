import type { Intervention } from '../../sim/aurora/intervention.ts';

/** One press adds this many groups. The map keeps space for them, so that its columns stand still. */
export const GROUPS_PER_PRESS = 8;

/** The control plane adds one protection group at a time, and ignores a request while it is busy. */
export const GROW_SPACING_US = 100_000;

/** Returns the `grow` acts that end the list, if one press has scheduled them. */
export function trailingGrowth(all: readonly Intervention[]): readonly Intervention[] {
  const lastUs = all.at(-1)?.at.timeUs ?? 0;
  const isOther = ({ act, at }: Intervention, k: number): boolean =>
    act.op !== 'grow' || at.timeUs !== lastUs - (all.length - 1 - k) * GROW_SPACING_US;
  return all.slice(all.findLastIndex(isOther) + 1);
}
