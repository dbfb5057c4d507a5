/** The captions of a write whose writer has failed, from the crash to the write's outcome. */

import { findMergedReplies } from '../../analysis/history/merged-replies.ts';
import { readRecoveryHistory } from '../../analysis/history/recovery-history.ts';
import {
  mainStep,
  responsibleInstance,
  type WriteLifecycle,
  writeOutcome,
} from '../../analysis/history/write-lifecycle.ts';
import { type Act, isDropAct } from '../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { findFailoverTarget } from '../../status/cluster/failover-target.ts';
import { instanceDisplayName } from '../../status/cluster/suggested-actions.ts';
import {
  findInstanceView,
  findPreferredInstance,
  isNodeReachable,
  isNodeRestarting,
} from '../../status/components/nodes.ts';
import { describeMergedReplies } from '../../status/components/recovery-merge.ts';
import { findOutageZone } from '../../status/components/zones.ts';
import type { Caption } from '../../text/caption.ts';
import { capitalize, spellCount, spellNumber } from '../../text/format.ts';
import { describeActResult, isInstanceAct, withActResult } from './acts.ts';
import { describeReplies } from './loss-captions.ts';
import { hasNoWriter } from './remedy.ts';
import { describeHosts, failedHosts, type WriteMoment } from './step-moment.ts';
import { nameChange } from './value-text.ts';
import { isReadersWrite } from './word-acts.ts';
import { progressInGroup } from './write-acks.ts';

const wasSent = ({ groups, commitLsn }: WriteLifecycle): boolean =>
  groups.some(({ isSent, lastLsn }) => isSent && lastLsn === commitLsn);

/** True if the write's last record is on its way to a running node that does not have it yet. */
function hasRecordsInFlight(moment: WriteMoment): boolean {
  const { view, group } = moment;
  const { stored = [], lastLsn = Infinity } = progressInGroup(moment) ?? {};
  return group.segments.some(
    ({ id, host }) =>
      !stored.includes(id) &&
      view.hosts.some((each) => each.id === host && isNodeReachable(each)) &&
      view.flights.some(
        ({ kind, to, last, lost }) =>
          kind === 'redo' && to === id && lost === null && (last ?? 0) >= lastLsn,
      ),
  );
}

/** True if a node has received the group's latest records, and is still writing them to disk. */
const isBeingStored = ({ group }: WriteMoment): boolean =>
  group.meter?.slots.some(({ state }) => state === 'sent') ?? false;

/** Says where the write's records were when its writer failed. */
function describeRecords(moment: WriteMoment): string {
  const { request: write } = moment;
  if (!write.isAccepted) return 'The client keeps retrying its statement.';
  if (write.recovery) return 'Recovery has to run again.';
  if (write.reply?.problem === null)
    return `Its memory is gone, but ${nameChange(write)} is committed, and in the storage nodes’ logs.`;
  if (write.isDurable) return 'This write is durable, but its client has no reply yet.';
  if (!wasSent(write)) return 'This write was still in the writer’s memory.';
  const stored = progressInGroup(moment)?.stored.length ?? 0;
  const disks = `This write is on ${stored === 0 ? 'no disk' : spellCount(stored, 'disk')}`;
  if (hasRecordsInFlight(moment))
    return stored === 0
      ? 'This write’s redo records are already in flight, and can still arrive.'
      : `${disks} so far. Records in flight can still arrive.`;
  return `${disks}${isBeingStored(moment) ? ' so far' : ''}.`;
}

function describeSuccessor({ view, request }: WriteMoment): string {
  const writer = findInstanceView(view, responsibleInstance(request));
  if (writer && isNodeRestarting(writer)) return 'Recovery starts once a writer is ready.';
  const target = findPreferredInstance(view) ?? findFailoverTarget(view);
  return target ? `${target.id} can take over.` : 'No read replica can take over.';
}

function writerDownCaption(moment: WriteMoment): Caption {
  const { view, request: write } = moment;
  const id = responsibleInstance(write);
  const zone = findOutageZone(view, id);
  const name = id === write.instance ? 'The writer' : 'The new writer';
  const state = findInstanceView(view, id)?.refusedBy ? 'fenced' : 'down';
  return {
    id: 'failover.writer-down',
    headline: zone ? `${name} ran in AZ ${zone}, so it is down too.` : `${name} is ${state}.`,
    detail: `${describeRecords(moment)} ${describeSuccessor(moment)}`,
    claim: {
      unreachable: [id],
      ...(state === 'down' && { hasWriter: false }),
      ...(zone && { zoneDown: zone }),
    },
  };
}

function takeoverCaption({ request: write }: WriteMoment): Caption {
  const id = responsibleInstance(write);
  const name = capitalize(instanceDisplayName(id));
  const error = write.reply?.lost ? 'The client got an error, and cannot know the outcome. ' : '';
  return {
    id: id === write.instance ? 'failover.restarted' : 'failover.promoted',
    headline:
      id === write.instance
        ? `${name} is back, and starts recovery.`
        : `Failover: ${id} becomes the new writer.`,
    detail: `${error}${name} asks the storage nodes where the log ends.`,
    claim: { recovering: id, recoveredBy: id },
  };
}

function recoveryCaption(moment: WriteMoment): Caption {
  const { request, view } = moment;
  const { recovery } = request;
  const replied = `${capitalize(spellCount(recovery?.replied.length ?? 0, 'node'))} replied.`;
  const merged = findMergedReplies(view, readRecoveryHistory(moment.eventsNewestFirst()));
  const rule = merged
    ? describeMergedReplies(merged)
    : 'Recovery keeps the longest gap-free log among them.';
  return {
    id: 'failover.log-end',
    headline: 'Recovery finds where the log ends.',
    detail: (!merged && describeReplies(moment)) || `${replied} ${rule}`,
    claim: {
      recoveredVdl: recovery?.vdl ?? undefined,
      recoveryKeepsWrite: recovery?.keepsWrite ?? false,
    },
  };
}

function outcomeCaption({ request: write }: WriteMoment): Caption {
  const found = `Enough nodes replied for a read quorum, and their logs had ${nameChange(write)}.`;
  switch (writeOutcome(write)) {
    case 'committed':
      return {
        id: 'failover.commit-survived',
        headline: 'The committed write survived the crash.',
        detail: found,
        claim: { isCommitted: true, isAnnulled: false },
      };
    case 'survived':
      return {
        id: 'failover.write-survived',
        headline: `The write survived, although its client got ${write.reply ? 'an error' : 'no reply'}.`,
        detail: `${found} A retry would run it twice.`,
        claim: { isAnnulled: false },
      };
    case 'commit-lost':
      return {
        id: 'failover.commit-lost',
        headline: 'The write is lost, although it was committed.',
        detail: 'Recovery’s read quorum did not include a node of the write quorum.',
        claim: { isCommitted: true, isAnnulled: true },
      };
    default:
      return {
        id: 'failover.write-lost',
        headline: 'The write is lost, but it was never acknowledged.',
        detail: wasSent(write)
          ? 'Recovery found no complete log up to its commit record. The row keeps its old value.'
          : 'No commit record ever left the writer, so the row keeps its old value.',
        claim: { isCommitted: false, isAnnulled: true },
      };
  }
}

/** Replaces a committed write's outcome where its read-back is about to give the verdict. */
export const reopenedCaption = ({ request: write }: WriteMoment): Caption => ({
  id: 'failover.reopened',
  headline: `The database is open again. Is ${nameChange(write)} still there?`,
  detail:
    'Recovery needed only the logs of a read quorum: enough nodes to find where the log ends.',
  claim: { hasReopened: true, hasWriter: true },
});

/** Counts the segments that are reachable or restarting. A replacement counts once it has its data. */
const countUsableSegments = (moment: WriteMoment): number =>
  moment.group.segments.filter(
    ({ host, percent }) => percent === null && !failedHosts(moment).some(({ id }) => id === host),
  ).length;

/** Says what recovery needs each of its two quorums for. */
const describeQuorums = ({ group }: WriteMoment): string =>
  `Finding every commit takes ${spellCount(minQuorumSize(group.read), 'node')}, and reopening for writes takes ${spellNumber(minQuorumSize(group.write))}.`;

function unreachableWriterCaption(moment: WriteMoment): Caption {
  const { request: write, status } = moment;
  const isMissing = hasNoWriter(moment);
  return {
    id: 'failover.stuck',
    headline: `${write.isConfirmed ? 'Failover' : 'This write'} is stuck${isMissing ? ' without a writer' : ''}.`,
    detail: status
      ? `${status.headline.replace('No writer: ', '')} ${status.detail}`
      : 'The client cannot reach a writer.',
    claim: { isCommitted: write.isConfirmed, ...(isMissing && { hasWriter: false }) },
  };
}

function stuckCaption(moment: WriteMoment): Caption {
  const { request: write, group } = moment;
  const failed = failedHosts(moment);
  if (hasNoWriter(moment) || failed.length === 0) return unreachableWriterCaption(moment);
  const left = countUsableSegments(moment);
  const [read, written] = [minQuorumSize(group.read), minQuorumSize(group.write)];
  const hosts = describeHosts(failed);
  const detail = `${describeQuorums(moment)} ${capitalize(hosts)}.`;
  if (left < read && (write.recovery?.vdl ?? null) === null)
    return {
      id: 'failover.no-read-quorum',
      headline: 'Recovery cannot find every commit.',
      detail,
      claim: { liveSegments: { max: read - 1 }, readQuorum: read },
    };
  return left < written
    ? {
        id: 'failover.no-write-quorum',
        headline: 'Recovery cannot reopen for writes.',
        detail,
        claim: { missingSegments: { min: 1 }, writeQuorum: written },
      }
    : {
        id: 'failover.gap',
        headline: 'Recovery cannot reopen for writes: the log has a gap.',
        detail: `The running nodes need redo records from a peer, but ${hosts}.`,
        claim: { hasWriter: false, unreachable: failed.map(({ id }) => id) },
      };
}

function actCaption(moment: WriteMoment, act: Act): Caption {
  const { request: write, group } = moment;
  const headline = `${describeActResult(moment, act)}.`;
  const outcome = write.steps.at(-1)?.kind === 'outcome' && outcomeCaption(moment);
  if (outcome)
    return {
      id: 'failover.act-after-outcome',
      headline,
      detail: outcome.headline,
      claim: outcome.claim,
    };
  if (isDropAct(act) && !write.recovery)
    return {
      id: 'failover.drop',
      headline,
      detail: describeRecords(moment),
      claim: { hasWriter: false },
    };
  const left = countUsableSegments(moment);
  const needed = Math.max(minQuorumSize(group.read), minQuorumSize(group.write));
  if (isInstanceAct(moment, act)) {
    if (hasNoWriter(moment))
      return {
        id: 'failover.still-no-writer',
        headline,
        detail: `${describeRecords(moment)} ${describeSuccessor(moment)}`,
        claim: { hasWriter: false },
      };
    if (left >= needed)
      return {
        id: 'failover.continues',
        headline,
        detail: 'Recovery continues, because it needs only the storage nodes.',
        claim: { hasWriter: false },
      };
  }
  return {
    id: 'failover.nodes-left',
    headline,
    detail: `${describeQuorums(moment)} Recovery will have ${left === 0 ? 'none' : spellNumber(left)}.`,
    claim: { liveSegments: { max: left } },
  };
}

/** True if the act is the one that took the writer down. */
function killedWriter({ view, request }: WriteMoment, act: Act): boolean {
  const id = responsibleInstance(request);
  if (request.steps.at(-1)?.kind !== 'writer-down') return false;
  if (act.op === 'crash-zone')
    return findOutageZone(view, id) === act.az && request.steps.at(-1)?.at.timeUs === view.timeUs;
  return act.op === 'crash' && act.target === id;
}

export function failoverCaption(moment: WriteMoment): Caption {
  const { request: write, act, isStuck, view } = moment;
  if (isStuck) return withActResult(moment, stuckCaption(moment), !hasNoWriter(moment));
  if (act && !killedWriter(moment, act)) return actCaption(moment, act);
  const target = view.control.failover?.target;
  switch (mainStep(write)) {
    case 'refused':
      return {
        id: 'failover.no-writer',
        headline: isReadersWrite(write)
          ? 'Your write finds no writer.'
          : 'A client has a write, but finds no writer.',
        detail: 'The client retries until a writer has recovered the volume.',
        claim: { hasWriter: false },
      };
    case 'answered':
      return {
        id: 'failover.confirmed',
        headline: 'The client still receives its commit.',
        detail: 'The confirmation left the writer before the crash. Recovery must keep this write.',
        claim: { isCommitted: true },
      };
    case 'launch':
      return {
        id: 'failover.new-instance',
        headline: `With no replica to promote, Aurora starts ${target ?? 'a new writer'}.`,
        detail:
          'Creating an instance (a database server) takes much longer than promoting a read replica.',
        claim: { hasWriter: false, starting: target ? [target] : [] },
      };
    case 'failover':
      return takeoverCaption(moment);
    case 'recovery':
      return recoveryCaption(moment);
    case 'outcome':
      return outcomeCaption(moment);
    default:
      return writerDownCaption(moment);
  }
}
