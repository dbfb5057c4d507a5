/**
 * Makes sure that no part of a syntax tree is ignored. The parser library accepts far more SQL than
 * Redoscope runs, and a clause that a converter overlooks would silently change the result. So the
 * converter gets a copy of the tree that records which fields it reads, and any other field that
 * has content rejects the statement, unless it is declared harmless here.
 */
import { rejectUnsupported } from '../../sim/database/refusal.ts';
import { type AstNode, isAstNode } from '../ast.ts';

const ANY_VALUE = /(?:)/;

/** The fields that cannot change a statement's meaning, with the values for which that is true. */
const HARMLESS_FIELDS: Readonly<Record<string, RegExp>> = {
  // The shape of the tree already reflects parentheses.
  parentheses: ANY_VALUE,
  parentheses_symbol: ANY_VALUE,
  // The parser library's summary of the names in a subquery.
  tableList: ANY_VALUE,
  columnList: ANY_VALUE,
  // Tags that only repeat what a node's position in the tree says.
  type: /^(?:select|default|origin|backticks_quote_string|expr|expr_list|when|ESCAPE)$/,
  // Optional and fixed keywords.
  keyword: /^(?:table|work|transaction|on duplicate key update)$/i,
  prefix: /^row$/i,
  // Hints to the optimizer. mysqldump sends SQL_NO_CACHE.
  options: /^(?:SQL_(?:NO_CACHE|(?:SMALL|BIG|BUFFER)_RESULT),?)+$/i,
};

/** The name of the SQL feature that a field stands for, and what to do without it. */
const FEATURES: Readonly<Record<string, readonly [feature: string, suggestion: string]>> = {
  groupby: ['GROUP BY', 'select the rows and count them yourself'],
  having: ['HAVING', 'use WHERE'],
  orderby: ['This ORDER BY', 'leave it out'],
  _orderby: ['ORDER BY after a query in parentheses', 'remove the parentheses'],
  _limit: ['LIMIT after a query in parentheses', 'remove the parentheses'],
  locking_read: ['This use of FOR UPDATE', 'use it only when selecting from your own table'],
  into: ['INTO', 'results are shown in the console'],
  over: ['OVER', 'select the rows and compute it yourself'],
  escape: ['ESCAPE', 'write a backslash before % or _'],
  prefix: ['BINARY', 'leave it out'],
  suffix: ['COLLATE', 'leave it out'],
  db: ['A database name before a column', 'write column or table.column'],
  schema: ['A stored function', 'remove the database name before the function'],
  args: ['An argument to this function', 'leave it out'],
  as: ['This alias', 'leave it out'],
  _next: ['UNION', 'run two statements'],
  options: ['That SELECT option', 'leave it out'],
  modes: ['A transaction mode after BEGIN', 'use START TRANSACTION'],
  on_duplicate_update: ['ON DUPLICATE KEY UPDATE in REPLACE', 'use INSERT'],
};

/** True if the value is absent, or holds only fields that can be ignored. */
function isEmpty(value: unknown): boolean {
  if (value === null || value === undefined || value === '' || value === false) return true;
  return typeof value === 'object' && Object.entries(value).every(canBeIgnored);
}

const canBeIgnored = ([name, value]: readonly [string, unknown]): boolean =>
  HARMLESS_FIELDS[name]?.test(String(value)) || isEmpty(value);

/**
 * Copies a tree. Each of its significant fields is added to `unread`, parents first, and is removed
 * again when it is read from the copy.
 */
function trackReads(tree: unknown, unread: Set<{ readonly name: string }>): unknown {
  if (Array.isArray(tree)) return tree.map((item) => trackReads(item, unread));
  if (!isAstNode(tree)) return tree;
  const copy: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(tree)) {
    if (canBeIgnored([name, value])) {
      copy[name] = value;
      continue;
    }
    const field = { name };
    unread.add(field);
    const child = trackReads(value, unread);
    const get = () => {
      unread.delete(field);
      return child;
    };
    Object.defineProperty(copy, name, { enumerable: true, get });
  }
  return copy;
}

/**
 * Returns the result of `convert`, or rejects the statement if `convert` ignored a part of the
 * tree. Spreading a node counts as reading all its fields, so converters use `withFields` instead.
 */
export function readWholeTree<T>(tree: AstNode, convert: (tree: AstNode) => T): T {
  const unread = new Set<{ readonly name: string }>();
  const result = convert(trackReads(tree, unread) as AstNode);
  const [field] = unread;
  if (field === undefined) return result;
  const keyword = field.name.replaceAll('_', ' ').trim().toUpperCase();
  return rejectUnsupported(...(FEATURES[field.name] ?? [keyword, 'leave it out']));
}
