/**
 * Shows why the write quorum must overlap every read quorum (SIGMOD'17 §2.1). The run commits a row
 * on three nodes during a network partition. The user then kills the writer, and the new writer
 * recovers from the other three nodes and loses the row. The user can repeat the run with a write
 * quorum of four.
 *
 * This file defines the run and its captions. `picture.ts` labels the nodes that have the row.
 */

import { instanceDisplayName } from '../../../analysis/wording/remedy.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { isFailoverPending } from '../../../status/cluster/failover-target.ts';
import {
  currentWriter,
  findRecoveringInstance,
  findRestartingTarget,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import { FAILOVER_DELAY_TEXT } from '../../../text/failover-time.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { describeRecoveryQuorums, WRITER_DOWN } from '../../captions/library/failover.ts';
import { WRITE_OUTCOME } from '../../captions/library/outcome.ts';
import { crashActs, partitionActs } from '../../fault-acts.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { notesOfType } from '../../kit/observations.ts';
import {
  isReadQuorumEvent,
  UNTIL_NEW_WRITER,
  untilNote,
  untilWriteStage,
} from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  Prediction,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import { clusterStatusCaption } from '../../kit/status-caption.ts';
import { insertOrdersAct } from '../../kit/write-acts.ts';
import {
  isNetworkPartitioned,
  segmentsHoldingCommit,
  segmentsReachableFrom,
  writeQuorumSizeOf,
} from './group-state.ts';
import { chooseQuorumOfThreePicture } from './picture.ts';

const RATE_US = 500;
const WRITER_SIDE = ['W', 'A1', 'A2', 'B1'];
const REPLICA_SIDE = ['R1', 'B2', 'C1', 'C2'];
const BOTH_SIDES = [...WRITER_SIDE, ...REPLICA_SIDE];
const RECONNECT = partitionActs(WRITER_SIDE, REPLICA_SIDE, false);
const PARTITION_AT_US = millis(1);
const INSERT_AT_US = millis(2);
const RECONNECT_AT_US = millis(4);

const interventionsAt = (timeUs: number, acts: readonly Act[]): readonly Intervention[] =>
  acts.map((act) => ({ at: endOfInstant(timeUs), act }));

/**
 * Returns a run that inserts one row during a network partition. With a write quorum of three, the
 * row commits during the partition. With four, the commit has to wait, so the run also ends the
 * partition.
 */
const openingWithQuorum = (writeQuorum: 3 | 4): QuestionOpening => ({
  run: sixCopiesRun(
    { mutations: writeQuorum === 3 ? ['three-writes'] : [], workload: { on: false } },
    114,
    [
      ...interventionsAt(PARTITION_AT_US, partitionActs(WRITER_SIDE, REPLICA_SIDE)),
      ...interventionsAt(INSERT_AT_US, [insertOrdersAct(7, ['tea'])]),
      ...interventionsAt(RECONNECT_AT_US, writeQuorum === 3 ? [] : RECONNECT),
    ],
  ),
  at: endOfInstant(INSERT_AT_US),
  rateUs: RATE_US,
  until: untilWriteStage(writeQuorum === 3 ? 'answered' : 'stored', null, seconds(1)),
});

const untilVolumeOpens: PauseCondition = {
  ...untilNote('volume-opened', millis(120)),
  rateUs: millis(60),
};
/**
 * Skips the seconds before the replica starts recovery, then slows down so that the user can watch
 * the segments reply.
 */
const untilReadQuorum: PauseCondition = {
  ...UNTIL_NEW_WRITER,
  next: {
    matches: isReadQuorumEvent,
    timeoutUs: millis(3),
    rateUs: millis(1.2),
  },
};

const reconnectAction = (until: PauseCondition): QuestionAction => ({
  label: 'Reconnect the network',
  acts: [{ op: 'partition', from: BOTH_SIDES, to: BOTH_SIDES, on: false }],
  until,
});

/** The caption for when the client has received its commit and no failover has happened yet. */
function committedCaption(moment: QuestionMoment): QuestionCaption {
  const action = { label: 'Kill the writer', acts: crashActs(['W']), until: untilReadQuorum };
  const writeQuorum = writeQuorumSizeOf(moment.group);
  const claim = { writeQuorum, isCommitted: true, showsText: ['committed'] };
  if (isNetworkPartitioned(moment)) {
    const holders = segmentsHoldingCommit(moment).length;
    return {
      id: 'three.committed',
      headline: `With a write quorum of ${spellNumber(writeQuorum)}, this row is committed.`,
      detail: `The network is partitioned, so the row is on only ${spellCount(holders, 'storage node')}. What if the writer crashes now?`,
      subject: {
        parts: ['count', 'records'],
        label: `committed on only ${spellCount(holders, 'node')}`,
        phrase: 'this row is committed',
      },
      claim: { ...claim, segmentsWithWrite: holders },
      action,
    };
  }
  return {
    id: 'three.waited',
    headline: `This commit had to wait for ${spellCount(writeQuorum, 'ack')}.`,
    detail: 'The row was committed only after the partition ended. What if the writer crashes now?',
    subject: {
      parts: ['count', 'records', 'client'],
      label: 'the writer’s count',
      phrase: 'had to wait',
    },
    claim: { ...claim, segmentsWithWrite: { min: writeQuorum } },
    action,
  };
}

/**
 * Returns a caption that says how many storage nodes an instance can reach, and how many it needs
 * for a write quorum. If the instance would otherwise wait forever, the caption offers to end the
 * partition.
 */
function reachabilityCaption(
  id: string,
  moment: QuestionMoment,
  until: PauseCondition,
): QuestionCaption {
  const { run, view, group } = moment;
  const reachableCount = segmentsReachableFrom(id, moment).length;
  const writeQuorum = writeQuorumSizeOf(group);
  const willReconnect = run.interventions.some(
    ({ act, at: { timeUs } }) => timeUs > view.timeUs && act.op === 'partition',
  );
  const isStuck = reachableCount < writeQuorum && isNetworkPartitioned(moment) && !willReconnect;
  const needs =
    id === 'W'
      ? `It needs a write quorum of ${spellNumber(writeQuorum)}.`
      : describeRecoveryQuorums({ readQuorum: 3, writeQuorum });
  return {
    id: 'three.reach',
    headline: `${capitalize(instanceDisplayName(id))} can reach ${spellCount(reachableCount, 'storage node')}.`,
    detail:
      reachableCount < writeQuorum
        ? `${needs} Nothing commits until then.`
        : `In this run, the write quorum is ${spellNumber(writeQuorum)}.`,
    subject: {
      parts: [`machine:${id}`, 'wires', 'count'],
      label: 'the writer and its links',
      phrase: 'can reach',
    },
    claim: { reaches: { instance: id, segments: reachableCount }, writeQuorum },
    action: isStuck
      ? reconnectAction({ ...until, timeoutUs: seconds(2), rateUs: seconds(0.5) })
      : { label: 'Continue', until },
  };
}

function afterFailoverCaption(
  newWriter: string,
  { lostCommitCount, write, group }: QuestionMoment,
): QuestionCaption {
  if (lostCommitCount > 0) {
    return {
      ...WRITE_OUTCOME.caption({ word: null, isConfirmed: true, isKept: false }),
      id: 'three.lost',
      detail: `Two sets of three nodes need not overlap: ${newWriter} reached only nodes without the row. With a write quorum of four, every read quorum includes the write.`,
      claim: { keepsCommits: false, showsRowOutcome: 'lost' },
      action: { label: 'Try a quorum of four', opensRun: openingWithQuorum(4) },
    };
  }
  if (write?.stages.length !== 5) {
    return {
      id: 'three.unconfirmed',
      headline: 'No commit was lost.',
      detail: 'The client was never told that the row had committed.',
      subject: {
        parts: ['client', 'logs'],
        label: 'never confirmed: no commit lost',
        phrase: 'never told',
      },
      claim: { keepsCommits: true, isCommitted: false },
      isAnswered: true,
    };
  }
  return {
    ...WRITE_OUTCOME.caption({ word: null, isConfirmed: true, isKept: true }),
    id: 'three.survived',
    detail:
      writeQuorumSizeOf(group) > 3
        ? `Any write quorum (4 of 6) overlaps any read quorum (3 of 6), so ${newWriter} always finds the row.`
        : `${newWriter} happened to reach a node that had it. A write quorum of three does not guarantee that.`,
    claim: { keepsCommits: true, showsRowOutcome: 'found' },
    isAnswered: true,
  };
}

function runCaption(moment: QuestionMoment): QuestionCaption | null {
  const { view, write } = moment;
  const recovering = findRecoveringInstance(view);
  if (recovering) return reachabilityCaption(recovering.id, moment, untilVolumeOpens);
  const writer = currentWriter(view);
  if (!writer) return null;
  if (isDownOrDestroyed(writer)) {
    if (!isFailoverPending(view)) return null;
    const action = { label: 'Continue', until: untilReadQuorum };
    const restart = findRestartingTarget(view) && clusterStatusCaption(moment);
    if (restart) return { ...restart, action };
    return {
      ...WRITER_DOWN.caption({ writer: writer.id }),
      id: 'three.writer-down',
      detail: FAILOVER_DELAY_TEXT,
      action,
    };
  }
  if (writer.id !== 'W') return afterFailoverCaption(writer.id, moment);
  if (write?.stages.length === 5) return committedCaption(moment);
  return reachabilityCaption('W', moment, untilWriteStage('answered', write, seconds(1)));
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const text = runCaption(moment);
  const step = writeQuorumSizeOf(moment.group) > 3 ? 'Quorum of four' : 'Quorum of three';
  return text && { ...text, step };
}

const CHOICES = {
  lost: 'Opens without the row',
  found: 'Opens with the row',
  refuses: 'Reports a damaged log',
};

const prediction: Prediction = {
  prompt: {
    id: 'three.prompt',
    step: 'Predict',
    headline: 'The writer crashes now. What does its successor do?',
    detail:
      'Here the write quorum is three. The network is partitioned, and a row has just committed on three storage nodes.',
    subject: {
      parts: ['machine:W', 'count', 'records'],
      label: 'committed on three, then crashes',
      phrase: 'crashes now',
    },
    claim: {},
  },
  choices: Object.values(CHOICES),
  plannedActs: [{ op: 'crash', target: 'W' }],
  observe(notes) {
    const [commit] = notesOfType(notes, 'commit-returned');
    if (!commit || notesOfType(notes, 'volume-opened', commit.timeUs).length === 0) return null;
    const isKept = notesOfType(notes, 'recovery-points').every((each) =>
      isKeptByRecovery(each, commit.lsn),
    );
    return isKept ? CHOICES.found : CHOICES.lost;
  },
};

export const question: Question = {
  steps: ['Predict', 'Quorum of three', 'Quorum of four'],
  prediction,
  opening: (run) => openingWithQuorum(run?.scenario.config.mutations.length === 0 ? 4 : 3),
  warning: ({ scenario }) =>
    scenario.config.mutations.length > 0 ? 'Write quorum of three: not Aurora' : undefined,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseQuorumOfThreePicture),
};
