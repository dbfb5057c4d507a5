/**
 * Says what has come of an act. Each answer is a pure function of the act, the cluster now and the
 * cluster before it, so a link or a seek gives the same words as playback.
 */

import { WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { states, withFacts } from '../../../lessons/captions/cluster/facts.ts';
import { withReaders } from '../../../lessons/captions/cluster/readers.ts';
import type {
  ActTable,
  CommandOp,
  CrashOp,
  MessageFaultOp,
  PartitionOp,
  SlowdownOp,
} from '../../../scenario/acts/act-families.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import type { Diagnosis } from '../../../status/cluster/condition.ts';
import { blocksWrites, isDataLoss } from '../../../status/cluster/condition.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import { capitalize } from '../../../text/format.ts';
import type { Caption, CaptionContext } from '../captions/caption-parts.ts';
import type { Offer } from '../captions/choose-caption.ts';
import {
  type Answer,
  type Answerers,
  type AnswerFacts,
  CONTROL_PLANE_PART,
  unchanged,
} from './answer.ts';
import { INSTANCE_ANSWERS } from './instance-answers.ts';
import type { LatestAct } from './latest-act.ts';
import { NETWORK_ANSWERS } from './network-answers.ts';
import { POWER_ANSWERS } from './power-answers.ts';
import { REQUEST_ANSWERS } from './request-answers.ts';
import { VOLUME_ANSWERS } from './volume-answers.ts';

const ANSWERS: Answerers = {
  ...POWER_ANSWERS,
  ...NETWORK_ANSWERS,
  ...INSTANCE_ANSWERS,
  ...VOLUME_ANSWERS,
  ...REQUEST_ANSWERS,
};

const NEEDS_CONTROL_PLANE: ActTable<
  boolean,
  CommandOp | CrashOp | PartitionOp | SlowdownOp | MessageFaultOp | 'control' | 'corrupt'
> = {
  promote: true,
  'add-instance': true,
  'remove-instance': true,
  'set-tier': true,
  replace: true,
  'extended-loss': true,
  grow: true,
};

const needsControlPlane = (act: Act): boolean =>
  act.op === 'patch' ? !isInstanceId(act.target) : NEEDS_CONTROL_PLANE[act.op] === true;

export function answerAct(act: Act, facts: AnswerFacts): Answer {
  if (needsControlPlane(act) && !isControlPlaneUp(facts.before()))
    return unchanged(
      'the control plane is down',
      'Only the control plane can do this. Restart it, and try again.',
      CONTROL_PLANE_PART,
      { isControlPlaneUp: false },
    );
  const target = ('target' in act && act.op !== 'remove-instance' && act.target) || '';
  if (isInstanceId(target) && !findInstanceView(facts.view, target))
    return unchanged('there is no such instance', `${target} is not in this cluster.`, 'client', {
      absent: [target],
    });
  // TypeScript cannot tell that the function was looked up by this act's own `op`.
  return ANSWERS[act.op](act as never, facts);
}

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
