import { formatCount } from '../../../text/format.ts';

/** A published maximum volume size and its source. */
export interface VolumeSizeLimit {
  readonly size: string;
  /** The equivalent number of 10 GB protection groups, each with six segments. */
  readonly groups: number;
  readonly source: string;
}

export const CURRENT_VOLUME_LIMIT: VolumeSizeLimit = {
  size: '256 TiB',
  groups: 26_215,
  source: 'AWS FAQ (2025)',
};

/**
 * The published limits, oldest first. AWS has only partly published which Aurora version has which
 * limit.
 */
export const VOLUME_SIZE_LIMITS: readonly VolumeSizeLimit[] = [
  { size: '64 TB', groups: 6_400, source: "SIGMOD'17 §2.2 (2017)" },
  { size: '128 TiB', groups: 13_108, source: 'Aurora MySQL 1.23 and 2.09 (2020)' },
  CURRENT_VOLUME_LIMIT,
];

/** Formats the published limits as text, each with its source. */
export const volumeLimitsText = (): string =>
  VOLUME_SIZE_LIMITS.map(
    ({ size, groups, source }) =>
      `${size}, or ${formatCount(groups, 'protection group')}, according to ${source}`,
  ).join('; ');
