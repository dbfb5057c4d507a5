import { err, ok, type Result } from '../../engine/result.ts';
import type { Table } from '../statements/table.ts';
import { type ReadView, sees } from './read-view.ts';

/** A table as it was at a read view: a repeated SELECT has the same columns, and none that a crash could take back. */
export function seenTable(table: Table, view: ReadView): Result<Table> {
  const { name } = table;
  const isSeen = ({ since }: Pick<Table, 'since'>): boolean =>
    since === undefined || sees(view, since);
  if (!isSeen(table))
    return err(
      `Table ${name} was created or truncated after this transaction took its snapshot: start a new transaction.`,
    );
  if (table.columns.every(isSeen)) return ok(table);
  // A reader needs the name only to say what the table lacks.
  const called = `${name}, as of this transaction’s snapshot,`;
  return ok({ ...table, name: called, columns: table.columns.filter(isSeen) });
}
