/**
 * Executes read-only statements, on the writer and on replicas. A read is a resumable `ReadState`:
 * `advanceRead` runs it until it finishes or needs an uncached page, which the caller fetches
 * before resuming.
 *
 * A SELECT turns its WHERE clause into key ranges and row filters (`where.ts`), scans the B+tree
 * (`tree.ts`), follows undo records to the row version that its `ReadView` may see (`read-view.ts`,
 * SIGMOD'18 §3.1), and then sorts, aggregates and projects the rows (`result-plan.ts`).
 * `plan-set.ts` computes the row values for UPDATE.
 */

import { err, ok, type Result } from '../../engine/result.ts';
import { checkLoopLimit } from '../../engine/stall.ts';
import type { Row, Value } from '../ids.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { type CatalogBody, catalogBodyOf } from '../pages/page.ts';
import { rejectionOf } from '../refusal.ts';
import type { ShowStatement } from '../statements/definition.ts';
import { padRowToSchema } from '../statements/pad-row.ts';
import type { Select } from '../statements/select.ts';
import { INSTANCE_ONLY_ERROR, type QueryResult, type Statement } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import { toDisplayValue } from '../statements/typed-value.ts';
import { findDatabase, findTable } from './catalog-lookup.ts';
import { type ExplainScan, explainResult, startExplainScan, stepExplainScan } from './explain.ts';
import {
  type GetPage,
  type PageCorruption,
  type PageMiss,
  type ReadView,
  visibleVersion,
} from './read-view.ts';
import { buildResult, planResult, type ResultPlan, scanRowLimit } from './result-plan.ts';
import type { RowFilter } from './row-filter.ts';
import { executeShow } from './show.ts';
import { type KeyRange, rangeAfterKey, readLeafRows } from './tree.ts';
import type { EvalContext } from './value-expr.ts';
import { evaluateSelectValues, selectValuesResult } from './values.ts';
import { visibleTable } from './visible-table.ts';
import { isRowSelected, planRowSelection } from './where.ts';

export type ReadStatement =
  Extract<Statement, { readonly kind: 'select' | 'values' | 'explain' | 'use' }> | ShowStatement;

/** The rows found so far, as an immutable linked list with the latest row first. */
interface FoundRows {
  readonly values: readonly Value[];
  readonly before: FoundRows | null;
}

interface Scan {
  readonly table: Table;
  readonly checks: readonly RowFilter[];
  /** The plan for sorting, aggregating and projecting the rows, or null for a plain `SELECT *`. */
  readonly answer: ResultPlan | null;
  /** The key ranges left to scan, or null when the scan is complete. */
  readonly rest: KeyRange | null;
  /** The number of rows after which the scan can stop, or null if it must read all rows. */
  readonly enough: number | null;
  readonly count: number;
  readonly found: FoundRows | null;
}

/**
 * The state of a read-only statement in progress. It pins no pages, so any page may be evicted
 * between two calls and the cache can be smaller than the table.
 */
export interface ReadState {
  readonly statement: ReadStatement;
  readonly database: string | null;
  readonly scan: Scan | null;
  /** The scan state of an EXPLAIN, used instead of `scan`. */
  readonly survey?: ExplainScan;
}

export type ReadProgress =
  /** The caller must fetch the page at or above the read view's LSN, then resume with `work`. */
  | { readonly kind: 'miss'; readonly page: number; readonly work: ReadState }
  | { readonly kind: 'done'; readonly result: QueryResult }
  | { readonly kind: 'failed'; readonly problem: string };

type ReadStep = ReadProgress | { readonly kind: 'continue'; readonly work: ReadState };

export function isReadStatement(statement: Statement): statement is ReadStatement {
  return /^(select|values|explain|use|describe|show-.*)$/.test(statement.kind);
}

/**
 * Starts a statement on a read replica, in the session's current database. Returns an error if the
 * statement is not a read or if it locks rows.
 */
export function startReplicaRead(
  statement: Statement,
  database: string | null,
  context: EvalContext,
): Result<ReadState> {
  if (statement.kind === 'system') return err(INSTANCE_ONLY_ERROR);
  if (!isReadStatement(statement)) {
    return err('This is a read replica: send writes to the writer endpoint.');
  }
  if (statement.kind === 'select' && statement.lock) {
    return err('Only the writer can lock rows: send this statement to the writer endpoint.');
  }
  return ok(startRead(statement, database, context));
}

export const startRead = (
  statement: ReadStatement,
  database: string | null,
  context: EvalContext,
): ReadState => ({
  statement:
    statement.kind === 'values' ? evaluateSelectValues(statement, database, context) : statement,
  database,
  scan: null,
});

/**
 * Runs a read until it finishes or needs an uncached page. The writer and the replicas share this
 * code.
 *
 * `view.lsn` must stay the same across calls, while `view.history` must be current. `getPage` must
 * return images at or above `view.lsn`; older row versions are reconstructed from undo (SIGMOD'18
 * §3.4).
 */
export function advanceRead(start: ReadState, getPage: GetPage, view: ReadView): ReadProgress {
  let work = start;
  for (let steps = 0; ; steps++) {
    checkLoopLimit(steps, 'a read');
    try {
      const step = stepRead(work, getPage, view);
      if (step.kind !== 'continue') return step;
      work = step.work;
    } catch (error) {
      return { kind: 'failed', problem: rejectionOf(error) };
    }
  }
}

/** Advances a read by at most one leaf, stopping early on a cache miss. */
export function stepRead(work: ReadState, getPage: GetPage, view: ReadView): ReadStep {
  if (work.scan !== null) return stepScan(work, work.scan, getPage, view);
  if (work.survey) return stepExplain(work, work.survey, getPage);
  const { statement, database } = work;
  if (statement.kind === 'values') return toReadProgress(ok(selectValuesResult(statement)));
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return { kind: 'miss', page: CATALOG_PAGE, work };
  const catalog = catalogBodyOf(page);
  switch (statement.kind) {
    case 'use':
      return toReadProgress(selectDatabase(catalog, statement.database));
    case 'explain': {
      const survey = startExplainScan(statement, catalog, database);
      return survey.ok
        ? { kind: 'continue', work: { ...work, survey: survey.value } }
        : { kind: 'failed', problem: survey.problem };
    }
    case 'select': {
      const scan = startScan(statement, catalog, database, view);
      return scan.ok
        ? { kind: 'continue', work: { statement, database, scan: scan.value } }
        : { kind: 'failed', problem: scan.problem };
    }
    default:
      return toReadProgress(executeShow(statement, catalog, database));
  }
}

function toReadProgress(result: Result<QueryResult>): ReadProgress {
  return result.ok
    ? { kind: 'done', result: result.value }
    : { kind: 'failed', problem: result.problem };
}

function selectDatabase(catalog: CatalogBody, name: string): Result<QueryResult> {
  const found = findDatabase(catalog, name);
  if (!found.ok) return found;
  return ok({ kind: 'done', changed: 0, says: `Now using database ${found.value.name}.` });
}

function stepScan(work: ReadState, scan: Scan, getPage: GetPage, view: ReadView): ReadStep {
  if (scan.rest === null || scan.count === scan.enough) {
    return { kind: 'done', result: scanResult(scan) };
  }
  const step = scanLeaf(scan, scan.rest, getPage, view);
  if (step.stop?.kind === 'corruption') return { kind: 'failed', problem: step.stop.problem };
  const { statement, database } = work;
  const next = { statement, database, scan: step.scan };
  return step.stop
    ? { kind: 'miss', page: step.stop.page, work: next }
    : { kind: 'continue', work: next };
}

function stepExplain(work: ReadState, before: ExplainScan, getPage: GetPage): ReadStep {
  if (before.rest === null) return { kind: 'done', result: explainResult(before) };
  const { scan, stop } = stepExplainScan(before, before.rest, getPage);
  if (stop?.kind === 'corruption') return { kind: 'failed', problem: stop.problem };
  const next = { ...work, survey: scan };
  return stop ? { kind: 'miss', page: stop.page, work: next } : { kind: 'continue', work: next };
}

/**
 * The scan state after reading one leaf. `stop` is set if a cache miss or corruption interrupted
 * the step.
 */
interface LeafScanResult {
  readonly scan: Scan;
  readonly stop: PageMiss | PageCorruption | null;
}

function scanLeaf(start: Scan, range: KeyRange, getPage: GetPage, view: ReadView): LeafScanResult {
  const leaf = readLeafRows(getPage, start.table, range);
  if (leaf.kind !== 'rows') return { scan: start, stop: leaf };
  let scan = start;
  for (const row of leaf.rows) {
    if (scan.count === scan.enough) break;
    const version = visibleVersion(view, row, getPage);
    if (version !== null && 'kind' in version) return { scan, stop: version };
    scan = withRow(scan, row, version && padRowToSchema(version, scan.table.schema));
  }
  return { scan: advanceScan(scan, leaf.rest, null), stop: null };
}

function withRow(scan: Scan, row: Row, version: Row | null): Scan {
  const rest = scan.rest === null ? null : rangeAfterKey(scan.rest, row.key);
  const isSelected = version !== null && isRowSelected(version.values, scan.checks);
  return advanceScan(scan, rest, isSelected ? version.values : null);
}

/** Moves the scan on to `rest`, adding a row to its result unless `values` is null. */
const advanceScan = (
  { table, checks, answer, enough, count, found }: Scan,
  rest: KeyRange | null,
  values: readonly Value[] | null,
): Scan => ({
  table,
  checks,
  answer,
  rest,
  enough,
  count: values === null ? count : count + 1,
  found: values === null ? found : { values, before: found },
});

function startScan(
  statement: Select,
  catalog: CatalogBody,
  database: string | null,
  view: ReadView,
): Result<Scan> {
  const found = findTable(catalog, statement.table, database);
  const hasChanged = found.ok && (found.value.since || found.value.schema || found.value.definedBy);
  const table = hasChanged ? visibleTable(found.value, view) : found;
  if (!table.ok) return table;
  const where = planRowSelection(table.value, statement.where);
  if (!where.ok) return where;
  const { columns, order, offset, distinct, limit } = statement;
  const isSelectStar =
    columns === 'all' &&
    !order &&
    !offset &&
    !distinct &&
    !table.value.columns.some((each) => each.invisible);
  const answer = isSelectStar ? ok(null) : planResult(table.value, statement);
  if (!answer.ok) return answer;
  return ok({
    table: table.value,
    checks: where.value.checks,
    answer: answer.value,
    rest: where.value.range,
    enough: answer.value ? scanRowLimit(answer.value) : limit,
    count: 0,
    found: null,
  });
}

function scanResult({ table, answer, found }: Scan): QueryResult {
  const rows: (readonly Value[])[] = [];
  for (let each = found; each !== null; each = each.before) rows.push(each.values);
  rows.reverse();
  if (answer) return buildResult(answer, rows);
  const { columns } = table;
  return {
    kind: 'rows',
    columns: columns.map(({ name }) => name),
    rows: rows.map((row) => columns.map(({ type }, i) => toDisplayValue(type, row[i] ?? null))),
  };
}
