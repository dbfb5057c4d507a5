import type { AddedColumn, AlterTable } from '../sim/database/statements/definition.ts';
import { MAX_TABLE_COLUMNS } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnsupported,
  requireChild,
  stringField,
} from './ast.ts';
import { parseColumnDefinition } from './parse-column-definition.ts';
import { parseIdentifier, parseTableName } from './parse-primitives.ts';

const RECREATE_TABLE_HINT = 'create a new table and insert the rows into it';
const PRIMARY_KEY_HINT = `rows are stored in primary key order, so ${RECREATE_TABLE_HINT}`;

/**
 * Matches the ALGORITHM and LOCK clauses that can be ignored, because ADD COLUMN is always instant
 * and never waits for locks.
 */
const NO_OP_CLAUSE = /^(algorithm ?=? ?(instant|inplace|default)|lock ?=? ?(none|default))$/i;

/**
 * Patterns for the start of each unsupported ALTER TABLE clause, with the explanation shown to the
 * user.
 */
const UNSUPPORTED_CLAUSES: readonly (readonly [pattern: RegExp, reason: string])[] = [
  [/^(add( column)? )?if( not)? exists/i, 'MySQL does not support it either, so leave it out'],
  [/^(add|drop) primary key/i, PRIMARY_KEY_HINT],
  [
    /^(add|drop|alter|rename) (index|key|unique|fulltext|spatial)\b/i,
    'only the primary key is indexed',
  ],
  [
    /^(add|drop|alter) (foreign key|constraint|check)\b/i,
    'only PRIMARY KEY and NOT NULL are enforced',
  ],
  [/^(\w+ )?partition\b/i, 'each table is a single B+tree'],
  [
    /^(drop|modify|change|alter)\b( column\b)?|^rename column\b/i,
    `columns can only be added, so ${RECREATE_TABLE_HINT}`,
  ],
  [/^rename\b/i, `tables cannot be renamed, so ${RECREATE_TABLE_HINT}`],
  [/^(algorithm|lock)\b[ =]*\w*/i, 'ADD COLUMN never copies or locks rows, so remove this clause'],
  [
    /^(engine|auto_increment|comment|convert|collate|row_format|(default )?(charset|character set))\b/i,
    'table options cannot be changed',
  ],
];

/**
 * Converts an ALTER TABLE node whose added columns were each parsed separately (see
 * `splitAlterClauses`).
 */
export function parseAlterTable(node: AstNode): AlterTable {
  const others = Array.isArray(node['others']) ? node['others'].map(String) : [];
  const rejected = others.find((clause) => !NO_OP_CLAUSE.test(clause));
  if (rejected !== undefined) return rejectClause(rejected);
  const additions = childNodes(node, 'additions');
  const [first] = additions;
  if (first === undefined) return rejectClause('');
  if (additions.length > MAX_TABLE_COLUMNS)
    return rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  const add = additions.flatMap((each) => childNodes(each, 'expr')).map(parseAddedColumn);
  return { kind: 'alter-table', name: parseTableName(first, 'table'), add };
}

function rejectClause(clause: string): never {
  for (const [pattern, reason] of UNSUPPORTED_CLAUSES) {
    const keyword = pattern.exec(clause)?.[0];
    if (keyword !== undefined) rejectUnsupported(`ALTER TABLE … ${keyword.toUpperCase()}`, reason);
  }
  const word = /^\w+/.exec(clause)?.[0];
  return rejectSql(
    `ALTER TABLE expects ADD after the table’s name and after each comma${word ? `, not “${word}”` : ''}: write ADD COLUMN with a name and a type.`,
  );
}

function parseAddedColumn({
  type: _type,
  action: _action,
  keyword: _keyword,
  suffix,
  ...part
}: AstNode): AddedColumn {
  if (part['primary_key'] || part['auto_increment'])
    return rejectUnsupported('Adding a PRIMARY KEY or AUTO_INCREMENT', PRIMARY_KEY_HINT);
  if (part['unique']) return rejectUnsupported('UNIQUE', 'only the primary key can be unique');
  const column = parseColumnDefinition(part);
  if (!isAstNode(suffix)) return column;
  if (stringField(suffix, 'keyword')?.toUpperCase() !== 'AFTER')
    return rejectUnsupported('FIRST', 'columns can be added only at the end, so remove FIRST');
  return { ...column, after: parseIdentifier(requireChild(suffix, 'expr')['column'], 'column') };
}
