import {
  type ColumnType,
  INTEGER_MAX_VALUES,
  type IntegerKind,
  TYPE_LIMITS,
} from '../sim/database/statements/column-type.ts';
import type { ColumnDefinition, DefaultValue } from '../sim/database/statements/definition.ts';
import {
  childIn,
  childrenIn,
  isNode,
  type Node,
  onlyFields,
  refuseSql,
  textIn,
  unsupported,
} from './ast.ts';
import { parseValueExpr } from './read-given.ts';
import { readName, readValue } from './read-value.ts';

export const columnName = (part: Node): string =>
  readName(childIn(part, 'column')['column'], 'column');

/** One column of CREATE TABLE or ALTER TABLE. */
export function readColumnDefinition(part: Node): ColumnDefinition {
  onlyFields(part, [
    'column',
    'definition',
    'resource',
    'nullable',
    'default_val',
    'primary_key',
    'auto_increment',
    'unique',
    'comment',
    'reference_definition',
    // Unicode has the letters of every character set.
    'character_set',
    'collate',
  ]);
  const name = columnName(part);
  const collation = isNode(part['collate']) ? childIn(part['collate'], 'collate')['name'] : null;
  if (typeof collation === 'string' && !/(?<!_as)_ci$/i.test(collation))
    unsupported(
      `Column ${name}: COLLATE ${collation}`,
      'text comparisons are always case- and accent-insensitive',
    );
  const type = readType(childIn(part, 'definition'), name);
  const nullable = part['nullable'];
  const notNull = isNode(nullable) && nullable['type'] === 'not null';
  const defaultValue = isNode(part['default_val']) ? childIn(part['default_val'], 'value') : null;
  if (notNull && defaultValue?.['type'] === 'null')
    refuseSql(`Column ${name} is NOT NULL, so its DEFAULT cannot be NULL.`);
  const comment = isNode(part['comment']) ? readValue(childIn(part['comment'], 'value')) : null;
  return {
    name,
    type,
    notNull,
    ...(defaultValue === null ? {} : { default: readDefault(defaultValue) }),
    ...(part['auto_increment'] ? { counts: true } : {}),
    ...(renews(part, defaultValue) ? { renews: true } : {}),
    ...(comment === null ? {} : { comment: String(comment) }),
  };
}

function readDefault(node: Node): DefaultValue {
  const defaultValue = parseValueExpr(node);
  if (typeof defaultValue !== 'object' || defaultValue === null) return defaultValue;
  return defaultValue.is === 'now'
    ? { is: 'now' }
    : unsupported('That DEFAULT', 'use a literal value');
}

/** Whether a column has ON UPDATE CURRENT_TIMESTAMP, which the parser takes for part of what is before it. */
function renews(part: Node, defaultValue: Node | null): boolean {
  if (isNode(defaultValue?.['over'])) return defaultValue['over']['type'] === 'on update';
  if (!isNode(part['reference_definition'])) return false;
  const [action] = childrenIn(part['reference_definition'], 'on_action');
  if (!part['reference_definition']['table'] && action?.['type'] === 'on update') return true;
  return unsupported('A foreign key', 'leave it out');
}

/** Types that are others under another name, or nearly. */
const INSTEAD: Readonly<Record<string, string>> = {
  FLOAT: 'DOUBLE, or DECIMAL for exact amounts',
  YEAR: 'SMALLINT',
  TIME: 'DATETIME',
  BIT: 'BOOLEAN',
  ENUM: 'VARCHAR(n)',
  SET: 'VARCHAR(n)',
  JSON: 'TEXT',
  TINYTEXT: 'TEXT',
  MEDIUMTEXT: 'TEXT',
  LONGTEXT: 'TEXT',
  BLOB: 'TEXT',
};

function readType(node: Node, column: string): ColumnType {
  const dataType = textIn(node, 'dataType')?.toUpperCase() ?? '';
  const kind = dataType === 'INTEGER' ? 'int' : dataType.toLowerCase();
  const suffixes = Array.isArray(node['suffix']) ? node['suffix'].map(String) : [];
  const instead = INSTEAD[dataType];
  if (instead !== undefined) {
    return unsupported(`Column ${column}: ${dataType}`, `use ${instead}`);
  }
  const odd = suffixes.find(
    (suffix) => !(kind in INTEGER_MAX_VALUES && /^(UN)?SIGNED$/.test(suffix)),
  );
  if (odd !== undefined) return unsupported(`Column ${column}: ${dataType} ${odd}`, 'leave it out');
  if (kind === 'tinyint' && node['length'] === 1 && suffixes.length === 0)
    return { kind: 'boolean' };
  if (kind in INTEGER_MAX_VALUES) {
    const unsigned = suffixes.includes('UNSIGNED');
    return { kind: kind as IntegerKind, ...(unsigned ? { unsigned } : {}) };
  }
  const length = typeof node['length'] === 'number' ? node['length'] : null;
  return readOtherType(dataType, length, node['scale'], column);
}

function readOtherType(
  dataType: string,
  length: number | null,
  scale: unknown,
  column: string,
): ColumnType {
  switch (dataType) {
    case 'BOOLEAN':
      return { kind: 'boolean' };
    case 'TEXT':
    case 'DATE':
    case 'DOUBLE': {
      const kind = dataType.toLowerCase() as 'text' | 'date' | 'double';
      return length === null
        ? { kind }
        : unsupported(`${dataType}(${length})`, `write ${dataType}`);
    }
    case 'DATETIME':
    case 'TIMESTAMP': {
      const kind = dataType.toLowerCase() as 'datetime' | 'timestamp';
      const fraction = lengthIn(length ?? 0, 0, TYPE_LIMITS.fraction, `${column}: ${dataType}`);
      return fraction === 0 ? { kind } : { kind, fraction };
    }
    case 'DECIMAL':
    case 'NUMERIC': {
      const digits = lengthIn(length ?? 10, 1, TYPE_LIMITS.decimal, `${column}: ${dataType}`);
      return { kind: 'decimal', digits, scale: Number(scale ?? 0) };
    }
    case 'CHAR':
      return {
        kind: 'char',
        length: lengthIn(length ?? 1, 1, TYPE_LIMITS.char, `${column}: CHAR`),
      };
    case 'VARCHAR':
      return {
        kind: 'varchar',
        length: lengthIn(length ?? 0, 1, TYPE_LIMITS.varchar, `${column}: VARCHAR`),
      };
    default:
      return unsupported(
        `Column ${column}: ${dataType === '' ? 'its type' : dataType}`,
        'use BIGINT, DECIMAL, VARCHAR(n), TEXT, or DATETIME',
      );
  }
}

function lengthIn(length: number, min: number, max: number, what: string): number {
  if (Number.isInteger(length) && length >= min && length <= max) return length;
  return refuseSql(`Column ${what}(n) needs n to be from ${min} to ${max}.`);
}
