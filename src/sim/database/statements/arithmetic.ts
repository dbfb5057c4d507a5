import { err, ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import type { ArithmeticExpr, ArithmeticOperator } from './statement.ts';
import { formatDecimal } from './typed-value.ts';

/** An exact fraction. `scale` is the number of decimal places that MySQL displays for it. */
interface Rational {
  readonly numerator: bigint;
  /** Always positive. */
  readonly denominator: bigint;
  readonly scale: number;
}

/** An exact value or a DOUBLE (`number`). An operation with a DOUBLE operand yields a DOUBLE. */
type Numeric = Rational | number;

/** Returns the value of a column that an expression refers to. */
export type OperandResolver = (
  column: Exclude<ArithmeticExpr, Value | { readonly op: ArithmeticOperator }>,
) => {
  readonly value: Value;
  readonly isDouble: boolean;
};

/**
 * The number of extra decimal places in a quotient. A displayed quotient gets `shown` extra places
 * (MySQL's div_precision_increment). An inexact quotient that is assigned to a column gets `stored`
 * more.
 */
const QUOTIENT_EXTRA_DIGITS = { shown: 4, stored: 5 } as const;
const MAX_SCALE = 30;

const powerOfTen = (power: number): bigint => BigInt(`1${'0'.repeat(power)}`);

/** Converts scientific notation to plain decimal notation: `1.5e-3` becomes `0.0015`. */
export function expandExponent(text: string): string {
  const found = /^(-?)(\d*)\.?(\d*)e([+-]?\d{1,3})$/i.exec(text);
  if (found === null) return text;
  const [, sign, integerPart = '', fractionPart = '', exponent] = found;
  const scale = fractionPart.length - Number(exponent);
  return formatDecimal(
    BigInt(sign + integerPart + fractionPart) * powerOfTen(Math.max(0, -scale)),
    Math.max(0, scale),
  );
}

function parseRational(value: number | string): Rational | null {
  const [, sign, integerPart = '', fractionPart = ''] =
    /^\s*([+-]?)(\d*)\.?(\d*)\s*$/.exec(String(value)) ?? [];
  if (integerPart + fractionPart === '') return null;
  const scale = fractionPart.length;
  return {
    numerator: BigInt(sign + integerPart + fractionPart),
    denominator: powerOfTen(scale),
    scale,
  };
}

function applyRationalOp(a: Rational, op: ArithmeticOperator, b: Rational): Rational {
  const [denominator, left, right] = [
    a.denominator * b.denominator,
    a.numerator * b.denominator,
    b.numerator * a.denominator,
  ];
  if (op === '*')
    return { numerator: a.numerator * b.numerator, denominator, scale: a.scale + b.scale };
  if (op === '/') {
    const sign = right < 0n ? -1n : 1n;
    return {
      numerator: sign * left,
      denominator: sign * right,
      scale: a.scale + QUOTIENT_EXTRA_DIGITS.shown,
    };
  }
  return {
    numerator: op === '+' ? left + right : left - right,
    denominator,
    scale: Math.max(a.scale, b.scale),
  };
}

const toDouble = (numeric: Numeric): number =>
  typeof numeric === 'number' ? numeric : Number(numeric.numerator) / Number(numeric.denominator);

const applyDoubleOp = (a: number, op: ArithmeticOperator, b: number): number =>
  ({ '+': a + b, '-': a - b, '*': a * b, '/': a / b })[op];

function evaluateNumeric(
  term: ArithmeticExpr,
  resolveOperand: OperandResolver,
): Result<Numeric | null> {
  if (typeof term !== 'object' || term === null) return toNumeric({ value: term, isDouble: false });
  if (!('op' in term)) return toNumeric(resolveOperand(term));
  const [left, right] = [
    evaluateNumeric(term.left, resolveOperand),
    evaluateNumeric(term.right, resolveOperand),
  ];
  if (!left.ok) return left;
  return right.ok ? applyOperator(left.value, term.op, right.value) : right;
}

function toNumeric({ value, isDouble }: ReturnType<OperandResolver>): Result<Numeric | null> {
  if (value === null) return ok(null);
  const numeric = isDouble ? Number(value) : parseRational(value);
  return numeric === null
    ? err(`'${value}' is not a number, so it cannot be used in arithmetic.`)
    : ok(numeric);
}

function applyOperator(
  a: Numeric | null,
  op: ArithmeticOperator,
  b: Numeric | null,
): Result<Numeric | null> {
  if (a === null || b === null) return ok(null);
  if (op === '/' && toDouble(b) === 0) return err('Division by 0: use a nonzero divisor.');
  const isExact = typeof a !== 'number' && typeof b !== 'number';
  return ok(isExact ? applyRationalOp(a, op, b) : applyDoubleOp(toDouble(a), op, toDouble(b)));
}

/** Rounds to `scale` decimal places, with ties away from zero. */
function roundToScale({ numerator, denominator }: Rational, scale: number): Value {
  const twice = (2n * numerator * powerOfTen(scale)) / denominator;
  const digits = (twice + (twice < 0n ? -1n : 1n)) / 2n;
  const isInteger = scale === 0 && Number.isSafeInteger(Number(digits));
  return isInteger ? Number(digits) : formatDecimal(digits, scale);
}

/**
 * Rounds to an integer: ties go to even for a DOUBLE (`number`) and away from zero for a decimal
 * string. Non-numeric text is returned unchanged.
 */
export function roundToInteger(value: number | string): Value {
  if (typeof value === 'number')
    return Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) + 0 : Math.round(value) + 0;
  const exact = parseRational(value);
  return exact === null ? value : roundToScale(exact, 0);
}

/**
 * Evaluates an expression to an SQL literal. If `use` is `stored`, an inexact quotient keeps extra
 * digits, because the column rounds the value again.
 */
export function evaluateArithmetic(
  term: ArithmeticExpr,
  use: keyof typeof QUOTIENT_EXTRA_DIGITS,
  resolveOperand: OperandResolver,
): Result<Value> {
  const numeric = evaluateNumeric(term, resolveOperand);
  if (!numeric.ok) return numeric;
  const { value } = numeric;
  if (value === null || typeof value === 'number') return ok(value);
  const hasRemainder =
    use === 'stored' && (value.numerator * powerOfTen(value.scale)) % value.denominator !== 0n;
  return ok(
    roundToScale(
      value,
      Math.min(MAX_SCALE, value.scale + (hasRemainder ? QUOTIENT_EXTRA_DIGITS.stored : 0)),
    ),
  );
}
