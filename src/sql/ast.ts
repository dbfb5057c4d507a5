/** A node of the parser's tree. Nothing about it is taken for granted: hostile text shapes it. */
export interface AstNode {
  readonly [field: string]: unknown;
}

/**
 * Why a statement cannot be taken, as a sentence. Thrown from deep inside a tree and caught once, where
 * the text came in, so that no reader of a node has to pass problems on.
 */
export class SqlRejectionError extends Error {
  override readonly name = 'Refusal';
}

export function rejectSql(message: string): never {
  throw new SqlRejectionError(message);
}

export const rejectUnsupported = (feature: string, suggestion: string): never =>
  rejectSql(`${feature} is not supported in Redoscope: ${suggestion}.`);

export const isAstNode = (value: unknown): value is AstNode =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A field that must be a node. */
export function requireChild(node: AstNode, field: string): AstNode {
  const value = node[field];
  return isAstNode(value)
    ? value
    : rejectSql(`This statement is incomplete (missing: ${field}). Check its syntax.`);
}

/** A field that is a list of nodes, or nothing. */
export function childNodes(node: AstNode, field: string): readonly AstNode[] {
  const value = node[field];
  return Array.isArray(value) ? value.filter(isAstNode) : [];
}

export function stringField(node: AstNode, field: string): string | null {
  const value = node[field];
  return typeof value === 'string' ? value : null;
}

/** What fields of the parser's tree are called in SQL, and what to do without them. */
const UNSUPPORTED_FEATURES: Readonly<
  Record<string, readonly [feature: string, suggestion: string]>
> = {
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
export function rejectUnknownFields(node: AstNode, supportedFields: readonly string[]): void {
  for (const [field, value] of Object.entries(node)) {
    if (field === 'parentheses' || supportedFields.includes(field) || isEmptyValue(value)) continue;
    const [feature, suggestion] = UNSUPPORTED_FEATURES[field] ?? [
      fieldToKeyword(field),
      'leave it out',
    ];
    rejectUnsupported(feature, suggestion);
  }
}

const fieldToKeyword = (field: string): string => field.replaceAll('_', ' ').trim().toUpperCase();

function isEmptyValue(value: unknown): boolean {
  if (value === null || value === undefined || value === '' || value === false) return true;
  if (Array.isArray(value)) return value.every(isEmptyValue);
  return isAstNode(value) && Object.entries(value).every(([, part]) => isEmptyValue(part));
}
