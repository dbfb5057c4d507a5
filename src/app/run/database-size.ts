/** The two runs between which the first screen switches. */
import { HOME_PRESET, TERABYTE } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';

export const DATABASE_SIZES = ['10 GB', '1 TB'] as const;
export type DatabaseSize = (typeof DATABASE_SIZES)[number];

const PRESETS = {
  '10 GB': { id: HOME_PRESET.id, groups: HOME_PRESET.config.groups },
  '1 TB': TERABYTE,
};

/** Returns null for any other run. Settings such as the write quorum may differ from the preset's. */
export const databaseSizeOf = ({ scenario: { id, config } }: Run): DatabaseSize | null =>
  DATABASE_SIZES.find(
    (size) => PRESETS[size].id === id && PRESETS[size].groups === config.groups,
  ) ?? null;
