import type { Value } from '../ids.ts';
import { converted, lazyValueConversion } from '../statements/column-value.ts';
import type { Given } from '../statements/statement.ts';
import type { Column } from '../statements/table.ts';

/** What a statement's values may depend on beside its text. */
export interface Circumstances {
  /** Simulated time, for NOW(). */
  readonly atUs: number;
  /** For LAST_INSERT_ID(). */
  readonly lastId: number;
  /** See `goesByManual`. */
  readonly byManual?: boolean;
}

/** What a statement gives, as SQL would write it; undefined for what is left to the column. */
export function resolved(
  given: Given | undefined,
  { atUs, lastId }: Circumstances,
): Value | undefined {
  if (typeof given !== 'object' || given === null) return given;
  switch (given.is) {
    case 'default':
      return undefined;
    case 'now':
      return lazyValueConversion.module.clockText(atUs);
    case 'today':
      return lazyValueConversion.module.clockText(atUs).slice(0, 10);
    case 'last-id':
      return lastId;
  }
}

/** The same for a column: where nothing is given, some take the time. */
export function givenTo(
  column: Column,
  given: Given | undefined,
  when: Circumstances,
): Value | undefined {
  if (when.byManual && (typeof given === 'string' || typeof given === 'number'))
    return converted(column, given);
  const value = resolved(given, when);
  return value === undefined && column.stamps
    ? lazyValueConversion.module.clockText(when.atUs)
    : value;
}
