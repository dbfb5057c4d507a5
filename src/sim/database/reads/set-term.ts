import { ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import { calculated } from '../statements/arithmetic.ts';
import type { Term } from '../statements/statement.ts';
import { sameName, type Table } from '../statements/table.ts';
import { shownOf } from '../statements/typed-value.ts';
import { columnIndex } from './plan.ts';

/** Finds the columns that a term of SET speaks of, or says which is missing. */
export function checkTerm(table: Table, term: Term): Result<unknown> {
  if (typeof term !== 'object' || term === null) return ok(null);
  if (!('op' in term)) return columnIndex(table, 'of' in term ? term.of : term.inserted);
  const left = checkTerm(table, term.left);
  return left.ok ? checkTerm(table, term.right) : left;
}

/** What it comes to for a row. */
export const termIn = (
  { columns }: Table,
  term: Term,
  row: readonly Value[],
  inserted: readonly Value[],
): Result<Value> =>
  calculated(term, 'stored', (operand) => {
    const [name, values] = 'of' in operand ? [operand.of, row] : [operand.inserted, inserted];
    const at = columns.findIndex((column) => sameName(column.name, name));
    const type = columns[at]?.type;
    const value = type ? shownOf(type, values[at] ?? null) : null;
    return { value, isDouble: type?.kind === 'double' };
  });
