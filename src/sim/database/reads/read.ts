import { Lazy } from '../../engine/lazy.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { checkLoopLimit } from '../../engine/stall.ts';
import type { Row, Value } from '../ids.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { type CatalogBody, catalogBodyOf } from '../pages/page.ts';
import { shownOf } from '../statements/column-value.ts';
import type { Show } from '../statements/definition.ts';
import { widened } from '../statements/schema.ts';
import type { QueryResult, Statement } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import type { ResultPlan } from './answer.ts';
import type { Check } from './check.ts';
import type { Survey } from './explain.ts';
import type { Circumstances } from './given.ts';
import { findDatabase, findTable } from './plan.ts';
import {
  type Damage,
  type GetPage,
  type Miss,
  type ReadView,
  visibleVersion,
} from './read-view.ts';
import { isSelected, select } from './selection.ts';
import { after, type KeyRange, rowsFrom } from './tree.ts';

type Select = Extract<Statement, { readonly kind: 'select' }>;
export type ReadStatement =
  | Extract<Statement, { readonly kind: 'select' | 'values' | 'explain' | 'use' }>
  | Show;

/** What the built-in workload never asks for: it reads rows as they are. */
export const lazyQueries = new Lazy<
  typeof import('./answer.ts') &
    typeof import('./explain.ts') &
    typeof import('./seen-table.ts') &
    typeof import('./set-term.ts') &
    typeof import('./show.ts') &
    typeof import('./values.ts')
>();

/** Rows found so far, the latest first: a list that grows by one and shares the rest. */
interface Found {
  readonly values: readonly Value[];
  readonly before: Found | null;
}

interface Scan {
  readonly table: Table;
  readonly checks: readonly Check[];
  /** null: the rows as they are. */
  readonly answer: ResultPlan | null;
  /** What is still to be read; null at the end. */
  readonly rest: KeyRange | null;
  /** So many rows are enough; null when all have to be seen. */
  readonly enough: number | null;
  readonly count: number;
  readonly found: Found | null;
}

/**
 * A reading statement under way. It holds no page: between two calls any page may leave the cache, so a
 * cache smaller than the table is enough.
 */
export interface ReadWork {
  readonly statement: ReadStatement;
  readonly database: string | null;
  readonly scan: Scan | null;
  /** The same for an EXPLAIN. */
  readonly survey?: Survey;
}

export type ReadProgress =
  /** Fetch the page as of a point at or above the view's, then go on with `work`. */
  | { readonly kind: 'miss'; readonly page: number; readonly work: ReadWork }
  | { readonly kind: 'done'; readonly result: QueryResult }
  | { readonly kind: 'failed'; readonly problem: string };

type ReadStep = ReadProgress | { readonly kind: 'on'; readonly work: ReadWork };

export const ONLY_INSTANCES = 'This statement runs only on the writer or a read replica.';

export function isRead(statement: Statement): statement is ReadStatement {
  return /^(select|values|explain|use|describe|show-.*)$/.test(statement.kind);
}

/**
 * Starts a statement on a read replica, in the session's current database. A statement that writes, or
 * belongs to a writing transaction, is refused with a sentence.
 */
export function startSelect(
  statement: Statement,
  database: string | null,
  when: Circumstances,
): Result<ReadWork> {
  if (statement.kind === 'system') return err(ONLY_INSTANCES);
  if (!isRead(statement)) {
    return err('This is a read replica: send writes to the writer endpoint.');
  }
  if (statement.kind === 'select' && statement.lock) {
    return err('Only the writer can lock rows: send this statement to the writer endpoint.');
  }
  return ok(startRead(statement, database, when));
}

/** A statement that reads only, with nothing of it read yet. */
export const startRead = (
  statement: ReadStatement,
  database: string | null,
  when: Circumstances,
): ReadWork => ({
  statement:
    statement.kind === 'values' ? lazyQueries.module.settled(statement, database, when) : statement,
  database,
  scan: null,
});

/**
 * Reads on until the statement is finished or needs a page. The same code serves the writer and the
 * replicas; `view` must keep its `lsn` from call to call, while its history is always the current one.
 * `getPage` answers images at or above the view's LSN: undo leads back from there (SIGMOD'18 §3.4).
 */
export function advanceSelect(start: ReadWork, getPage: GetPage, view: ReadView): ReadProgress {
  let work = start;
  for (let steps = 0; ; steps++) {
    checkLoopLimit(steps, 'a read');
    const step = stepSelect(work, getPage, view);
    if (step.kind !== 'on') return step;
    work = step.work;
  }
}

/** Reads one leaf further, or as far into it as the pages at hand allow. */
export function stepSelect(work: ReadWork, getPage: GetPage, view: ReadView): ReadStep {
  if (work.scan !== null) return scanOn(work, work.scan, getPage, view);
  if (work.survey) return goThrough(work, work.survey, getPage);
  const { statement, database } = work;
  if (statement.kind === 'values')
    return toReadProgress(ok(lazyQueries.module.valuesOf(statement)));
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return { kind: 'miss', page: CATALOG_PAGE, work };
  const catalog = catalogBodyOf(page);
  switch (statement.kind) {
    case 'use':
      return toReadProgress(selectDatabase(catalog, statement.database));
    case 'explain': {
      const survey = lazyQueries.module.startSurvey(statement, catalog, database);
      return survey.ok
        ? { kind: 'on', work: { ...work, survey: survey.value } }
        : { kind: 'failed', problem: survey.problem };
    }
    case 'select': {
      const scan = startScan(statement, catalog, database, view);
      return scan.ok
        ? { kind: 'on', work: { statement, database, scan: scan.value } }
        : { kind: 'failed', problem: scan.problem };
    }
    default:
      return toReadProgress(lazyQueries.module.shown(statement, catalog, database));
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

function scanOn(work: ReadWork, scan: Scan, getPage: GetPage, view: ReadView): ReadStep {
  if (scan.rest === null || scan.count === scan.enough) {
    return { kind: 'done', result: resultOf(scan) };
  }
  const step = nextLeaf(scan, scan.rest, getPage, view);
  if (step.stop?.kind === 'damage') return { kind: 'failed', problem: step.stop.problem };
  const { statement, database } = work;
  const next = { statement, database, scan: step.scan };
  return step.stop
    ? { kind: 'miss', page: step.stop.page, work: next }
    : { kind: 'on', work: next };
}

function goThrough(work: ReadWork, before: Survey, getPage: GetPage): ReadStep {
  if (before.rest === null)
    return { kind: 'done', result: lazyQueries.module.resultOfSurvey(before) };
  const { survey, stop } = lazyQueries.module.surveyOn(before, before.rest, getPage);
  if (stop?.kind === 'damage') return { kind: 'failed', problem: stop.problem };
  const next = { ...work, survey };
  return stop ? { kind: 'miss', page: stop.page, work: next } : { kind: 'on', work: next };
}

/** A scan after one leaf, or as far into it as it came. */
interface Through {
  readonly scan: Scan;
  readonly stop: Miss | Damage | null;
}

function nextLeaf(start: Scan, range: KeyRange, getPage: GetPage, view: ReadView): Through {
  const leaf = rowsFrom(getPage, start.table, range);
  if (leaf.kind !== 'rows') return { scan: start, stop: leaf };
  let scan = start;
  for (const row of leaf.rows) {
    if (scan.count === scan.enough) break;
    const version = visibleVersion(view, row, getPage);
    if (version !== null && 'kind' in version) return { scan, stop: version };
    scan = withRow(scan, row, version && widened(version, scan.table.schema));
  }
  return { scan: { ...scan, rest: leaf.rest }, stop: null };
}

function withRow(scan: Scan, row: Row, version: Row | null): Scan {
  const rest = scan.rest === null ? null : after(scan.rest, row.key);
  if (version === null || !isSelected(version.values, scan.checks)) return { ...scan, rest };
  const found = { values: version.values, before: scan.found };
  return { ...scan, rest, count: scan.count + 1, found };
}

function startScan(
  statement: Select,
  catalog: CatalogBody,
  database: string | null,
  view: ReadView,
): Result<Scan> {
  const found = findTable(catalog, statement.table, database);
  const hasChanged = found.ok && (found.value.since || found.value.schema);
  const table = hasChanged ? lazyQueries.module.seenTable(found.value, view) : found;
  if (!table.ok) return table;
  const where = select(table.value, statement.where);
  if (!where.ok) return where;
  const { columns, order, offset, distinct, limit } = statement;
  const asTheyAre = columns === 'all' && !order && !offset && !distinct;
  const answer = asTheyAre ? ok(null) : lazyQueries.module.planResult(table.value, statement);
  if (!answer.ok) return answer;
  return ok({
    table: table.value,
    checks: where.value.checks,
    answer: answer.value,
    rest: where.value.range,
    enough: answer.value ? lazyQueries.module.enoughRows(answer.value) : limit,
    count: 0,
    found: null,
  });
}

function resultOf({ table, answer, found }: Scan): QueryResult {
  const rows: (readonly Value[])[] = [];
  for (let each = found; each !== null; each = each.before) rows.push(each.values);
  rows.reverse();
  if (answer) return lazyQueries.module.buildResult(answer, rows);
  const { columns } = table;
  return {
    kind: 'rows',
    columns: columns.map(({ name }) => name),
    rows: rows.map((row) => columns.map(({ type }, i) => shownOf(type, row[i] ?? null))),
  };
}
