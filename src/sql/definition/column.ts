import { DEFAULT_COLLATION } from '../../sim/database/collation/families.ts';
import { rejectSql } from '../../sim/database/refusal.ts';
import {
  type IntegerKind,
  isIntegerType,
  isNumberType,
  isTextType,
} from '../../sim/database/statements/column-type.ts';
import type { ColumnDefinition } from '../../sim/database/statements/definition.ts';
import { checkStringLength, parseIdentifier } from '../parse-primitives.ts';
import { acceptCurrentTimestamp, readDefault } from './column-default.ts';
import { type AdaptedType, isBytesType, readColumnType } from './column-type.ts';
import { type Constraint, readCheck, readConstraintName, readReferences } from './constraint.ts';
import { type ImpliedCheck, toCheck } from './implied-checks.ts';
import type { TokenReader } from './token-reader.ts';
import { isZeroDate } from './values.ts';

/** A column that has been adapted, with the details of its MySQL definition that still matter. */
export interface ParsedColumn {
  definition: ColumnDefinition;
  sourceType: AdaptedType;
  /** The constraints that are declared as attributes of the column. */
  readonly constraints: Constraint[];
  /** The checks that stand in for its attributes. That of its type is in `sourceType`. */
  checks: ImpliedCheck[];
  /** Describes each adaptation other than that of the type. */
  readonly warnings: string[];
  /** Why typed SQL cannot define this column, although an import adapts it. */
  refusal?: string;
  /** Set if NULL stands in for values that Redoscope cannot compute or store. */
  allowsNull?: true;
  /** The collation that the column declares, or that its character set implies. */
  collation?: string;
  /** The attribute BINARY selects the `_bin` collation of the character set. */
  isBinary?: true;
}

/** Another database's collation, such as NOCASE, is ignored. */
export const MYSQL_COLLATION = /^(?:[a-z]\w*_(?:ci|bin|cs|cs_ks)|binary)$/i;

export function collationOfCharset(charset: string): string {
  const name = charset.toLowerCase();
  if (name === 'binary') return name;
  if (name === 'utf8mb4' || name === 'default') return DEFAULT_COLLATION;
  return name === 'latin1' ? 'latin1_swedish_ci' : `${name.slice(0, 20)}_general_ci`;
}

/** Returns the column's definition with its own collation, or its table's unless that is the default. */
export function withCollation(
  { definition, sourceType, collation, isBinary }: ParsedColumn,
  tableCollation?: string,
): ColumnDefinition {
  const inherited = tableCollation === DEFAULT_COLLATION ? undefined : tableCollation;
  if (!isTextType(definition.type)) return definition;
  let collate = collation ?? sourceType.collation ?? inherited;
  if (collate && !MYSQL_COLLATION.test(collate)) collate = undefined;
  if (isBinary) collate = (collate ?? tableCollation ?? '_').replace(/_.*/, '_bin');
  // JSON is Unicode in any table.
  if (collate && sourceType.source === 'JSON') collate = DEFAULT_COLLATION;
  if (isBytesType(sourceType.source)) collate = 'binary';
  return collate ? { ...definition, collate: collate.toLowerCase() } : definition;
}

export const impliedChecksOf = ({
  definition,
  sourceType,
  checks,
}: ParsedColumn): readonly Constraint[] =>
  [...(sourceType.checks ?? []), ...checks].map((check) => toCheck(definition.name, check));

/** Returns all warnings about a column, without the column's name. */
export const columnNotes = ({
  sourceType,
  warnings,
  collation,
}: ParsedColumn): readonly string[] => [
  ...(sourceType.warning === null ? [] : [sourceType.warning]),
  ...(collation && !MYSQL_COLLATION.test(collation)
    ? [`Ignored COLLATE ${collation}, which MySQL does not have.`]
    : []),
  ...warnings,
];

export const columnWarnings = (column: ParsedColumn): readonly string[] =>
  columnNotes(column).map((note) => `Column ${column.definition.name}: ${note}`);

/** Reads a column definition in CREATE TABLE or ALTER TABLE. */
export function readColumn(reader: TokenReader): ParsedColumn {
  const name = reader.name('column');
  const sourceType = readColumnType(reader, name);
  const definition = { name, type: sourceType.type, notNull: false };
  const column: ParsedColumn = {
    definition,
    sourceType,
    constraints: [],
    checks: [],
    warnings: [],
  };
  if (sourceType.source === 'SERIAL') makeSerial(column);
  while (
    readNumberAttribute(reader, column) ||
    readTextAttribute(reader, column) ||
    readValueAttribute(reader, column) ||
    readConstraintAttribute(reader, column)
  );
  const { notNull, default: value } = column.definition;
  if (notNull && value === null)
    rejectSql(`Column ${name} is NOT NULL, so its DEFAULT cannot be NULL.`);
  if (column.allowsNull) update(column, { notNull: false });
  // In MySQL, an ENUM that is NOT NULL defaults to its first member.
  else if (sourceType.source === 'ENUM' && notNull && value === undefined)
    update(column, { default: checkStringLength(sourceType.members?.[0] ?? '') });
  return column;
}

function update(column: ParsedColumn, change: Partial<ColumnDefinition>): void {
  column.definition = { ...column.definition, ...change };
}

function makeSerial(column: ParsedColumn): void {
  update(column, { notNull: true, counts: true });
  column.constraints.push({ kind: 'UNIQUE', columns: [column.definition.name] });
}

/** Reads UNSIGNED or a related attribute. Returns false if none comes next. */
function readNumberAttribute(reader: TokenReader, column: ParsedColumn): boolean {
  if (!isNumberType(column.definition.type)) return false;
  const sign = reader.accept('UNSIGNED', 'ZEROFILL', 'SIGNED');
  if (sign === 'ZEROFILL' || sign === 'UNSIGNED') makeUnsigned(column, sign === 'ZEROFILL');
  return sign !== null;
}

/** Reads a character set or a collation. Returns false if none comes next. */
function readTextAttribute(reader: TokenReader, column: ParsedColumn): boolean {
  const keyword = reader.accept('CHARACTER SET', 'CHAR SET', 'CHARSET', 'COLLATE');
  if (keyword) reader.accept('=');
  const name = keyword
    ? parseIdentifier(reader.value('word', 'name', 'string'), 'collation')
    : reader.accept('BINARY', 'ASCII', 'UNICODE');
  if (name === null) return false;
  if (keyword === 'COLLATE') column.collation = name;
  else if (keyword) column.collation ??= collationOfCharset(name);
  else if (name === 'BINARY') column.isBinary = true;
  else column.collation ??= collationOfCharset(name === 'ASCII' ? 'latin1' : 'ucs2');
  return true;
}

const UNSIGNED_CHECK: ImpliedCheck = { label: 'unsigned', condition: (name) => `${name} >= 0` };

/** The digits of each unsigned type's largest value, to which ZEROFILL pads by default. */
const DISPLAY_WIDTHS = { tinyint: 3, smallint: 5, mediumint: 8, int: 10, bigint: 20 };

function makeUnsigned(column: ParsedColumn, isPadded: boolean): void {
  const { type } = column.definition;
  if (isIntegerType(type)) {
    const kind = (type.kind === 'boolean' ? 'tinyint' : type.kind) as IntegerKind;
    const zerofill = Math.min(255, column.sourceType.width || DISPLAY_WIDTHS[kind]);
    update(column, { type: { ...type, kind, unsigned: true, ...(isPadded && { zerofill }) } });
    return;
  }
  if (isPadded) {
    column.warnings.push('ZEROFILL was ignored, so values are not padded.');
    column.refusal = 'ZEROFILL with decimal places is not supported in Redoscope: write UNSIGNED.';
  }
  if (!column.checks.includes(UNSIGNED_CHECK)) column.checks.push(UNSIGNED_CHECK);
}

/** Reads an attribute that concerns the column's values. Returns false if none comes next. */
function readValueAttribute(reader: TokenReader, column: ParsedColumn): boolean {
  if (reader.accept('NOT NULL')) update(column, { notNull: true });
  else if (reader.accept('NULL')) update(column, { notNull: false });
  else if (reader.accept('AUTO_INCREMENT')) update(column, { counts: true });
  else if (reader.accept('SERIAL DEFAULT VALUE')) makeSerial(column);
  else if (reader.accept('INVISIBLE')) update(column, { invisible: true });
  else if (reader.accept('COMMENT =', 'COMMENT'))
    update(column, { comment: checkStringLength(reader.value('string')) });
  else if (reader.accept('DEFAULT')) readDefaultClause(reader, column);
  else if (reader.accept('ON UPDATE'))
    update(column, { renews: acceptCurrentTimestamp(reader) || reader.fail() });
  else if (reader.accept('GENERATED ALWAYS AS', 'AS')) {
    const expression = reader.group();
    column.checks.push({ label: 'generated', condition: (name) => `${name} <=> (${expression})` });
    reader.accept('VIRTUAL', 'STORED', 'PERSISTENT');
    column.allowsNull = true;
    column.warnings.push(
      'Generated values are not computed, so the writes that need them are refused.',
    );
  } else if (reader.accept('SRID', 'COLUMN_FORMAT', 'STORAGE')) reader.value('number', 'word');
  else return reader.accept('VISIBLE') !== null;
  return true;
}

function readDefaultClause(reader: TokenReader, column: ParsedColumn): void {
  if (/TEXT|BLOB|JSON/.test(column.sourceType.source) && !reader.isAt('(', 'NULL'))
    column.refusal = `MySQL needs the DEFAULT of a ${column.sourceType.source} column in parentheses, as in DEFAULT ('text').`;
  const value = readDefault(reader, column.sourceType);
  const isZero = isZeroDate(value) && /date|time/.test(column.definition.type.kind);
  if (value !== undefined && !isZero) {
    update(column, { default: value });
    return;
  }
  column.allowsNull = true;
  column.checks.push({ label: 'needs_value', condition: (name) => `${name} IS NOT NULL` });
  column.warnings.push(
    `The default cannot be ${isZero ? 'a zero date' : 'an expression'}, so every INSERT must give a value.`,
  );
}

/** Reads a constraint on this column alone. Returns false if none comes next. */
function readConstraintAttribute(reader: TokenReader, column: ParsedColumn): boolean {
  const add = (kind: Constraint['kind']) =>
    column.constraints.push({ kind, columns: [column.definition.name] });
  if (reader.accept('PRIMARY KEY', 'KEY')) add('PRIMARY KEY');
  else if (reader.accept('UNIQUE KEY', 'UNIQUE')) add('UNIQUE');
  else if (reader.isAt('REFERENCES')) {
    const references = readReferences(reader);
    column.constraints.push({
      kind: 'FOREIGN KEY',
      columns: [column.definition.name],
      references,
      isIgnored: true,
    });
  } else if (reader.isAt('CONSTRAINT', 'CHECK')) {
    const name = readConstraintName(reader);
    reader.expect('CHECK');
    column.constraints.push(readCheck(reader, name));
  } else return false;
  return true;
}
