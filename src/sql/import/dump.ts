import { isNeedless } from '../text/needless.ts';
import { masked, partsOf, sqlPieces } from '../text/pieces.ts';
import { type Definition, fitted } from './fitted.ts';
import { type Imported, imported, type SourceTable } from './tables.ts';

/** Triggers and procedures, whose semicolons end nothing. */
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
/** The tables go into one database, and each statement commits. */
const AROUND =
  /^(?:use |(?:create|drop) (?:database|schema) |drop |set |lock |commit$|begin$|start transaction)/i;

const stripBackticks = (name = ''): string => name.replaceAll('`', '');
const firstName = (part: string): string =>
  stripBackticks(/^(?:`[^`]+`|\S+)/.exec(part)?.[0]).toLowerCase();

interface Table {
  /** Null where another file has made it. */
  definition: Definition | null;
  readonly rows: SourceTable['rows'][0][];
}

/** What has been read of a dump so far. */
interface Reading {
  readonly tables: Map<string, Table>;
  readonly leftOut: Set<string>;
}

function readCreate({ tables, leftOut }: Reading, { 0: head, 1: rawName, input }: RegExpExecArray) {
  const name = stripBackticks(rawName);
  const end = masked(input).lastIndexOf(')');
  if (tables.has(name))
    leftOut.add(`${name}: several tables have this name, so only the last one was imported.`);
  const definition = {
    parts: partsOf(input.slice(head.length, end)),
    options: input.slice(end + 1),
  };
  tables.set(name, { definition, rows: [] });
}

/** A definition with a key more, or another column in place of one; null where a clause does neither. */
function altered({ parts, options }: Definition, clause: string): Definition | null {
  const [, key, column] = CLAUSE.exec(clause) ?? [];
  if (key) return { parts: [...parts, key], options };
  const at = column ? parts.findIndex((part) => firstName(part) === firstName(column)) : -1;
  return column && at >= 0 ? { parts: parts.with(at, column), options } : null;
}

/** phpMyAdmin adds keys and counters after the rows. */
function readAlter({ tables, leftOut }: Reading, { 0: head, 1: rawName, input }: RegExpExecArray) {
  const table = tables.get(stripBackticks(rawName));
  for (const clause of partsOf(input.slice(head.length))) {
    const next = table?.definition && altered(table.definition, clause);
    if (next) table.definition = next;
    else if (!/^auto_increment|able keys$/i.test(clause)) leftOut.add('ALTER TABLE … was skipped.');
  }
}

function tableOf(name: string, { definition, rows }: Table, leftOut: Set<string>): SourceTable {
  const create = definition && `CREATE TABLE \`${name}\` ${fitted(definition, leftOut)}`;
  if (
    /auto_increment/i.test(definition?.parts[0] ?? '') &&
    rows.some(([, row]) => /^\( ?'?0'? ?[,)]/.test(row))
  )
    leftOut.add(`${name}: the row with key 0 gets the next AUTO_INCREMENT value instead.`);
  return { name, create, rows };
}

function readInsert({ tables }: Reading, found: RegExpExecArray): void {
  const { 0: head, 1: rawName, 2: columns, input } = found;
  const name = stripBackticks(rawName);
  const into = `INSERT INTO \`${name}\` ${columns ? `${columns} ` : ''}VALUES`;
  const table = tables.get(name) ?? { definition: null, rows: [] };
  tables.set(name, table);
  for (const row of partsOf(input.slice(head.length))) table.rows.push([into, row]);
}

/** The tables of a file as mysqldump writes them. */
export async function importedDump(text: string): Promise<Imported> {
  const rest = text.replace(ROUTINES, '');
  const leftOut = new Set(rest === text ? [] : ['Triggers and procedures were skipped.']);
  const reading: Reading = { tables: new Map(), leftOut };
  const pieces = sqlPieces(rest);
  for (const piece of pieces) {
    const { normalized } = piece;
    const [create, alter, insert] = [CREATE, ALTER, INSERT].map((kind) => kind.exec(normalized));
    if (create) readCreate(reading, create);
    else if (alter) readAlter(reading, alter);
    else if (insert) readInsert(reading, insert);
    else if (!AROUND.test(normalized) && !isNeedless(piece, []))
      leftOut.add(`${normalized.split(' ', 2).join(' ').slice(0, 40)} … was skipped.`);
  }
  const used = pieces.map(({ normalized }) => USE.exec(normalized)?.[1]).find(Boolean);
  const all = [...reading.tables].map(([name, table]) => tableOf(name, table, leftOut));
  const tables = await imported(all, [...leftOut]);
  return used ? { ...tables, database: stripBackticks(used) } : tables;
}
