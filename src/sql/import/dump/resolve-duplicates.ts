/**
 * Makes REPLACE, INSERT IGNORE and ON DUPLICATE KEY UPDATE respect the unique keys that the engine
 * does not enforce, by rewriting the rows that conflict on such a key.
 */
import { collationKey } from '../../../sim/database/collation.ts';
import { isNumberType } from '../../../sim/database/statements/column-type.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { isEnforcedBy, isUniqueKey } from '../../definition/adapt-table.ts';
import { caseSensitiveCollation, type ParsedColumn } from '../../definition/column.ts';
import type { ParsedTable } from '../../definition/create-table.ts';
import { TokenReader } from '../../definition/token-reader.ts';
import { rewriteForParser } from '../../rewrite.ts';
import { maskQuotes } from '../../text/split-sql.ts';
import { cellsOf, type DumpRow, type DumpStep, quoteName } from './dump-table.ts';

type Cells = ReadonlyMap<ParsedColumn, string>;

/** A row's value of one unique key. */
interface KeyValue {
  /** Equal for two rows if they conflict. */
  readonly id: string;
  /** The condition that selects the row. */
  readonly where: string;
  readonly isEnforced: boolean;
}

/** Returns a form in which equal values are identical, or null if the text is not a literal. */
function comparable(column: ParsedColumn, text = ''): string | null {
  const reader = new TokenReader(text);
  const sign = reader.accept('-') ?? '';
  const { kind, value } = reader.take();
  if (!reader.isAtEnd || (kind !== 'string' && kind !== 'number')) return null;
  if (isNumberType(column.definition.type))
    return sign + value.replace(/^0+(?=\d)|\.0*$|(?<=\.\d*[1-9])0+$/g, '');
  return caseSensitiveCollation(column) ? sign + value : collationKey(sign + value);
}

function keyValuesOf(table: ParsedTable, primaryKey: string, cells: Cells): readonly KeyValue[] {
  return table.constraints.filter(isUniqueKey).flatMap((key, index) => {
    const columns = table.columns.filter(({ definition }) =>
      key.columns.some((name) => isSameName(name, definition.name)),
    );
    const values = columns.map((column) => comparable(column, cells.get(column)));
    if (values.length === 0 || values.includes(null)) return [];
    const where = columns.map((each) => `${quoteName(each.definition.name)} = ${cells.get(each)}`);
    const isEnforced = isEnforcedBy(primaryKey, key);
    return { id: JSON.stringify([index, values]), where: where.join(' AND '), isEnforced };
  });
}

/** Returns the assignments of ON DUPLICATE KEY UPDATE, with the row's values in place of VALUES(). */
function assignmentsFor({ form }: DumpRow, cells: Cells): string {
  const clause = rewriteForParser(`) ${form.suffix}`).replace(/^.*?duplicate key update/is, '');
  const mask = maskQuotes(clause);
  return clause.replace(
    /\bvalues ?\( ?(`[^`]+`|[^\s()]+) ?\)/gi,
    (call, name: string, at: number) => {
      const wanted = name.replaceAll('`', '');
      const cell = [...cells].find(([{ definition }]) => isSameName(definition.name, wanted));
      return mask[at] === '`' ? call : (cell?.[1] ?? call);
    },
  );
}

/** Returns the steps for a conflicting row of INSERT IGNORE or ON DUPLICATE KEY UPDATE. */
function keepExistingRow(
  table: string,
  row: DumpRow,
  cells: Cells,
  conflicts: readonly KeyValue[],
): readonly DumpStep[] {
  if (conflicts.some(({ isEnforced }) => isEnforced)) return [row];
  if (row.form.suffix === '') return [];
  return [`UPDATE ${table} SET${assignmentsFor(row, cells)} WHERE ${conflicts[0]?.where}`];
}

const handlesDuplicates = (step: DumpStep): boolean =>
  typeof step !== 'string' && (step.form.verb !== 'INSERT' || step.form.suffix !== '');

/** True if a statement handles duplicates, and the table has a key that the engine ignores. */
export const needsDuplicateResolution = (
  { constraints }: ParsedTable,
  primaryKey: string,
  steps: readonly DumpStep[],
): boolean =>
  constraints.some((key) => isUniqueKey(key) && !isEnforcedBy(primaryKey, key)) &&
  steps.some(handlesDuplicates);

export function resolveDuplicates(
  table: ParsedTable,
  primaryKey: string,
  steps: readonly DumpStep[],
): readonly DumpStep[] {
  const name = quoteName(table.name.table);
  /** Maps the ID of each key value to all key values of the row that has it. */
  const taken = new Map<string, readonly KeyValue[]>();
  const resolve = (row: DumpRow, cells: Cells): readonly DumpStep[] => {
    const keys = keyValuesOf(table, primaryKey, cells);
    const conflicts = handlesDuplicates(row) ? keys.filter(({ id }) => taken.has(id)) : [];
    if (conflicts.length > 0 && row.form.verb !== 'REPLACE')
      return keepExistingRow(name, row, cells, conflicts);
    for (const { id } of conflicts.flatMap((key) => taken.get(key.id) ?? [])) taken.delete(id);
    for (const { id } of keys) taken.set(id, keys);
    const ignored = conflicts.filter(({ isEnforced }) => !isEnforced);
    return [...ignored.map(({ where }) => `DELETE FROM ${name} WHERE ${where}`), row];
  };
  return steps.flatMap((step) => {
    const cells = typeof step === 'string' ? null : cellsOf(step);
    return cells && typeof step !== 'string' ? resolve(step, cells) : [step];
  });
}

/** True if a row that handles duplicates follows a statement whose effect on the keys is unknown. */
export const followsUnknownChange = (steps: readonly DumpStep[]): boolean =>
  steps
    .slice(0, Math.max(0, steps.findLastIndex(handlesDuplicates)))
    .some((step) => typeof step === 'string');
