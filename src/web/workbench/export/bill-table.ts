import { createCostEstimator } from '../../../app/reading/known-bill.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import {
  BILL_LINE_ITEMS,
  describeCostComparison,
} from '../../../graphics/scene/metrics/bill-words.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { ExportedTable } from './table-text.ts';

/** Heads say whose prices they are: a CSV file has no other place for it. */
const columnsWith = (prices: string): ExportedTable['columns'] => [
  { key: 'what', head: 'What is billed' },
  { key: 'unit', head: 'Unit' },
  { key: 'used', head: 'So far (simulated)' },
  { key: 'month', head: 'In a month at this rate' },
  { key: 'standard', head: `Aurora Standard ($ a month; ${prices})` },
  { key: 'optimized', head: `I/O-Optimized ($ a month; ${prices})` },
];

/** What the run used up to the present moment, and what a month of that costs, line by line. */
export function billTable(
  player: RunPlayer,
  link: string,
  typed: Readonly<Record<string, number>>,
): ExportedTable {
  const { scenario, seed } = player.run();
  const { usage, bill, priceSource } = createCostEstimator()(player, typed);
  const used: Partial<Record<string, number>> = { writes: usage.writeIos, reads: usage.readIos };
  const prices = `prices: ${priceSource}`;
  const stretch = `${formatClockTime(usage.fromUs)} to ${formatClockTime(player.shownUs())}`;
  return {
    name: 'costs',
    columns: columnsWith(prices),
    rows: BILL_LINE_ITEMS.map(([part, name, unit]) => {
      const { amount, standard, optimized } = bill.lines[part];
      const figures = [amount, standard, optimized].map(toHundredths);
      return [name, unit, used[part] ?? null, ...figures];
    }),
    link,
    range: `${describeCostComparison(bill.total)}. Usage measured from ${stretch}; ${prices}.`,
    scenario: scenario.title,
    seed,
  };
}

const toHundredths = (figure: number): number => Math.round(figure * 100) / 100;
