import type { Value } from '../sim/database/ids.ts';
import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { ValueExpr } from '../sim/database/statements/statement.ts';
import { type AstNode, callArguments, calledFunctionName } from './ast.ts';
import { decimalLiteralText, isArithmetic } from './parse-arithmetic.ts';
import { parseFloatNode, parseLiteral } from './parse-primitives.ts';
import { DEFAULT_PLACEHOLDER, isPlaceholder } from './rewrite.ts';
import { NOW_FUNCTIONS, TODAY_FUNCTIONS } from './text/clock-functions.ts';

/** Functions that are evaluated when the statement executes, not when it is parsed. */
const RUNTIME_FUNCTIONS: Readonly<Record<string, Exclude<ValueExpr, Value>>> = {
  ...Object.fromEntries(NOW_FUNCTIONS.map((name) => [name, { is: 'now' } as const])),
  ...Object.fromEntries(TODAY_FUNCTIONS.map((name) => [name, { is: 'today' } as const])),
  LAST_INSERT_ID: { is: 'last-id' },
};

/** Parses the value that an INSERT or a SET clause assigns to a column. */
export function parseValueExpr(node: AstNode): ValueExpr {
  if (isPlaceholder(node, DEFAULT_PLACEHOLDER)) return { is: 'default' };
  if (node['type'] === 'bool') return node['value'] === true ? 1 : 0;
  if (node['type'] === 'float') return toFloatLiteral(node);
  if (node['type'] !== 'function' || isArithmetic(node))
    return decimalLiteralText(node) ?? parseLiteral(node);
  const name = calledFunctionName(node) ?? '';
  const call = RUNTIME_FUNCTIONS[name] ?? rejectUnsupported(`${name}()`, 'use a literal value');
  if (call.is === 'now' && !/^[0-6]?$/.test(callArguments(node).map(parseLiteral).join()))
    return rejectSql(`${name}() takes a precision from 0 to 6.`);
  // The precision is not kept: the time has microseconds, and a column rounds it to its own type.
  return call;
}

/** Returns the literal that every type of column stores as it would this DOUBLE. */
function toFloatLiteral(node: AstNode): Value {
  const value = parseFloatNode(node);
  // An integer column rounds a DOUBLE's half to even, and a decimal's half up.
  if (Math.abs(value % 1) === 0.5) return value;
  const hasExponent = Math.abs(value) >= 1e15 || (value !== 0 && Math.abs(value) < 1e-15);
  return hasExponent ? value.toExponential().replace('+', '') : parseLiteral(node);
}
