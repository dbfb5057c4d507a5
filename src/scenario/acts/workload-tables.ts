import type { Act } from '../../sim/aurora/intervention.ts';
import { isSameName } from '../../sim/database/statements/table.ts';
import { DEFAULT_KEYS } from '../../sim/database/volume.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import type { Run } from '../run.ts';

/** Without a list of tables, the workload also inserts rows, so any number of them will do. */
const DEFAULT_TABLES = [{ database: 'shop', table: 'orders', rows: 0 }];

const createsTable = (act: Act, table: string): boolean =>
  act.op === 'sql' &&
  act.statements.some((each) => each.kind === 'create-table' && isSameName(each.name.table, table));

/**
 * Warns of each table that cannot serve the run's workload. Such a run is not refused or adjusted,
 * because stored runs must replay unchanged.
 */
export function findWorkloadWarnings({
  scenario: { config },
  interventions,
}: Run): readonly string[] {
  if (config.source !== 'sql') return [];
  const acts = interventions.map(({ act }) => act);
  const used = [config, ...acts.filter((act) => act.op === 'workload')].flatMap(
    ({ workload: { tables, on } }) => (tables?.length ? tables : on ? DEFAULT_TABLES : []),
  );
  const warnings = used.flatMap(({ database, table, rows }) => {
    if (acts.some((act) => createsTable(act, table))) return [];
    const name = `${database}.${table}`;
    const found = config.volume.databases
      .find((each) => isSameName(each.name, database))
      ?.tables.find(({ create }) => isSameName(create.name.table, table));
    if (!found) return `The workload uses the table ${name}, which does not exist.`;
    if (found.rows.length < rows)
      return `The workload uses ${formatNumber(rows)} rows of ${name}, but that table starts with ${formatCount(found.rows.length, 'row')}.`;
    const columns = found.create.columns.map((column) => column.name.toLowerCase());
    const ids = new Set(found.rows.map((row) => row[columns.indexOf('id')]));
    const wanted = Array.from(
      { length: rows },
      (_, i) => DEFAULT_KEYS.first + i * DEFAULT_KEYS.step,
    );
    return columns.includes('item') && wanted.every((id) => ids.has(id))
      ? []
      : `The workload needs ${name} to have the columns id and item, and the IDs 1000, 1010 and so on.`;
  });
  return [...new Set(warnings)];
}
