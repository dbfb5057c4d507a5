import { literal, name, tableText } from './print-words.ts';
import type { AnyOf, Condition, Order, Output, RowSelection, Select } from './select.ts';
import type { Term } from './statement.ts';

export function printSelect(select: Select): string {
  const { table, columns, where: conditions, order = [], limit, offset } = select;
  const distinct = select.distinct ? 'DISTINCT ' : '';
  const from = `${printSelectList(columns)} FROM ${tableText(table)}${where(conditions)}`;
  return `SELECT ${distinct}${from}${ordered(order, select)}${limitText(limit, offset)}${lockText(select)}`;
}

const LOCKS = { update: ' FOR UPDATE', share: ' LOCK IN SHARE MODE' } as const;

const lockText = ({ lock }: Select): string => (lock ? LOCKS[lock] : '');

const ordered = (order: readonly Order[], select: Pick<Select, 'columns' | 'table'>): string =>
  order.length === 0 ? '' : ` ORDER BY ${order.map((each) => orderText(each, select)).join(', ')}`;

/** The rows that an UPDATE or DELETE changes. */
export function printRowSelection({
  table,
  where: conditions,
  order = [],
  limit,
}: RowSelection): string {
  const by = ordered(order, { columns: 'all', table });
  return `${where(conditions)}${by}${limitText(limit ?? null, undefined)}`;
}

export function termText(term: Term, isInner = false): string {
  if (typeof term !== 'object' || term === null) return literal(term);
  if ('of' in term) return name(term.of);
  if ('inserted' in term) return `VALUES(${name(term.inserted)})`;
  const text = `${termText(term.left, true)} ${term.op} ${termText(term.right, true)}`;
  return isInner ? `(${text})` : text;
}

function printSelectList(columns: Select['columns']): string {
  if (columns === 'all') return '*';
  return columns === 'count' ? 'COUNT(*)' : columns.map(outputText).join(', ');
}

function outputText(output: Output): string {
  if (typeof output === 'string') return name(output);
  if ('all' in output) return '*';
  const text = expressionText(output);
  return output.as === undefined ? text : `${text} AS ${name(output.as)}`;
}

type Expression = Exclude<Output, string | { readonly all: true }>;

function expressionText(output: Expression): string {
  if ('value' in output) return literal(output.value);
  if (!('of' in output)) return name(output.column);
  const { of, column, distinct } = output;
  const over = column === null ? '*' : name(column);
  return `${of.toUpperCase()}(${distinct ? 'DISTINCT ' : ''}${over})`;
}

/** A column is named with its table where something selected bears its name: that would be meant. */
function orderText(
  { by, descending }: Order,
  { columns, table }: Pick<Select, 'columns' | 'table'>,
): string {
  const isTaken =
    typeof columns !== 'string' &&
    columns.some((output) => typeof output !== 'string' && 'as' in output && output.as === by);
  const column = isTaken ? `${name(table.table)}.${name(by)}` : name(by);
  return descending ? `${column} DESC` : column;
}

/** SQL knows no OFFSET without a LIMIT. */
function limitText(limit: number | null, offset: number | undefined): string {
  if (offset !== undefined) return ` LIMIT ${limit ?? Number.MAX_SAFE_INTEGER} OFFSET ${offset}`;
  return limit === null ? '' : ` LIMIT ${limit}`;
}

/** A WHERE with a space before it, or nothing. */
function where(conditions: readonly Condition[]): string {
  const [first, another] = conditions;
  if (first === undefined) return '';
  const isAlone = another === undefined && first.is === 'any';
  return ` WHERE ${isAlone ? anyText(first, false) : allText(conditions)}`;
}

const allText = (conditions: readonly Condition[]): string =>
  conditions.length === 0 ? 'TRUE' : conditions.map(conditionText).join(' AND ');

function conditionText(condition: Condition): string {
  if (condition.is === 'any') return anyText(condition, true);
  const column = name(condition.column);
  if (!('value' in condition)) return `${column} IS ${condition.is === 'null' ? '' : 'NOT '}NULL`;
  return `${column} ${condition.is.toUpperCase().replace('-', ' ')} ${literal(condition.value)}`;
}

function anyText({ of }: AnyOf, inBrackets: boolean): string {
  if (of.length === 0) return 'FALSE';
  const list = listText(of);
  if (list !== null) return list;
  const text = of.map(allText).join(' OR ');
  return inBrackets ? `(${text})` : text;
}

/** Alternatives that are the values of one column, as IN; null when they are not. */
function listText(of: AnyOf['of']): string | null {
  const values: string[] = [];
  let column: string | null = null;
  for (const [condition, another] of of) {
    if (condition?.is !== '=' || another !== undefined) return null;
    column ??= condition.column;
    if (condition.column !== column) return null;
    values.push(literal(condition.value));
  }
  return column === null ? null : `${name(column)} IN (${values.join(', ')})`;
}
