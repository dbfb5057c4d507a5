import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import type { TimedActs } from '../setup/openings.ts';

/** A small cluster with one protection group and no failure detection, backups, or scrubbing. */
export const SINGLE_GROUP_CONFIG = {
  ...NO_FAILURE_DETECTION,
  replicas: 0,
  groups: 1,
  maxGroups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  backupEveryUs: 0,
  scrubEveryUs: 0,
};

export const scheduleAt = (ms: number, acts: readonly TimedActs[number][1][]): TimedActs =>
  acts.map((act) => [ms, act]);

export const slowDownActs = (...targets: readonly string[]): readonly TimedActs[number][1][] =>
  targets.map((target) => ({ op: 'slow', target, on: true }));
