import type { FloatType } from '../floats.ts';

/** The maximum signed value of each MySQL integer type. */
export const INTEGER_MAX_VALUES = {
  tinyint: 127,
  smallint: 32_767,
  mediumint: 8_388_607,
  int: 2_147_483_647,
  /** MySQL allows up to 2^63, but JavaScript numbers are exact only up to 2^53. */
  bigint: Number.MAX_SAFE_INTEGER,
} as const;

export type IntegerKind = keyof typeof INTEGER_MAX_VALUES;

/**
 * The SQL type of a column. Rows store a DECIMAL as a scaled integer (19.99 as 1999) and dates and
 * times as fixed-length ISO strings, so that all values sort correctly as plain numbers or strings.
 */
export type ColumnType =
  /** `zerofill` is the width to which ZEROFILL pads a shown value. */
  | { readonly kind: IntegerKind; readonly unsigned?: true; readonly zerofill?: number }
  /** TINYINT(1), for which BOOLEAN is a synonym in MySQL. */
  | { readonly kind: 'boolean' }
  | { readonly kind: 'decimal'; readonly digits: number; readonly scale: number }
  | FloatType
  /** With `members`, the column is an ENUM. It stores the member's text. */
  | {
      readonly kind: 'varchar' | 'char';
      readonly length: number;
      readonly members?: readonly string[];
    }
  | { readonly kind: 'text'; readonly isTiny?: true }
  | { readonly kind: 'date' }
  /** `fraction` is the number of fractional second digits (default 0). */
  | { readonly kind: 'datetime' | 'timestamp'; readonly fraction?: number };

/** The maximum length or precision of each type. These are MySQL's limits, except for `decimal`. */
export const TYPE_LIMITS = {
  /** MySQL's row size limit of 65,535 bytes, at four bytes per character. */
  varchar: 16_383,
  char: 255,
  text: 65_535,
  /** JavaScript numbers are exact to 15 digits. MySQL allows 65. */
  decimal: 15,
  fraction: 6,
} as const;

/** True for string types. Dates and times do not count, although they are stored as strings. */
export const isTextType = ({ kind }: ColumnType): boolean =>
  kind === 'varchar' || kind === 'char' || kind === 'text';

/** True for numeric types, which support arithmetic. */
export const isNumberType = (type: ColumnType): boolean =>
  !isTextType(type) &&
  type.kind !== 'date' &&
  type.kind !== 'datetime' &&
  type.kind !== 'timestamp';

export const isIntegerType = ({ kind }: ColumnType): boolean =>
  kind in INTEGER_MAX_VALUES || kind === 'boolean';
