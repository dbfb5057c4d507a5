/** The two runs between which the first screen switches. */
import { HOME_PRESET } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import { TERABYTE_PRESET } from '../../scenario/terabyte-run.ts';

export const DATABASE_SIZES = ['10 GB', '1 TB'] as const;
export type DatabaseSize = (typeof DATABASE_SIZES)[number];

const PRESETS = { '10 GB': HOME_PRESET, '1 TB': TERABYTE_PRESET };

/** Returns null for any other run. Settings such as the write quorum may differ from the preset's. */
export const databaseSizeOf = ({ scenario: { id, config } }: Run): DatabaseSize | null =>
  DATABASE_SIZES.find(
    (size) => PRESETS[size].id === id && PRESETS[size].config.groups === config.groups,
  ) ?? null;
