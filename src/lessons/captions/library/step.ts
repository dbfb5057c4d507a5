/**
 * The library explains each phase of a write, a read, gossip and a failover once. A step takes
 * plain facts and has no access to a run. The first screen and the stepper select the step that the
 * run has reached. A lesson can take a step's caption, and replace its words where it teaches more.
 *
 * Live play imports `failover.ts`, `gossip.ts`, `outage.ts` and `repair.ts`, so the first script
 * has them.
 */
import { ADVANCED_MARKS, type ClusterOptions } from '../../../analysis/cluster/options.ts';
import type { Caption } from '../../../text/caption.ts';
import type { Subject } from '../../../text/subject.ts';

export interface StepCaption extends Caption {
  readonly subject: Subject;
}

export interface Step<Facts = never, Stop extends string = string> {
  /** The stop condition: the milestone of a request, or the phase of the cluster, that it explains. */
  readonly stop: Stop;
  /** The story plays through a minor step without stopping. */
  readonly isMinor?: true;
  /** For the steps of a followed request. It hides the marks that no step so far has explained. */
  readonly picture?: ClusterOptions;
  caption(facts: Facts): StepCaption;
}

/** No step of the library explains these marks. */
export const UNEXPLAINED = [...ADVANCED_MARKS, 'replica stream', 'services'] as const;

export const WRITE_PICTURE: ClusterOptions = {
  follows: 'write',
  show: ['head start'],
  hide: UNEXPLAINED,
};
