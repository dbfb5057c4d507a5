import { rejectUnsupported } from '../../../sim/database/refusal.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { TokenReader } from '../../definition/token-reader.ts';
import { maskQuotes, splitAtTopLevelCommas } from '../../text/split-sql.ts';
import type { DumpRow, DumpTable, InsertForm } from './dump-table.ts';

/** Reads the keywords before the table name. Returns null unless this is INSERT or REPLACE. */
export function readInsertVerb(reader: TokenReader): InsertForm['verb'] | null {
  const verb = reader.accept('INSERT', 'REPLACE');
  if (verb === null) return null;
  reader.accept('LOW_PRIORITY', 'DELAYED', 'HIGH_PRIORITY');
  const hasIgnore = reader.accept('IGNORE') !== null;
  reader.accept('INTO');
  return hasIgnore && verb === 'INSERT' ? 'INSERT IGNORE' : verb;
}

const SUFFIX = /(?:(?<=\) ?)as [\w`]+ )?(?<![\w$])on duplicate key update\b/i;

/** Reads the part of an INSERT or REPLACE that follows the table name. */
export function readInsertedRows(
  reader: TokenReader,
  verb: InsertForm['verb'],
  { definition }: DumpTable,
): readonly DumpRow[] {
  if (reader.accept('PARTITION')) reader.group();
  const hasList = !reader.accept('( )') && reader.isAt('(') && !reader.isAt('( SELECT');
  const listed = hasList ? reader.parenthesized(() => reader.name('column')) : null;
  if (reader.isAt('SELECT', '(', 'WITH', 'TABLE'))
    rejectUnsupported('INSERT … SELECT', 'use VALUES');
  const keyword = reader.expect('VALUES', 'VALUE', 'SET');
  const rest = reader.rest();
  const end = SUFFIX.exec(maskQuotes(rest))?.index ?? rest.length;
  const items = splitAtTopLevelCommas(rest.slice(0, end));
  const { names, rows } =
    keyword === 'SET'
      ? readAssignments(items)
      : { names: listed, rows: items.map((row) => row.replace(/^row ?/i, '')) };
  const all = definition?.columns ?? [];
  const columns = names
    ? names.flatMap((name) => all.find((each) => isSameName(each.definition.name, name)) ?? [])
    : all.filter((each) => !each.definition.invisible);
  const isResolved = definition !== null && columns.length === (names ?? columns).length;
  const form = { verb, names, columns: isResolved ? columns : null, suffix: rest.slice(end) };
  return rows.map((text) => ({ form, text }));
}

/** Converts the assignments of INSERT … SET to a column list and one row. */
function readAssignments(items: readonly string[]) {
  const pairs = items.map((item) => {
    const reader = new TokenReader(item);
    const name = reader.name('column');
    reader.expect('=');
    return { name, value: reader.rest() };
  });
  return {
    names: pairs.map(({ name }) => name),
    rows: [`(${pairs.map(({ value }) => value).join(', ')})`],
  };
}
