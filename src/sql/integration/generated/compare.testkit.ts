/** Runs statements on the simulator, and judges each outcome against MySQL's. */
import { DatabaseHarness } from '../../../sim/database/database-harness.testkit.ts';
import type { Value } from '../../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { parseSql } from '../../parse-sql.ts';

export const RECORDED_FILE = new URL('recorded.jsonl', import.meta.url);

export type Outcome =
  | { readonly rows: readonly (readonly Value[])[] }
  | { readonly changed: number }
  /** MySQL's number, or Redoscope's message. */
  | { readonly error: number | string };

/** A statement with MySQL's outcome, or without one if Redoscope refused it, so that it was not sent. */
export type RecordedStep = readonly [sql: string, outcome?: Outcome];

/** Returns a function that runs a statement in a console session of a new database. */
export function startSimulator() {
  const options = { frozen: false, mysqlSemantics: true, innodbLocking: true, exact: true };
  const harness = new DatabaseHarness({ ...options, undoLimit: 1000 }).open(FIRST_CONSOLE_SESSION);
  return async (sql: string): Promise<Outcome> => {
    const parsed = await parseSql(sql);
    if (!parsed.ok) return { error: parsed.problem };
    const progress = harness.run(FIRST_CONSOLE_SESSION, parsed.value[0]);
    harness.makeDurable();
    if (progress.kind === 'failed') return { error: progress.problem };
    if (progress.kind !== 'done') throw new Error(`${sql}: ${progress.kind}`);
    const { result } = progress;
    return result.kind === 'rows' ? { rows: result.rows } : { changed: result.changed };
  };
}

const errorNumberOf = (message: number | string) => /\(error (\d+)\)/.exec(`${message}`)?.[1];

/** A refusal names Redoscope as its cause, and has none of MySQL's error numbers. */
export const isRefusal = (outcome: Outcome): boolean =>
  'error' in outcome && `${outcome.error}`.includes('Redoscope') && !errorNumberOf(outcome.error);

/** Only the notation of a number may differ: a DOUBLE's exponent, or the zeros of a long DECIMAL. */
function formatCell(value: Value): string {
  if (value === null) return 'NULL';
  const text = `${value}`;
  if (/^-?[\d.]+e[+-]?\d+$|^-?\d{16,}$|^-?0\.0{6}\d*[1-9]$|^-0$/.test(text))
    return `'${Number(text)}'`;
  return `'${text.replace(/^(-?\d+\.\d{6})0{24}$/, '$1')}'`;
}

export function formatOutcome(sql: string, outcome: Outcome): string {
  if ('error' in outcome) return 'error';
  if ('rows' in outcome) {
    const rows = outcome.rows.map((row) => `(${row.map(formatCell).join(', ')})`);
    return (sql.includes('ORDER BY') ? rows : rows.toSorted()).join(' ');
  }
  // MySQL counts a replaced or updated duplicate twice.
  if (/^REPLACE|ON DUPLICATE/.test(sql)) return `changed: ${outcome.changed > 0}`;
  return /^(?:INSERT|UPDATE|DELETE)/.test(sql) ? `changed: ${outcome.changed}` : 'done';
}

export function agrees(sql: string, simulated: Outcome, mysql: Outcome): boolean {
  if ('error' in simulated && 'error' in mysql)
    return [undefined, `${mysql.error}`].includes(errorNumberOf(simulated.error));
  return formatOutcome(sql, simulated) === formatOutcome(sql, mysql);
}
