import { plural } from '../../../text/format.ts';
import type { Lsn } from '../../database/ids.ts';
import type { GroupId } from '../volume/record.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';

/** The maximum number of characters that fit on one line of the event list. */
export const MAX_SENTENCE_LENGTH = 90;

export const groupOfSegment = (segment: SegmentId): GroupId => parseSegmentId(segment).group;

export const groupLabel = (group: GroupId): string => `group ${group}`;

/** Formats an inclusive range as "1042" or "1040–1042". */
const formatRange = (first: Lsn, last: Lsn): string =>
  first === last ? `${first}` : `${first}–${last}`;

/** Formats an inclusive range as "LSN 1042" or "LSNs 1040–1042". */
export const formatLsnRange = (first: Lsn, last: Lsn): string =>
  `${plural(last - first + 1, 'LSN')} ${formatRange(first, last)}`;

/** Formats parts per million as a percentage. For example, 10,000 becomes "1%". */
export const formatPpmAsPercent = (ppm: number): string => `${Number((ppm / 10_000).toFixed(4))}%`;

/**
 * Collapses whitespace and truncates the text to `maxLength` with an ellipsis. User input can be
 * arbitrarily long, unlike the rest of a sentence.
 */
export const toTruncatedLine = (text: string, maxLength: number): string => {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length <= maxLength
    ? line
    : `${line.slice(0, Math.max(maxLength - 1, 0)).trimEnd()}…`;
};

/** Appends `text` to `prefix`, truncating it so that the result fits in `MAX_SENTENCE_LENGTH`. */
export const appendTruncated = (prefix: string, text: string): string =>
  prefix + toTruncatedLine(text, MAX_SENTENCE_LENGTH - prefix.length);
