/** Makes the live caption out of what its sources offer. No source changes another's words. */

import { joinSentences } from '../../../lessons/captions/cluster/caption-parts.ts';
import { type Fact, type HasFacts, states } from '../../../lessons/captions/cluster/facts.ts';
import { assert } from '../../../sim/engine/assert.ts';
import type { Subject } from '../../../text/subject.ts';
import type { Caption } from './caption-parts.ts';

/** The first has the best claim to the headline. */
const RANKS = [
  'dropped message',
  'picked group',
  'consequence',
  'answer',
  'state',
  'minor answer',
] as const;

export interface Candidate {
  readonly rank: (typeof RANKS)[number];
  readonly caption: Caption;
  /** It is left out if another candidate states one of these facts, which it would repeat or hide. */
  readonly yieldsTo?: readonly Fact[];
  /** If it leads, its detail ends with a sentence about the runner-up. */
  readonly mentionsNext?: boolean;
  /** What the picture points at if the state leads, and has no subject of its own. */
  readonly pointer?: Subject;
}

/** A sentence that can only be a part of another caption's detail. */
export interface Aside extends HasFacts {
  readonly text: string;
  /** If set, it directly follows a caption that states one of these facts, and no other. */
  readonly continues?: readonly Fact[];
  /** It is left out if the leading caption states one of these. */
  readonly yieldsTo?: readonly Fact[];
}

export type Offer = Candidate | Aside | null | undefined | false;

function rankCandidates(candidates: readonly Candidate[]): readonly Candidate[] {
  const kept = new Set(candidates);
  for (const each of candidates) {
    const others = [...kept].filter((other) => other !== each);
    if (others.some(({ caption }) => states(caption, ...(each.yieldsTo ?? [])))) kept.delete(each);
  }
  return [...kept].sort((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank));
}

/** The picture also shows what the user has just acted on, when the state keeps the headline. */
function stateSubject({ subject }: Caption, mentioned?: Caption): Subject | undefined {
  const parts = mentioned?.subject?.parts;
  return subject && parts
    ? { ...subject, parts: [...new Set([...subject.parts, ...parts])] }
    : subject;
}

/** Of two candidates that yield to each other, the earlier one is left out. Asides keep their order. */
export function chooseCaption(offers: readonly Offer[]): Caption {
  const candidates = offers.flatMap((each) => (each && 'rank' in each ? each : []));
  const [lead, next] = rankCandidates(candidates);
  assert(lead, 'the state always offers a caption');
  const { caption } = lead;
  const mentioned = lead.mentionsNext ? next?.caption : undefined;
  const mention = (states(caption, 'write-outlook') && mentioned?.cause) || mentioned?.headline;
  const asides = offers
    .flatMap((each) => (each && 'text' in each ? each : []))
    .filter(
      ({ continues, yieldsTo = [] }) =>
        (!continues || states(caption, ...continues)) && !states(caption, ...yieldsTo),
    );
  return {
    ...caption,
    detail: joinSentences(
      caption.detail,
      ...asides.map(({ continues, text }) => continues && text),
      mention,
      ...asides.map(({ continues, text }) => !continues && text),
    ),
    minorAnswer: next?.rank === 'minor answer' ? mention : undefined,
    claim: { ...mentioned?.claim, ...caption.claim },
    facts: [caption, ...asides].flatMap(({ facts = [] }) => facts),
    subject:
      lead.rank === 'state'
        ? (stateSubject(caption, mentioned) ?? candidates.find((each) => each.pointer)?.pointer)
        : caption.subject,
  };
}
