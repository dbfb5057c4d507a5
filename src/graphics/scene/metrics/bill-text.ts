import type { BillCategory, MonthlyCost } from '../../../scenario/cost/bill.ts';
import { formatNumber } from '../../../text/format.ts';

const USD_FORMAT = { style: 'currency', currency: 'USD' } as const;

/** An amount of money in a table, to the cent so that a column adds up: `$1,042.00`. */
export const formatExactDollars = (amount: number): string => formatNumber(amount, USD_FORMAT);

/** The same in a sentence: `$0`, `$0.42`, `$1,042`. */
export const formatRoundedDollars = (amount: number): string =>
  amount > 0 && amount < 99.995
    ? formatExactDollars(amount)
    : formatNumber(amount, { ...USD_FORMAT, maximumFractionDigits: 0 });

/** Which configuration costs less, and how much either does. */
export function describeCostComparison({ standard, optimized }: MonthlyCost): string {
  const [standardText, optimizedText] = [
    formatRoundedDollars(standard),
    formatRoundedDollars(optimized),
  ];
  const period = 'per month';
  if (standardText === optimizedText)
    return `Aurora Standard and I/O-Optimized both cost ${standardText} ${period}`;
  return standard < optimized
    ? `Aurora Standard is cheaper for this load: ${standardText} versus ${optimizedText} ${period}`
    : `I/O-Optimized is cheaper for this load: ${optimizedText} versus ${standardText} ${period}`;
}

/** The lines of a bill, in order: what each counts, and in which unit. */
export const BILL_LINE_ITEMS: readonly (readonly [BillCategory, name: string, unit: string])[] = [
  ['writes', 'Write I/Os', 'I/Os'],
  ['reads', 'Read I/Os', 'I/Os'],
  ['storage', 'Storage', 'GB'],
  ['backup', 'Billed backup', 'GB'],
  ['instances', 'Instances', 'instances'],
];
