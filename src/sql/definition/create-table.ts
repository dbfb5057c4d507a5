import { rejectSql, rejectUnsupported } from '../../sim/database/refusal.ts';
import type { CreateDatabase, CreateTable } from '../../sim/database/statements/definition.ts';
import { checkStringLength, parseIdentifier } from '../parse-primitives.ts';
import { collationOfCharset, MYSQL_COLLATION, type ParsedColumn, readColumn } from './column.ts';
import { type Constraint, isAtConstraint, readConstraint } from './constraint.ts';
import type { TokenReader } from './token-reader.ts';

type TableOptions = Pick<CreateTable, 'collation' | 'comment' | 'countsFrom'>;

/** A CREATE TABLE statement whose primary key has not been chosen yet. See `adaptTable`. */
export interface ParsedTable extends Pick<CreateTable, 'name' | 'ifMissing'> {
  readonly columns: readonly ParsedColumn[];
  /** All constraints, including those that are declared as attributes of a column. */
  readonly constraints: readonly Constraint[];
  readonly options: TableOptions;
  /** Describes the table options that were ignored. */
  readonly warnings: readonly string[];
}

/** Reads the rest of a statement that starts with CREATE TABLE. */
export function readCreateTable(reader: TokenReader): ParsedTable {
  const ifMissing = reader.accept('IF NOT EXISTS') !== null;
  const name = reader.tableName();
  rejectCopiedDefinition(reader);
  const columns: ParsedColumn[] = [];
  const constraints = reader.parenthesized(() => {
    if (isAtConstraint(reader)) return [readConstraint(reader)];
    const column = readColumn(reader);
    columns.push(column);
    return column.constraints;
  });
  if (columns.length === 0) rejectSql(`Table ${name.table} needs at least one column.`);
  const warnings: string[] = [];
  const options: TableOptions = {};
  while (!reader.isAtEnd) {
    Object.assign(options, readTableOption(reader, options, warnings));
    reader.accept(',');
  }
  return { name, ifMissing, columns, constraints: constraints.flat(), options, warnings };
}

function rejectCopiedDefinition(reader: TokenReader): void {
  if (reader.isAt('LIKE', '( LIKE')) rejectUnsupported('CREATE TABLE … LIKE', 'list the columns');
  if (reader.isAt('AS', 'SELECT', '( SELECT', 'WITH', 'IGNORE', 'REPLACE AS', 'REPLACE SELECT'))
    rejectUnsupported('CREATE TABLE … SELECT', 'list the columns');
}

/** Options that tune MySQL's storage, and do not affect query results. */
const STORAGE_OPTIONS =
  'AVG_ROW_LENGTH CHECKSUM COMPRESSION DELAY_KEY_WRITE ENCRYPTION KEY_BLOCK_SIZE MAX_ROWS MIN_ROWS PACK_KEYS PAGE_CHECKSUM STATS_AUTO_RECALC STATS_PERSISTENT STATS_SAMPLE_PAGES TABLESPACE TRANSACTIONAL'.split(
    ' ',
  );

function readOptionValue(reader: TokenReader): string {
  reader.accept('=');
  return reader.value('word', 'name', 'string', 'number');
}

function readTableOption(
  reader: TokenReader,
  options: TableOptions,
  warnings: string[],
): TableOptions {
  rejectCopiedDefinition(reader);
  if (reader.accept('AUTO_INCREMENT =', 'AUTO_INCREMENT')) {
    const start = reader.integer();
    if (Number.isSafeInteger(start)) return { countsFrom: Math.max(1, start) };
    warnings.push('Ignored the initial AUTO_INCREMENT value, which is too large.');
  } else if (reader.accept('COMMENT'))
    return { comment: checkStringLength(readOptionValue(reader)) };
  else if (reader.accept('ROW_FORMAT')) readOptionValue(reader);
  else if (reader.accept('ENGINE')) {
    const engine = readOptionValue(reader);
    if (!/^innodb$/i.test(engine))
      warnings.push(`Ignored ENGINE=${engine}: every table is InnoDB.`);
  } else if (reader.accept('PARTITION BY')) {
    skipPartitions(reader);
    warnings.push('Ignored PARTITION BY: each table is a single B+tree.');
  } else {
    const option = reader.accept(...STORAGE_OPTIONS);
    if (option === null) return readCollation(reader, options, warnings);
    readOptionValue(reader);
    warnings.push(`Ignored the table option ${option}.`);
  }
  return {};
}

function skipPartitions(reader: TokenReader): void {
  const keywords = ['LINEAR', 'HASH', 'KEY', 'RANGE', 'LIST', 'COLUMNS', 'SUBPARTITION BY'];
  for (;;) {
    rejectCopiedDefinition(reader);
    if (reader.isAt('(')) reader.group();
    else if (reader.accept('PARTITIONS', 'SUBPARTITIONS', 'ALGORITHM =')) reader.integer();
    else if (!reader.accept(...keywords)) return;
  }
}

/** Reads a CHARACTER SET or COLLATE option. A collation counts, whichever of them comes first. */
export function readCollation(
  reader: TokenReader,
  { collation }: TableOptions,
  warnings: string[],
): TableOptions {
  reader.accept('DEFAULT');
  const keyword = reader.expect('CHARACTER SET', 'CHAR SET', 'CHARSET', 'COLLATE');
  const name = parseIdentifier(readOptionValue(reader), 'collation');
  if (keyword !== 'COLLATE') return { collation: collation ?? collationOfCharset(name) };
  if (MYSQL_COLLATION.test(name)) return { collation: name.toLowerCase() };
  warnings.push(`Ignored COLLATE ${name}, which MySQL does not have.`);
  return {};
}

/** Reads the rest of a statement that starts with CREATE DATABASE. */
export function readCreateDatabase(reader: TokenReader): CreateDatabase {
  const ifMissing = reader.accept('IF NOT EXISTS') !== null;
  const name = reader.name('database');
  if (reader.isAt('.')) rejectSql('A database name cannot contain a dot.');
  const warnings: string[] = [];
  const options: Pick<CreateDatabase, 'collation'> = {};
  while (!reader.isAtEnd) {
    if (!reader.accept('DEFAULT ENCRYPTION', 'ENCRYPTION'))
      Object.assign(options, readCollation(reader, options, warnings));
    else if (!/^n$/i.test(readOptionValue(reader))) warnings.push('Ignored the option ENCRYPTION.');
  }
  return { kind: 'create-database', name, ifMissing, ...options, ...warningsField(warnings) };
}

/** Returns the `warnings` field of a statement, which is absent if there are none. */
export function warningsField(all: Iterable<string>): Pick<CreateTable, 'warnings'> {
  const warnings = [...new Set(all)];
  return warnings.length > 0 ? { warnings } : {};
}
