import { states, withFacts } from '../../../lessons/captions/cluster/facts.ts';
import { isActiveWriter } from '../../../status/components/nodes.ts';
import { splitPart } from '../../../text/subject.ts';
import type { Caption, CaptionContext } from './caption-parts.ts';
import type { Candidate } from './choose-caption.ts';

/** Offers the caption of the cluster's state, with the facts by which an answer avoids repeating it. */
export function stateCandidate(caption: Caption, { view, healing }: CaptionContext): Candidate {
  const { readers = [], ...claim } = caption.claim;
  // An instance that only answers the reads still needs the answer to an act on it.
  const marked = (caption.subject?.parts ?? []).map((part) => splitPart(part)[1]);
  const named = [...Object.values(claim).flat(), ...marked.filter((id) => !readers.includes(id))];
  return {
    rank: 'state',
    caption: withFacts(
      caption,
      'write-outlook',
      healing && 'healing',
      !view.instances.some(isActiveWriter) && 'writer-outage',
      ...named.map((id) => typeof id === 'string' && (`names ${id}` as const)),
    ),
    yieldsTo: states(caption, 'quiet', 'node-back')
      ? ['answer']
      : ['cause', `answer about machine:${claim.replica}`],
    mentionsNext: true,
  };
}
