import { deepEqual } from '../../../base/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import { clusterSettingsOf } from '../../../sim/aurora/settings/config.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { StepRange } from './step-range.ts';

/** The approximate real time in which a step should play, regardless of its simulated duration. */
const TARGET_STEP_SECONDS = 8;
/** The slowest playback rate for a step. It is slow enough to follow a single write. */
const MIN_SIM_US_PER_SECOND = 300;

/**
 * True if two runs have the same seed and cluster settings. The settings are compared by value
 * because a link creates its own scenario object.
 */
export const hasSameSeedAndConfig = (a: Run, b: Run): boolean =>
  a.seed === b.seed &&
  (a.scenario === b.scenario ||
    deepEqual(clusterSettingsOf(a.scenario.config), clusterSettingsOf(b.scenario.config)));

export const brokenRuleWarning = ({ scenario }: Run): string | undefined =>
  scenario.config.mutations.length > 0 ? 'Broken on purpose: not how Aurora behaves' : undefined;

/**
 * Returns a step's playback rate in simulated microseconds per second. A single write plays slowly,
 * and a long failover still takes only a few seconds.
 */
export const stepPlaybackRate = (span: StepRange): number =>
  Math.max(MIN_SIM_US_PER_SECOND, Math.round(stepDurationUs(span) / TARGET_STEP_SECONDS));

/** Returns the simulated duration of a step when it plays as scripted. */
export const stepDurationUs = ({ start, end }: StepRange): Micros =>
  end.at.timeUs - start.at.timeUs;
