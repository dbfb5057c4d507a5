import { formatNumber } from '../../../text/format.ts';
import type { Lsn } from './view-types.ts';

/** Formats an LSN range and its record count: `1042`, or `1040–1042 ×3`. */
export function formatLsnRangeWithCount(
  first: Lsn | null,
  last: Lsn | null,
  count: number,
): string {
  if (first === null || last === null) return count > 1 ? `×${count}` : '';
  if (first === last) return String(last);
  return count > 1 ? `${first}–${last} ×${count}` : `${first}–${last}`;
}

/** Formats traffic in the unit of a 16 KB page, which is 1,024 bytes. */
export const formatKilobytes = (bytes: number): string =>
  `${formatNumber(bytes / 1_024, { maximumFractionDigits: 1 })}\u00a0KB`;

/** Formats a size, such as `840 B` or `2.3 KB`. */
export const formatByteSize = (bytes: number): string =>
  bytes < 1_024 ? `${Math.round(bytes)} B` : formatKilobytes(bytes);
