/** Says how far the followed write has come, and why. */

import { capitalize, plural, spellCount, spellNumber, spellOrdinal } from '../../../text/format.ts';
import { spellCopies } from '../../wording/causes.ts';
import { describeFate } from '../../wording/fate.ts';
import type { WriteFate } from '../../writes/write-fate.ts';
import type { Claimed } from '../claim.ts';
import type { WriteMessages } from './message.ts';

/** Describes the copies whose acks were not among those of the write quorum. */
function describeOtherCopies({ commit, roundTrips, ackCount }: WriteMessages) {
  const late = roundTrips.filter(({ role }) => role === 'late');
  // A segment with a gap can ack before the quorum is reached, but not for this record.
  const gappedAcks = late.filter(
    ({ ack }) => ack?.lost === null && ack.dueUs < (commit.quorumUs ?? 0),
  ).length;
  const missedCopies = late.filter(({ redo }) => redo?.isMissed).length;
  if (gappedAcks > 0)
    return { text: `${spellCount(gappedAcks, 'ack')} did not count because of a gap.`, gappedAcks };
  if (missedCopies > 0) return { text: `${spellCopies(missedCopies)} missed it.`, missedCopies };
  const { length } = late;
  if (length === 0) return { text: '' };
  if (commit.acks.length === ackCount + length)
    return { text: `${spellNumber(length)} more arrived later.`, laterAcks: length };
  return { text: `the other ${spellNumber(length)} ${plural(length, 'is', 'are')} not needed.` };
}

export function captionWrite(write: WriteMessages, name: string, fate: WriteFate): Claimed {
  const { quorumUs, durableUs, interruptedUs, acks } = write.commit;
  const [subject, counted] = [capitalize(name), spellCount(write.ackCount, 'ack')];
  const [isReached, isDurable] = [quorumUs !== null, durableUs !== null];
  // Once a recovery decides the write's fate, its acks no longer explain it.
  const isByAcks = isDurable
    ? fate.storage !== 'discarded'
    : fate.storage === 'pending' || fate.storage === 'durable';
  if (interruptedUs !== null || !isByAcks) {
    const stop = interruptedUs === null ? '' : 'The writer stopped. ';
    return {
      text: `${stop}${subject} ${describeFate(fate).predicate}.`,
      claim: { write: { fate } },
    };
  }
  const quorum = { acks: write.ackCount, isReached, isDurable };
  const say = (text: string): Claimed => ({ text: `${subject} ${text}.`, claim: { quorum } });
  if (!isDurable && !isReached) return say(`is waiting for a write quorum: ${counted} so far`);
  if (!isDurable) return say(`has ${counted}, but earlier writes are not durable yet`);
  if (durableUs !== quorumUs)
    return say(`had ${counted}, then waited for earlier writes to be durable`);
  if (!acks.some(({ completesQuorum }) => completesQuorum))
    return say(`became durable with ${counted}`);
  const { text, ...others } = describeOtherCopies(write);
  return {
    text: `The ${spellOrdinal(quorum.acks)} ack completed the write quorum for ${name}. ${capitalize(text)}`.trim(),
    claim: { quorum: { ...quorum, ...others } },
  };
}
