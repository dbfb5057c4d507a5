import type { StoryStep } from '../../lessons/steps/step.ts';
import type { StoryStepRange } from '../../lessons/steps/step-range.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** A step that plays is over in about so many seconds, however long it takes in the run. */
const TARGET_STEP_SECONDS = 8;
/** Simulated microseconds per second in which a single write can be followed. */
const MIN_SIM_US_PER_SECOND = 300;

/** The protection group that a step is about: all of several, and null where it leaves that open. */
export function focusedGroupOfStep({ focus, view }: StoryStep): number | 'all' | null {
  const groups = new Set(
    focus.flatMap((target) => /^(?:group:|segment:)(\d+)/.exec(target)?.[1] ?? []),
  );
  if (groups.size > 1) return view === 'log' ? 'all' : null;
  const [group] = groups;
  return group === undefined ? null : Number(group);
}

/** Links make scenarios of their own: what counts is what they say. */
export const hasSameSeedAndConfig = (a: Run, b: Run): boolean =>
  a.seed === b.seed &&
  (a.scenario === b.scenario ||
    deepEqual(clusterSettingsOf(a.scenario.config), clusterSettingsOf(b.scenario.config)));

/** How fast a step plays: one write slowly, a failover of seconds within a few. */
export const stepPlaybackRate = (span: StoryStepRange): number =>
  Math.max(MIN_SIM_US_PER_SECOND, Math.round(stepDurationUs(span) / TARGET_STEP_SECONDS));

/** How much simulated time a step takes by itself. */
export const stepDurationUs = ({ start, end }: StoryStepRange): Micros =>
  end.at.timeUs - start.at.timeUs;
