import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import { capitalize, plural, spellCount, spellNumber, spellOrdinal } from '../../../text/format.ts';
import { formatShortDuration } from '../drawing/quantity-text.ts';
import type { Micros } from '../drawing/view-types.ts';
import { isRoutineMark } from './emphasis.ts';
import { isMissed } from './followed-write.ts';
import { messageKindLabel, spacetimeActorName } from './message-text.ts';
import type { FollowedWrite, SpacetimeLayout } from './spacetime-types.ts';

/**
 * Returns the diagram's caption. It describes the followed write, or else the selected mark, or
 * else the last visible event that is not routine.
 */
export function spacetimeCaption(layout: SpacetimeLayout): string {
  const { write, selectedMark, events, messages, history } = layout;
  if (layout.options.excerpt) return layout.options.excerpt.description;
  if (write) {
    const isCutOff = layout.xOf(write.commit.closedUs) < layout.leftPx;
    return describeWrite(write) + (isCutOff ? ' The write began before this time range.' : '');
  }
  const mark = selectedMark ?? events.findLast(({ event }) => !isRoutineMark(event))?.event;
  if (mark) return describeMark(layout, mark);
  if (history.activePeriods.length === 0) return 'Nothing has happened yet.';
  const count = messages.length;
  return `This time range has ${spellCount(count, 'message')} and no complete write on these nodes.`;
}

function describeMark(
  { view, lanes }: SpacetimeLayout,
  mark: ActorLocalEvent | SentMessage,
): string {
  const nameOf = (actor: string): string => {
    const lane = lanes.forActor(actor);
    if (actor === 'W') return 'the writer';
    return lane?.kind === 'member' ? lane.name : spacetimeActorName(view, actor);
  };
  if ('action' in mark) return capitalize(`${nameOf(mark.actor)} ${mark.text}.`);
  return `${messageKindLabel(mark.kind)} from ${nameOf(mark.from)} to ${nameOf(mark.to)}.`;
}

const formatAckCount = (count: number): string => spellCount(count, 'ack');

/** Returns the number of acks that formed the quorum, or that have arrived so far. */
export const quorumAckCount = ({ acks, quorumUs }: FollowedWrite['commit']): number =>
  acks.findIndex(({ completesQuorum }) => completesQuorum) + 1 ||
  acks.filter(({ atUs }) => atUs <= (quorumUs ?? atUs)).length;

function describeWrite(write: FollowedWrite): string {
  const { quorumUs, durableUs, interruptedUs, acks } = write.commit;
  const { name } = write;
  const count = quorumAckCount(write.commit);
  const [subject, counted] = [capitalize(name), formatAckCount(count)];
  if (interruptedUs !== null) return `The writer stopped before it could confirm ${name}.`;
  if (quorumUs === null && durableUs === null)
    return `${subject} is waiting for a write quorum: ${counted} so far.`;
  if (durableUs === null)
    return `${subject} has ${counted}, but earlier writes are not durable yet.`;
  if (durableUs !== quorumUs)
    return `${subject} had ${counted}, then waited for earlier writes to be durable.`;
  if (!acks.some(({ completesQuorum }) => completesQuorum))
    return `${subject} became durable with ${counted}.`;
  return `The ${spellOrdinal(count)} ack completed the write quorum for ${name}.${describeRemainingAcks(write, count)}`;
}

/**
 * Returns a sentence about the acks that were not among the `count` acks of the write quorum, or an
 * empty string if there are none.
 */
function describeRemainingAcks(
  { commit, roundTrips }: Pick<FollowedWrite, 'commit' | 'roundTrips'>,
  count: number,
): string {
  const late = roundTrips.filter(({ role }) => role === 'late');
  // A segment with a gap can ack before the quorum is reached, but its ack does not count for this
  // record.
  const early = late.filter(({ ack }) => ack?.lost === null && ack.dueUs < (commit.quorumUs ?? 0));
  if (early.length > 0)
    return ` ${capitalize(formatAckCount(early.length))} did not count because of a gap.`;
  if (late.length === 0) return '';
  const missed = late.filter(({ redo }) => redo && isMissed(redo)).length;
  if (missed > 0)
    return ` ${capitalize(spellNumber(missed))} ${plural(missed, 'copy', 'copies')} missed it.`;
  if (commit.acks.length === count + late.length)
    return ` ${capitalize(spellNumber(late.length))} more arrived later.`;
  return ` The other ${spellNumber(late.length)} ${plural(late.length, 'is', 'are')} not needed.`;
}

/**
 * Splits a durable write's latency into phases along the round trip that completed the quorum. The
 * phases add up to the total latency.
 */
export function commitLatencyBreakdown({
  commit,
  roundTrips,
}: FollowedWrite): readonly (readonly [string, Micros])[] {
  const { redo, ack } = roundTrips.find(({ role }) => role === 'completes-quorum') ?? {};
  if (!redo || !ack || redo.lost !== null || commit.durableUs === null) return [];
  const parts = [
    ['Batching', redo.sentUs - commit.closedUs],
    ['Network, outbound', redo.dueUs - redo.sentUs],
    ['Disk write', ack.sentUs - redo.dueUs],
    ['Network, return', ack.dueUs - ack.sentUs],
    ['Waiting for earlier writes', commit.durableUs - ack.dueUs],
  ] as const;
  return parts.filter(([, us]) => us > 0);
}

export function writeStatusLabel({ commit }: FollowedWrite): string {
  const { durableUs, interruptedUs, closedUs } = commit;
  if (durableUs !== null) return `durable after ${formatShortDuration(durableUs - closedUs)}`;
  return interruptedUs === null ? 'not durable yet' : 'writer stopped';
}
