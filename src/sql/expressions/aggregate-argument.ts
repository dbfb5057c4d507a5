import { type AstNode, operatorName, requireChild } from '../ast.ts';
import { DISTINCT_PLACEHOLDER, isPlaceholder } from '../rewrite.ts';

export function aggregateArgument(call: AstNode): {
  readonly argument: AstNode;
  readonly isDistinct: boolean;
} {
  const args = requireChild(call, 'args');
  const argument = requireChild(args, 'expr');
  return operatorName(argument) === '+' && isPlaceholder(argument['left'], DISTINCT_PLACEHOLDER)
    ? { argument: requireChild(argument, 'right'), isDistinct: true }
    : { argument, isDistinct: Boolean(args['distinct']) };
}

/** True for the `*` of COUNT(*), and for a number, which is never NULL and so counts the same. */
export const countsEveryRow = (argument: AstNode): boolean =>
  /^(?:star|number)$/.test(String(argument['type'])) && argument['value'] !== null;
