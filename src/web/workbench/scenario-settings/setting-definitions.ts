import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { formatNumber } from '../../../text/format.ts';

interface SettingDefinition<T> {
  readonly id: string;
  readonly label: string;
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
  readonly options: readonly Readonly<Record<'value' | 'label' | 'description', string>>[];
}

export type AnySetting = NumberSetting | ToggleSetting | ChoiceSetting;

export interface SettingGroup {
  readonly title: string;
  readonly settings: readonly AnySetting[];
}

type KeyOf<C, T> = { [K in keyof C]: C[K] extends T ? K : never }[keyof C] & string;
type Section = 'detection' | 'workload';

/** The path of a field of type `T` in a `ClusterConfig`, such as "replicas" or "detection.on". */
type ConfigPath<T> =
  KeyOf<ClusterConfig, T> | { [S in Section]: `${S}.${KeyOf<ClusterConfig[S], T>}` }[Section];

/** Returns the part of a setting that reads and writes its field. */
export function configField<T>(id: ConfigPath<T>) {
  const [key, section] = id.split('.').toReversed() as [string, Section?];
  return {
    id,
    read: (config: ClusterConfig): T => Reflect.get(section ? config[section] : config, key),
    write: (config: ClusterConfig, value: T): ClusterConfig =>
      section
        ? { ...config, [section]: { ...config[section], [key]: value } }
        : { ...config, [key]: value },
  };
}

/** A setting that older runs lack is off. */
export function toggleSetting(
  path: ConfigPath<boolean | undefined>,
  display: Pick<ToggleSetting, 'label' | 'description'>,
): ToggleSetting {
  const field = configField<boolean | undefined>(path);
  return { kind: 'toggle', ...field, ...display, read: (config) => field.read(config) ?? false };
}

interface DisplayUnit {
  readonly unit: string;
  /** The stored units in one display unit, such as 1,000 microseconds in a millisecond. */
  readonly per: number;
  readonly digits: number;
}

const COUNT: DisplayUnit = { unit: '', per: 1, digits: 0 };
export const PPM_AS_PERCENT: DisplayUnit = { unit: '%', per: 10_000, digits: 4 };
export const PERMILLE_AS_PERCENT: DisplayUnit = { unit: '%', per: 10, digits: 1 };
export const MILLISECONDS: DisplayUnit = { unit: 'ms', per: 1_000, digits: 3 };
export const GIGABYTES: DisplayUnit = { unit: 'GB', per: 1_000_000_000, digits: 6 };

/** `min` and `max` are in the stored unit, not the display unit. */
export function numberSetting(
  path: ConfigPath<number | undefined>,
  [min, max]: readonly [number, number],
  display: Pick<NumberSetting, 'label' | 'description'> & { readonly unit?: DisplayUnit },
): NumberSetting {
  const { unit, per, digits } = display.unit ?? COUNT;
  const { id, read, write } = configField<number | undefined>(path);
  return {
    ...display,
    kind: 'number',
    id,
    unit,
    digits,
    min: min / per,
    max: max / per,
    read: (config) => (read(config) ?? 0) / per,
    write: (config, value) => write(config, Math.round(value * per)),
  };
}

/** Returns the value, or an error message that states the valid range. */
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
