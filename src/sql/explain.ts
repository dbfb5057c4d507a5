import type { Statement } from '../sim/database/statements/statement.ts';
import { type Node, unsupported } from './ast.ts';

/** The parser takes EXPLAIN before SELECT alone. */
const BEFORE_CHANGE = /^\s*explain(?=\s+(update|delete)\b)/i;

/** A text without the EXPLAIN that it begins with, as long as before; the same text where that is no help. */
export const withoutExplain = (text: string): string =>
  text.replace(BEFORE_CHANGE, (found) => ' '.repeat(found.length));

/** What the parser would have made of the EXPLAIN that was left out. */
export const explained = (tree: unknown): Node => ({ type: 'explain', expr: tree });

export function readExplain(of: Statement): Statement {
  if (of.kind === 'select' || of.kind === 'update' || of.kind === 'delete')
    return { kind: 'explain', of };
  return unsupported('EXPLAIN for this statement', 'use it with SELECT, UPDATE, or DELETE');
}
