/** Joins the answer to the latest act with the caption of the cluster's state, so that neither hides the other. */

import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isActiveWriter } from '../../../status/components/nodes.ts';
import { capitalize } from '../../../text/format.ts';
import { isAbout, splitPart } from '../../../text/subject.ts';
import type { Caption, ClusterCaptionId, LandingCaption } from '../captions/caption-parts.ts';
import type { Answer } from './answer.ts';
import { answerAct } from './answer-act.ts';
import type { LatestAct } from './latest-act.ts';
import { findSlowedGroup } from './slow-answer.ts';

/** These captions report nothing that is going on. */
export const QUIET_CAPTIONS: readonly ClusterCaptionId[] = [
  'cluster.healthy',
  'cluster.other-quorum',
  'cluster.broken-rule',
  'cluster.all-back',
  'cluster.replica-back',
  'cluster.promoted',
];

/** These report a fault that writes survive, unless they claim otherwise. */
const SURVIVED_CAPTIONS: readonly ClusterCaptionId[] = [
  'cluster.nodes-down',
  'cluster.bare-quorum',
  'cluster.unsafe-quorum',
  'cluster.zone-down',
  'cluster.node-back',
  'cluster.partitioned',
  'cluster.replica-away',
  'cluster.control-down',
  'cluster.injected-fault',
];

export const isWriteBlocked = ({ groups }: ClusterView): boolean =>
  groups.some(({ health }) => health !== 'writes continue');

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
  state: LandingCaption,
  { id, parts }: Answer,
  { view }: LatestAct,
  isHealing: boolean,
): boolean {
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

export function captionOfAnswer({ id, result, effect, detail, claim, parts }: Answer): Caption {
  const clause = capitalize(result);
  return {
    id: `act.${id}`,
    headline: effect ? `${clause}: ${effect}.` : `${clause}.`,
    detail,
    claim,
    subject: { parts, label: id === 'unchanged' ? 'no change' : result, phrase: clause },
  };
}

/** A kill can leave a write quorum that depends on a node that was slowed earlier. */
const withSlowdown = (caption: Caption, latest: LatestAct): Caption =>
  latest.act.op !== 'slow' && findSlowedGroup(latest)
    ? {
        ...caption,
        detail: `${caption.detail} Commits wait for a slow node.`,
        claim: { ...caption.claim, hasFastQuorum: false },
      }
    : caption;

/** Puts the answer in the headline, and the state's headline after the answer’s detail. */
function aheadOf(state: LandingCaption, answer: Answer): Caption {
  const caption = captionOfAnswer(answer);
  const standing = state.headline.replace(': writes continue', '');
  return {
    ...caption,
    detail: `${caption.detail} ${standing}`,
    claim: { ...state.claim, ...caption.claim },
  };
}

/** `isHealing` is true while the state's caption follows the phases of a failover, a restart or a repair. */
export function withAnswer(state: LandingCaption, latest: LatestAct, isHealing: boolean): Caption {
  const { act, view } = latest;
  const answer = answerAct(act, latest);
  const isBlocked = isWriteBlocked(view);
  const isQuiet = QUIET_CAPTIONS.includes(state.id);
  const canWrite = !isBlocked && (isQuiet || SURVIVED_CAPTIONS.includes(state.id));
  if (isCoveredBy(state, answer, latest, isHealing))
    return canWrite ? withSlowdown(state, latest) : state;
  if (canWrite)
    return withSlowdown(isQuiet ? captionOfAnswer(answer) : aheadOf(state, answer), latest);
  return besideTrouble(state, answer, latest, isBlocked && !isHealing);
}

/** A trouble that is still unfolding keeps the headline. One that stands still gives way to the answer. */
function besideTrouble(
  state: LandingCaption,
  answer: Answer,
  latest: LatestAct,
  isStuck: boolean,
): Caption {
  // What holds up a request is the answer to it.
  if (['sql', 'write', 'records'].includes(latest.act.op)) return state;
  if (isStuck && state.id !== 'cluster.destroyed')
    return aheadOf(state, {
      ...answer,
      effect: answer.id === 'unchanged' ? '' : blockedEffect(latest),
    });
  return {
    ...state,
    detail: `${capitalize(answer.result)}. ${state.detail}`,
    claim: { ...answer.claim, ...state.claim },
  };
}

/** An act is not blamed for writes that had stopped before it. */
const blockedEffect = ({ before }: LatestAct): string =>
  isWriteBlocked(before()) ? 'writes still wait' : 'writes stop';
