/** The captions of a write whose writer has failed, from the crash to the write's outcome. */

import { findMergedReplies } from '../../../analysis/recovery/merged-replies.ts';
import { readRecoveryHistory } from '../../../analysis/recovery/recovery-history.ts';
import { writtenValueOf } from '../../../analysis/requests/row/written-value.ts';
import {
  mainStep,
  responsibleInstance,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { describeHosts } from '../../../analysis/wording/act-result.ts';
import { describeFate } from '../../../analysis/wording/fate.ts';
import { describeMergedReplies } from '../../../analysis/wording/recovery-lsns.ts';
import { fateOf, isKept } from '../../../analysis/writes/write-fate.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { findInstanceView, isNodeReachable } from '../../../status/components/nodes.ts';
import { findOutageZone } from '../../../status/components/zones.ts';
import { DNS_DELAY_TEXT, PUBLISHED_FAILOVER } from '../../../text/failover-time.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { formatSeconds } from '../../../text/time.ts';
import { holdUpCaption } from '../cluster/condition-caption.ts';
import { targetRestartCaption } from '../cluster/writer-captions.ts';
import {
  describeRecoveryQuorums,
  LOG_END,
  RECOVERY_BLOCKED,
  REOPENED,
  TAKEOVER,
  TARGET_RESTART,
  WRITER_DOWN,
} from '../library/failover.ts';
import { WRITE_OUTCOME } from '../library/outcome.ts';
import type { StepCaption } from '../library/step.ts';
import type { ActAnswer } from './acts.ts';
import { actResultCaption, isInstanceAct, stuckSubject, withActResult } from './acts.ts';
import { describeDisksLeft } from './disks.ts';
import { describeReplies } from './loss-captions.ts';
import { copiesOf, countUsableCopies, hasNoWriter, isCutOff, isHoldUp } from './obstacles.ts';
import type { WriteMoment } from './step-moment.ts';
import { failedHosts } from './step-moment.ts';
import { describeUnchanged, nameChange } from './value-text.ts';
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

/** A statement inside a transaction has its reply before any commit. */
function describeReplied(write: WriteLifecycle): string {
  if (write.isConfirmed) return `The storage nodes’ logs still have ${nameChange(write)}.`;
  return write.txn === null
    ? 'The statement had changed nothing.'
    : 'This transaction was never committed.';
}

/** Says where the write's records were when its writer failed. */
function describeRecords(moment: WriteMoment): string {
  const { request: write } = moment;
  if (!write.isAccepted) return 'The client keeps retrying its statement.';
  if (write.recovery) return 'Recovery has to run again.';
  const disksLeft = describeDisksLeft(moment);
  if (disksLeft) return disksLeft;
  if (write.reply?.problem === null) return describeReplied(write);
  if (write.isDurable) return 'This write is durable, but its client has no reply yet.';
  if (!wasSent(write)) return 'This write was still in the writer’s memory.';
  const stored = progressInGroup(moment)?.stored.length ?? 0;
  const disks = `This write is on ${stored === 0 ? 'no disk' : spellCount(stored, 'disk')}`;
  if (hasRecordsInFlight(moment))
    return stored === 0
      ? 'This write’s redo is in flight. It can still arrive, or be lost.'
      : `${disks} so far. Records in flight can still arrive.`;
  return `${disks}${isBeingStored(moment) ? ' so far' : ''}.`;
}

function describeSuccessor(moment: WriteMoment): string {
  const { failover, successor } = findCondition(moment.diagnosis, 'no-writer') ?? {};
  if (failover === 'target-restart') return `${successor} is restarting as the writer.`;
  if (!failover || failover === 'restart') return 'Recovery starts once a writer is ready.';
  if (failover === 'no-control-plane' || failover === 'turned-off')
    return 'No failover will start by itself.';
  if (successor && countUsableCopies(moment) < copiesOf(moment).writeQuorum)
    return 'A new writer will need more storage nodes.';
  return successor
    ? `${successor.startsWith('R') ? 'Read replica ' : ''}${successor} can take over.`
    : 'No read replica can take over.';
}

function writerDownCaption(moment: WriteMoment): StepCaption {
  const { view, request: write } = moment;
  const id = responsibleInstance(write);
  const detail = `${describeRecords(moment)} ${describeSuccessor(moment)}`;
  const caption = {
    ...WRITER_DOWN.caption({ writer: id, zone: findOutageZone(view, id) }),
    detail,
  };
  if (!findInstanceView(view, id)?.refusedBy) return caption;
  return {
    ...caption,
    headline: 'The writer is fenced.',
    claim: { unreachable: [id] },
    subject: { ...caption.subject, label: 'writer that storage refuses' },
  };
}

function newWriterOf(write: WriteLifecycle) {
  const writer = responsibleInstance(write);
  return { writer, isRestart: writer === write.instance };
}

function takeoverCaption({ request: write }: WriteMoment): StepCaption {
  const facts = newWriterOf(write);
  const caption = TAKEOVER.caption(facts);
  return {
    ...caption,
    detail: `${caption.detail}${write.reply?.lost ? ' The client got only an error.' : ''}`,
    claim: { recovering: facts.writer, recoveredBy: facts.writer },
  };
}

function recoveryCaption(moment: WriteMoment): StepCaption {
  const { request: write, view } = moment;
  const caption = LOG_END.caption(newWriterOf(write));
  const merged = findMergedReplies(view, readRecoveryHistory(moment.eventsNewestFirst()));
  // The story passes here with a confirmed write, and has yet to introduce the read quorum.
  const usual = write.isConfirmed
    ? 'It has asked the storage nodes, and keeps the longest gap-free log in their replies.'
    : caption.detail;
  return {
    ...caption,
    detail: merged ? describeMergedReplies(merged) : (describeReplies(moment) ?? usual),
    claim: {
      recoveredVdl: write.recovery?.vdl ?? undefined,
      recoveryKeepsWrite: write.recovery?.keepsWrite ?? false,
    },
  };
}

function outcomeCaption({ request: write }: WriteMoment): StepCaption {
  const fate = fateOf(write);
  const caption = WRITE_OUTCOME.caption({
    word: writtenValueOf(write),
    unchanged: describeUnchanged(write),
    isKept: isKept(fate),
    isConfirmed: fate.client === 'committed',
    words: describeFate(fate),
  });
  return wasSent(write)
    ? caption
    : {
        ...caption,
        detail: `No commit record ever left the writer, so ${describeUnchanged(write)}.`,
      };
}

/** Replaces a committed write's outcome where its read-back is about to give the verdict. */
export function reopenedCaption({ request: write, view }: WriteMoment): StepCaption {
  const facts = newWriterOf(write);
  const caption = REOPENED.caption(facts);
  const failedUs = write.steps.findLast(({ kind }) => kind === 'writer-down')?.at.timeUs;
  // AWS's range holds only for the promotion of a replica.
  if (facts.isRestart || !facts.writer.startsWith('R') || failedUs === undefined)
    return { ...caption, detail: `${caption.detail} Is ${nameChange(write)} still there?` };
  const time = formatSeconds(view.timeUs - failedUs, 1);
  // A deployment simulates DNS, and an older engine leaves out the restart as well.
  const lacksOnlyDns =
    write.steps.some(({ kind }) => kind === 'restart') &&
    !findInstanceView(view, facts.writer)?.size;
  const caveat = lacksOnlyDns ? DNS_DELAY_TEXT : `AWS says ${PUBLISHED_FAILOVER.range}.`;
  return { ...caption, detail: `It replayed no log. This simulation took ${time}. ${caveat}` };
}

function unreachableWriterCaption(moment: WriteMoment): StepCaption {
  const { request: write } = moment;
  const status = holdUpCaption(moment);
  const isMissing = hasNoWriter(moment);
  return {
    id: 'failover.stuck',
    headline: `${write.isConfirmed ? 'Failover' : 'This write'} is stuck${isMissing ? ' without a writer' : ''}.`,
    detail: status ? `${status.headline} ${status.detail}` : 'The client cannot reach a writer.',
    claim: { isCommitted: write.isConfirmed, ...(isMissing && { hasWriter: false }) },
    subject: stuckSubject(moment, 'client', 'client without a writer'),
  };
}

function stuckCaption(moment: WriteMoment): StepCaption {
  const { request: write } = moment;
  const failed = failedHosts(moment);
  if (hasNoWriter(moment) || isCutOff(moment) || failed.length === 0)
    return unreachableWriterCaption(moment);
  const left = countUsableCopies(moment);
  const quorums = copiesOf(moment);
  const [hosts, ids] = [describeHosts(failed), failed.map(({ id }) => id)];
  const hasReadQuorum = left >= quorums.readQuorum || (write.recovery?.vdl ?? null) !== null;
  if (!hasReadQuorum || left < quorums.writeQuorum) {
    const caption = RECOVERY_BLOCKED.caption({ ...quorums, failed: ids, hasReadQuorum });
    return { ...caption, detail: `${caption.detail} ${capitalize(hosts)}.` };
  }
  return {
    id: 'failover.gap',
    headline: 'Recovery cannot reopen for writes: the log has a gap.',
    detail: `The running nodes need redo records from a peer, but ${hosts}.`,
    claim: { hasWriter: false, unreachable: ids },
    subject: stuckSubject(moment, 'logs', 'logs with a gap'),
  };
}

/** Says what an act on an instance means. Returns null if recovery waits for storage nodes instead. */
function instanceActAnswer(moment: WriteMoment, hasEnoughNodes: boolean): ActAnswer | null {
  const { request: write } = moment;
  if (hasNoWriter(moment))
    return {
      id: 'failover.still-no-writer',
      detail: `${describeRecords(moment)} ${describeSuccessor(moment)}`,
      claim: { hasWriter: false },
    };
  const writer = responsibleInstance(write);
  if (findInstanceView(moment.view, writer)?.isolated)
    return {
      id: 'failover.partitioned',
      detail: `Recovery needs the storage nodes, and ${writer} cannot reach them.`,
      claim: { partitioned: [writer] },
    };
  if (!hasEnoughNodes) return null;
  return {
    id: 'failover.continues',
    detail: 'Recovery continues, because it needs only the storage nodes.',
    claim: write.recovery ? { recovering: writer } : { hasWriter: false },
  };
}

function actAnswer(moment: WriteMoment, act: Act): ActAnswer {
  const { request: write } = moment;
  const outcome = write.steps.at(-1)?.kind === 'outcome' && outcomeCaption(moment);
  if (outcome)
    return {
      id: 'failover.act-after-outcome',
      detail: describeDisksLeft(moment) || outcome.headline,
      claim: outcome.claim,
    };
  if (isDropAct(act) && !write.recovery)
    return { id: 'failover.drop', detail: describeRecords(moment), claim: { hasWriter: false } };
  const { readQuorum, writeQuorum, isAmongMany } = copiesOf(moment);
  // Recovery needs every group, and among many nodes an act seldom hits the write's own.
  const groups = isAmongMany ? moment.diagnosis.groups : [copiesOf(moment)];
  const left = Math.min(...groups.map((each) => countUsableCopies(moment, each)));
  const needed = Math.max(readQuorum, writeQuorum);
  const ofInstance = isInstanceAct(moment, act) && instanceActAnswer(moment, left >= needed);
  if (ofInstance) return ofInstance;
  return {
    id: 'failover.nodes-left',
    detail: `${describeRecoveryQuorums(copiesOf(moment))} ${isAmongMany ? 'The weakest group' : 'Recovery'} will have ${left === 0 ? 'none' : spellNumber(left)}.`,
    claim: isAmongMany ? { readQuorum, writeQuorum } : { liveSegments: { max: left } },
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

function stuckCaptionWithAct(moment: WriteMoment): StepCaption {
  const caption = stuckCaption(moment);
  return moment.act && isHoldUp(moment, moment.act)
    ? caption
    : withActResult(moment, caption, !hasNoWriter(moment) && !isCutOff(moment));
}

export function failoverCaption(moment: WriteMoment): StepCaption {
  const { request: write, act, isStuck, view } = moment;
  if (isStuck) return stuckCaptionWithAct(moment);
  if (act && !killedWriter(moment, act))
    return actResultCaption(moment, act, actAnswer(moment, act));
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
        subject: { parts: ['client'], label: 'client without a writer', phrase: 'The client' },
      };
    case 'answered':
      return {
        id: 'failover.confirmed',
        headline: 'The client still receives its commit.',
        detail: 'The confirmation left the writer before the crash. Recovery must keep this write.',
        claim: { isCommitted: true },
        subject: { parts: ['client'], label: 'the client’s confirmation', phrase: 'The client' },
      };
    case 'launch':
      return {
        id: 'failover.new-instance',
        headline: `With no replica to promote, Aurora starts ${target ?? 'a new writer'}.`,
        detail:
          'Creating an instance (a database server) takes much longer than promoting a read replica.',
        claim: { hasWriter: false, starting: target ? [target] : [] },
        subject: {
          parts: [`machine:${target ?? write.instance}`],
          label: 'new instance',
          phrase: 'an instance',
        },
      };
    case TARGET_RESTART.stop:
      return targetRestartCaption(moment, false) ?? writerDownCaption(moment);
    case TAKEOVER.stop:
      return takeoverCaption(moment);
    case LOG_END.stop:
      return recoveryCaption(moment);
    case WRITE_OUTCOME.stop:
      return outcomeCaption(moment);
    default:
      return writerDownCaption(moment);
  }
}
