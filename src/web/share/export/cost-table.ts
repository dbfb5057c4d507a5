import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { createCostEstimator } from '../../../app/selectors/cost-estimate.ts';
import { BILL_LINE_ITEMS, describeCostComparison } from '../../../scenario/cost/bill-text.ts';
import { formatClockTime } from '../../../text/time.ts';
import type { ExportedTable } from './table-formats.ts';

/**
 * The headings name the source of the prices and the instance classes, because a CSV file has no
 * other place for that information.
 */
const costColumns = (prices: string): ExportedTable['columns'] => [
  { key: 'what', heading: 'What is billed' },
  { key: 'unit', heading: 'Unit' },
  { key: 'used', heading: 'So far (simulated)' },
  { key: 'month', heading: 'In a month at this rate' },
  { key: 'standard', heading: `Aurora Standard ($ a month; ${prices})` },
  { key: 'optimized', heading: `I/O-Optimized ($ a month; ${prices})` },
];

export function buildCostTable(
  player: ReadonlyPlayer,
  link: string | null,
  priceOverrides: Readonly<Record<string, number>>,
): ExportedTable {
  const { scenario, seed } = player.run();
  const { usage, bill, instances, priceSource } = createCostEstimator()(player, priceOverrides);
  const used: Partial<Record<string, number>> = { writes: usage.writeIos, reads: usage.readIos };
  const prices = `prices: ${priceSource}`;
  const rangeLabel = `${formatClockTime(usage.fromUs)} to ${formatClockTime(player.shownUs())}`;
  const warning = instances.warning ? ` ${instances.warning}` : '';
  return {
    name: 'costs',
    columns: costColumns(prices),
    rows: BILL_LINE_ITEMS.map(([part, name, unit]) => {
      const { amount, standard, optimized } = bill.lines[part];
      const values = [amount, standard, optimized].map(roundToHundredths);
      return [name, unit, used[part] ?? null, ...values];
    }),
    link,
    range: `${describeCostComparison(bill.total)}. Usage measured from ${rangeLabel}; ${prices}.${warning}`,
    scenario: scenario.title,
    seed,
  };
}

const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;
