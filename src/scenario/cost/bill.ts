import type { Micros } from '../../sim/engine/time.ts';
import type { Prices } from './prices.ts';
import type { Usage } from './usage.ts';

/** A cluster as it is billed. */
export interface Billed {
  readonly usage: Pick<Usage, 'fromUs' | 'writeIos' | 'readIos' | 'logBytes'>;
  /** Up to when its use was counted. */
  readonly untilUs: Micros;
  readonly volumeBytes: number;
  readonly instances: number;
}

/** US dollars a month, with either configuration of the storage. */
export interface Cost {
  readonly standard: number;
  readonly optimized: number;
}

/** One line of a bill: so many I/Os, gigabytes or instances in a month, and what they cost. */
interface BillLine extends Cost {
  readonly amount: number;
}

export type BillPart = 'writes' | 'reads' | 'storage' | 'backup' | 'instances';

/** What a month costs if all of it goes like the run. */
export interface Bill {
  readonly lines: Readonly<Record<BillPart, BillLine>>;
  readonly total: Cost;
}

/** As AWS reckons a month. */
const MONTH_HOURS = 730;
const HOUR_US = 3_600_000_000;
const DAY_US = 24 * HOUR_US;
const GIGABYTE = 1_000_000_000;
const MILLION = 1_000_000;

/** Carries the rate of a run on for a month, and puts prices to it. */
export function billOf({ usage, untilUs, volumeBytes, instances }: Billed, prices: Prices): Bill {
  const countedUs = untilUs - usage.fromUs;
  const during = (used: number, us: Micros): number =>
    countedUs > 0 ? (used / countedUs) * us : 0;
  const volume = volumeBytes / GIGABYTE;
  const changesADay = during(usage.logBytes, DAY_US) / GIGABYTE;
  const backup = billedBackup(changesADay, volume, prices.backupDays);
  const ios = (used: number): BillLine =>
    lineOf(during(used, MONTH_HOURS * HOUR_US), prices.ios / MILLION, 0);
  const hour = prices.instance * MONTH_HOURS;
  const lines = {
    writes: ios(usage.writeIos),
    reads: ios(usage.readIos),
    storage: lineOf(volume, prices.storage, prices.optimizedStorage),
    backup: lineOf(backup, prices.backup),
    instances: lineOf(instances, hour, hour * (1 + prices.optimizedInstance / 100)),
  };
  const sum = (side: keyof Cost): number =>
    Object.values(lines).reduce((total, line) => total + line[side], 0);
  return { lines, total: { standard: sum('standard'), optimized: sum('optimized') } };
}

const lineOf = (amount: number, standard: number, optimized = standard): BillLine => ({
  amount,
  standard: amount * standard,
  optimized: amount * optimized,
});

/**
 * Gigabytes of backup that cost something: the changes of all days kept, less as much as the volume holds.
 * They never count for more than the volume on each day, and a single day is free.
 */
function billedBackup(changesADay: number, volume: number, days: number): number {
  if (days <= 1) return 0;
  return Math.max(0, Math.min(changesADay, volume) * days - volume);
}
