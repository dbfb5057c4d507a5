import { err, ok, type Result } from '../../engine/result.ts';
import type { Table } from '../statements/table.ts';
import { isTxnVisible, type ReadView } from './read-view.ts';

/**
 * Returns the table definition as of a read view, so that a SELECT never returns a column that a
 * crash could still roll back. Like MySQL, it fails if a transaction's snapshot is too old.
 */
export function visibleTable(table: Table, view: ReadView): Result<Table> {
  const { name, definedBy } = table;
  const isVisible = ({ since }: Pick<Table, 'since'>): boolean =>
    since === undefined || isTxnVisible(view, since);
  if (!isVisible(table) || (view.isInTransaction && definedBy && !isTxnVisible(view, definedBy)))
    return err(
      `Table ${name} was created, altered or truncated after this transaction took its snapshot: start a new transaction.`,
    );
  if (table.columns.every(isVisible)) return ok(table);
  // Reads use the table name only in "no such column" errors, so extend the name to explain why a
  // column is hidden.
  const displayName = `${name}, as of this transaction’s snapshot,`;
  return ok({ ...table, name: displayName, columns: table.columns.filter(isVisible) });
}
