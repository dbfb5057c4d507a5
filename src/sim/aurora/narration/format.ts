import { plural } from '../../../text/format.ts';
import type { Lsn } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';
import type { GroupId } from '../volume/record.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';

/** Longest sentence the event list shows on one line. */
export const MAX_SENTENCE_LENGTH = 90;

export const groupOfSegment = (segment: SegmentId): GroupId => parseSegmentId(segment).group;

export const groupLabel = (group: GroupId): string => `PG ${group}`;

/** A run of LSNs: "1042" or "1040–1042". */
const formatRange = (first: Lsn, last: Lsn): string =>
  first === last ? `${first}` : `${first}–${last}`;

/** "LSN 1042" or "LSNs 1040–1042". */
export const formatLsnRange = (first: Lsn, last: Lsn): string =>
  `${plural(last - first + 1, 'LSN')} ${formatRange(first, last)}`;

/** A span of simulated time in the unit a person would choose: "120 µs", "3.4 ms", "1.28 s". */
export function formatDuration(us: Micros): string {
  if (us < 1_000) return `${us} µs`;
  // What would round up to a thousand milliseconds is a second.
  if (us < 999_950) return `${formatFixed(us, 1_000, 1)} ms`;
  return `${formatFixed(us, 1_000_000, 2)} s`;
}

/** A rate in parts per million, as a percentage: 10,000 is "1%". */
export const formatPpmAsPercent = (ppm: number): string => `${Number((ppm / 10_000).toFixed(4))}%`;

const formatFixed = (value: number, unit: number, digits: number): string =>
  (value / unit).toFixed(digits);

/** Free text cut to fit, since only what a person typed has no bound of its own. */
export const truncateText = (text: string, maxLength: number): string => {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length <= maxLength
    ? line
    : `${line.slice(0, Math.max(maxLength - 1, 0)).trimEnd()}…`;
};

/** A fixed beginning followed by as much free text as the line has room for. */
export const appendTruncated = (prefix: string, text: string): string =>
  prefix + truncateText(text, MAX_SENTENCE_LENGTH - prefix.length);
