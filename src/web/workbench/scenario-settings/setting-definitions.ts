import type { ClusterConfig, FailureDetectionConfig } from '../../../sim/aurora/settings/config.ts';
import type { WorkloadConfig } from '../../../sim/database/workload.ts';
import { formatNumber } from '../../../text/format.ts';

interface SettingDefinition<T> {
  readonly id: string;
  readonly label: string;
  /** The help text shown next to the input. */
  readonly description: string;
  read(config: ClusterConfig): T;
  write(config: ClusterConfig, value: T): ClusterConfig;
}

/**
 * A numeric setting in display units, such as milliseconds instead of microseconds or percent
 * instead of parts per million.
 */
export interface NumberSetting extends SettingDefinition<number> {
  readonly kind: 'number';
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** The maximum number of decimal places. */
  readonly digits: number;
}

export interface ToggleSetting extends SettingDefinition<boolean> {
  readonly kind: 'toggle';
}

export interface ChoiceSetting extends SettingDefinition<string> {
  readonly kind: 'choice';
  readonly options: readonly ChoiceOption[];
}

interface ChoiceOption {
  readonly value: string;
  readonly label: string;
  readonly description: string;
}

export type AnySetting = NumberSetting | ToggleSetting | ChoiceSetting;

/** Related settings shown under one heading. */
export interface SettingGroup {
  readonly title: string;
  readonly settings: readonly AnySetting[];
}

/** Reads and writes one value in a `ClusterConfig`. */
interface ConfigAccessor<T> {
  readonly id: string;
  read(config: ClusterConfig): T;
  write(config: ClusterConfig, value: T): ClusterConfig;
}

type KeyOf<C, T> = { [K in keyof C]: C[K] extends T ? K : never }[keyof C] & string;

export const configField = (key: KeyOf<ClusterConfig, number>): ConfigAccessor<number> => ({
  id: key,
  read: (config) => config[key],
  write: (config, value) => ({ ...config, [key]: value }),
});

export const detectionField = (
  key: KeyOf<FailureDetectionConfig, number>,
): ConfigAccessor<number> => ({
  id: `detection.${key}`,
  read: ({ detection }) => detection[key],
  write: (config, value) => ({ ...config, detection: { ...config.detection, [key]: value } }),
});

export const workloadField = (key: KeyOf<WorkloadConfig, number>): ConfigAccessor<number> => ({
  id: `workload.${key}`,
  read: ({ workload }) => workload[key],
  write: (config, value) => ({ ...config, workload: { ...config.workload, [key]: value } }),
});

interface SettingText {
  readonly label: string;
  readonly description: string;
}

interface DisplayUnit {
  readonly unit: string;
  /**
   * The number of stored units per display unit, for example 1,000 microseconds per millisecond.
   */
  readonly per: number;
  readonly digits: number;
}

const COUNT: DisplayUnit = { unit: '', per: 1, digits: 0 };
export const PPM_AS_PERCENT: DisplayUnit = { unit: '%', per: 10_000, digits: 4 };
export const PERMILLE_AS_PERCENT: DisplayUnit = { unit: '%', per: 10, digits: 1 };
export const MILLISECONDS: DisplayUnit = { unit: 'ms', per: 1_000, digits: 3 };
export const GIGABYTES: DisplayUnit = { unit: 'GB', per: 1_000_000_000, digits: 6 };

/**
 * Defines a numeric setting. `min` and `max` are given in the configuration's stored unit, not the
 * display unit.
 */
export function numberSetting(
  accessor: ConfigAccessor<number>,
  [min, max]: readonly [number, number],
  { label, description }: SettingText,
  { unit, per, digits }: DisplayUnit = COUNT,
): NumberSetting {
  return {
    kind: 'number',
    id: accessor.id,
    label,
    description,
    unit,
    digits,
    min: min / per,
    max: max / per,
    read: (config) => accessor.read(config) / per,
    write: (config, value) => accessor.write(config, Math.round(value * per)),
  };
}

/**
 * Parses the input text for a numeric setting. Returns the value, or an error message that states
 * the valid range.
 */
export function parseNumberSetting(
  { min, max, digits, unit }: Pick<NumberSetting, 'min' | 'max' | 'digits' | 'unit'>,
  text: string,
): { readonly value: number } | { readonly problem: string } {
  const value = Number(text.trim().replace(',', '.'));
  const factor = 10 ** digits;
  const fits = Math.abs(value * factor - Math.round(value * factor)) < 1e-6;
  if (text.trim() !== '' && value >= min && value <= max && fits) return { value };
  const kind = digits === 0 ? 'Enter a whole number' : 'Enter a number';
  const suffix = unit === '' || unit === '%' ? unit : ` ${unit}`;
  const formatLimit = (limit: number): string =>
    formatNumber(limit, { maximumFractionDigits: digits }) + suffix;
  return { problem: `${kind} from ${formatLimit(min)} to ${formatLimit(max)}.` };
}
