import { formatNumber } from '../../text/format.ts';
import type { BillCategory, MonthlyCost } from './bill.ts';

const USD_FORMAT = { style: 'currency', currency: 'USD' } as const;

/** Formats dollars to the cent, so that a table column adds up: `$1,042.00`. */
export const formatExactDollars = (amount: number): string => formatNumber(amount, USD_FORMAT);

/**
 * Formats dollars for use in a sentence, with cents only for amounts under $100: `$0`, `$0.42`,
 * `$1,042`.
 */
const formatRoundedDollars = (amount: number): string =>
  amount > 0 && amount < 99.995
    ? formatExactDollars(amount)
    : formatNumber(amount, { ...USD_FORMAT, maximumFractionDigits: 0 });

export function describeCostComparison({ standard, optimized }: MonthlyCost): string {
  const [standardText, optimizedText] = [standard, optimized].map(formatRoundedDollars);
  if (standardText === optimizedText)
    return `Aurora Standard and I/O-Optimized both cost ${standardText} per month`;
  return standard < optimized
    ? `Aurora Standard is cheaper for this load: ${standardText} versus ${optimizedText} per month`
    : `I/O-Optimized is cheaper for this load: ${optimizedText} versus ${standardText} per month`;
}

/** The line items of a bill, in display order. */
export const BILL_LINE_ITEMS: readonly (readonly [BillCategory, name: string, unit: string])[] = [
  ['writes', 'Write I/Os', 'I/Os'],
  ['reads', 'Read I/Os', 'I/Os'],
  ['storage', 'Storage', 'GB'],
  ['backup', 'Billed backup', 'GB'],
  ['instances', 'Instances', 'instances'],
];
