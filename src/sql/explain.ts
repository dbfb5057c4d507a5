import type { Statement } from '../sim/database/statements/statement.ts';
import { type AstNode, rejectUnsupported } from './ast.ts';

/** The parser takes EXPLAIN before SELECT alone. */
const EXPLAIN_BEFORE_DML = /^\s*explain(?=\s+(update|delete)\b)/i;

/** A text without the EXPLAIN that it begins with, as long as before; the same text where that is no help. */
export const stripExplainPrefix = (text: string): string =>
  text.replace(EXPLAIN_BEFORE_DML, (match) => ' '.repeat(match.length));

/** What the parser would have made of the EXPLAIN that was left out. */
export const wrapInExplainNode = (tree: unknown): AstNode => ({ type: 'explain', expr: tree });

export function toExplainStatement(statement: Statement): Statement {
  if (statement.kind === 'select' || statement.kind === 'update' || statement.kind === 'delete')
    return { kind: 'explain', of: statement };
  return rejectUnsupported('EXPLAIN for this statement', 'use it with SELECT, UPDATE, or DELETE');
}
