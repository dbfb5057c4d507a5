/** Turns the answer to the latest act into a caption, and offers it. */

import { WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { states, withFacts } from '../../../lessons/captions/cluster/facts.ts';
import { withReaders } from '../../../lessons/captions/cluster/readers.ts';
import { blocksWrites, type Diagnosis, isDataLoss } from '../../../status/cluster/condition.ts';
import { capitalize } from '../../../text/format.ts';
import type { Caption, CaptionContext } from '../captions/caption-parts.ts';
import type { Offer } from '../captions/choose-caption.ts';
import type { Answer } from './answer.ts';
import { answerAct } from './answer-act.ts';
import type { LatestAct } from './latest-act.ts';

/** An answer's effect holds only if nothing else holds up writes. */
export function captionOfAnswer(answer: Answer, hasEffect = true): Caption {
  const { id, result, detail, claim, parts, concernsWrites, isRefusal, facts, caveat } = answer;
  const clause = capitalize(result);
  const effect = hasEffect && (concernsWrites ? WRITE_EFFECTS.commit : answer.effect);
  const writes =
    effect && concernsWrites ? (['count', 'messages:redo', 'messages:ack'] as const) : [];
  return {
    id: `act.${id}`,
    headline: effect ? `${clause}: ${effect}.` : `${clause}.`,
    cause: `${clause}.`,
    detail,
    caveat,
    claim,
    facts,
    subject: {
      parts: [...new Set([...parts, ...writes])],
      label: isRefusal ? 'no change' : result,
      phrase: clause,
    },
  };
}

/** `isNew` is true until the act's consequence has been shown, unless a healing phase follows it. */
export function answerOffers(
  state: Caption,
  latest: LatestAct,
  context: CaptionContext,
  isNew: boolean,
): readonly Offer[] {
  const answer = answerAct(latest.act, latest);
  const { result, detail, parts, explains, continues, concernsWrites, yieldsTo = [] } = answer;
  const { diagnosis } = context;
  const isCause = !!explains && states(state, explains);
  const hasEffect = isCause || !states(state, 'trouble');
  // What holds up a request is the answer to it.
  const isRequest = ['sql', 'write', 'records'].includes(latest.act.op);
  return [
    {
      rank: hasEffect || (isNew && mayLead(answer, diagnosis)) ? 'answer' : 'minor answer',
      caption: withFacts(
        captionOfAnswer(answer.concernsReads ? withReaders(context, answer) : answer, hasEffect),
        'answer',
        `answer about ${parts[0]}`,
        isCause && 'cause',
        concernsWrites && 'write-outlook',
      ),
      yieldsTo: isRequest ? [...yieldsTo, 'trouble'] : yieldsTo,
      mentionsNext: true,
      pointer: { parts, label: result },
    },
    continues && { text: detail, continues: [continues] },
  ];
}

/** The gravest fact leads. Only a refusal goes ahead of blocked writes, because it must be noticed. */
function mayLead({ isRefusal, concernsWrites }: Answer, diagnosis: Diagnosis): boolean {
  // A record that waits is the point of its demonstration.
  if (diagnosis.conditions.some((each) => isDataLoss(each) || each.kind === 'record-waits'))
    return false;
  return isRefusal || !(blocksWrites(diagnosis) || concernsWrites);
}
