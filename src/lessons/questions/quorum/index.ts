/**
 * Storage nodes fail one at a time, which shows how many segments a write, a
 * recovery and a normal read each need (SIGMOD'17 §2.1 and §4.2.3).
 */

import {
  type GroupQuorumStatus,
  groupQuorumStatus,
} from '../../../analysis/requests/write/group-status.ts';
import {
  isHostReachable,
  isNodeReachable,
  isNodeRestarting,
  reachableWriter,
} from '../../../status/components/nodes.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { WRITES_CONTINUE, WRITES_STOP } from '../../captions/library/outage.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { failurePeriods, KILL_ORDER } from '../../kit/failure-periods.ts';
import { UNTIL_APPLIED } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { sentUs, valueRead } from '../../story/word-requests.ts';
import { wordAt, wordIn } from '../../story/word-run.ts';
import {
  belowReadQuorumText,
  outageOf,
  readAllRowsAction,
  reconnectingCaption,
  servingHost,
  untilWriteEnds,
} from './failure-run.ts';
import { followUp, prediction } from './prediction.ts';
import {
  canReadWord,
  chooseWordPicture,
  hasJustCommitted,
  hasJustSent,
  readWordAction,
  wordOpening,
  writeWordAction,
} from './word-steps.ts';

function killAction({ view }: QuestionMoment, until: PauseCondition): QuestionAction {
  const target = KILL_ORDER.find((id) => isHostReachable(view, id)) ?? '';
  return { label: `Kill ${target}`, acts: [{ op: 'crash', target }], until };
}

function writingText(moment: QuestionMoment, status: GroupQuorumStatus): CaptionText {
  const { reachable, copies } = status;
  return {
    ...WRITES_CONTINUE.caption(outageOf(moment, status)),
    id: 'quorum.writing',
    step: 'Write',
    claim: { liveSegments: reachable, showsLiveAcksUpTo: reachable },
    detail:
      reachable >= copies - 1
        ? 'Each segment that has stored a write sends an acknowledgment (ack). The writer’s hexagon counts them.'
        : 'The writer does not wait for the missing acks. It does not matter which nodes reply, only how many.',
  };
}

const committedText = (moment: QuestionMoment, status: GroupQuorumStatus): CaptionText => ({
  ...writingText(moment, status),
  id: 'quorum.committed',
  subject: {
    parts: ['count', 'client', 'records'],
    label: 'still a quorum of acks',
    phrase: 'still commits',
  },
  claim: { liveSegments: status.reachable, showsDurable: true, showsText: ['committed'] },
  headline: `${capitalize(spellCount(status.reachable, 'node'))} left: ${quoteWord(wordAt(moment))} still commits.`,
});

function writingCaption(moment: QuestionMoment, status: GroupQuorumStatus): QuestionCaption {
  const until = untilWriteEnds(status.reachable - 1, status.writeQuorum);
  const isUnwritten = sentUs(moment, 'update') === undefined;
  const action = isUnwritten
    ? writeWordAction(moment, status.writeQuorum)
    : killAction(moment, until);
  const text = (hasJustCommitted(moment) ? committedText : writingText)(moment, status);
  return reconnectingCaption(moment) ?? { ...text, action };
}

function quorumTexts(
  moment: QuestionMoment,
  status: GroupQuorumStatus,
): readonly [write: CaptionText, read: CaptionText] {
  const { reachable, copies, writeQuorum, readQuorum } = status;
  const left = moment.view.hosts.filter(isNodeReachable).map(({ id }) => id);
  const [all, write, read] = [copies, writeQuorum, readQuorum].map((count) => spellNumber(count));
  return [
    {
      ...WRITES_STOP.caption(outageOf(moment, status)),
      id: 'quorum.writes-stop',
      step: 'Kill more',
      claim: { liveSegments: reachable, showsLiveAcksUpTo: reachable, showsDurable: false },
      detail: `The next write waits, because a commit needs acks from ${write} of the ${all} segments: a write quorum.`,
    },
    {
      id: 'quorum.read-quorum',
      step: 'What is left',
      subject: {
        parts: [...partsOf('machine', left), 'count'],
        label: 'the nodes that are left',
        phrase: 'Finding every commit',
      },
      claim: { liveSegments: { max: readQuorum } },
      headline: `Finding every commit takes ${read}: a read quorum.`,
      detail: `Writes have stopped. But any ${read} nodes overlap any ${write}, so crash recovery finds every commit. Reopening for writes takes ${write}.`,
    },
  ];
}

/**
 * True if the reader has seen the caption that explains the quorums. That is so if the run paused
 * with only a read quorum left, and the reader then took the suggested kill.
 */
const hasExplainedQuorums = (
  moment: QuestionMoment,
  { copies, readQuorum }: GroupQuorumStatus,
): boolean =>
  failurePeriods(moment).some(
    ({ down, fromUs, toUs }, i, periods) =>
      copies - down.length === readQuorum &&
      toUs > fromUs &&
      periods[i + 1]?.down.at(-1) === KILL_ORDER.find((id) => !down.includes(id)),
  );

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view, group, write } = moment;
  const writer = reachableWriter(view);
  if (!writer || view.hosts.some(isNodeRestarting)) return null;
  const status = groupQuorumStatus(view, group, write);
  const { reachable, writeQuorum, isWriteStalled } = status;
  if (reachable >= writeQuorum) return isWriteStalled ? null : writingCaption(moment, status);
  return stoppedCaption(moment, status, writer.id);
}

function stoppedCaption(
  moment: QuestionMoment,
  status: GroupQuorumStatus,
  writer: string,
): QuestionCaption | null {
  const { reachable, readQuorum, readsOk } = status;
  const [writeText, readText] = quorumTexts(moment, status);
  const readWord = canReadWord(moment) && readWordAction(moment, readQuorum);
  if (reachable >= readQuorum)
    return {
      leadIn: [writeText],
      ...readText,
      action: readWord || killAction(moment, UNTIL_APPLIED),
    };
  if (!readsOk) return null;
  const host = servingHost(moment);
  if (!host)
    return {
      leadIn: hasExplainedQuorums(moment, status) ? [] : [writeText, readText],
      ...belowReadQuorumText(reachable),
      action: readWord || readAllRowsAction(writer),
    };
  const value = hasJustSent(moment, 'select') && valueRead(moment);
  const result = value ? `sent the page with ${quoteWord(value)}` : 'sent a page';
  return {
    id: 'quorum.one-segment',
    step: 'Read',
    subject: {
      parts: [`machine:${host}`, 'messages:read', 'client'],
      label: 'the only node asked',
      phrase: 'only one',
    },
    claim: { served: { node: host }, ...(value && { valueRead: value }) },
    headline: 'A normal read needs only one up-to-date segment.',
    detail: `${host} ${result}. A segment that is behind would refuse, so only recovery needs a read quorum.`,
    isAnswered: true,
  };
}

export const question: Question = {
  steps: ['Predict', 'Write', 'Kill more', 'What is left', 'Read'],
  prediction,
  followUp,
  opening: wordOpening,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseWordPicture),
  wordIn,
};
