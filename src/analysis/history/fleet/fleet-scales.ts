import { VOLUME_SIZE_LIMITS } from '../../../sim/aurora/settings/volume-limits.ts';

/** A volume size to which the run can be extrapolated. */
export interface VolumeSizePreset {
  readonly groups: number;
  readonly size: string;
  /** The source of the figure, for display. */
  readonly source: string;
}

const publishedLimit = (size: string): readonly VolumeSizePreset[] =>
  VOLUME_SIZE_LIMITS.filter((limit) => limit.size === size);

/** The selectable sizes, from a small example volume up to Aurora's published limits. */
export const VOLUME_SIZE_PRESETS: readonly VolumeSizePreset[] = [
  { groups: 64, size: '640 GB', source: 'an example size, not a published limit' },
  { groups: 1_024, size: '10 TB', source: 'an example size, not a published limit' },
  ...publishedLimit('64 TB'),
  ...publishedLimit('128 TiB'),
];
