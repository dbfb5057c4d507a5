import type { AddedColumn, AlterTable } from '../sim/database/statements/definition.ts';
import { MAX_TABLE_COLUMNS } from '../sim/database/statements/table.ts';
import { childIn, childrenIn, isNode, type Node, refuseSql, textIn, unsupported } from './ast.ts';
import { readColumnDefinition } from './read-column.ts';
import { readName, readTable } from './read-value.ts';

const ANEW = 'create a new table and insert the rows into it';
const ONE_KEY = `rows are stored in primary key order, so ${ANEW}`;

/** What is so anyway. */
const GRANTED = /^(algorithm ?=? ?(instant|inplace|default)|lock ?=? ?(none|default))$/i;

/** Clauses that add no column, by how they begin, and why there are none. */
const CAUSES: readonly (readonly [begins: RegExp, cause: string])[] = [
  [/^(add( column)? )?if( not)? exists/i, 'MySQL does not support it either, so leave it out'],
  [/^(add|drop) primary key/i, ONE_KEY],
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
    `columns can only be added, so ${ANEW}`,
  ],
  [/^rename\b/i, `tables cannot be renamed, so ${ANEW}`],
  [/^(algorithm|lock)\b[ =]*\w*/i, 'ADD COLUMN never copies or locks rows, so remove this clause'],
  [
    /^(engine|auto_increment|comment|convert|collate|row_format|(default )?(charset|character set))\b/i,
    'table options cannot be changed',
  ],
];

/** ALTER TABLE, of which each added column has been parsed alone: see `alterClauses`. */
export function readAlter(node: Node): AlterTable {
  const others = Array.isArray(node['others']) ? node['others'].map(String) : [];
  const refused = others.find((clause) => !GRANTED.test(clause));
  if (refused !== undefined) return refuseClause(refused);
  const additions = childrenIn(node, 'additions');
  const [first] = additions;
  if (first === undefined) return refuseClause('');
  if (additions.length > MAX_TABLE_COLUMNS)
    return refuseSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  const add = additions.flatMap((each) => childrenIn(each, 'expr')).map(readAdded);
  return { kind: 'alter-table', name: readTable(first, 'table'), add };
}

function refuseClause(clause: string): never {
  for (const [begins, cause] of CAUSES) {
    const what = begins.exec(clause)?.[0];
    if (what !== undefined) unsupported(`ALTER TABLE … ${what.toUpperCase()}`, cause);
  }
  const word = /^\w+/.exec(clause)?.[0];
  return refuseSql(
    `ALTER TABLE expects ADD after the table’s name and after each comma${word ? `, not “${word}”` : ''}: write ADD COLUMN with a name and a type.`,
  );
}

function readAdded({
  type: _type,
  action: _action,
  keyword: _keyword,
  suffix,
  ...part
}: Node): AddedColumn {
  if (part['primary_key'] || part['auto_increment'])
    return unsupported('Adding a PRIMARY KEY or AUTO_INCREMENT', ONE_KEY);
  if (part['unique']) return unsupported('UNIQUE', 'only the primary key can be unique');
  const column = readColumnDefinition(part);
  if (!isNode(suffix)) return column;
  if (textIn(suffix, 'keyword')?.toUpperCase() !== 'AFTER')
    return unsupported('FIRST', 'columns can be added only at the end, so remove FIRST');
  return { ...column, after: readName(childIn(suffix, 'expr')['column'], 'column') };
}
