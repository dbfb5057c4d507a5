import type { TableName } from '../../sim/database/statements/table.ts';
import { formatList } from '../../text/format.ts';
import { quoteName, type TokenReader } from './token-reader.ts';

type ReferentialAction = 'RESTRICT' | 'CASCADE' | 'SET NULL' | 'SET DEFAULT' | 'NO ACTION';

export interface References {
  readonly parent: TableName;
  /** Empty if the clause lists no columns. */
  readonly columns: readonly string[];
  readonly onDelete?: ReferentialAction;
  readonly onUpdate?: ReferentialAction;
}

/** A key, an index or a CHECK of a table, as it was written. */
export interface Constraint {
  readonly kind: 'PRIMARY KEY' | 'UNIQUE' | 'FOREIGN KEY' | 'CHECK' | IndexKind;
  readonly name?: string | undefined;
  readonly columns: readonly string[];
  /** For each column, the length of the prefix that the key covers, or 0 for all of it. */
  readonly prefixLengths?: readonly number[] | undefined;
  /** The condition of a CHECK, or the parts of a key that includes an expression. */
  readonly expression?: string;
  readonly references?: References;
  /** Set if MySQL 8.0 ignores it too: a CHECK that is NOT ENFORCED, or a column's REFERENCES. */
  readonly isIgnored?: boolean;
  /** See `TableKey`. */
  readonly isStorageKey?: true;
}

/** True if the key covers a prefix of a column, or an expression. */
export const isPartial = ({ prefixLengths, expression }: Constraint): boolean =>
  expression !== undefined || prefixLengths !== undefined;

type IndexKind = 'KEY' | 'FULLTEXT' | 'SPATIAL';

const KEYWORDS = ['PRIMARY KEY', 'FOREIGN KEY', 'UNIQUE', 'CHECK'] as const;
const INDEX_KEYWORDS = ['KEY', 'INDEX', 'FULLTEXT', 'SPATIAL'] as const;

export const isAtConstraint = (reader: TokenReader): boolean =>
  reader.isAt('CONSTRAINT', 'PRIMARY', 'FOREIGN', ...KEYWORDS, ...INDEX_KEYWORDS);

/** Reads `CONSTRAINT [name]`, if it comes next. */
export const readConstraintName = (reader: TokenReader): string | undefined =>
  reader.accept('CONSTRAINT') && !reader.isAt(...KEYWORDS) ? reader.name('constraint') : undefined;

/** Reads a constraint or an index that is not part of a column definition. */
export function readConstraint(reader: TokenReader): Constraint {
  const name = readConstraintName(reader);
  const keyword = reader.expect(...KEYWORDS, ...INDEX_KEYWORDS);
  if (keyword === 'CHECK') return readCheck(reader, name);
  if (!/KEY|INDEX/.test(keyword)) reader.accept('KEY', 'INDEX');
  const index = reader.isAt('(', 'USING') ? undefined : reader.name('index');
  const key = readKeyParts(reader, keyword === 'INDEX' ? 'KEY' : keyword);
  return keyword === 'FOREIGN KEY'
    ? { ...key, name, references: readReferences(reader) }
    : { ...key, name: index ?? name };
}

/** Reads the condition that follows CHECK. */
export function readCheck(reader: TokenReader, name: string | undefined): Constraint {
  if (reader.isAt('( )')) reader.fail();
  const expression = reader.group();
  const isIgnored = reader.accept('ENFORCED', 'NOT ENFORCED') === 'NOT ENFORCED';
  return { kind: 'CHECK', name, columns: [], expression, isIgnored };
}

/** Reads a key's parenthesized columns and the options around them. */
export function readKeyParts(reader: TokenReader, kind: Constraint['kind']): Constraint {
  skipIndexOptions(reader);
  const parts = reader.parenthesized(() => {
    const column = reader.isAt('(') ? null : reader.name('key column');
    const group = reader.isAt('(') ? reader.group() : '';
    reader.accept('ASC', 'DESC');
    return { column, group };
  });
  skipIndexOptions(reader);
  const columns = parts.flatMap(({ column }) => column ?? []);
  if (columns.length < parts.length) {
    const texts = parts.map(
      ({ column, group }) => `${column ? quoteName(column) : ''}${group && `(${group})`}`,
    );
    return { kind, columns, expression: texts.join(', ') };
  }
  const lengths = parts.map(({ group }) => Math.min(Number.parseInt(group, 10) || 0, 65_535));
  return { kind, columns, prefixLengths: lengths.some((each) => each > 0) ? lengths : undefined };
}

export function skipIndexOptions(reader: TokenReader): void {
  for (;;) {
    if (reader.accept('USING', 'COMMENT', 'WITH PARSER', 'KEY_BLOCK_SIZE =', 'KEY_BLOCK_SIZE'))
      reader.value('word', 'name', 'string', 'number');
    else if (!reader.accept('VISIBLE', 'INVISIBLE')) return;
  }
}

export function readReferences(reader: TokenReader): References {
  reader.expect('REFERENCES');
  const parent = reader.tableName();
  const columns = reader.isAt('(') ? reader.parenthesized(() => reader.name('key column')) : [];
  let references: References = { parent, columns };
  reader.accept('MATCH FULL', 'MATCH PARTIAL', 'MATCH SIMPLE');
  while (reader.accept('ON')) {
    const field = reader.expect('DELETE', 'UPDATE') === 'DELETE' ? 'onDelete' : 'onUpdate';
    const action = reader.expect('RESTRICT', 'CASCADE', 'SET NULL', 'SET DEFAULT', 'NO ACTION');
    references = { ...references, [field]: action };
  }
  return references;
}

/** True for the kinds of key that only speed up queries. */
export const isIndex = ({ kind }: Constraint): boolean => /^(?:KEY|FULLTEXT|SPATIAL)$/.test(kind);

const label = ({ kind, columns }: Constraint): string =>
  columns.length > 0 ? `${kind} (${columns.join(', ')})` : kind;

/** Returns the warnings about the indexes and column references among the constraints. */
export function ignoredConstraintWarnings(constraints: readonly Constraint[]): readonly string[] {
  const warn = (ignored: readonly Constraint[], reason: string) =>
    ignored.length > 0 ? [`Ignored ${formatList(new Set(ignored.map(label)))}: ${reason}.`] : [];
  return [
    ...warn(
      constraints.filter(isIndex),
      'Redoscope indexes only the primary key, so other lookups scan the table',
    ),
    ...warn(
      constraints.filter(({ references, isIgnored }) => references && isIgnored),
      'MySQL 8.0 ignores REFERENCES in a column’s definition too, so add a FOREIGN KEY clause',
    ),
  ];
}
