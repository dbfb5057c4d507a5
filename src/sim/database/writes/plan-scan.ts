import type { Database } from '../database.ts';
import { hasKeyOrder } from '../exact/keys.ts';
import { columnsIn } from '../reads/conditions/named-columns.ts';
import { isNonEmptyRange } from '../reads/ranges.ts';
import type { ResultPlan, SortKey } from '../reads/result-plan.ts';
import type { KeyRange } from '../reads/tree.ts';
import { planRowSelection } from '../reads/where.ts';
import type { ScanPhase, Session } from '../session.ts';
import type { WhereCondition } from '../statements/select.ts';
import type { Statement } from '../statements/statement.ts';
import { isSameName, type Table } from '../statements/table.ts';
import { enterPhase, type StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';

/**
 * Starts the scan that finds and locks the rows for `phase`. InnoDB locks the rows that it reads, so
 * the scan must read the same rows as MySQL's plan does, in the same order.
 */
export function startLockingScan(
  db: Database,
  session: Session,
  statement: ScanningStatement,
  phase: ScanPhase['nextPhase'],
): StatementStep {
  const change = phase.kind === 'collect' ? phase.nextPhase : phase;
  const { table, checks } = change;
  const where = planRowSelection(
    table,
    statement.where.map((each) => toKeyBounds(table, each)),
  );
  if (!where.ok) return failStatement(db, session, where.problem);
  const ranges = listRanges(where.value.range);
  const { needsSort, descending, collects, remaining } = planOrder(table, statement, phase, ranges);
  const scan: ScanPhase = {
    kind: 'scan',
    table,
    checks,
    ranges: descending ? ranges.toReversed() : ranges,
    cursor: null,
    descending,
    ...lockingRulesOf(table, statement),
    semiConsistent: statement.kind === 'update' && !needsSort,
    remaining,
    nextPhase: { ...(collects ? phase : change), rest: null },
  };
  return enterPhase(db, session, scan);
}

/** Decides whether the scan can produce the statement's order, and stop at its limit. */
function planOrder(
  table: Table,
  statement: ScanningStatement,
  phase: ScanPhase['nextPhase'],
  ranges: readonly KeyRange[],
) {
  const { checks } = phase.kind === 'collect' ? phase.nextPhase : phase;
  const { order, limit } = orderOf(table, statement, phase);
  // An UPDATE or DELETE without a key range or a limit sorts its rows even for the key's order.
  const isFullScan = limit === null && ranges[0]?.from === null && ranges[0].to === null;
  const sortKey = firstSortKey(order, checks);
  const needsSort =
    sortKey !== undefined &&
    (sortKey.column !== table.key ||
      readsTextAsNumber(checks) ||
      !hasKeyOrder(table) ||
      (isFullScan && phase.kind !== 'lock'));
  const descending = !needsSort && sortKey?.descending === true;
  // An UPDATE with any order finds all of its rows before it changes one.
  const collects = needsSort || (sortKey !== undefined && statement.kind === 'update');
  return { needsSort, descending, collects, remaining: needsSort && limit !== 0 ? null : limit };
}

/** Such a filter can fail on any row, so the scan must not stop before MySQL's would. */
const readsTextAsNumber = (checks: ScanPhase['checks']): boolean =>
  checks.some((each) =>
    each.is === 'any' ? each.of.some(readsTextAsNumber) : 'isNumeric' in each,
  );

/** MySQL does not sort by a column that the WHERE clause fixes. */
const firstSortKey = (order: RowOrder['order'], checks: ScanPhase['checks']) =>
  order.find(
    ({ column }) =>
      !checks.some((each) => each.is === '=' && each.column === column && !each.isNumeric),
  );

const lockingRulesOf = (table: Table, statement: ScanningStatement) =>
  ({
    mode: statement.kind === 'select' && statement.lock === 'share' ? 'S' : 'X',
    // MySQL reads the row of `key = constant` while it plans a SELECT, and never unlocks it.
    keepsUnmatched:
      statement.kind === 'select' &&
      statement.where.some((each) => each.is === '=' && isOnKey(table, each)),
    isBlindWrite: statement.kind === 'update' && setsUnreadColumn(statement),
  }) as const;

function setsUnreadColumn({
  set,
  where,
  order,
}: Extract<Statement, { readonly kind: 'update' }>): boolean {
  const read = columnsIn([where, order, set.map(({ column: _, ...source }) => source)]);
  return set.some(({ column }) => !read.some((name) => isSameName(name, column)));
}

/** The order in which a statement needs its rows, and how many of them it needs. */
interface RowOrder {
  readonly order: readonly Pick<SortKey, 'column' | 'descending'>[];
  readonly limit: number | null;
}

const orderOf = (
  table: Table,
  statement: ScanningStatement,
  phase: ScanPhase['nextPhase'],
): RowOrder =>
  phase.kind === 'lock'
    ? orderOfQuery(table, phase.answer, phase.checks.length > 0 || !hasKeyOrder(table))
    : orderOfChange(table, statement);

const orderOfChange = (
  { columns }: Table,
  { order = [], limit = null }: ScanningStatement,
): RowOrder => ({
  order: order.map(({ by, descending }) => ({
    column: columns.findIndex(({ name }) => isSameName(name, by)),
    descending,
  })),
  limit,
});

function orderOfQuery(
  { key }: Table,
  { parts, sums, order, distinct, offset, limit }: ResultPlan,
  hasFilter: boolean,
): RowOrder {
  if (limit === 0) return { order: [], limit };
  if (!sums) return { order, limit: limit === null || distinct ? null : offset + limit };
  // The minimum or maximum key is the first row of a scan in that direction.
  const isOnly = (name: string): boolean =>
    !hasFilter && parts.every((part) => 'of' in part && part.of === name && part.over === key);
  return isOnly('max')
    ? { order: [{ column: key, descending: true }], limit: 1 }
    : { order: [], limit: isOnly('min') ? 1 : null };
}

const isOnKey = ({ columns, key }: Table, condition: WhereCondition): boolean =>
  'column' in condition && isSameName(condition.column, columns[key]?.name ?? '');

/** Rewrites `key != value` as two ranges, and `key IS NULL` as none. */
function toKeyBounds(table: Table, condition: WhereCondition): WhereCondition {
  if (condition.is === 'any')
    return {
      is: 'any',
      of: condition.of.map((all) => all.map((each) => toKeyBounds(table, each))),
    };
  if (!isOnKey(table, condition)) return condition;
  if (condition.is === 'null') return { is: 'any', of: [] };
  if (condition.is !== '!=' || !hasKeyOrder(table)) return condition;
  return { is: 'any', of: [[{ ...condition, is: '<' }], [{ ...condition, is: '>' }]] };
}

/** Lists the ranges that are not empty, and joins those that touch. */
function listRanges(first: KeyRange | null): readonly KeyRange[] {
  const ranges: KeyRange[] = [];
  for (let range = first; range !== null; range = range.next) {
    if (!isNonEmptyRange(range)) continue;
    const { from, fromOpen, to, toOpen } = range;
    const last = ranges.at(-1);
    if (last?.to === from && !(last.toOpen && fromOpen))
      ranges.splice(-1, 1, { ...last, to, toOpen });
    else ranges.push(range);
  }
  return ranges;
}

export type ScanningStatement = Extract<
  Statement,
  { readonly kind: 'select' | 'update' | 'delete' }
>;
