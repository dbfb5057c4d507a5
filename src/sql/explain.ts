import { rejectUnsupported } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { AstNode } from './ast.ts';

/**
 * The parser library supports EXPLAIN only before SELECT, so EXPLAIN UPDATE and EXPLAIN DELETE need
 * special handling.
 */
const EXPLAIN_BEFORE_DML = /^\s*explain(?=\s+(update|delete)\b)/i;

/**
 * Replaces the leading EXPLAIN of an UPDATE or DELETE with spaces, which preserves error positions.
 * Returns any other text unchanged.
 */
export const stripExplainPrefix = (text: string): string =>
  text.replace(EXPLAIN_BEFORE_DML, (match) => ' '.repeat(match.length));

/**
 * Wraps a syntax tree in an EXPLAIN node, to restore the keyword that `stripExplainPrefix` removed.
 */
export const wrapInExplainNode = (tree: unknown): AstNode => ({ type: 'explain', expr: tree });

export function toExplainStatement(statement: Statement): Statement {
  if (statement.kind === 'select' || statement.kind === 'update' || statement.kind === 'delete')
    return { kind: 'explain', of: statement };
  return rejectUnsupported('EXPLAIN for this statement', 'use it with SELECT, UPDATE, or DELETE');
}
