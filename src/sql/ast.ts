import { rejectSql } from '../sim/database/refusal.ts';

/**
 * A node of the parser library's syntax tree. Its fields are `unknown` because the tree is built
 * from untrusted input.
 */
export interface AstNode {
  readonly [field: string]: unknown;
}

export const isAstNode = (value: unknown): value is AstNode =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the child node in `field`. Rejects the statement if there is none. */
export function requireChild(node: AstNode, field: string): AstNode {
  const value = node[field];
  return isAstNode(value)
    ? value
    : rejectSql(`This statement is incomplete (missing: ${field}). Check its syntax.`);
}

/** Returns the nodes listed in `field`, or an empty array if the field is not a list. */
export function childNodes(node: AstNode, field: string): readonly AstNode[] {
  const value = node[field];
  return Array.isArray(value) ? value.filter(isAstNode) : [];
}

export function stringField(node: AstNode, field: string): string | null {
  const value = node[field];
  return typeof value === 'string' ? value : null;
}

/**
 * Returns the uppercase name of the called function, or null if the node is not a function call.
 */
export function calledFunctionName(node: AstNode): string | null {
  if (node['type'] === 'aggr_func') return stringField(node, 'name')?.toUpperCase() ?? null;
  if (node['type'] !== 'function' || !isAstNode(node['name'])) return null;
  const [name] = childNodes(node['name'], 'name');
  return name === undefined ? null : (stringField(name, 'value')?.toUpperCase() ?? null);
}

/** Returns a node that has the given fields, and looks up all others in `node` without copying. */
export const withFields = (node: AstNode, fields: AstNode): AstNode =>
  Object.create(node, Object.getOwnPropertyDescriptors(fields));

/** Returns the uppercase operator of an expression, or an empty string for any other node. */
export const operatorName = (node: AstNode): string =>
  ['binary_expr', 'unary_expr'].includes(String(node['type']))
    ? (stringField(node, 'operator')?.toUpperCase() ?? '')
    : '';

export const callArguments = (node: AstNode): readonly AstNode[] =>
  isAstNode(node['args']) ? childNodes(node['args'], 'value') : [];
