import { MAX_COLUMNS } from '../scenario/statements/value-schema.ts';
import { rejectSql, rejectUnsupported, SqlRejectionError } from '../sim/database/refusal.ts';
import type { AggregateName, Select, SelectItem } from '../sim/database/statements/select.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { isSameName, type TableName } from '../sim/database/statements/table.ts';
import { formatList } from '../text/format.ts';
import {
  type AstNode,
  calledFunctionName,
  childNodes,
  isAstNode,
  requireChild,
  stringField,
} from './ast.ts';
import { aggregateArgument, countsEveryRow } from './expressions/aggregate-argument.ts';
import { decimalLiteralText } from './parse-arithmetic.ts';
import { parseLimit, parseOrderByItem, sourceColumnOf } from './parse-order-limit.ts';
import {
  describeNode,
  isColumnRef,
  isLiteral,
  parseColumnRef,
  parseLiteral,
  parseName,
  parseTableWithAlias,
} from './parse-primitives.ts';
import { parseSelectWithoutTable } from './parse-select-values.ts';
import { parseWhere } from './parse-where.ts';
import { parseSystemQuery, systemTableOf } from './system/parse-system-query.ts';
import { readWholeTree } from './tree/read-whole-tree.ts';

/**
 * Converts a SELECT. Choosing a converter looks at the whole tree, so each converter is checked by
 * its own call of `readWholeTree`.
 */
export function parseSelect(node: AstNode): Statement {
  if (isAstNode(node['from']))
    return rejectUnsupported('A JOIN in parentheses', 'remove the parentheses');
  const [source, another] = childNodes(node, 'from');
  if (source === undefined || (source['type'] === 'dual' && another === undefined))
    return inspectsInstance(node)
      ? parseOrUseSystemQuery(node, parseSelectWithoutTable)
      : readWholeTree(node, parseSelectWithoutTable);
  const name = `${stringField(source, 'db')}.${stringField(source, 'table')}`;
  if (!SYSTEM_TABLE.test(name)) return readWholeTree(node, parseTableSelect);
  if (systemTableOf(source) !== 'replica_host_status') return readWholeTree(node, parseSystemQuery);
  return parseOrUseSystemQuery(node, (tree) => ({
    kind: 'system',
    does: 'select-replicas',
    select: parseTableSelect(tree),
  }));
}

/**
 * Returns the statement that `parse` builds, whose replies every engine version keeps. If the query
 * needs more than that form can express, returns a general system query instead.
 */
function parseOrUseSystemQuery(node: AstNode, parse: (node: AstNode) => Statement): Statement {
  try {
    return readWholeTree(node, parse);
  } catch (error) {
    if (error instanceof SqlRejectionError) return readWholeTree(node, parseSystemQuery);
    throw error;
  }
}

/** True if the syntax tree uses a system variable, CONNECTION_ID() or a system table. */
function inspectsInstance(tree: unknown): boolean {
  if (Array.isArray(tree)) return tree.some(inspectsInstance);
  if (!isAstNode(tree)) return false;
  return (
    tree['prefix'] === '@@' ||
    calledFunctionName(tree) === 'CONNECTION_ID' ||
    systemTableOf(tree) !== undefined ||
    Object.values(tree).some(inspectsInstance)
  );
}

const SYSTEM_TABLE = /^(?:(?:information|performance)_schema\.|mysql\.ro_replica_status$)/i;

function parseTableSelect(node: AstNode): Select {
  const { table, scope } = parseTableWithAlias(node, 'from');
  const columns = childNodes(node, 'columns').map((part) => parseSelectItem(part, scope));
  if (columns.length > MAX_COLUMNS)
    return rejectSql(`Too many columns: the limit is ${MAX_COLUMNS}.`);
  const order = childNodes(node, 'orderby').map((part) => parseOrderByItem(part, columns, scope));
  const distinct = Boolean(node['distinct']);
  if (distinct && !order.every(({ by }) => isInSelectList(columns, by))) {
    return rejectSql('With DISTINCT, every ORDER BY column must be in the SELECT list.');
  }
  const limit = parseLimit(node);
  return {
    kind: 'select',
    table,
    columns: simplifySelectList(columns, limit.limit === 0),
    where: parseWhere(node, scope),
    ...limit,
    ...(order.length > 0 ? { order } : {}),
    ...(distinct ? { distinct } : {}),
    ...parseLockingClause(node),
  };
}

/**
 * Parses FOR UPDATE or LOCK IN SHARE MODE. `rewriteForParser` has already converted MySQL 8's FOR
 * SHARE to the latter, older syntax.
 */
function parseLockingClause(node: AstNode): Pick<Select, 'lock'> {
  const text = stringField(node, 'locking_read')?.toUpperCase() ?? '';
  if (text === '') return {};
  if (text === 'FOR UPDATE') return { lock: 'update' };
  if (text === 'LOCK IN SHARE MODE') return { lock: 'share' };
  return rejectUnsupported(
    text.replace(/^.* (NOWAIT|SKIP LOCKED)$/, '$1'),
    'leave it out to wait for the lock',
  );
}

/**
 * Converts the most common SELECT lists, a lone `*` or `COUNT(*)`, to the shorthands 'all' and
 * 'count'. `isEmpty` is true if the query has LIMIT 0, which the 'count' shorthand does not
 * support.
 */
function simplifySelectList(columns: readonly SelectItem[], isEmpty: boolean): Select['columns'] {
  const [only, another] = columns;
  if (typeof only !== 'object' || another !== undefined) return columns;
  if ('all' in only) return 'all';
  const isCount = 'of' in only && only.column === null && only.as === undefined;
  return isCount && !isEmpty ? 'count' : columns;
}

/** Parses one item of the SELECT list, with its alias: a column, `*`, an aggregate or a literal. */
function parseSelectItem(part: AstNode, scope: TableName): SelectItem {
  const expression = requireChild(part, 'expr');
  const as = part['as'] ? { as: parseName(part['as'], 'column') } : {};
  if (expression['type'] === 'aggr_func') return { ...parseAggregate(expression, scope), ...as };
  if (isLiteral(expression) && !isColumnRef(expression))
    return { value: decimalLiteralText(expression) ?? parseLiteral(expression), ...as };
  if (!isColumnRef(expression)) {
    return rejectUnsupported(
      `${describeNode(expression)} in SELECT`,
      'select columns, or use COUNT, MIN, MAX, SUM, or AVG',
    );
  }
  const column = parseColumnRef(expression, scope);
  if (column === '*')
    return part['as'] ? rejectSql('* cannot have an alias: remove it.') : { all: true };
  return part['as'] ? { column, as: parseName(part['as'], 'column') } : column;
}

const AGGREGATES: readonly string[] = ['COUNT', 'MIN', 'MAX', 'SUM', 'AVG'];

function parseAggregate(node: AstNode, scope: TableName): Exclude<SelectItem, string> {
  const name = calledFunctionName(node) ?? '';
  if (!AGGREGATES.includes(name))
    return rejectUnsupported(`${name}()`, `use ${formatList(AGGREGATES, 'disjunction')}`);
  const of = name.toLowerCase() as AggregateName;
  const { argument, isDistinct } = aggregateArgument(node);
  if (of === 'count' && !isDistinct && countsEveryRow(argument)) return { of, column: null };
  if (!isColumnRef(argument)) {
    const kind = isLiteral(argument) ? 'A literal value' : describeNode(argument);
    return rejectUnsupported(`${kind} inside ${name}()`, 'give it one column');
  }
  const column = parseColumnRef(argument, scope);
  return isDistinct ? { of, column, distinct: true } : { of, column };
}

const isInSelectList = (columns: readonly SelectItem[], name: string): boolean =>
  columns.some((item) =>
    typeof item === 'object' && 'all' in item ? true : isSameName(sourceColumnOf(item) ?? '', name),
  );
