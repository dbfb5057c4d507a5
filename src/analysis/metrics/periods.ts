import { sort } from 'd3-array';
import { memoize } from '../../base/memoize.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import { isRed, type Piece, piecesOf } from '../account/clients/pieces.ts';
import type { Period } from '../events/period.ts';

/** Returns the times that the strip draws in red: writes had stopped, or none could have committed. */
export const outagesOf = memoize(({ writes }: Pick<Account, 'writes'>): readonly Piece[] =>
  piecesOf(writes).filter(isRed),
);

export const edgesOf = (periods: readonly Period[]): readonly Micros[] =>
  periods.flatMap(({ fromUs, toUs, isOpen }) => (isOpen ? fromUs : [fromUs, toUs]));

/** Labels the run from each of `times` on, and joins the neighbors that have one label. */
export function labelPeriods<T extends { readonly label: string }>(
  times: readonly Micros[],
  untilUs: Micros,
  labelAt: (us: Micros) => T | null,
): readonly (T & Period)[] {
  const changes = sort(new Set(times))
    .map((fromUs) => ({ fromUs, value: labelAt(fromUs) }))
    .filter(({ value }, k, all) => k === 0 || value?.label !== all[k - 1]?.value?.label);
  return changes.flatMap(({ fromUs, value }, k) => {
    const next = changes[k + 1];
    return value ? { ...value, fromUs, toUs: next?.fromUs ?? untilUs, isOpen: !next } : [];
  });
}
