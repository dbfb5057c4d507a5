import { type Micros, seconds } from '../../../sim/engine/time.ts';
import type { MeanFailureTimes } from './failure-rates.ts';

/** The units of durations in links, as in `10s`, `6h` or `3y`. */
const SECONDS_PER_UNIT = { s: 1, min: 60, h: 3_600, d: 86_400, y: 31_557_600 } as const;
export type DurationUnit = keyof typeof SECONDS_PER_UNIT;

/** For each setting, its allowed values (each a few times the previous one) and its default. */
export const QUORUM_SETTING_CHOICES = {
  node: [['30d', '90d', '180d', '1y', '2y', '5y', '10y', '30y'], '1y'],
  zone: [['30d', '90d', '1y', '3y', '10y', '30y', '100y', '1000y'], '10y'],
  down: [['1min', '10min', '1h', '6h', '1d'], '1h'],
  repair: [['1s', '10s', '1min', '10min', '1h'], '10s'],
  groups: [['1', '10', '100', '640', '3200', '6400', '13108'], '6400'],
} as const satisfies Record<string, readonly [readonly string[], string]>;

export type QuorumSettingName = keyof typeof QUORUM_SETTING_CHOICES;

/** The experiment's settings, as written in a link. */
export type QuorumExperimentParams = Readonly<Record<QuorumSettingName, string>>;

/**
 * Parses the settings of an experiment query. Missing or invalid values fall back to their
 * defaults.
 */
export function parseQuorumParams(settings: ReadonlyMap<string, string>): QuorumExperimentParams {
  const value = (name: QuorumSettingName): string => {
    const [choices, defaultValue] = QUORUM_SETTING_CHOICES[name];
    return choices.find((choice) => choice === settings.get(name)) ?? defaultValue;
  };
  return {
    node: value('node'),
    zone: value('zone'),
    down: value('down'),
    repair: value('repair'),
    groups: value('groups'),
  };
}

/** Splits a duration such as `6h` into its count and unit. */
export function parseDuration(text: string) {
  const [, count = '0', unit = 's'] = /^(\d+)(\D+)$/.exec(text) ?? [];
  return { count: Number(count), unit: unit as DurationUnit };
}

function parseDurationUs(text: string): Micros {
  const { count, unit } = parseDuration(text);
  return seconds(count * SECONDS_PER_UNIT[unit]);
}

export const failureTimesFromParams = (
  params: Omit<QuorumExperimentParams, 'groups'>,
): MeanFailureTimes => ({
  nodeEveryUs: parseDurationUs(params.node),
  zoneEveryUs: parseDurationUs(params.zone),
  zoneDownUs: parseDurationUs(params.down),
  repairUs: parseDurationUs(params.repair),
});
