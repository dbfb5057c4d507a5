import { type Micros, seconds } from '../../../sim/engine/time.ts';
import type { Failures } from './failures.ts';

/** Lengths of time as they stand in a link: `10s`, `6h`, `3y`. */
const UNITS = { s: 1, min: 60, h: 3_600, d: 86_400, y: 31_557_600 } as const;
export type Unit = keyof typeof UNITS;

/** What can be asked: every setting has a few values, each a few times the one before. The second is the usual one. */
export const STEPS = {
  node: [['30d', '90d', '180d', '1y', '2y', '5y', '10y', '30y'], '1y'],
  zone: [['30d', '90d', '1y', '3y', '10y', '30y', '100y', '1000y'], '10y'],
  down: [['1min', '10min', '1h', '6h', '1d'], '1h'],
  repair: [['1s', '10s', '1min', '10min', '1h'], '10s'],
  groups: [['1', '10', '100', '640', '3200', '6400', '13108'], '6400'],
} as const satisfies Record<string, readonly [readonly string[], string]>;

export type SettingName = keyof typeof STEPS;

/** What is asked, as it stands in a link. */
export type QuorumExperimentParams = Readonly<Record<SettingName, string>>;

/** Settings of a link. What is no value of theirs is as usual. */
export function readQuorum(settings: ReadonlyMap<string, string>): QuorumExperimentParams {
  const value = (name: SettingName): string => {
    const [steps, usual] = STEPS[name];
    return steps.find((step) => step === settings.get(name)) ?? usual;
  };
  return {
    node: value('node'),
    zone: value('zone'),
    down: value('down'),
    repair: value('repair'),
    groups: value('groups'),
  };
}

/** `6h` as six hours. */
export function lengthOf(text: string): { readonly count: number; readonly unit: Unit } {
  const [, count = '0', unit = 's'] = /^(\d+)(\D+)$/.exec(text) ?? [];
  return { count: Number(count), unit: unit as Unit };
}

function microsOf(text: string): Micros {
  const { count, unit } = lengthOf(text);
  return seconds(count * UNITS[unit]);
}

export const failureTimesFromParams = ({
  node,
  zone,
  down,
  repair,
}: Omit<QuorumExperimentParams, 'groups'>): Failures => ({
  nodeEveryUs: microsOf(node),
  zoneEveryUs: microsOf(zone),
  zoneDownUs: microsOf(down),
  repairUs: microsOf(repair),
});
