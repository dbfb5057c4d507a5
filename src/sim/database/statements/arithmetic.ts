import { err, ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import type { Operator, Term } from './statement.ts';
import { shownDecimal } from './typed-value.ts';

/** A number without any rounding, and how many digits after the point MySQL shows of it. */
interface Exact {
  readonly over: bigint;
  /** Above 0. */
  readonly under: bigint;
  readonly scale: number;
}

/** A DOUBLE makes one of all that is calculated with it. */
type Amount = Exact | number;

/** What a column stands for in a term. */
export type Operand = (of: Exclude<Term, Value | { readonly op: Operator }>) => {
  readonly value: Value;
  readonly isDouble: boolean;
};

/** MySQL's `div_precision_increment`, and how many more digits of a quotient a column is given. */
const QUOTIENT = { shown: 4, stored: 5 } as const;
const MAX_SCALE = 30;

const tenTo = (power: number): bigint => BigInt(`1${'0'.repeat(power)}`);

/** A number digit by digit: `1.5e-3` as `0.0015`. */
export function withoutExponent(text: string): string {
  const found = /^(-?)(\d*)\.?(\d*)e([+-]?\d{1,3})$/i.exec(text);
  if (found === null) return text;
  const [, sign, integerPart = '', rest = '', exponent] = found;
  const scale = rest.length - Number(exponent);
  return shownDecimal(
    BigInt(sign + integerPart + rest) * tenTo(Math.max(0, -scale)),
    Math.max(0, scale),
  );
}

function exactOf(value: number | string): Exact | null {
  const [, sign, integerPart = '', rest = ''] =
    /^\s*([+-]?)(\d*)\.?(\d*)\s*$/.exec(String(value)) ?? [];
  if (integerPart + rest === '') return null;
  const scale = rest.length;
  return { over: BigInt(sign + integerPart + rest), under: tenTo(scale), scale };
}

function exactly(a: Exact, op: Operator, b: Exact): Exact {
  const [under, left, right] = [a.under * b.under, a.over * b.under, b.over * a.under];
  if (op === '*') return { over: a.over * b.over, under, scale: a.scale + b.scale };
  if (op === '/') {
    const sign = right < 0n ? -1n : 1n;
    return { over: sign * left, under: sign * right, scale: a.scale + QUOTIENT.shown };
  }
  return {
    over: op === '+' ? left + right : left - right,
    under,
    scale: Math.max(a.scale, b.scale),
  };
}

const doubleOf = (amount: Amount): number =>
  typeof amount === 'number' ? amount : Number(amount.over) / Number(amount.under);

const roughly = (a: number, op: Operator, b: number): number =>
  ({ '+': a + b, '-': a - b, '*': a * b, '/': a / b })[op];

function amountOf(term: Term, operand: Operand): Result<Amount | null> {
  if (typeof term !== 'object' || term === null) return amountIn({ value: term, isDouble: false });
  if (!('op' in term)) return amountIn(operand(term));
  const [left, right] = [amountOf(term.left, operand), amountOf(term.right, operand)];
  if (!left.ok) return left;
  return right.ok ? combined(left.value, term.op, right.value) : right;
}

function amountIn({ value, isDouble }: ReturnType<Operand>): Result<Amount | null> {
  if (value === null) return ok(null);
  const amount = isDouble ? Number(value) : exactOf(value);
  return amount === null
    ? err(`'${value}' is not a number, so it cannot be used in arithmetic.`)
    : ok(amount);
}

function combined(a: Amount | null, op: Operator, b: Amount | null): Result<Amount | null> {
  if (a === null || b === null) return ok(null);
  if (op === '/' && doubleOf(b) === 0) return err('Division by 0: use a nonzero divisor.');
  const isExact = typeof a !== 'number' && typeof b !== 'number';
  return ok(isExact ? exactly(a, op, b) : roughly(doubleOf(a), op, doubleOf(b)));
}

/** Halves go away from zero. */
function rounded({ over, under }: Exact, scale: number): Value {
  const twice = (2n * over * tenTo(scale)) / under;
  const digits = (twice + (twice < 0n ? -1n : 1n)) / 2n;
  const isInteger = scale === 0 && Number.isSafeInteger(Number(digits));
  return isInteger ? Number(digits) : shownDecimal(digits, scale);
}

/** A number as a whole one; what is no number stays. Of a DOUBLE halves go to the even side. */
export function roundToInteger(value: number | string): Value {
  if (typeof value === 'number')
    return Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) + 0 : Math.round(value) + 0;
  const exact = exactOf(value);
  return exact === null ? value : rounded(exact, 0);
}

/** What a term comes to, as SQL would write it: to be `shown`, or to be `stored`, which rounds once more. */
export function calculated(
  term: Term,
  use: keyof typeof QUOTIENT,
  operand: Operand,
): Result<Value> {
  const amount = amountOf(term, operand);
  if (!amount.ok) return amount;
  const { value } = amount;
  if (value === null || typeof value === 'number') return ok(value);
  const hasMore = use === 'stored' && (value.over * tenTo(value.scale)) % value.under !== 0n;
  return ok(rounded(value, Math.min(MAX_SCALE, value.scale + (hasMore ? QUOTIENT.stored : 0))));
}
