/**
 * The engine's errors and lock waits quote a key as it is stored, so a DECIMAL key has no point.
 * Saved runs must replay with the same text, which is why it is corrected only when it is shown.
 */
import type { Row } from '../../database/ids.ts';
import { showKey } from '../../database/statements/stored-types.ts';
import type { Table } from '../../database/statements/table.ts';
import type { AuroraEvent } from '../aurora-event.ts';

/** Collects the newest table of each name in each database, including the dropped ones. */
export class CreatedTables {
  readonly #tables = new Map<string, Table>();

  read({ notes }: AuroraEvent): void {
    for (const note of notes)
      if (note.type === 'mtr-closed')
        for (const { delta } of note.records)
          if (delta.kind === 'add-table')
            this.#tables.set(`${delta.database}.${delta.table.name}`, delta.table);
  }

  list = (): readonly Table[] => [...this.#tables.values()];
}

/** True if the text around a number says that it is a key of the table. */
const isKeyOf = ({ name, columns, key }: Table, before: string, after: string): boolean =>
  before.endsWith(`Table ${name} already has a row with ${columns[key]?.name} `) ||
  (before.endsWith('row ') &&
    after.startsWith(` of ${name}`) &&
    !/^[\p{L}\p{N}_$]/u.test(after.slice(` of ${name}`.length)));

/** Returns a message of the engine with its keys as a query would show them. */
export const withShownKeys = (message: string, tables: readonly Table[]): string =>
  message.replace(/-?\d+/g, (stored: string, at: number) => {
    const [before, after] = [message.slice(0, at), message.slice(at + stored.length)];
    const owners = tables.filter((table) => isKeyOf(table, before, after));
    const shown = new Set(
      owners.map((table) =>
        table.columns[table.key]?.type.kind === 'decimal'
          ? showKey(Number(stored), [], table)
          : stored,
      ),
    );
    // A message does not name the database, and two databases may each have a table of that name.
    return shown.size === 1 ? [...shown].join() : stored;
  });

/** Does the same for the description of a redo record, whose key is that of one of `rows`. */
export const withRowKey = (description: string, rows: readonly Row[]): string =>
  description.replace(/^(row|page split at key) (-?\d+)/, (text, start: string, stored: string) => {
    const row = rows.find(({ key }) => key === Number(stored));
    return row ? `${start} ${showKey(row.key, row.values)}` : text;
  });
