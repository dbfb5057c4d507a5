import { situationOf } from '../../status/cluster/situation.ts';
import type { Moment, QuestionCaption } from './question.ts';

/** What everybody waits for, whatever the question; null while nothing is amiss. */
export function clusterStatusCaption({ view, group, run }: Moment): QuestionCaption | null {
  const situation = situationOf(view, run.scenario.config.detection, group);
  if (!situation) return null;
  const { headline, why, action, awaits } = situation;
  return {
    headline,
    why,
    awaits,
    ...(action ? { action: { label: action.label, acts: [action.act] } } : {}),
  };
}
