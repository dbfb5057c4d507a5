import { VOLUME_SIZE_LIMITS } from '../../sim/aurora/settings/volume-limits.ts';

/** A volume size to which the run can be extrapolated. */
export interface VolumeSizePreset {
  readonly groups: number;
  readonly size: string;
  /** The source of the figure, for display. */
  readonly source: string;
}

const EXAMPLE = 'an example size, not a published limit';

/** The sizes that the Fleet view offers, from ten times the simulated terabyte to Aurora's limits. */
export const VOLUME_SIZE_PRESETS: readonly VolumeSizePreset[] = [
  { groups: 1_024, size: '10 TB', source: EXAMPLE },
  ...VOLUME_SIZE_LIMITS,
];

/** Released links can still name this size. */
const RETIRED_SIZE: VolumeSizePreset = { groups: 64, size: '640 GB', source: EXAMPLE };

/** The size, 128 TiB, at which the sandbox opens the Fleet view. */
export const LARGER_VOLUME_GROUPS = 13_108;

export const findVolumeSize = (groups: unknown): VolumeSizePreset | undefined =>
  [RETIRED_SIZE, ...VOLUME_SIZE_PRESETS].find((each) => each.groups === groups);
