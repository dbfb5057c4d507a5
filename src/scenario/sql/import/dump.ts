import { isNeedless } from '../text/needless.ts';
import { betweenCommas, masked, sqlPieces } from '../text/pieces.ts';
import { type GivenTable, type Imported, imported } from './tables.ts';

/** Triggers and procedures, whose semicolons end nothing. */
const ROUTINES = /^DELIMITER +(?!;\s*$)\S+.*?(?:^DELIMITER +;\s*$|(?!.))/gims;
const NAME = '(?:(?:`[^`]+`|[\\w$]+)\\.)?(`[^`]+`|[\\w$]+)';
const CREATE = new RegExp(`^create table (?:if not exists )?${NAME} ?`, 'i');
const INSERT = new RegExp(
  `^(?:insert|replace)(?: ignore)? into ${NAME} ?(\\([^)]*\\))? ?values ?`,
  'i',
);
/** The tables go into the session's database, which has none of them yet, and each statement commits. */
const AROUND =
  /^(?:use |(?:create|drop) (?:database|schema) |drop |set |lock |commit$|begin$|start transaction)/i;

const partsOf = (list: string): readonly string[] =>
  betweenCommas(masked(list), [0, list.length]).map((span) => list.slice(...span).trim());

const FOREIGN_KEY = /^(?:constraint (?:\S+ )?)?foreign key\b/i;

/** A dump has its foreign keys unchecked while it is read; here they stay so. */
function withoutForeignKeys(definition: string): string {
  const end = masked(definition).lastIndexOf(')');
  if (!definition.startsWith('(') || end < 0) return definition;
  const parts = partsOf(definition.slice(1, end)).filter((part) => !FOREIGN_KEY.test(part));
  return `(${parts.join(', ')}${definition.slice(end)}`;
}

const plain = (name = ''): string => name.replaceAll('`', '');

/** What has been read of a dump so far. */
interface Reading {
  readonly tables: Map<string, GivenTable & { readonly rows: GivenTable['rows'][0][] }>;
  readonly leftOut: Set<string>;
}

function readCreate({ tables, leftOut }: Reading, { 0: head, 1: given, input }: RegExpExecArray) {
  const name = plain(given);
  const definition = withoutForeignKeys(input.slice(head.length));
  if (/\bforeign key\b/i.test(masked(input))) leftOut.add('Foreign keys are left out.');
  if (tables.has(name))
    leftOut.add(`${name}: of several tables of that name only the last is taken.`);
  tables.set(name, { name, create: `CREATE TABLE \`${name}\` ${definition}`, rows: [] });
}

function readInsert({ tables, leftOut }: Reading, found: RegExpExecArray): void {
  const { 0: head, 1: given, 2: columns, input } = found;
  const name = plain(given);
  const into = `INSERT INTO \`${name}\` ${columns ? `${columns} ` : ''}VALUES`;
  const rows = tables.get(name)?.rows;
  if (rows) for (const row of partsOf(input.slice(head.length))) rows.push([into, row]);
  else leftOut.add(`${name}: the file has rows for it, but no CREATE TABLE before them.`);
}

/** The tables of a file as mysqldump writes them. */
export function importedDump(text: string): Promise<Imported> {
  const rest = text.replace(ROUTINES, '');
  const leftOut = new Set(rest === text ? [] : ['Triggers and procedures are left out.']);
  const reading: Reading = { tables: new Map(), leftOut };
  for (const piece of sqlPieces(rest)) {
    const { words } = piece;
    const [create, insert] = [CREATE.exec(words), INSERT.exec(words)];
    if (create) readCreate(reading, create);
    else if (insert) readInsert(reading, insert);
    else if (!AROUND.test(words) && !isNeedless(piece, []))
      leftOut.add(`${words.split(' ', 2).join(' ').slice(0, 40)} … is left out.`);
  }
  return imported([...reading.tables.values()], [...leftOut]);
}
