/** Joins the answer to the latest act with the caption of the cluster's state, so that neither hides the other. */

import { WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { blocksWrites, type Diagnosis, isDataLoss } from '../../../status/cluster/condition.ts';
import {
  hasManyNodes,
  isActiveWriter,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import { capitalize } from '../../../text/format.ts';
import { isAbout, splitPart } from '../../../text/subject.ts';
import type { Caption, CaptionContext, SandboxCaption } from '../captions/caption-parts.ts';
import type { Answer } from './answer.ts';
import { answerAct } from './answer-act.ts';
import type { LatestAct } from './latest-act.ts';

const FAILOVER_ANSWERS = ['writer', 'promoted', 'failing-over'];
/** The state's captions have their own, fuller words for these. */
const STATE_ANSWERS = [
  ...FAILOVER_ANSWERS,
  'node',
  'replica',
  'zone',
  'writer-patch',
  'control-down',
];

/** True if the state's caption already says what the answer would. */
function isCoveredBy(
  state: SandboxCaption,
  { id, parts }: Answer,
  { view }: LatestAct,
  isHealing: boolean,
): boolean {
  if (id === 'sql-answered') return state.level !== 'quiet';
  if (id === 'loss') return state.id === 'cluster.message-loss';
  if (!STATE_ANSWERS.includes(id)) return false;
  const hasWriter = view.instances.some(isActiveWriter);
  if (FAILOVER_ANSWERS.includes(id) && !hasWriter) return true;
  const [, target] = splitPart(parts[0] ?? 'nodes');
  const isStorage = id === 'node' || id === 'zone';
  if (
    isStorage &&
    ['cluster.all-back', 'cluster.all-down', 'cluster.writes-resume'].includes(state.id)
  )
    return true;
  if (id === 'zone' && (isHealing || state.id === 'cluster.node-back')) return true;
  const named = Object.values(state.claim).flat();
  const machines = [...view.hosts, ...view.instances].flatMap((each) =>
    each.az === target ? each.id : [],
  );
  return [target, ...machines].some((each) => isAbout(state.subject, each) || named.includes(each));
}

/** An answer's effect holds only if nothing else holds up writes. */
export function captionOfAnswer(answer: Answer, hasEffect = true): Caption {
  const { id, result, detail, claim, parts, concernsWrites } = answer;
  const clause = capitalize(result);
  const effect = hasEffect && (concernsWrites ? WRITE_EFFECTS.commit : answer.effect);
  const writes =
    effect && concernsWrites ? (['count', 'messages:redo', 'messages:ack'] as const) : [];
  return {
    id: `act.${id}`,
    headline: effect ? `${clause}: ${effect}.` : `${clause}.`,
    detail,
    claim,
    subject: {
      parts: [...new Set([...parts, ...writes])],
      label: id === 'unchanged' ? 'no change' : result,
      phrase: clause,
    },
  };
}

/** Puts the answer in the headline, and mentions an older fault after its detail. */
function aheadOf(state: SandboxCaption, answer: Answer): Caption {
  const caption = captionOfAnswer(answer, state.level !== 'trouble');
  const isRepeat =
    state.id === 'cluster.node-back' || `machine:${state.claim.replica}` === answer.parts[0];
  if (isRepeat || state.level === 'quiet') return caption;
  const isEffectSaid = answer.concernsWrites && state.id !== 'cluster.bare-quorum';
  return {
    ...caption,
    detail: `${caption.detail} ${(isEffectSaid && state.cause) || state.headline}`,
    claim: { ...state.claim, ...caption.claim },
  };
}

/** Leaves the headline to the state, and adds the answer to its detail. */
const behind = (state: SandboxCaption, { result, claim, parts }: Answer): Caption => ({
  ...state,
  detail: `${state.detail} ${capitalize(result)}.`,
  claim: { ...claim, ...state.claim },
  subject: state.subject && {
    ...state.subject,
    parts: [...new Set([...state.subject.parts, ...parts])],
  },
});

/** `isNew` is true until the act's consequence has been shown, unless a healing phase follows it. */
export function withAnswer(
  state: SandboxCaption,
  latest: LatestAct,
  { diagnosis, healing }: CaptionContext,
  isNew: boolean,
): Caption {
  const answer = answerAct(latest.act, latest);
  const isCovered = isCoveredBy(state, answer, latest, !!healing);
  if (state.level === 'trouble') {
    // What holds up a request is the answer to it.
    if (isCovered || ['sql', 'write', 'records'].includes(latest.act.op)) return state;
    if (state.id === answer.explains) return captionOfAnswer(answer);
    return isNew && mayLead(answer, diagnosis) ? aheadOf(state, answer) : behind(state, answer);
  }
  return isCovered ? withSubject(state, answer, latest) : aheadOf(state, answer);
}

function withSubject(state: SandboxCaption, answer: Answer, { view }: LatestAct): Caption {
  const subject = state.subject ?? { parts: answer.parts, label: answer.result };
  // Among many nodes, the detail of several failures has more to explain.
  const isCrowded = hasManyNodes(view) && view.hosts.filter(isDownOrDestroyed).length > 1;
  // This is how a kill differs from a destroyed disk.
  const disk =
    state.id === 'cluster.nodes-down' && answer.id === 'node' && !isCrowded
      ? ` ${answer.detail}`
      : '';
  return { ...state, subject, detail: state.detail + disk };
}

/** The gravest fact leads. Only a refusal goes ahead of blocked writes, because it must be noticed. */
function mayLead({ id, concernsWrites }: Answer, diagnosis: Diagnosis): boolean {
  // A record that waits is the point of its demonstration.
  if (diagnosis.conditions.some((each) => isDataLoss(each) || each.kind === 'record-waits'))
    return false;
  return id === 'unchanged' || !(blocksWrites(diagnosis) || concernsWrites);
}
