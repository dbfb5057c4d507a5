/** The part's last step, in which the volume grows under the workload. */
import { workloadOf } from '../../../analysis/cluster/context.ts';
import {
  type Growth,
  growAct,
  growthSpan,
  readGrowth,
} from '../../../analysis/cluster/volume/growth.ts';
import { GROW_SPACING_US } from '../../../sim/aurora/control/control-growth.ts';
import { volumeLimitsText } from '../../../sim/aurora/settings/volume-limits.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  GROW_LABEL,
  GROWING_DETAIL,
  growingLine,
  grownCaption,
} from '../../kit/growth-captions.ts';
import { playFor } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  PauseCondition,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { START_WORKLOAD } from './run.ts';

/** Each group has a second on screen. */
const playGrowth = (timeoutUs: Micros): PauseCondition => ({
  ...playFor(timeoutUs, GROW_SPACING_US),
  playsIdleTime: true,
});

/** Returns the growth that the reader has asked for, unless they have acted since its end. */
export const latestGrowth = ({
  run,
  position,
  view,
  eventsBetween,
}: QuestionMoment): Growth | null =>
  readGrowth(growthSpan(run, position, view), position, eventsBetween);

/** Returns undefined while the volume grows, and once it is at the run's limit. */
export function growAction({ run, view, inspect }: QuestionMoment): QuestionAction | undefined {
  const act = growAct(run, view);
  if (!act) return undefined;
  return {
    label: GROW_LABEL,
    line: growingLine(view.groups.length, act.count, view),
    acts: inspect(workloadOf).on ? [act] : [START_WORKLOAD, act],
    until: playGrowth(act.count * GROW_SPACING_US),
  };
}

/** Returns the caption of a moment within a growth, at which a link, a pause or a kill can stop. */
export function growingCaption(
  moment: QuestionMoment,
  describeKill: (moment: QuestionMoment) => CaptionText | null,
): QuestionCaption | null {
  const span = growthSpan(moment.run, moment.position, moment.view);
  const leftUs = (span?.endUs ?? 0) - moment.position.timeUs;
  if (!span || leftUs <= 0) return null;
  const firstGroup = latestGrowth(moment)?.firstGroup ?? moment.view.groups.length;
  const line = growingLine(firstGroup, span.count, moment.view);
  return {
    ...((span.hasLaterAct && describeKill(moment)) || { ...line, detail: GROWING_DETAIL }),
    step: 'Growth',
    action: { label: 'Next step', line, until: playGrowth(leftUs) },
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
