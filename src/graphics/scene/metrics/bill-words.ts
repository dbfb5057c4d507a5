import type { BillCategory, MonthlyCost } from '../../../scenario/cost/bill.ts';
import { formatNumber } from '../../../text/format.ts';

const DOLLARS = { style: 'currency', currency: 'USD' } as const;

/** An amount of money in a table, to the cent so that a column adds up: `$1,042.00`. */
export const centsText = (amount: number): string => formatNumber(amount, DOLLARS);

/** The same in a sentence: `$0`, `$0.42`, `$1,042`. */
export const dollarsText = (amount: number): string =>
  amount > 0 && amount < 99.995
    ? centsText(amount)
    : formatNumber(amount, { ...DOLLARS, maximumFractionDigits: 0 });

/** Which configuration costs less, and how much either does. */
export function billFinding({ standard, optimized }: MonthlyCost): string {
  const [one, other] = [dollarsText(standard), dollarsText(optimized)];
  const where = 'per month';
  if (one === other) return `Aurora Standard and I/O-Optimized both cost ${one} ${where}`;
  return standard < optimized
    ? `Aurora Standard is cheaper for this load: ${one} versus ${other} ${where}`
    : `I/O-Optimized is cheaper for this load: ${other} versus ${one} ${where}`;
}

/** The lines of a bill, in order: what each counts, and in which unit. */
export const BILL_LINES: readonly (readonly [BillCategory, name: string, unit: string])[] = [
  ['writes', 'Write I/Os', 'I/Os'],
  ['reads', 'Read I/Os', 'I/Os'],
  ['storage', 'Storage', 'GB'],
  ['backup', 'Billed backup', 'GB'],
  ['instances', 'Instances', 'instances'],
];
