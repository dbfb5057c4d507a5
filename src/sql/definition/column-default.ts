import { MAX_EXPRESSION_DEPTH } from '../../scenario/statements/value-schema.ts';
import type { Value } from '../../sim/database/ids.ts';
import type { DefaultValue } from '../../sim/database/statements/definition.ts';
import type { ArithmeticExpr } from '../../sim/database/statements/select.ts';
import { evaluateConstant } from '../parse-arithmetic.ts';
import { checkStringLength } from '../parse-primitives.ts';
import { NOW_FUNCTIONS, TODAY_FUNCTIONS } from '../text/clock-functions.ts';
import { type AdaptedType, isBytesType } from './column-type.ts';
import { TokenReader, UnexpectedTokenError } from './token-reader.ts';
import { bytesToValue, toNumberValue } from './values.ts';

/** Consumes CURRENT_TIMESTAMP or one of its synonyms, if it comes next. */
export function acceptCurrentTimestamp(reader: TokenReader): boolean {
  if (!reader.accept(...NOW_FUNCTIONS)) return false;
  if (reader.isAt('(')) reader.group();
  return true;
}

/** Reads the value after DEFAULT. Returns undefined for an expression that cannot be evaluated. */
export function readDefault(reader: TokenReader, type: AdaptedType): DefaultValue | undefined {
  if (!reader.isAt('(')) return readSimpleDefault(reader, type);
  const expression = reader.group();
  const value =
    tryReading(expression, (inner) => readSimpleDefault(inner, type)) ??
    tryReading(expression, (inner) => evaluateConstant(readSum(inner, 0), 'exact'));
  if (typeof value !== 'object' || value === null) return value;
  // MySQL converts the result of an expression to the column's type.
  const { kind } = type.type;
  if (kind === 'date') return { is: 'today' };
  return value.is === 'now' && (kind === 'datetime' || kind === 'timestamp') ? value : undefined;
}

/** Returns undefined unless `read` understands the whole text. */
function tryReading<T>(text: string, read: (reader: TokenReader) => T): T | undefined {
  const reader = new TokenReader(text);
  try {
    const value = read(reader);
    return reader.isAtEnd ? value : undefined;
  } catch (error) {
    if (error instanceof UnexpectedTokenError) return undefined;
    throw error;
  }
}

function readSimpleDefault(reader: TokenReader, type: AdaptedType): DefaultValue | undefined {
  if (acceptCurrentTimestamp(reader)) return { is: 'now' };
  if (reader.accept(...TODAY_FUNCTIONS.map((name) => `${name} ( )`), 'CURRENT_DATE', 'UTC_DATE'))
    return { is: 'today' };
  const keyword = reader.accept('NULL', 'TRUE', 'FALSE');
  if (keyword) return { NULL: null, TRUE: 1, FALSE: 0 }[keyword];
  reader.accept('DATE', 'TIMESTAMP', 'TIME');
  const { kind } = reader.next;
  if (kind === 'string') return checkStringLength(reader.take().value);
  if (kind === 'bytes') {
    const isNumber = !isBytesType(type.source) && !/char|text/.test(type.type.kind);
    return bytesToValue(reader.take().value, isNumber);
  }
  if (kind !== 'word') return readNumber(reader);
  // MariaDB allows a function call without parentheses around it.
  const word = reader.take();
  if (!reader.isAt('(')) throw new UnexpectedTokenError(word.from);
  reader.group();
  return undefined;
}

function readNumber(reader: TokenReader): Value {
  const sign = reader.accept('-', '+') === '-' ? '-' : '';
  return toNumberValue(sign + reader.value('number'));
}

function readSum(reader: TokenReader, depth: number): ArithmeticExpr {
  if (depth > MAX_EXPRESSION_DEPTH) reader.fail();
  const readFactor = (): ArithmeticExpr => {
    if (!reader.accept('(')) return readNumber(reader);
    const sum = readSum(reader, depth + 1);
    reader.expect(')');
    return sum;
  };
  const chain = (operators: readonly ('+' | '-' | '*' | '/')[], read: () => ArithmeticExpr) => {
    let left = read();
    for (let op = reader.accept(...operators); op; op = reader.accept(...operators))
      left = { op, left, right: read() };
    return left;
  };
  return chain(['+', '-'], () => chain(['*', '/'], readFactor));
}
