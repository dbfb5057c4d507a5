import { err, ok, type Result } from '../../engine/result.ts';
import type { Table } from '../statements/table.ts';
import { isTxnVisible, type ReadView } from './read-view.ts';

/** A table as it was at a read view: a repeated SELECT has the same columns, and none that a crash could take back. */
export function visibleTable(table: Table, view: ReadView): Result<Table> {
  const { name } = table;
  const isVisible = ({ since }: Pick<Table, 'since'>): boolean =>
    since === undefined || isTxnVisible(view, since);
  if (!isVisible(table))
    return err(
      `Table ${name} was created or truncated after this transaction took its snapshot: start a new transaction.`,
    );
  if (table.columns.every(isVisible)) return ok(table);
  // A reader needs the name only to say what the table lacks.
  const displayName = `${name}, as of this transaction’s snapshot,`;
  return ok({ ...table, name: displayName, columns: table.columns.filter(isVisible) });
}
