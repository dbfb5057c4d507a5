import {
  type ColumnType,
  INTEGER_MAX_VALUES,
  type IntegerKind,
  TYPE_LIMITS,
} from '../sim/database/statements/column-type.ts';
import type { ColumnDefinition, DefaultValue } from '../sim/database/statements/definition.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnknownFields,
  rejectUnsupported,
  requireChild,
  stringField,
} from './ast.ts';
import { parseIdentifier, parseLiteral } from './parse-primitives.ts';
import { parseValueExpr } from './parse-value-expr.ts';

export const definedColumnName = (definition: AstNode): string =>
  parseIdentifier(requireChild(definition, 'column')['column'], 'column');

/** Parses a column definition in CREATE TABLE or ALTER TABLE. */
export function parseColumnDefinition(definition: AstNode): ColumnDefinition {
  rejectUnknownFields(definition, [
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
    // The character set is ignored because text is stored as Unicode, which covers every character
    // set.
    'character_set',
    'collate',
  ]);
  const name = definedColumnName(definition);
  const collation = isAstNode(definition['collate'])
    ? requireChild(definition['collate'], 'collate')['name']
    : null;
  if (typeof collation === 'string' && !/(?<!_as)_ci$/i.test(collation))
    rejectUnsupported(
      `Column ${name}: COLLATE ${collation}`,
      'text comparisons are always case- and accent-insensitive',
    );
  const type = parseColumnType(requireChild(definition, 'definition'), name);
  const nullable = definition['nullable'];
  const notNull = isAstNode(nullable) && nullable['type'] === 'not null';
  const defaultValue = isAstNode(definition['default_val'])
    ? requireChild(definition['default_val'], 'value')
    : null;
  if (notNull && defaultValue?.['type'] === 'null')
    rejectSql(`Column ${name} is NOT NULL, so its DEFAULT cannot be NULL.`);
  const comment = isAstNode(definition['comment'])
    ? parseLiteral(requireChild(definition['comment'], 'value'))
    : null;
  return {
    name,
    type,
    notNull,
    ...(defaultValue === null ? {} : { default: parseDefault(defaultValue) }),
    ...(definition['auto_increment'] ? { counts: true } : {}),
    ...(hasOnUpdateTimestamp(definition, defaultValue) ? { renews: true } : {}),
    ...(comment === null ? {} : { comment: String(comment) }),
  };
}

function parseDefault(node: AstNode): DefaultValue {
  const defaultValue = parseValueExpr(node);
  if (typeof defaultValue !== 'object' || defaultValue === null) return defaultValue;
  return defaultValue.is === 'now'
    ? { is: 'now' }
    : rejectUnsupported('That DEFAULT', 'use a literal value');
}

/**
 * True if the column has ON UPDATE CURRENT_TIMESTAMP. The parser library attaches this clause to
 * the default value, or reports it as a foreign key action.
 */
function hasOnUpdateTimestamp(definition: AstNode, defaultValue: AstNode | null): boolean {
  if (isAstNode(defaultValue?.['over'])) return defaultValue['over']['type'] === 'on update';
  if (!isAstNode(definition['reference_definition'])) return false;
  const [action] = childNodes(definition['reference_definition'], 'on_action');
  if (!definition['reference_definition']['table'] && action?.['type'] === 'on update') return true;
  return rejectUnsupported('A foreign key', 'leave it out');
}

/**
 * Maps unsupported column types to the closest supported type, which the error message suggests.
 */
const TYPE_ALTERNATIVES: Readonly<Record<string, string>> = {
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

function parseColumnType(node: AstNode, column: string): ColumnType {
  const dataType = stringField(node, 'dataType')?.toUpperCase() ?? '';
  const kind = dataType === 'INTEGER' ? 'int' : dataType.toLowerCase();
  const suffixes = Array.isArray(node['suffix']) ? node['suffix'].map(String) : [];
  const alternative = TYPE_ALTERNATIVES[dataType];
  if (alternative !== undefined) {
    return rejectUnsupported(`Column ${column}: ${dataType}`, `use ${alternative}`);
  }
  const unsupportedSuffix = suffixes.find(
    (suffix) => !(kind in INTEGER_MAX_VALUES && /^(UN)?SIGNED$/.test(suffix)),
  );
  if (unsupportedSuffix !== undefined)
    return rejectUnsupported(`Column ${column}: ${dataType} ${unsupportedSuffix}`, 'leave it out');
  if (kind === 'tinyint' && node['length'] === 1 && suffixes.length === 0)
    return { kind: 'boolean' };
  if (kind in INTEGER_MAX_VALUES) {
    const unsigned = suffixes.includes('UNSIGNED');
    return { kind: kind as IntegerKind, ...(unsigned ? { unsigned } : {}) };
  }
  const length = typeof node['length'] === 'number' ? node['length'] : null;
  return parseNonIntegerType(dataType, length, node['scale'], column);
}

function parseNonIntegerType(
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
        : rejectUnsupported(`${dataType}(${length})`, `write ${dataType}`);
    }
    case 'DATETIME':
    case 'TIMESTAMP': {
      const kind = dataType.toLowerCase() as 'datetime' | 'timestamp';
      const fraction = checkTypeLength(
        length ?? 0,
        0,
        TYPE_LIMITS.fraction,
        `${column}: ${dataType}`,
      );
      return fraction === 0 ? { kind } : { kind, fraction };
    }
    case 'DECIMAL':
    case 'NUMERIC': {
      const digits = checkTypeLength(
        length ?? 10,
        1,
        TYPE_LIMITS.decimal,
        `${column}: ${dataType}`,
      );
      return { kind: 'decimal', digits, scale: Number(scale ?? 0) };
    }
    case 'CHAR':
      return {
        kind: 'char',
        length: checkTypeLength(length ?? 1, 1, TYPE_LIMITS.char, `${column}: CHAR`),
      };
    case 'VARCHAR':
      return {
        kind: 'varchar',
        length: checkTypeLength(length ?? 0, 1, TYPE_LIMITS.varchar, `${column}: VARCHAR`),
      };
    default:
      return rejectUnsupported(
        `Column ${column}: ${dataType === '' ? 'its type' : dataType}`,
        'use BIGINT, DECIMAL, VARCHAR(n), TEXT, or DATETIME',
      );
  }
}

function checkTypeLength(length: number, min: number, max: number, label: string): number {
  if (Number.isInteger(length) && length >= min && length <= max) return length;
  return rejectSql(`Column ${label}(n) needs n to be from ${min} to ${max}.`);
}
