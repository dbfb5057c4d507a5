/** Reads from the syntax tree of a source file what it imports and which names it uses. */
import { parseSync } from 'vite';

export type Node = { readonly type: string; readonly [key: string]: unknown };
const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && 'type' in value;

export interface Import {
  readonly from: string;
  readonly typeOnly: boolean;
  readonly lazy?: boolean;
}

const textOf = (literal: unknown): string => {
  const value = isNode(literal) ? literal['value'] : undefined;
  return typeof value === 'string' ? value : '(computed)';
};

export function importOf(node: Node): Import | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
      return { from: textOf(node['source']), typeOnly: node['importKind'] === 'type' };
    case 'ExportNamedDeclaration':
    case 'ExportAllDeclaration':
      if (!node['source']) return;
      return { from: textOf(node['source']), typeOnly: node['exportKind'] === 'type' };
    case 'TSImportType':
      return { from: textOf(node['source']), typeOnly: true };
    case 'ImportExpression':
      return { from: textOf(node['source']), typeOnly: false, lazy: true };
    default:
      return;
  }
}

export const nameOf = (node: unknown): string =>
  isNode(node) && node.type === 'Identifier' ? String(node['name']) : '';
const isIntegerLiteral = (node: unknown): boolean =>
  isNode(node) && node.type === 'Literal' && Number.isInteger(node['value']);

/** The ambient names, and the operator, that a node uses. */
export function usesOf(node: Node): readonly string[] {
  switch (node.type) {
    case 'Identifier':
      return [nameOf(node)];
    case 'MemberExpression': {
      const member = node['computed'] ? textOf(node['property']) : nameOf(node['property']);
      return [`${nameOf(node['object'])}.${member}`];
    }
    case 'VariableDeclarator':
      // `const { random } = Math` reaches the same functions.
      return nameOf(node['init']) === 'Math' ? namesIn(node['id']).map((n) => `Math.${n}`) : [];
    case 'BinaryExpression':
    case 'AssignmentExpression': {
      if (node['operator'] !== '**' && node['operator'] !== '**=') return [];
      return isIntegerLiteral(node['left']) && isIntegerLiteral(node['right']) ? [] : ['**'];
    }
    default:
      return [];
  }
}

function namesIn(pattern: unknown): readonly string[] {
  const properties = isNode(pattern) ? pattern['properties'] : undefined;
  return Array.isArray(properties) ? properties.map((p: Node) => nameOf(p['key'])) : [];
}

/** A name after a dot or before a colon is a member's, not the ambient one. */
function isMemberName(parent: Node, key: string): boolean {
  if (parent['computed']) return false;
  if (parent.type === 'MemberExpression') return key === 'property';
  return key === 'key' && !parent['shorthand'];
}

function* nodesOf(node: Node): Generator<Node> {
  yield node;
  for (const [key, child] of Object.entries(node)) {
    if (isMemberName(node, key)) continue;
    for (const each of Array.isArray(child) ? child : [child]) {
      if (isNode(each)) yield* nodesOf(each);
    }
  }
}

/** Every node of a file, and why it cannot be parsed, if it cannot. */
export function parsed(path: string, source: string): { nodes: Iterable<Node>; errors: string[] } {
  const { program, errors } = parseSync(path, source);
  return {
    nodes: nodesOf(program as unknown as Node),
    errors: errors.map(({ message }) => `cannot be parsed: ${message}`),
  };
}

export function importsOf(path: string, source: string): readonly Import[] {
  const found: Import[] = [];
  for (const node of parsed(path, source).nodes) {
    const one = importOf(node);
    if (one) found.push(one);
  }
  return found;
}
