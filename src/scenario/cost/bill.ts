import type { Micros } from '../../sim/engine/time.ts';
import type { Prices } from './prices.ts';
import type { UsageMeter } from './usage.ts';

/** A cluster as it is billed. */
export interface BillingInput {
  readonly usage: Pick<UsageMeter, 'fromUs' | 'writeIos' | 'readIos' | 'logBytes'>;
  /** Up to when its use was counted. */
  readonly untilUs: Micros;
  readonly volumeBytes: number;
  readonly instances: number;
}

/** US dollars a month, with either configuration of the storage. */
export interface MonthlyCost {
  readonly standard: number;
  readonly optimized: number;
}

/** One line of a bill: so many I/Os, gigabytes or instances in a month, and what they cost. */
interface BillLine extends MonthlyCost {
  readonly amount: number;
}

export type BillCategory = 'writes' | 'reads' | 'storage' | 'backup' | 'instances';

/** What a month costs if all of it goes like the run. */
export interface MonthlyBill {
  readonly lines: Readonly<Record<BillCategory, BillLine>>;
  readonly total: MonthlyCost;
}

/** As AWS reckons a month. */
const HOURS_PER_MONTH = 730;
const HOUR_US = 3_600_000_000;
const DAY_US = 24 * HOUR_US;
const GIGABYTE = 1_000_000_000;
const MILLION = 1_000_000;

/** Carries the rate of a run on for a month, and puts prices to it. */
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
 * Gigabytes of backup that cost something: the changes of all days kept, less as much as the volume holds.
 * They never count for more than the volume on each day, and a single day is free.
 */
function billableBackupGb(changedGbPerDay: number, volumeGb: number, days: number): number {
  if (days <= 1) return 0;
  return Math.max(0, Math.min(changedGbPerDay, volumeGb) * days - volumeGb);
}
