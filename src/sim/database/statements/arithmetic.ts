import { err, ok, type Result } from '../../engine/result.ts';
import { roundHalfEven } from '../floats.ts';
import type { Value } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import type { ArithmeticExpr, ArithmeticOperator, ComparisonOperator } from './select.ts';
import { formatDecimal } from './typed-value.ts';

/** An exact fraction. `scale` is the number of decimal places that MySQL displays for it. */
interface Rational {
  readonly numerator: bigint;
  /** Always positive. */
  readonly denominator: bigint;
  readonly scale: number;
  /** The number of decimal places that MySQL keeps internally, which is larger after a division. */
  readonly places: number;
  /** Set if MySQL computes the value as a BIGINT, whose range it must not leave. */
  readonly integer?: 'signed' | 'unsigned' | undefined;
}

/** An exact value or a DOUBLE (`number`). An operation with a DOUBLE operand yields a DOUBLE. */
type Numeric = Rational | number;

/** Returns the value of a column that an expression refers to. */
export type OperandResolver = (
  column: Exclude<ArithmeticExpr, Value | { readonly op: ArithmeticOperator }>,
) => {
  readonly value: Value;
  readonly isDouble: boolean;
  readonly integer?: Rational['integer'];
};

/**
 * The number of extra decimal places in a quotient. A displayed quotient gets `shown` extra places
 * (MySQL's div_precision_increment). An inexact quotient that is assigned to a column gets `stored`
 * more.
 */
const QUOTIENT_EXTRA_DIGITS = { shown: 4, stored: 5 } as const;
const MAX_SCALE = 30;
/** MySQL stores decimals in words of nine digits. */
const WORD_DIGITS = 9;

export const DIVISION_BY_ZERO_MESSAGE = 'Division by 0: Redoscope needs a nonzero divisor here.';

/** How an expression's divisions are evaluated. */
interface DivisionRules {
  /** If true, a division by zero is an error, as in a statement that writes. Otherwise it is NULL. */
  readonly isStrict: boolean;
  /** If true, a quotient is cut off where MySQL cuts it off. Otherwise it stays an exact fraction. */
  readonly truncates: boolean;
  /** If true, a result that is out of MySQL's range is refused. */
  readonly hasLimits?: true;
}

const DIVISION_RULES = {
  shown: { isStrict: false, truncates: true, hasLimits: true },
  exact: { isStrict: true, truncates: true, hasLimits: true },
  stored: { isStrict: true, truncates: false },
  compared: { isStrict: true, truncates: true },
} as const satisfies Readonly<Record<string, DivisionRules>>;

/**
 * What an expression's value is used for. It is `shown` in a result column. Otherwise it is `exact`,
 * or before engine 14, `stored` or `compared`.
 */
export type ArithmeticUse = keyof typeof DIVISION_RULES;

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
    places: scale,
  };
}

const roundUpToWords = (digits: number): number => Math.ceil(digits / WORD_DIGITS) * WORD_DIGITS;

/** Returns the number of decimal places that MySQL computes for `a / b`: 9 for two integers. */
const quotientPlaces = (a: Rational, b: Rational): number =>
  Math.max(
    roundUpToWords(a.places) + roundUpToWords(b.places),
    roundUpToWords(a.places + b.places + QUOTIENT_EXTRA_DIGITS.shown),
  );

function applyRationalOp(a: Rational, op: ArithmeticOperator, b: Rational): Rational {
  const [denominator, left, right] = [
    a.denominator * b.denominator,
    a.numerator * b.denominator,
    b.numerator * a.denominator,
  ];
  switch (op) {
    case '*':
      return {
        numerator: a.numerator * b.numerator,
        denominator,
        scale: a.scale + b.scale,
        places: a.places + b.places,
      };
    case '/': {
      const sign = right < 0n ? -1n : 1n;
      return {
        numerator: sign * left,
        denominator: sign * right,
        scale: a.scale + QUOTIENT_EXTRA_DIGITS.shown,
        places: quotientPlaces(a, b),
      };
    }
    case 'DIV':
      return { numerator: left / right, denominator: 1n, scale: 0, places: 0 };
    default:
      return {
        // As in MySQL, a remainder has the sign of the dividend.
        numerator: op === '%' ? left % right : op === '+' ? left + right : left - right,
        denominator,
        scale: Math.max(a.scale, b.scale),
        places: Math.max(a.places, b.places),
      };
  }
}

function truncateToPlaces(value: Rational): Rational {
  const denominator = powerOfTen(value.places);
  return { ...value, numerator: (value.numerator * denominator) / value.denominator, denominator };
}

const toDouble = (numeric: Numeric): number =>
  typeof numeric === 'number' ? numeric : Number(numeric.numerator) / Number(numeric.denominator);

const applyDoubleOp = (a: number, op: ArithmeticOperator, b: number): number =>
  ({ '+': a + b, '-': a - b, '*': a * b, '/': a / b, '%': a % b, DIV: Math.trunc(a / b) })[op];

/** Converts a finite DOUBLE to the decimal number that it is displayed as. */
const toDecimal = (numeric: Numeric): Numeric =>
  typeof numeric === 'number'
    ? (parseRational(expandExponent(String(numeric))) ?? numeric)
    : numeric;

function evaluateNumeric(
  term: ArithmeticExpr,
  rules: DivisionRules,
  resolveOperand: OperandResolver,
): Result<Numeric | null> {
  if (typeof term !== 'object' || term === null)
    return toNumeric({
      value: term,
      isDouble: false,
      integer: typeof term === 'number' ? 'signed' : undefined,
    });
  if (!('op' in term)) return toNumeric(resolveOperand(term));
  const [left, right] = [
    evaluateNumeric(term.left, rules, resolveOperand),
    evaluateNumeric(term.right, rules, resolveOperand),
  ];
  if (!left.ok) return left;
  return right.ok ? applyOperator(left.value, term.op, right.value, rules) : right;
}

function toNumeric({
  value,
  isDouble,
  integer,
}: ReturnType<OperandResolver>): Result<Numeric | null> {
  if (value === null) return ok(null);
  if (isDouble) return ok(Number(value));
  const numeric = parseRational(value);
  return numeric === null
    ? err(`'${value}' is not a number, so it cannot be used in arithmetic.`)
    : ok({ ...numeric, integer });
}

function applyOperator(
  left: Numeric | null,
  op: ArithmeticOperator,
  right: Numeric | null,
  { isStrict, truncates, hasLimits }: DivisionRules,
): Result<Numeric | null> {
  if (left === null || right === null) return ok(null);
  if ((op === '/' || op === '%' || op === 'DIV') && toDouble(right) === 0)
    return isStrict ? err(DIVISION_BY_ZERO_MESSAGE) : ok(null);
  // DIV always works on decimals, so that 0.3 DIV 0.1 is 3 even for DOUBLE operands.
  const result =
    op === 'DIV' ? calculate(toDecimal(left), op, toDecimal(right)) : calculate(left, op, right);
  if (hasLimits) requireInRange(result);
  return ok(truncates && typeof result !== 'number' ? truncateToPlaces(result) : result);
}

const calculate = (a: Numeric, op: ArithmeticOperator, b: Numeric): Numeric =>
  typeof a === 'number' || typeof b === 'number'
    ? applyDoubleOp(toDouble(a), op, toDouble(b))
    : { ...applyRationalOp(a, op, b), integer: integerTypeOf(a, op, b) };

function integerTypeOf(a: Rational, op: ArithmeticOperator, b: Rational): Rational['integer'] {
  if (op === '/' || (op !== 'DIV' && !(a.integer && b.integer))) return undefined;
  return a.integer === 'unsigned' || (op !== '%' && b.integer === 'unsigned')
    ? 'unsigned'
    : 'signed';
}

const BIGINT_LIMIT = 1n << 63n;
/** MySQL's decimals have 81 digits in words of nine, and lose their last places beyond that. */
const DECIMAL_LIMIT = { places: 27, magnitude: 1e35 } as const;

function requireInRange(result: Numeric): void {
  if (typeof result !== 'number' && result.integer === 'unsigned' && result.numerator < 0n)
    rejectUnsupported(
      'A negative result of arithmetic on an UNSIGNED column',
      'MySQL fails on it too, so start the WHERE with a condition that excludes the values that are too small',
    );
  const isInRange =
    typeof result === 'number'
      ? Number.isFinite(result)
      : result.integer
        ? result.numerator >= -BIGINT_LIMIT && result.numerator < BIGINT_LIMIT
        : result.places <= DECIMAL_LIMIT.places &&
          Math.abs(toDouble(result)) < DECIMAL_LIMIT.magnitude;
  if (!isInRange)
    rejectUnsupported('A result with this many digits', 'use smaller numbers, or fewer divisions');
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
  if (typeof value === 'number') return roundHalfEven(value);
  const exact = parseRational(value);
  return exact === null ? value : roundToScale(exact, 0);
}

/**
 * Evaluates an expression to an SQL literal. If `use` is `stored`, an inexact quotient keeps extra
 * digits, because the column rounds the value again. Only `shown` rounds otherwise.
 */
export function evaluateArithmetic(
  term: ArithmeticExpr,
  use: ArithmeticUse,
  resolveOperand: OperandResolver,
): Result<Value> {
  const numeric = evaluateNumeric(term, DIVISION_RULES[use], resolveOperand);
  if (!numeric.ok) return numeric;
  const { value } = numeric;
  if (value === null || typeof value === 'number') return ok(value);
  if (use === 'compared' || use === 'exact') return ok(roundToScale(value, value.places));
  const hasRemainder =
    use === 'stored' && (value.numerator * powerOfTen(value.scale)) % value.denominator !== 0n;
  return ok(
    roundToScale(
      value,
      Math.min(MAX_SCALE, value.scale + (hasRemainder ? QUOTIENT_EXTRA_DIGITS.stored : 0)),
    ),
  );
}

/**
 * Compares two expressions as numbers. Returns a negative number if the first is smaller, 0 if they
 * are equal, and a positive number otherwise. An exact value is compared with a DOUBLE as a DOUBLE.
 * Returns null if either is NULL.
 */
export function compareArithmetic(
  left: ArithmeticExpr,
  right: ArithmeticExpr,
  resolveOperand: OperandResolver,
): number | null {
  const difference = evaluateNumeric(
    { op: '-', left, right },
    DIVISION_RULES.compared,
    resolveOperand,
  );
  return difference.ok && difference.value !== null ? toDouble(difference.value) : null;
}

/** True if the operator holds for two values whose order is as `compareArithmetic` returns it. */
export const isOrderedAs = (order: number, op: ComparisonOperator): boolean =>
  op === '!=' ? order !== 0 : op.includes(order < 0 ? '<' : order > 0 ? '>' : '=');
