/**
 * Estimates the monthly AWS bill for a run, under both Aurora storage configurations: Standard and
 * I/O-Optimized.
 *
 * `usage.ts` counts the billable I/Os and log bytes in the run's events, and `prices.ts` holds the
 * published prices, which the user can override. This file extrapolates the usage to a month and
 * applies the prices. `run-bill.ts` does so for instances that can carry the run's load.
 */
import type { Micros } from '../../sim/engine/time.ts';
import type { Prices } from './prices.ts';
import type { UsageMeter } from './usage.ts';

export interface BillingInput {
  readonly usage: Pick<UsageMeter, 'fromUs' | 'writeIos' | 'readIos' | 'logBytes'>;
  /** The simulated time up to which usage was counted. */
  readonly untilUs: Micros;
  readonly volumeBytes: number;
  readonly instances: number;
}

/** A cost in US dollars per month, for the Standard and I/O-Optimized storage configurations. */
export interface MonthlyCost {
  readonly standard: number;
  readonly optimized: number;
}

/** One line of a bill. `amount` is the month's quantity of I/Os, gigabytes or instances. */
interface BillLine extends MonthlyCost {
  readonly amount: number;
}

export type BillCategory = 'writes' | 'reads' | 'storage' | 'backup' | 'instances';

/** The cost of a month of usage at the run's rate. */
export interface MonthlyBill {
  readonly lines: Readonly<Record<BillCategory, BillLine>>;
  readonly total: MonthlyCost;
}

/** The length of a month in AWS pricing. */
const HOURS_PER_MONTH = 730;
const HOUR_US = 3_600_000_000;
const DAY_US = 24 * HOUR_US;
const GIGABYTE = 1_000_000_000;
const MILLION = 1_000_000;

export function estimateMonthlyBill(
  { usage, untilUs, volumeBytes, instances }: BillingInput,
  prices: Prices,
): MonthlyBill {
  const countedUs = untilUs - usage.fromUs;
  const extrapolate = (used: number, us: Micros): number =>
    countedUs > 0 ? (used / countedUs) * us : 0;
  const volumeGb = volumeBytes / GIGABYTE;
  const changedGbPerDay = extrapolate(usage.logBytes, DAY_US) / GIGABYTE;
  const backupGb = billableBackupGb(changedGbPerDay, volumeGb, prices.backupDays);
  const ioLine = (used: number): BillLine =>
    billLine(extrapolate(used, HOURS_PER_MONTH * HOUR_US), prices.ios / MILLION, 0);
  const instanceMonthly = prices.instance * HOURS_PER_MONTH;
  const lines = {
    writes: ioLine(usage.writeIos),
    reads: ioLine(usage.readIos),
    storage: billLine(volumeGb, prices.storage, prices.optimizedStorage),
    backup: billLine(backupGb, prices.backup),
    instances: billLine(
      instances,
      instanceMonthly,
      instanceMonthly * (1 + prices.optimizedInstance / 100),
    ),
  };
  const sum = (tier: keyof MonthlyCost): number =>
    Object.values(lines).reduce((total, line) => total + line[tier], 0);
  return { lines, total: { standard: sum('standard'), optimized: sum('optimized') } };
}

const billLine = (amount: number, standard: number, optimized = standard): BillLine => ({
  amount,
  standard: amount * standard,
  optimized: amount * optimized,
});

/**
 * Returns the billable backup size in GB: the changes over all retained days, minus a free
 * allowance equal to the volume's size. Each day's changes are capped at the volume's size, and one
 * day of retention is free.
 */
function billableBackupGb(changedGbPerDay: number, volumeGb: number, days: number): number {
  if (days <= 1) return 0;
  return Math.max(0, Math.min(changedGbPerDay, volumeGb) * days - volumeGb);
}
