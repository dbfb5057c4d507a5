import { hostOf } from '../../../status/components/groups.ts';
import type { WriteMoment } from './step-moment.ts';

/** Returns the arrow of the gossip that has just filled a gap, whose message has already arrived. */
export function gossipArrows({ request, group }: WriteMoment) {
  const cause = request.losses?.cause;
  return request.steps.at(-1)?.kind === 'filled' && cause?.type === 'gossip-filled'
    ? [{ from: hostOf(group, cause.peer), to: hostOf(group, cause.segment), label: 'redo records' }]
    : [];
}
