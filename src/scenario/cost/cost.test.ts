import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { WriteBatchMessage } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { createTimeline } from '../open.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { estimateMonthlyBill } from './bill.ts';
import { isValidPrice, PRICE_NAMES, PUBLISHED_PRICES, pricesWithOverrides } from './prices.ts';
import { billedWriteIos, UsageMeter } from './usage.ts';

/** Returns a redo record of the given total size, including its 50-byte header. */
const record = (lsn: number, bytes: number): LogRecord =>
  ({ lsn, delta: { kind: 'add-database', name: 'x'.repeat(bytes - 50) } }) as unknown as LogRecord;

interface BatchOptions {
  readonly group?: number;
  readonly copies?: number;
  readonly notes?: readonly Partial<AuroraNote>[];
}

/** Returns an event that sends a batch to the segments of its protection group. */
function event(
  records: readonly LogRecord[],
  { group = 0, copies = 6, notes = [] }: BatchOptions = {},
) {
  const write = { type: 'WRITE', group, records } as unknown as WriteBatchMessage;
  const sent = Array.from({ length: copies }, () => ({ type: 'WRITE', message: write }));
  return { count: 1, timeUs: 0, notes, sent } as unknown as AuroraEvent;
}

function meterEvents(...events: readonly AuroraEvent[]): UsageMeter {
  const usage = new UsageMeter();
  for (const each of events) usage.read(each);
  return usage;
}

describe('write I/Os', () => {
  it('are counted in 4 KB units, rounded up', () => {
    expect([0, 1, 1_024, 4_096, 4_097, 8_192, 10_000].map(billedWriteIos)).toEqual([
      0, 1, 1, 1, 2, 2, 3,
    ]);
  });

  it('are shared only by records in the same batch', () => {
    expect(meterEvents(event([record(1, 60), record(2, 3_000)])).writeIos).toBe(1);
    expect(meterEvents(event([record(1, 60)]), event([record(2, 3_000)])).writeIos).toBe(2);
    expect(meterEvents(event([record(1, 3_000), record(2, 3_000)])).writeIos).toBe(2);
  });

  it('are billed once for all six copies, and not again for retries', () => {
    const first = event([record(1, 100), record(2, 100)]);
    expect(meterEvents(first).writeIos).toBe(1);
    expect(meterEvents(first).logBytes).toBe(200);
    expect(meterEvents(first, first).writeIos).toBe(1);
    expect(meterEvents(first, event([record(2, 100), record(3, 4_000)])).logBytes).toBe(4_200);
    expect(meterEvents(first, event([])).writeIos).toBe(1);
    expect(meterEvents(first, event([record(1, 100)], { group: 1 })).writeIos).toBe(2);
  });
});

it('read I/Os count the pages that any instance reads from storage', () => {
  const pageRead = (instance: string): AuroraEvent =>
    event([], { notes: [{ type: 'page-admitted', instance }, { type: 'page-requested' }] });
  expect(meterEvents(pageRead('W'), pageRead('R1'), pageRead('R2')).readIos).toBe(3);
});

it('the metered usage of a run matches the batches that it sent', () => {
  const timeline = createTimeline(DEFAULT_RUN);
  const usage = new UsageMeter();
  let batches = 0;
  let bytes = 0;
  while ((timeline.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(100)) {
    const event = timeline.stepForward();
    if (event === null) break;
    usage.read(event);
    for (const note of event.notes) {
      if (note.type !== 'batch-sent') continue;
      batches++;
      bytes += note.bytes;
    }
  }
  // No message is lost, and every batch is well under 4 KB, so each batch is exactly one I/O.
  expect(usage.writeIos).toBe(batches);
  expect(usage.logBytes).toBe(bytes);
  expect(batches).toBeGreaterThan(20);
});

describe('the monthly bill', () => {
  const noUsage = { fromUs: 0, writeIos: 0, readIos: 0, logBytes: 0 };
  const cluster = { usage: noUsage, untilUs: seconds(1), volumeBytes: 100e9, instances: 2 };
  const prices = pricesWithOverrides({});

  it('extrapolates I/Os to 730 hours, at 0.20 USD per million or free with I/O-Optimized', () => {
    // 100 writes and 50 reads in 2 s are 50 and 25 per second. A month has 2,628,000 s.
    const usage = { ...noUsage, writeIos: 100, readIos: 50 };
    const { writes, reads } = estimateMonthlyBill(
      { ...cluster, usage, untilUs: seconds(2) },
      prices,
    ).lines;
    expect(writes.amount).toBeCloseTo(131_400_000);
    expect(writes.standard).toBeCloseTo(26.28);
    expect(reads.standard).toBeCloseTo(13.14);
    expect([writes.optimized, reads.optimized]).toEqual([0, 0]);
  });

  it('extrapolates from the time when metering began', () => {
    const usage = { ...noUsage, fromUs: seconds(4), writeIos: 100 };
    const { writes } = estimateMonthlyBill(
      { ...cluster, usage, untilUs: seconds(5) },
      prices,
    ).lines;
    expect(writes.amount).toBeCloseTo(262_800_000);
  });

  it('charges 0.10 or 0.225 USD per GB, and 30 percent more for I/O-Optimized instances', () => {
    const { lines, total } = estimateMonthlyBill(cluster, prices);
    const { storage, instances } = lines;
    expect(storage.standard).toBeCloseTo(10);
    expect(storage.optimized).toBeCloseTo(22.5);
    // Two instances at $0.26 per hour for 730 hours.
    expect(instances.standard).toBeCloseTo(379.6);
    expect(instances.optimized).toBeCloseTo(493.48);
    expect(total.standard).toBeCloseTo(389.6);
    expect(total.optimized).toBeCloseTo(515.98);
  });

  it('includes free backup for one day, and up to the size of the volume', () => {
    // 0.5 MB per second is 43.2 GB per day.
    const usage = { ...noUsage, logBytes: 500_000 };
    const backupLine = (backupDays: number, changed = usage) =>
      estimateMonthlyBill({ ...cluster, usage: changed }, { ...prices, backupDays }).lines.backup;
    expect(backupLine(1).amount).toBe(0);
    expect(backupLine(2).amount).toBe(0);
    // Seven days of changes, minus the free allowance: 7 × 43.2 − 100.
    expect(backupLine(7).amount).toBeCloseTo(202.4);
    expect(backupLine(7).standard).toBeCloseTo(4.2504);
    expect(backupLine(7).optimized).toBe(backupLine(7).standard);
    // Each day's changes are capped at the volume's size: 7 × 100 − 100.
    expect(backupLine(7, { ...noUsage, logBytes: 5_000_000 }).amount).toBeCloseTo(600);
  });

  it('charges only fixed costs when no time has elapsed', () => {
    const { total } = estimateMonthlyBill({ ...cluster, untilUs: 0 }, prices);
    expect(total.standard).toBeCloseTo(389.6);
  });
});

it('a valid override replaces the published price, and an invalid one is ignored', () => {
  expect(pricesWithOverrides({ ios: 0.24, storage: -1, backupDays: 40, nonsense: 3 })).toEqual({
    ...pricesWithOverrides({}),
    ios: 0.24,
  });
  for (const name of PRICE_NAMES)
    expect(isValidPrice(name, PUBLISHED_PRICES[name].value)).toBe(true);
});
