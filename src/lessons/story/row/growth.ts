/** The part's last step, in which the volume grows under the workload. */
import { workloadOf } from '../../../analysis/cluster/context.ts';
import {
  type Growth,
  growActs,
  growthLengthUs,
  readGrowth,
} from '../../../analysis/cluster/volume/growth.ts';
import { GROW_SPACING_US, trailingGrowth } from '../../../scenario/acts/spaced-growth.ts';
import { volumeLimitsText } from '../../../sim/aurora/settings/volume-limits.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  GROW_LABEL,
  GROWING_DETAIL,
  growingLine,
  grownCaption,
} from '../../kit/growth-captions.ts';
import type {
  CaptionText,
  PauseCondition,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { START_WORKLOAD } from './run.ts';

/** Each group has a second on screen. */
const playFor = (timeoutUs: Micros): PauseCondition => ({
  matches: () => false,
  timeoutUs,
  rateUs: GROW_SPACING_US,
  playsIdleTime: true,
});

/** Returns the growth that the reader has asked for, unless they have acted since. */
export const latestGrowth = ({ run, position, eventsBetween }: QuestionMoment): Growth | null =>
  readGrowth(run.interventions, position, eventsBetween);

/** Returns undefined once the volume is at the run's limit. */
export function growAction({ run, view, inspect }: QuestionMoment): QuestionAction | undefined {
  const growing = growActs(run, view);
  if (growing.length === 0) return undefined;
  const acts = inspect(workloadOf).on ? growing : [START_WORKLOAD, ...growing];
  return {
    label: GROW_LABEL,
    line: growingLine(view.groups.length, growing.length),
    acts,
    isSpaced: true,
    until: playFor(growthLengthUs(acts.length)),
  };
}

/** Returns the caption of a moment within a growth, at which a link or a pause can stop. */
export function growingCaption(moment: QuestionMoment): QuestionCaption | null {
  const acts = trailingGrowth(moment.run.interventions);
  const leftUs = (acts[0]?.at.timeUs ?? 0) + growthLengthUs(acts.length) - moment.position.timeUs;
  if (leftUs <= 0) return null;
  const firstGroup = latestGrowth(moment)?.firstGroup ?? moment.view.groups.length;
  const line = growingLine(firstGroup, acts.length);
  return {
    ...line,
    detail: GROWING_DETAIL,
    step: 'Growth',
    action: { label: 'Next step', line, until: playFor(leftUs) },
  };
}

export const grownText = ({ run }: QuestionMoment, growth: Growth): CaptionText => ({
  ...grownCaption(growth, run.scenario.config.maxGroups),
  step: 'Growth',
  more: [
    `No existing data moves. This simulation stops at ${run.scenario.config.maxGroups} groups. Aurora’s limit has risen over time: ${volumeLimitsText()}.`,
    'The groups were added early because real rows would take long to simulate. Here, an INSERT that finds no free page does wait for the next group.',
    'Each new group raises the geometry epoch, the version number of the volume’s layout (SIGMOD 2018, §4.1).',
  ],
});
