/** A node of the parser's tree. Nothing about it is taken for granted: hostile text shapes it. */
export interface Node {
  readonly [field: string]: unknown;
}

/**
 * Why a statement cannot be taken, as a sentence. Thrown from deep inside a tree and caught once, where
 * the text came in, so that no reader of a node has to pass problems on.
 */
export class Refusal extends Error {
  override readonly name = 'Refusal';
}

export function refuseSql(sentence: string): never {
  throw new Refusal(sentence);
}

export const unsupported = (feature: string, instead: string): never =>
  refuseSql(`${feature} is not supported in Redoscope: ${instead}.`);

export const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A field that must be a node. */
export function childIn(node: Node, field: string): Node {
  const value = node[field];
  return isNode(value)
    ? value
    : refuseSql(`This statement is incomplete (missing: ${field}). Check its syntax.`);
}

/** A field that is a list of nodes, or nothing. */
export function childrenIn(node: Node, field: string): readonly Node[] {
  const value = node[field];
  return Array.isArray(value) ? value.filter(isNode) : [];
}

export function textIn(node: Node, field: string): string | null {
  const value = node[field];
  return typeof value === 'string' ? value : null;
}

/** What fields of the parser's tree are called in SQL, and what to do without them. */
const FEATURES: Readonly<Record<string, readonly [feature: string, instead: string]>> = {
  with: ['WITH', 'write the query without it'],
  groupby: ['GROUP BY', 'select the rows and count them yourself'],
  having: ['HAVING', 'use WHERE'],
  orderby: ['ORDER BY', 'leave it out'],
  limit: ['LIMIT', 'use a narrower WHERE clause'],
  locking_read: ['FOR UPDATE', 'use it only when selecting from a table'],
  window: ['WINDOW', 'leave it out'],
  into: ['INTO', 'results are shown in the console'],
  over: ['OVER', 'select the rows and compute it yourself'],
  separator: ['SEPARATOR', 'leave it out'],
  escape: ['ESCAPE', 'write a backslash before % or _'],
  prefix: ['BINARY', 'leave it out'],
  db: ['A database name before a column', 'write column or table.column'],
  set_op: ['UNION', 'run two statements'],
  _next: ['UNION', 'run two statements'],
  join: ['JOIN', 'read one table at a time'],
  on: ['JOIN', 'read one table at a time'],
  using: ['JOIN', 'read one table at a time'],
  as: ['AS', 'use the name without an alias'],
  expr: ['A subquery', 'use a literal value'],
  partition: ['PARTITION', 'leave it out'],
  set: ['INSERT … SET', 'use VALUES'],
  options: ['That SELECT option', 'leave it out'],
  modes: ['A transaction mode', 'use a plain BEGIN'],
  auto_increment: ['AUTO_INCREMENT', 'set each key explicitly'],
  unique: ['UNIQUE', 'only the primary key can be unique'],
  unique_or_primary: ['UNIQUE', 'only the primary key can be unique'],
  reference_definition: ['A foreign key', 'leave it out'],
  check: ['CHECK', 'leave it out'],
  generated: ['A generated column', 'store the value in an ordinary column'],
  comment: ['COMMENT', 'leave it out'],
  collate: ['COLLATE', 'leave it out'],
  table_options: ['A table option', 'remove everything after the closing parenthesis'],
  create_definitions: ['A database option', 'give only the database name'],
  like: ['CREATE TABLE … LIKE', 'list the columns'],
  query_expr: ['CREATE TABLE … SELECT', 'list the columns'],
  temporary: ['TEMPORARY', 'leave it out'],
  suffix: ['UNSIGNED', 'leave it out'],
  scale: ['A decimal scale on this type', 'use whole numbers'],
  array: ['An array', 'use one value'],
};

/**
 * Refuses whatever a node says beyond the fields that are understood: an unknown feature is named, never
 * passed over in silence.
 */
export function onlyFields(node: Node, understood: readonly string[]): void {
  for (const [field, value] of Object.entries(node)) {
    if (field === 'parentheses' || understood.includes(field) || isEmptyValue(value)) continue;
    const [feature, instead] = FEATURES[field] ?? [fieldToKeyword(field), 'leave it out'];
    unsupported(feature, instead);
  }
}

const fieldToKeyword = (field: string): string => field.replaceAll('_', ' ').trim().toUpperCase();

function isEmptyValue(value: unknown): boolean {
  if (value === null || value === undefined || value === '' || value === false) return true;
  if (Array.isArray(value)) return value.every(isEmptyValue);
  return isNode(value) && Object.entries(value).every(([, part]) => isEmptyValue(part));
}
