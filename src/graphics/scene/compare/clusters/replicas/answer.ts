/** Shows what a SELECT on a replica returned, in the same words on both sides. */
import type { ClusterModel, Note } from '../../../../../analysis/cluster/model.ts';
import type { ReplicaAnswer } from '../../../../../analysis/compare/clusters/model.ts';
import { quoteRowValue } from '../../../../../text/word.ts';

export function answerNote({ value, isStale }: ReplicaAnswer): Note {
  if (value === undefined) return { wordings: ['SELECT failed', 'no answer'], tone: 'fail' };
  const word = quoteRowValue(value);
  const wordings = [`SELECT: ${word}`, `read ${word}`, word];
  return isStale
    ? { wordings: [`SELECT: ${word}, stale`, ...wordings], tone: 'warn' }
    : { wordings, tone: 'ack' };
}

/** The answer replaces the note of Aurora's replica, unless that says why it is not running. */
export const withAnswer = (model: ClusterModel, id: string, answer: ReplicaAnswer) => ({
  ...model,
  zones: model.zones.map((zone) => ({
    ...zone,
    instances: zone.instances.map((each) =>
      each.id === id && each.health === 'up' ? { ...each, note: answerNote(answer) } : each,
    ),
  })),
});
