/** Joins the answer to the latest act with the caption of the cluster's state, so that neither hides the other. */

import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findSlowedGroup } from '../../../status/cluster/reachability.ts';
import { canOtherGroupsCommit } from '../../../status/cluster/status-group.ts';
import { isActiveWriter } from '../../../status/components/nodes.ts';
import { capitalize } from '../../../text/format.ts';
import { isAbout, splitPart } from '../../../text/subject.ts';
import type { Caption, ClusterCaptionId, SandboxCaption } from '../captions/caption-parts.ts';
import type { Answer } from './answer.ts';
import { answerAct } from './answer-act.ts';
import type { LatestAct } from './latest-act.ts';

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
  state: SandboxCaption,
  { id, parts }: Answer,
  { view }: LatestAct,
  isHealing: boolean,
): boolean {
  if (id === 'sql-answered') return !QUIET_CAPTIONS.includes(state.id);
  if (id === 'loss') return state.id === 'cluster.total-loss';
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
  const writes =
    effect === 'writes continue' ? (['count', 'messages:redo', 'messages:ack'] as const) : [];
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

/** A kill can leave a write quorum that depends on a node that was slowed earlier. */
const withSlowdown = (caption: Caption, latest: LatestAct): Caption =>
  latest.act.op !== 'slow' && findSlowedGroup(latest.view, latest.network.slow)
    ? {
        ...caption,
        detail: `${caption.detail} Commits wait for a slow node.`,
        claim: { ...caption.claim, hasFastQuorum: false },
      }
    : caption;

/** Puts the answer in the headline, and mentions an older fault after its detail. */
function aheadOf(state: SandboxCaption, answer: Answer): Caption {
  const caption = captionOfAnswer(answer);
  const isRepeat =
    state.id === 'cluster.node-back' || `machine:${state.claim.replica}` === answer.parts[0];
  if (isRepeat || QUIET_CAPTIONS.includes(state.id)) return caption;
  const standing = answer.effect?.startsWith('writes')
    ? state.headline.replace(/: writes \w+/, '')
    : state.headline;
  return {
    ...caption,
    detail: `${caption.detail} ${standing}`,
    claim: { ...state.claim, ...caption.claim },
  };
}

/** Leaves the headline to the state, and adds the answer to its detail. */
const behind = (state: SandboxCaption, { result, claim, parts }: Answer): Caption => ({
  ...state,
  // A pronoun refers to the headline, so nothing may come between them.
  detail: /^[^.]*\b(its?|they|their|them)\b/i.test(state.detail)
    ? `${state.detail} ${capitalize(result)}.`
    : `${capitalize(result)}. ${state.detail}`,
  claim: { ...claim, ...state.claim },
  subject: state.subject && {
    ...state.subject,
    parts: [...new Set([...state.subject.parts, ...parts])],
  },
});

/** True if the caption reports that writes stop or wait, or that the cluster is healing. */
export const reportsTrouble = ({ id }: SandboxCaption, view: ClusterView): boolean =>
  isWriteBlocked(view) || !(QUIET_CAPTIONS.includes(id) || SURVIVED_CAPTIONS.includes(id));

/**
 * `healing`: the state's caption follows a failover, a restart or a repair. Otherwise, the act is
 * `new` until its consequence has been `shown`.
 */
type Stage = 'healing' | 'new' | 'shown';

/** Nothing matters more than lost data. A record that waits is the point of its demonstration. */
const LEADING_CAPTIONS: readonly ClusterCaptionId[] = [
  'cluster.destroyed',
  'cluster.commit-lost',
  'cluster.record-waits',
];

function besideTrouble(
  state: SandboxCaption,
  answer: Answer,
  { act, view, before }: LatestAct,
  stage: Stage,
): Caption {
  // What holds up a request is the answer to it.
  if (['sql', 'write', 'records'].includes(act.op)) return state;
  if (stage === 'healing' || LEADING_CAPTIONS.includes(state.id)) return behind(state, answer);
  if (!isWriteBlocked(view) || answer.id === 'unchanged')
    return stage === 'new' ? aheadOf(state, { ...answer, effect: '' }) : behind(state, answer);
  // An act is not blamed for writes that had stopped before it.
  const effect = isWriteBlocked(before()) ? 'writes still wait' : 'writes stop';
  // Nor is the last of several failures: the state's headline counts the nodes that are left.
  if (effect === 'writes stop' && ['crash', 'crash-zone', 'lose'].includes(act.op))
    return behind(state, answer);
  return aheadOf(state, {
    ...answer,
    effect: canOtherGroupsCommit(view) ? 'a group has no quorum' : effect,
  });
}

export function withAnswer(state: SandboxCaption, latest: LatestAct, stage: Stage): Caption {
  const answer = answerAct(latest.act, latest);
  const isCovered = isCoveredBy(state, answer, latest, stage === 'healing');
  if (reportsTrouble(state, latest.view))
    return isCovered ? state : besideTrouble(state, answer, latest, stage);
  if (!isCovered) return withSlowdown(aheadOf(state, answer), latest);
  const subject = state.subject ?? { parts: answer.parts, label: answer.result };
  // This is how a kill differs from a destroyed disk.
  const disk = state.id === 'cluster.nodes-down' && answer.id === 'node' ? ` ${answer.detail}` : '';
  return withSlowdown({ ...state, subject, detail: state.detail + disk }, latest);
}
