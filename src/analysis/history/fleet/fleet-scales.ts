import { VOLUME_SIZE_LIMITS } from '../../../sim/aurora/settings/volume-limits.ts';

/** A size that the rules of the run can be laid out at. */
export interface VolumeSizePreset {
  readonly groups: number;
  readonly size: string;
  /** Where the number comes from. */
  readonly source: string;
}

const publishedLimit = (size: string): readonly VolumeSizePreset[] =>
  VOLUME_SIZE_LIMITS.filter((limit) => limit.size === size);

/** From a volume one can count to the limits that were published. */
export const VOLUME_SIZE_PRESETS: readonly VolumeSizePreset[] = [
  { groups: 64, size: '640 GB', source: 'an example size, not a published limit' },
  { groups: 1_024, size: '10 TB', source: 'an example size, not a published limit' },
  ...publishedLimit('64 TB'),
  ...publishedLimit('128 TiB'),
];
