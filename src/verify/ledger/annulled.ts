import type { TruncationRange } from '../../sim/aurora/volume/epochs.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';

/**
 * True if a record was annulled: it lies in one of the truncation ranges and was written in an
 * epoch before that range's.
 */
export const isAnnulled = (
  ranges: readonly TruncationRange[],
  { lsn, epoch }: LogRecord,
): boolean =>
  ranges.length > 0 &&
  ranges.some((range) => epoch < range.epoch && lsn > range.above && lsn <= range.upTo);
