import { rejectSql } from '../../sim/database/refusal.ts';
import {
  type ColumnType,
  INTEGER_MAX_VALUES,
  type IntegerKind,
  TYPE_LIMITS,
} from '../../sim/database/statements/column-type.ts';
import { printColumnType } from '../../sim/database/statements/print-column-type.ts';
import { checkStringLength } from '../parse-primitives.ts';
import { checksForType, type ImpliedCheck, MAX_KEPT_SCALE } from './implied-checks.ts';
import type { TokenReader } from './token-reader.ts';

/** A MySQL column type and the supported type that stands in for it. */
export interface AdaptedType {
  /** The standard name of the MySQL type, such as `ENUM`. */
  readonly source: string;
  readonly type: ColumnType;
  /** Describes the conversion, or is null if the type is supported. */
  readonly warning: string | null;
  /** The values that an ENUM or SET allows. */
  readonly members?: readonly string[];
  readonly checks?: readonly ImpliedCheck[];
  /** The display width of an integer, or the collation that the type's name implies. */
  readonly width?: number | undefined;
  readonly collation?: string | undefined;
}

/** Maps each synonym to the standard name of its type. A phrase precedes its own prefixes. */
const SYNONYMS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries({
    VARCHAR:
      'CHARACTER VARYING,CHAR VARYING,NATIONAL CHARACTER VARYING,NATIONAL CHAR VARYING,NATIONAL VARCHAR,NCHAR VARYING,NCHAR VARCHAR,NVARCHAR',
    CHAR: 'NATIONAL CHARACTER,NATIONAL CHAR,CHARACTER,NCHAR',
    MEDIUMBLOB: 'LONG VARBINARY',
    MEDIUMTEXT: 'LONG VARCHAR,LONG',
    DOUBLE: 'DOUBLE PRECISION,REAL,FLOAT8',
    FLOAT: 'FLOAT4',
    DECIMAL: 'NUMERIC,DEC,FIXED',
    BOOLEAN: 'BOOL',
    TINYINT: 'INT1',
    SMALLINT: 'INT2',
    MEDIUMINT: 'INT3,MIDDLEINT',
    INT: 'INTEGER,INT4',
    BIGINT: 'INT8',
  }).flatMap(([name, synonyms]) => synonyms.split(',').map((synonym) => [synonym, name])),
);

const SPATIAL_TYPE =
  /^(?:GEOMETRY|GEOM(?:ETRY)?COLLECTION|(?:MULTI)?(?:POINT|LINESTRING|POLYGON))$/;
const BYTES_TYPE = /^(?:(?:TINY|MEDIUM|LONG)?BLOB|(?:VAR)?BINARY)$/;
const TEXT_TYPE = /^(?:(?:MEDIUM|LONG)TEXT|JSON)$/;
/** The length of a VARCHAR that stands in for a type with short values. */
const SHORT_TEXT_LENGTH = 255;
/** The scale that a DECIMAL gets if its own would leave too few digits before the point. */
const REDUCED_SCALE = 6;

export const isSpatialType = (source: string): boolean => SPATIAL_TYPE.test(source);

/** True if MySQL stores the values of this type as bytes, not as text. */
export const isBytesType = (source: string): boolean =>
  BYTES_TYPE.test(source) || isSpatialType(source);

type Conversion = readonly [type: ColumnType, consequence: string];
const varchar = (length: number): ColumnType =>
  length > TYPE_LIMITS.varchar ? { kind: 'text' } : { kind: 'varchar', length };

/** Reads a column's type, without UNSIGNED and the other attributes that may follow it. */
export function readColumnType(reader: TokenReader, column: string): AdaptedType {
  const start = reader.next;
  const synonym = reader.accept(...Object.keys(SYNONYMS));
  const source = SYNONYMS[synonym ?? ''] ?? reader.value('word').toUpperCase();
  if (source === 'ENUM' || source === 'SET') return readMembers(reader, source);
  const sizes = reader.isAt('(') ? reader.parenthesized(() => reader.integer()) : [];
  const label = sizes.length > 0 ? `${source}(${sizes.join(',')})` : source;
  const maxSizes = /^(?:DECIMAL|FLOAT|DOUBLE)$/.test(source) ? 2 : 1;
  if (sizes.length > maxSizes || (sizes.length > 0 && /^(?:DATE|BOOLEAN)$/.test(source)))
    rejectSql(`Column ${column}: ${label} is not a valid type. Write ${source}.`);
  const implied = { width: sizes[0], collation: collationOfSynonym(synonym) };
  const conversion = findConversion(source, sizes);
  if (conversion)
    return { ...converted(source, label, conversion), checks: checksOf(source, sizes), ...implied };
  const type = supportedType(source, sizes, `${column}: ${source}`);
  if (type) return { source, type, warning: null, ...implied };
  reader.next = start;
  return reader.fail();
}

const collationOfSynonym = (synonym: string | null): string | undefined =>
  /^N(?:ATIONAL|(?:VAR)?CHAR)/.test(synonym ?? '') ? 'utf8mb3_general_ci' : undefined;

const checksOf = (source: string, [length, scale]: readonly number[]) =>
  checksForType(isSpatialType(source) ? 'SPATIAL' : source, [], length, scale);

const converted = (source: string, label: string, [type, effect]: Conversion): AdaptedType => ({
  source,
  type,
  warning: `${label} was converted to ${printColumnType(type)}${effect && `, ${effect}`}.`,
});

function readMembers(reader: TokenReader, source: string): AdaptedType {
  const members = reader.parenthesized(() => checkStringLength(reader.value('string').trimEnd()));
  const longest = source === 'SET' ? [members.join(',')] : members;
  const length = Math.max(SHORT_TEXT_LENGTH, ...longest.map((each) => each.length));
  if (source === 'ENUM')
    return { source, type: { kind: 'varchar', length, members }, warning: null, members };
  const effect = 'which takes only the values in its CHECK';
  const checks = checksForType(source, members);
  return { ...converted(source, source, [varchar(length), effect]), members, checks };
}

const TEXT: Conversion = [{ kind: 'text' }, ''];

/** Each function returns the closest supported type, or null if these sizes are supported. */
const CONVERSIONS: Readonly<
  Record<string, (length?: number, scale?: number) => Conversion | null>
> = {
  // A binary string can be a primary key, so it needs a VARCHAR that holds it in hexadecimal.
  BINARY: (length = 1) => [varchar(2 + 2 * length), ''],
  VARBINARY: (length = 1) => [varchar(2 + 2 * length), ''],
  VARCHAR: (length = 0) => (length > TYPE_LIMITS.varchar ? TEXT : null),
  DECIMAL: (length = 0, scale = 0) =>
    length > TYPE_LIMITS.decimal
      ? [reducedDecimal(scale), `because the limit is ${TYPE_LIMITS.decimal} digits`]
      : null,
  BIT: (length = 1) => [
    length === 1 ? { kind: 'boolean' } : { kind: 'bigint', unsigned: true },
    '',
  ],
  YEAR: () => [{ kind: 'smallint' }, ''],
  TIME: () => [varchar(SHORT_TEXT_LENGTH), 'which takes only values like 09:30:00'],
};

/** Returns the closest supported type, or null if the type is supported or unknown. */
const findConversion = (source: string, sizes: readonly number[]): Conversion | null =>
  CONVERSIONS[source]?.(...sizes) ?? (TEXT_TYPE.test(source) || isBytesType(source) ? TEXT : null);

const reducedDecimal = (scale: number): ColumnType => ({
  kind: 'decimal',
  digits: TYPE_LIMITS.decimal,
  scale: scale <= MAX_KEPT_SCALE ? scale : REDUCED_SCALE,
});

function floatType(
  kind: 'float' | 'double',
  length: number,
  scale: number | undefined,
  checked: (value: number, min: number, max: number) => number,
): ColumnType {
  // FLOAT(p) is a DOUBLE if it asks for more than 24 bits.
  const precision =
    kind === 'float' && (scale !== undefined || length <= 24) ? { single: true as const } : {};
  if (scale === undefined) return { kind: 'double', ...precision };
  return {
    kind: 'double',
    ...precision,
    digits: checked(length, Math.max(1, scale), 255),
    scale: checked(scale, 0, 30),
  };
}

function supportedType(
  source: string,
  [length, scale]: readonly number[],
  label: string,
): ColumnType | null {
  const checked = (value: number, min: number, max: number): number =>
    value >= min && value <= max
      ? value
      : rejectSql(`Column ${label}(n) needs n to be from ${min} to ${max}.`);
  const kind = source.toLowerCase();
  switch (kind) {
    case 'boolean':
    case 'text':
    case 'date':
      return { kind };
    case 'tinytext':
      return { kind: 'text', isTiny: true };
    case 'float':
    case 'double':
      return floatType(kind, length ?? 0, scale, checked);
    case 'datetime':
    case 'timestamp': {
      const fraction = checked(length ?? 0, 0, TYPE_LIMITS.fraction);
      return fraction === 0 ? { kind } : { kind, fraction };
    }
    case 'decimal':
      return { kind, digits: checked(length ?? 10, 1, TYPE_LIMITS.decimal), scale: scale ?? 0 };
    case 'char':
      return { kind, length: checked(length ?? 1, 1, TYPE_LIMITS.char) };
    case 'varchar':
      return { kind, length: checked(length ?? 0, 1, TYPE_LIMITS.varchar) };
    case 'serial':
      return { kind: 'bigint', unsigned: true };
    default:
      return integerType(kind, length);
  }
}

function integerType(kind: string, width: number | undefined): ColumnType | null {
  if (kind === 'tinyint' && width === 1) return { kind: 'boolean' };
  return Object.hasOwn(INTEGER_MAX_VALUES, kind) ? { kind: kind as IntegerKind } : null;
}
