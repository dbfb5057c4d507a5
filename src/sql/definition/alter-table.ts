import { rejectSql, rejectUnsupported } from '../../sim/database/refusal.ts';
import type { AddedColumn, AlterTable } from '../../sim/database/statements/definition.ts';
import { MAX_TABLE_COLUMNS, type TableName } from '../../sim/database/statements/table.ts';
import { maskQuotes } from '../text/split-sql.ts';
import {
  columnWarnings,
  impliedChecksOf,
  type ParsedColumn,
  readColumn,
  withCollation,
} from './column.ts';
import {
  type Constraint,
  ignoredConstraintWarnings,
  isAtConstraint,
  readConstraint,
  readKeyParts,
  skipIndexOptions,
} from './constraint.ts';
import { warningsField } from './create-table.ts';
import { constraintsField } from './enforce.ts';
import type { TokenReader } from './token-reader.ts';

/** Where a column is placed: first, after another column, or by default last. */
export type ColumnPosition = 'first' | { readonly after: string } | null;

export type AlterClause =
  | { readonly kind: 'column'; readonly column: ParsedColumn; readonly position: ColumnPosition }
  | { readonly kind: 'constraint'; readonly constraint: Constraint }
  /** Drops a secondary index or a constraint. */
  | { readonly kind: 'drop-constraint'; readonly keyword: string; readonly name: string }
  | { readonly kind: 'other'; readonly text: string };

/** An ALTER TABLE statement, or the equivalent of a CREATE INDEX or DROP INDEX statement. */
export interface ParsedAlter {
  readonly name: TableName;
  readonly clauses: readonly AlterClause[];
}

/** Reads ALTER TABLE, CREATE INDEX or DROP INDEX. Returns null for any other statement. */
export function readAlter(reader: TokenReader): ParsedAlter | null {
  if (reader.accept('ALTER TABLE')) {
    const name = reader.tableName();
    if (reader.isAtEnd) reader.fail();
    const clauses = reader.list(() => readClause(reader)).flat();
    reader.expectEnd();
    return { name, clauses };
  }
  const kinds = ['UNIQUE', 'FULLTEXT', 'SPATIAL'] as const;
  const kind = kinds.find((each) => reader.accept(`CREATE ${each} INDEX`));
  const verb = kind ?? reader.accept('CREATE INDEX', 'DROP INDEX');
  if (verb === null) return null;
  const index = reader.name('index');
  skipIndexOptions(reader);
  reader.expect('ON');
  const name = reader.tableName();
  const clause: AlterClause =
    verb === 'DROP INDEX'
      ? dropClause('INDEX', index)
      : { kind: 'constraint', constraint: { ...readKeyParts(reader, kind ?? 'KEY'), name: index } };
  while (reader.accept('ALGORITHM =', 'ALGORITHM', 'LOCK =', 'LOCK')) reader.value('word');
  reader.expectEnd();
  return { name, clauses: [clause] };
}

const dropClause = (keyword: string, name: string): AlterClause =>
  /^primary$/i.test(name)
    ? { kind: 'other', text: 'DROP PRIMARY KEY' }
    : { kind: 'drop-constraint', keyword, name };

function readClause(reader: TokenReader): readonly AlterClause[] {
  const dropped = ['INDEX', 'KEY', 'FOREIGN KEY', 'CONSTRAINT', 'CHECK'].find((keyword) =>
    reader.accept(`DROP ${keyword}`),
  );
  if (dropped) return [dropClause(dropped, reader.name('index'))];
  if (
    reader.isAt('ADD PARTITION', 'ADD IF', 'ADD COLUMN IF') ||
    !reader.accept('ADD COLUMN', 'ADD')
  )
    return [{ kind: 'other', text: reader.item() }];
  const readAddition = (): AlterClause =>
    isAtConstraint(reader)
      ? { kind: 'constraint', constraint: readConstraint(reader) }
      : { kind: 'column', column: readColumn(reader), position: readPosition(reader) };
  return reader.isAt('(') ? reader.parenthesized(readAddition) : [readAddition()];
}

export function readPosition(reader: TokenReader): ColumnPosition {
  if (reader.accept('FIRST')) return 'first';
  return reader.accept('AFTER') ? { after: reader.name('column') } : null;
}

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
  [/^drop primary key/i, PRIMARY_KEY_HINT],
  [/^(alter|rename) (index|key)\b/i, 'only the primary key is indexed'],
  [/^alter (constraint|check)\b/i, 'drop the constraint, or add it'],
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

const DROPPED_KINDS: Readonly<Record<string, 'unique' | 'check' | 'foreign-key'>> = {
  INDEX: 'unique',
  KEY: 'unique',
  CHECK: 'check',
  'FOREIGN KEY': 'foreign-key',
};

function toDropped(keyword: string, name: string): NonNullable<AlterTable['drop']>[number] {
  const kind = DROPPED_KINDS[keyword];
  return kind ? { name, kind } : { name };
}

/** Converts the clauses to a statement that adds columns, and adds or drops constraints. */
export function adaptAlter({ name, clauses }: ParsedAlter): AlterTable {
  const add: AddedColumn[] = [];
  const constraints: Constraint[] = [];
  const drop: ReturnType<typeof toDropped>[] = [];
  const warnings: string[] = [];
  for (const clause of clauses) {
    if (clause.kind === 'other') rejectUnlessNoOp(clause.text);
    else if (clause.kind === 'constraint') constraints.push(clause.constraint);
    else if (clause.kind === 'drop-constraint') drop.push(toDropped(clause.keyword, clause.name));
    else {
      add.push(toAddedColumn(clause.column, clause.position));
      constraints.push(...clause.column.constraints, ...impliedChecksOf(clause.column));
      warnings.push(...columnWarnings(clause.column));
    }
  }
  if (add.length > MAX_TABLE_COLUMNS)
    rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  return {
    kind: 'alter-table',
    name,
    add,
    ...constraintsField(name.table, constraints, add, null),
    ...(drop.length > 0 ? { drop } : {}),
    ...warningsField([...warnings, ...ignoredConstraintWarnings(constraints)]),
  };
}

function rejectUnlessNoOp(text: string): void {
  const clause = maskQuotes(text).replace(/\s+/g, ' ');
  if (NO_OP_CLAUSE.test(clause)) return;
  for (const [pattern, reason] of UNSUPPORTED_CLAUSES) {
    const keyword = pattern.exec(clause)?.[0];
    if (keyword !== undefined) rejectUnsupported(`ALTER TABLE … ${keyword.toUpperCase()}`, reason);
  }
  const word = /^\w+/.exec(clause)?.[0];
  rejectSql(
    `ALTER TABLE expects ADD after the table’s name and after each comma${word ? `, not “${word}”` : ''}: write ADD COLUMN with a name and a type.`,
  );
}

function toAddedColumn(column: ParsedColumn, position: ColumnPosition): AddedColumn {
  const { definition, constraints, allowsNull } = column;
  if (allowsNull)
    return rejectUnsupported(
      'Adding a generated column, or one whose default is an expression or a zero date,',
      'give it a constant default',
    );
  if (definition.counts || constraints.some(({ kind }) => kind === 'PRIMARY KEY'))
    return rejectUnsupported('Adding a PRIMARY KEY or AUTO_INCREMENT column', PRIMARY_KEY_HINT);
  if (position === 'first')
    return rejectUnsupported('FIRST', 'columns can be added only at the end, so remove FIRST');
  return { ...withCollation(column), ...position };
}
