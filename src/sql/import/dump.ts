import { isNoOpStatement } from '../text/no-op-statements.ts';
import {
  maskQuotesAndComments,
  splitAtTopLevelCommas,
  splitStatements,
} from '../text/split-sql.ts';
import { adaptTableDefinition, type TableDefinitionSql } from './adapt-definition.ts';
import { type ImportPlan, planImport, type SourceTable } from './tables.ts';

/**
 * Matches the DELIMITER blocks that define triggers and procedures, in which a semicolon does not
 * end the statement.
 */
const ROUTINES = /^DELIMITER +(?!;\s*$)\S+.*?(?:^DELIMITER +;\s*$|(?!.))/gims;
const NAME = '(?:(?:`[^`]+`|[\\w$]+)\\.)?(`[^`]+`|[\\w$]+)';
const CREATE = new RegExp(`^create table (?:if not exists )?${NAME} ?\\(`, 'i');
const ALTER = new RegExp(`^alter table ${NAME} `, 'i');
const CLAUSE =
  /^(?:add ((?:constraint|primary|unique|foreign|fulltext|key|index) .*)|modify (?:column )?(.*))$/is;
const INSERT = new RegExp(
  `^(?:insert|replace)(?: ignore)?(?: into)? ${NAME} ?(\\([^)]*\\))? ?values ?`,
  'i',
);
const USE = new RegExp(`^use ${NAME}$`, 'i');
/**
 * Statements that are skipped without a warning, because all tables are imported into one database
 * and every statement commits automatically.
 */
const IGNORED_STATEMENT =
  /^(?:use |(?:create|drop) (?:database|schema) |drop |set |lock |commit$|begin$|start transaction)/i;

const stripBackticks = (name = ''): string => name.replaceAll('`', '');
const leadingIdentifier = (part: string): string =>
  stripBackticks(/^(?:`[^`]+`|\S+)/.exec(part)?.[0]).toLowerCase();

interface DumpTable {
  /** Null if the dump only inserts into this table and does not create it. */
  definition: TableDefinitionSql | null;
  readonly rows: SourceTable['rows'][0][];
}

/** The tables and warnings collected so far while reading a dump. */
interface DumpState {
  readonly tables: Map<string, DumpTable>;
  readonly warnings: Set<string>;
}

function handleCreateTable(
  { tables, warnings }: DumpState,
  { 0: head, 1: rawName, input }: RegExpExecArray,
) {
  const name = stripBackticks(rawName);
  const end = maskQuotesAndComments(input).lastIndexOf(')');
  if (tables.has(name))
    warnings.add(`${name}: several tables have this name, so only the last one was imported.`);
  const definition = {
    parts: splitAtTopLevelCommas(input.slice(head.length, end)),
    options: input.slice(end + 1),
  };
  tables.set(name, { definition, rows: [] });
}

/**
 * Applies an ALTER TABLE clause that adds a key or modifies a column. Returns the new definition,
 * or null for any other clause.
 */
function applyAlterClause(
  { parts, options }: TableDefinitionSql,
  clause: string,
): TableDefinitionSql | null {
  const [, key, column] = CLAUSE.exec(clause) ?? [];
  if (key) return { parts: [...parts, key], options };
  const at = column
    ? parts.findIndex((part) => leadingIdentifier(part) === leadingIdentifier(column))
    : -1;
  return column && at >= 0 ? { parts: parts.with(at, column), options } : null;
}

/**
 * Merges an ALTER TABLE statement into the table's definition. Dumps from phpMyAdmin add keys and
 * AUTO_INCREMENT this way, after the rows.
 */
function handleAlterTable(
  { tables, warnings }: DumpState,
  { 0: head, 1: rawName, input }: RegExpExecArray,
) {
  const table = tables.get(stripBackticks(rawName));
  for (const clause of splitAtTopLevelCommas(input.slice(head.length))) {
    const next = table?.definition && applyAlterClause(table.definition, clause);
    if (next) table.definition = next;
    else if (!/^auto_increment|able keys$/i.test(clause))
      warnings.add('ALTER TABLE … was skipped.');
  }
}

function toSourceTable(
  name: string,
  { definition, rows }: DumpTable,
  warnings: Set<string>,
): SourceTable {
  const create =
    definition && `CREATE TABLE \`${name}\` ${adaptTableDefinition(definition, warnings)}`;
  if (
    /auto_increment/i.test(definition?.parts[0] ?? '') &&
    rows.some(([, row]) => /^\( ?'?0'? ?[,)]/.test(row))
  )
    warnings.add(`${name}: the row with key 0 gets the next AUTO_INCREMENT value instead.`);
  return { name, create, rows };
}

function handleInsert({ tables }: DumpState, match: RegExpExecArray): void {
  const { 0: head, 1: rawName, 2: columns, input } = match;
  const name = stripBackticks(rawName);
  const into = `INSERT INTO \`${name}\` ${columns ? `${columns} ` : ''}VALUES`;
  const table = tables.get(name) ?? { definition: null, rows: [] };
  tables.set(name, table);
  for (const row of splitAtTopLevelCommas(input.slice(head.length))) table.rows.push([into, row]);
}

/** Plans the import of a SQL file in mysqldump format. */
export async function importSqlDump(text: string): Promise<ImportPlan> {
  const rest = text.replace(ROUTINES, '');
  const warnings = new Set(rest === text ? [] : ['Triggers and procedures were skipped.']);
  const state: DumpState = { tables: new Map(), warnings };
  const pieces = splitStatements(rest);
  for (const piece of pieces) {
    const { normalized } = piece;
    const [create, alter, insert] = [CREATE, ALTER, INSERT].map((kind) => kind.exec(normalized));
    if (create) handleCreateTable(state, create);
    else if (alter) handleAlterTable(state, alter);
    else if (insert) handleInsert(state, insert);
    else if (!IGNORED_STATEMENT.test(normalized) && !isNoOpStatement(piece, []))
      warnings.add(`${normalized.split(' ', 2).join(' ').slice(0, 40)} … was skipped.`);
  }
  const usedDatabase = pieces.map(({ normalized }) => USE.exec(normalized)?.[1]).find(Boolean);
  const all = [...state.tables].map(([name, table]) => toSourceTable(name, table, warnings));
  const tables = await planImport(all, [...warnings]);
  return usedDatabase ? { ...tables, database: stripBackticks(usedDatabase) } : tables;
}
