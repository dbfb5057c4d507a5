/** The captions of a write after the user has dropped one of its messages. */

import type { LossStepKind } from '../../../analysis/requests/write/write-losses.ts';
import { describeHosts } from '../../../analysis/wording/act-result.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import type { Act, DropAct } from '../../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { hostOf } from '../../../status/components/groups.ts';
import { formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { GAP_FILLED } from '../library/gossip.ts';
import type { StepCaption } from '../library/step.ts';
import { actResultCaption } from './acts.ts';
import { describeDisksLeft, disksWith } from './disks.ts';
import { claimDrop } from './latest-drop.ts';
import type { WriteMoment } from './step-moment.ts';
import { failedHosts } from './step-moment.ts';
import {
  countAcks,
  formsWriteQuorum,
  hasSentAck,
  possibleAcks,
  progressInGroup,
} from './write-acks.ts';

/** Returns the nodes that still lack records which the user dropped. */
const hostsWithGap = ({ request }: WriteMoment): readonly string[] =>
  [...new Set(request.losses?.missing.map(({ host }) => host))].sort();

const nameNodes = (hosts: readonly string[]): string =>
  hosts.length > 3 ? `${spellNumber(hosts.length)} nodes` : formatList(hosts);

/** Returns a sentence such as " B2 still lacks this write’s records.", or ''. */
export function describeGaps(moment: WriteMoment): string {
  const hosts = hostsWithGap(moment);
  if (hosts.length === 0) return '';
  const subject = hosts.length > 3 ? 'The other nodes' : formatList(hosts);
  return ` ${subject} still ${plural(hosts.length, 'lacks', 'lack')} this write’s records.`;
}

/** Returns the segments whose ack does not depend on a resend or on gossip. */
export function expectedAcks(moment: WriteMoment) {
  const { request, view } = moment;
  const lastLsn = progressInGroup(moment)?.lastLsn ?? Infinity;
  const isRedoInFlight = (id: string): boolean =>
    view.flights.some(
      ({ kind, to, first, lost }) =>
        kind === 'redo' && to === id && lost === null && (first ?? 0) <= lastLsn,
    );
  const isDropped = (id: string): boolean =>
    !!request.losses?.drops.some(({ segment }) => segment === id) && !isRedoInFlight(id);
  return possibleAcks(moment).filter((each) => hasSentAck(moment, each) || !isDropped(each.id));
}

/** True if the write can reach its quorum only after a resend or gossip. */
export const needsSecondTry = (moment: WriteMoment): boolean =>
  moment.request.losses !== null &&
  !progressInGroup(moment)?.hasQuorum &&
  !formsWriteQuorum(moment, expectedAcks(moment));

/** The caption after an act that leaves too few messages for a write quorum. */
export function delayedCaption(moment: WriteMoment, act: Act): StepCaption {
  const count = expectedAcks(moment).length;
  const expected =
    count === 0 ? 'none is' : `only ${spellNumber(count)} ${plural(count, 'is', 'are')}`;
  return actResultCaption(moment, act, {
    id: 'drop.must-wait',
    effect: 'this write must wait',
    detail: `It needs ${spellCount(minQuorumSize(moment.group.write), 'ack')}, and ${expected} expected. A resend or gossip has to make up for the rest.`,
    claim: { acks: { max: count }, isDurable: false },
  });
}

function describeDrop({ request, group }: WriteMoment, { op, target }: DropAct): string {
  if (op === 'drop-ack')
    return `${target} has the records on disk, but the writer cannot count it.`;
  const { missing = [] } = request.losses ?? {};
  return missing.some(({ segment }) => hostOf(group, segment) === target)
    ? `${target} will have a gap in its log.`
    : `${target} already has the records.`;
}

/** True if the message that the act dropped carried or acknowledged the followed write. */
const isOwnDrop = ({ request, view }: WriteMoment, { op, target, sentUs }: DropAct): boolean =>
  view.flights.some(
    (flight) =>
      flight.sentUs === sentUs &&
      request.losses?.drops.some(
        ({ order, host, kind }) => order === flight.id && host === target && op === `drop-${kind}`,
      ),
  );

/** Says what a drop means for a write that its running writer can still commit, or has committed. */
export function dropCaption(moment: WriteMoment, act: DropAct): StepCaption {
  const { request: write, group } = moment;
  if (!isOwnDrop(moment, act))
    return actResultCaption(moment, act, {
      id: 'drop.unrelated',
      detail: 'That message was about other redo records than this write’s.',
      claim: claimDrop(act),
    });
  if (needsSecondTry(moment)) return delayedCaption(moment, act);
  const effect = describeDisksLeft(moment) || describeDrop(moment, act);
  const quorum = spellCount(minQuorumSize(group.write), 'ack');
  return write.isDurable
    ? actResultCaption(moment, act, {
        id: 'drop.stays-durable',
        effect: `this write stays ${write.reply ? 'committed' : 'durable'}`,
        detail: `${effect} The write already has its ${quorum}.`,
        claim: { isDurable: true },
      })
    : actResultCaption(moment, act, {
        id: 'drop.can-commit',
        effect: 'this write can still commit',
        detail: `${effect} The write needs ${quorum}, and can get ${spellNumber(expectedAcks(moment).length)}.`,
        claim: { isCommitted: false },
      });
}

function filledCaption(moment: WriteMoment): StepCaption {
  const { request: write, group } = moment;
  const cause = write.losses?.cause;
  const host = cause && 'segment' in cause ? hostOf(group, cause.segment) : '';
  const gaps = describeGaps(moment);
  if (cause?.type !== 'gossip-filled')
    return {
      id: 'drop.resend-stored',
      headline: `${host} stores the resent records.`,
      detail: `The commit did not wait for it.${gaps}`,
      claim: { storedOn: [host] },
      subject: {
        parts: [`log:${host}`],
        label: 'resent records',
        phrase: 'the resent records',
      },
    };
  const filled = GAP_FILLED.caption({ nodes: [host, hostOf(group, cause.peer)] });
  const how = hasLostWriter(write)
    ? 'Gossip needs no writer, so the write spreads before recovery starts.'
    : filled.detail;
  return {
    id: 'drop.gossiped',
    headline: `${host} gets the lost records from ${hostOf(group, cause.peer)}, by gossip.`,
    detail: `${how}${gaps}`,
    claim: {
      // A write that is still open has more records to come.
      ...(write.commitLsn !== null && { storedOn: [host] }),
      gossiped: { from: hostOf(group, cause.peer), to: host },
    },
    subject: { ...filled.subject, phrase: 'the lost records' },
  };
}

export function lossStepCaption(moment: WriteMoment, kind: LossStepKind): StepCaption {
  const { request: write, group } = moment;
  const cause = write.losses?.cause;
  if (kind === 'stalled')
    return {
      id: 'drop.waiting',
      headline: `The write waits ${countAcks(moment) > 0 ? 'at' : 'with'} ${spellCount(countAcks(moment), 'ack')}.`,
      detail: `It needs ${spellNumber(minQuorumSize(group.write))}, and the other messages were lost. The client has no reply yet.`,
      claim: { acks: countAcks(moment), isCommitted: false },
      subject: { parts: ['count', 'client'], label: 'acks: too few', phrase: 'waits' },
    };
  if (kind === 'resent')
    return {
      id: 'drop.resent',
      headline: 'The writer times out, and resends the records.',
      detail:
        'They have no write quorum yet. A node that already has them just acknowledges again.',
      claim: { batchesSent: { min: 2 } },
      subject: { parts: ['messages:redo'], label: 'resent records', phrase: 'resends the records' },
    };
  if (cause?.type !== 'gap-found') return filledCaption(moment);
  return {
    id: 'drop.gap-found',
    headline: `${hostOf(group, cause.segment)} finds a gap in its log.`,
    detail: 'Later records have arrived first. Its acks add nothing until the gap is filled.',
    claim: { missingOn: [hostOf(group, cause.segment)] },
    subject: {
      parts: [`gap:${hostOf(group, cause.segment)}`],
      label: 'a gap in this log',
      phrase: 'a gap',
    },
  };
}

/** The caption for a committed write whose gap gossip does not fill soon. */
export function openGapCaption(moment: WriteMoment): StepCaption {
  const [hosts, failed] = [hostsWithGap(moment), failedHosts(moment)];
  const reason = failed.length > 0 ? `, but ${describeHosts(failed)}` : '';
  return {
    id: 'drop.gap-open',
    headline: `The write is committed, but ${nameNodes(hosts)} still ${plural(hosts.length, 'lacks', 'lack')} it.`,
    detail: `Gossip fills a gap only between running nodes that can reach each other${reason}.`,
    claim: { isCommitted: true, missingOn: hosts },
    subject: { parts: partsOf('log', hosts), label: 'log with a gap', phrase: 'a gap' },
  };
}

/** Says how the nodes that replied to recovery decide a write that reached only some of them. */
export function describeReplies(moment: WriteMoment): string | null {
  const { request: write, group } = moment;
  const { recovery, commitLsn, groups, losses } = write;
  if (!losses || !recovery || commitLsn === null || groups.length !== 1) return null;
  const repliers = [...new Set(recovery.replied)].map((id) => hostOf(group, id)).sort();
  const replied = `${formatList(repliers)} replied.`;
  if (recovery.keepsWrite)
    return `${replied} At least one of them has this write, so recovery keeps it.`;
  const holders = disksWith(moment, groups[0])
    .map(({ host }) => host)
    .sort();
  if (holders.length === 0) return `${replied} No node has all of this write’s records.`;
  return repliers.some((host) => holders.includes(host))
    ? null
    : `${replied} This write is only on ${nameNodes(holders)}, so recovery does not find it.`;
}

/** Returns the arrow of the gossip that has just filled a gap, whose message has already arrived. */
export function gossipArrows({ request, group }: WriteMoment) {
  const cause = request.losses?.cause;
  return request.steps.at(-1)?.kind === 'filled' && cause?.type === 'gossip-filled'
    ? [{ from: hostOf(group, cause.peer), to: hostOf(group, cause.segment), label: 'redo records' }]
    : [];
}
