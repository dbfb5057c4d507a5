/** Suggests the next click: the diagnosis's remedy, or the next fault to try. */

import { states } from '../../../lessons/captions/cluster/facts.ts';
import {
  blocksWrites,
  findCondition,
  type RemedyAction,
} from '../../../status/cluster/condition.ts';
import { canQuorumsBeDisjoint } from '../../../status/cluster/group-copies.ts';
import {
  suggestReconnect,
  suggestRestartWithZone,
} from '../../../status/cluster/suggested-actions.ts';
import {
  currentWriter,
  findHostView,
  findInstanceView,
  isActiveWriter,
  isComingOnline,
  isNodeReachable,
  isUp,
} from '../../../status/components/nodes.ts';
import { formatList } from '../../../text/format.ts';
import type { Caption, CaptionContext } from './caption-parts.ts';

export const clickVerb = ({ isTouch }: CaptionContext): string => (isTouch ? 'Tap' : 'Click');

/** Returns '' for an act that takes a menu. */
function promptFor(context: CaptionContext, { act, target }: RemedyAction): string {
  const isRestart = act.op === 'restore' || act.op === 'restore-zone';
  if (!isRestart && act.op !== 'isolate' && act.op !== 'isolate-zone') return '';
  const machine = target === currentWriter(context.view)?.id ? 'the writer' : target;
  return `${clickVerb(context)} ${'az' in act ? `AZ ${target}` : machine} to ${isRestart ? 'restart' : 'reconnect'} it.`;
}

/** True if the restart of any failed node would add a copy to the groups that are worst off. */
function doesAnyRestartHelp({ view, diagnosis }: CaptionContext): boolean {
  const count = findCondition(diagnosis, 'no-quorum', 'degraded')?.count;
  const failed = view.hosts.filter((node) => !isNodeReachable(node));
  const copies = count?.isWholeVolume && count.destroyed.length === 0 ? count.missing : [];
  const holders = failed.filter(({ segments }) => segments.length > 0);
  return (
    holders.length > 0 &&
    holders.every(({ id, state, isolated }) => state === 'down' && !isolated && copies.includes(id))
  );
}

function remedyPrompt(context: CaptionContext): string {
  const { diagnosis } = context;
  const { action } = diagnosis.remedy;
  if (!action) return '';
  const isAboutNodes = diagnosis.writes === 'commit' || findCondition(diagnosis, 'no-quorum');
  const prompt = promptFor(context, action);
  return prompt && isAboutNodes && doesAnyRestartHelp(context)
    ? `${clickVerb(context)} a failed node to restart it.`
    : prompt;
}

function replicaPrompt(context: CaptionContext, id: string | null): string {
  const replica = findInstanceView(context.view, id);
  if (!replica || isComingOnline(replica)) return '';
  return promptFor(
    context,
    isUp(replica) ? suggestReconnect(replica.id) : suggestRestartWithZone(context.view, replica),
  );
}

/** Leads to the commit that two disjoint quorums lose. */
function swapPrompt({ diagnosis }: CaptionContext): string {
  const count = findCondition(diagnosis, 'degraded')?.count;
  if (!count || count.destroyed.length > 0) return '';
  const up = count.nodes.filter((id) => !count.missing.includes(id));
  return `Kill ${formatList(up)}. Restart ${formatList(count.missing)}. Then kill the writer.`;
}

/** Continues that experiment once a write quorum of nodes has missed a commit. Returns '' otherwise. */
function restOfSwap({ view, group, diagnosis }: CaptionContext): string {
  const [gravest] = diagnosis.conditions;
  if (gravest?.kind !== 'no-quorum' || !view.instances.some(isActiveWriter)) return '';
  const { count } = gravest;
  const stale = group.segments.flatMap(({ host, scl }) => (scl < group.pgcl ? host : []));
  const toRestart = stale.filter((id) => findHostView(view, id)?.state === 'down');
  const isSwap =
    count.groupCount === 1 && canQuorumsBeDisjoint(count) && count.destroyed.length === 0;
  if (!isSwap || stale.length < count.writeQuorum || toRestart.length === 0) return '';
  const toKill = count.nodes.filter((id) => !stale.includes(id) && !count.missing.includes(id));
  const kill = toKill.length > 0 ? `kill ${formatList(toKill)}, then ` : '';
  return `To lose a commit, ${kill}restart ${formatList(toRestart)}.`;
}

/** Among many nodes, few kills break a quorum, so the prompt names one that does. */
function lastKillPrompt({ diagnosis }: CaptionContext): string {
  const count = findCondition(diagnosis, 'degraded')?.count;
  const node = count?.nodes.findLast((id) => !count.missing.includes(id));
  return count?.isAmongMany && count.groups.length < count.groupCount
    ? `Kill another, or ${node} to break group ${count.id}.`
    : 'Kill one more.';
}

export function nextPrompt(context: CaptionContext, caption: Caption): string {
  if (states(caption, 'spare-copy')) return 'Kill another.';
  if (states(caption, 'no-spare-copy')) return lastKillPrompt(context);
  if (states(caption, 'unsafe-quorum')) return swapPrompt(context);
  if (states(caption, 'stale-nodes')) return 'Kill the writer.';
  if (states(caption, 'replica-away')) return replicaPrompt(context, caption.claim.replica ?? null);
  if (states(caption, 'partition', 'node-back')) return remedyPrompt(context);
  return blocksWrites(context.diagnosis) ? restOfSwap(context) || remedyPrompt(context) : '';
}
