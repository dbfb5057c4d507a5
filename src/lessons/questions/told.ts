import { situationOf } from '../../status/cluster/situation.ts';
import type { Moment, Telling } from './question.ts';

/** What everybody waits for, whatever the question; null while nothing is amiss. */
export function situationTold({ view, group, run }: Moment): Telling | null {
  const situation = situationOf(view, run.scenario.config.detection, group);
  if (!situation) return null;
  const { says, why, action, awaits } = situation;
  return {
    says,
    why,
    awaits,
    ...(action ? { action: { label: action.words, acts: [action.act] } } : {}),
  };
}
