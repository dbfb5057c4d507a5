import { millis, seconds } from '../../../sim/engine/time.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { spellCount, spellNumber } from '../../../text/format.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { restartActs } from '../../fault-acts.ts';
import { isReadQuorumEvent, UNTIL_NEW_WRITER, untilNote } from '../../kit/pause-conditions.ts';
import type { PauseCondition, QuestionAction, QuestionMoment } from '../../kit/question.ts';
import {
  failoverActs,
  NEW_WRITER,
  NODES,
  nodesExcept,
  openingWithQuorum,
  READ_QUORUM,
  READ_SESSION,
  readActs,
  type WriteQuorum,
  writeActs,
} from './attempt-run.ts';

const PICK_LABEL = 'Pick for me';

/** Plays for long enough that every reachable node acknowledges the write. */
export const UNTIL_WRITTEN: PauseCondition = { matches: () => false, timeoutUs: millis(3) };

/**
 * Plays until recovery sets the VDL. The timeout allows for a node's restart and recovery's next
 * retry.
 */
const UNTIL_DECIDED: PauseCondition = {
  ...untilNote('recovery-points', seconds(2)),
  rateUs: millis(150),
};

/** Shows the replies slowly, and then hurries through recovery's wait for more. */
const UNTIL_POLLED: PauseCondition = {
  matches: isReadQuorumEvent,
  timeoutUs: millis(5),
  rateUs: millis(1.8),
  next: UNTIL_DECIDED,
};

export const awaitDecision = (replies: number): QuestionAction => ({
  label: 'Continue',
  line: {
    id: 'lose.asking',
    headline: `${NEW_WRITER} takes over. Who has the write?`,
    claim: { hasWriter: false },
    subject: { parts: ['messages:recovery', 'nodes'] },
  },
  until: replies < READ_QUORUM ? UNTIL_POLLED : UNTIL_DECIDED,
});

/** Skips the replica's restart. It is an action of its own, because one frame would span all the replies. */
export const AWAIT_NEW_WRITER = {
  until: { ...UNTIL_NEW_WRITER, rateUs: seconds(60) },
  continues: true,
} as const;

/**
 * Plays until the SELECT returns, and then a little longer, so that the restarted nodes catch up.
 */
export const UNTIL_READ: PauseCondition = {
  lingerUs: millis(150),
  ...untilNote('replied', seconds(5), ({ session }) => session === READ_SESSION),
  rateUs: millis(150),
};

/** With no node checked, sends the write to a bare quorum. */
export const sendAction = (
  checked: readonly string[],
  quorum: WriteQuorum,
  word = DEFAULT_WORD,
): QuestionAction => ({
  label:
    checked.length > 0 ? `Send the write to ${spellCount(checked.length, 'node')}` : PICK_LABEL,
  acts: writeActs(checked.length > 0 ? checked : NODES.slice(0, quorum), word),
  until: UNTIL_WRITTEN,
});

/** With no node checked, lets a bare read quorum reply, with as few of `holders` as possible. */
export function crashAction(
  checked: readonly string[],
  holders: readonly string[],
): QuestionAction {
  const best = [...nodesExcept(holders), ...holders.toReversed()].slice(0, READ_QUORUM);
  return {
    label: checked.length > 0 ? 'Crash the writer' : PICK_LABEL,
    acts: failoverActs(checked.length > 0 ? checked : best),
    ...AWAIT_NEW_WRITER,
  };
}

const downNodes = ({ view }: QuestionMoment): readonly string[] =>
  view.hosts.filter((host) => !isNodeReachable(host)).map(({ id }) => id);

export const restartAction = (moment: QuestionMoment): QuestionAction => ({
  label: 'Restart the other nodes',
  acts: restartActs(downNodes(moment)),
  until: UNTIL_DECIDED,
});

export const readAction = (moment: QuestionMoment): QuestionAction => ({
  label: 'Read the row',
  acts: readActs(downNodes(moment)),
  until: UNTIL_READ,
});

export const retryAction = (quorum: WriteQuorum): QuestionAction => ({
  label: 'Try again',
  startsOver: openingWithQuorum(quorum),
});

export function otherQuorumAction(quorum: WriteQuorum): QuestionAction {
  const other = quorum === 4 ? 3 : 4;
  return { ...retryAction(other), label: `Try a write quorum of ${spellNumber(other)}` };
}
