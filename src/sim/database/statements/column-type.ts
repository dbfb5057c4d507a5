/** Whole numbers by how many bytes MySQL keeps them in, and the most that each holds with a sign. */
export const INTEGER_MAX_VALUES = {
  tinyint: 127,
  smallint: 32_767,
  mediumint: 8_388_607,
  int: 2_147_483_647,
  /** MySQL goes on to 2^63; numbers here are exact up to 2^53. */
  bigint: Number.MAX_SAFE_INTEGER,
} as const;

export type IntegerKind = keyof typeof INTEGER_MAX_VALUES;

/**
 * What a column holds. How a row keeps it: a decimal as a whole number of its last digit, dates and
 * times as ISO text of a fixed length, so that every kind is in order as numbers and texts are.
 */
export type ColumnType =
  | { readonly kind: IntegerKind; readonly unsigned?: true }
  /** TINYINT(1), which MySQL means by BOOLEAN. */
  | { readonly kind: 'boolean' }
  | { readonly kind: 'decimal'; readonly digits: number; readonly scale: number }
  | { readonly kind: 'double' }
  | { readonly kind: 'varchar' | 'char'; readonly length: number }
  | { readonly kind: 'text' }
  | { readonly kind: 'date' }
  /** `fraction`: digits after the second, none when it is left out. */
  | { readonly kind: 'datetime' | 'timestamp'; readonly fraction?: number };

/** Bounds of MySQL, or of what is exact here. */
export const TYPE_LIMITS = {
  /** A row of 65,535 bytes, with four for a character. */
  varchar: 16_383,
  char: 255,
  text: 65_535,
  /** Numbers of so many digits are exact; MySQL has 65. */
  decimal: 15,
  fraction: 6,
} as const;

/** Whether a type holds text: dates and times are none, though they are kept as such. */
export const isTextType = ({ kind }: ColumnType): boolean =>
  kind === 'varchar' || kind === 'char' || kind === 'text';

/** Whether values of a type can be added to. */
export const isNumberType = (type: ColumnType): boolean =>
  !isTextType(type) &&
  type.kind !== 'date' &&
  type.kind !== 'datetime' &&
  type.kind !== 'timestamp';
