/**
 * "Try to lose a committed write" (SIGMOD'17 §2.1). The reader chooses the nodes that get a write,
 * and those that reply after the writer has crashed. The choices become faults in a run, and every
 * verdict is read from that run's events (`attempt.ts`).
 */

import type { Caption } from '../../../text/caption.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { describeRecoveryQuorums } from '../../captions/library/failover.ts';
import type {
  PauseCondition,
  Question,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import {
  AWAIT_NEW_WRITER,
  awaitDecision,
  crashAction,
  otherQuorumAction,
  readAction,
  restartAction,
  retryAction,
  sendAction,
  UNTIL_READ,
  UNTIL_WRITTEN,
} from './actions.ts';
import { type AttemptStatus, attemptStatus, checkedNodes, type Stage } from './attempt.ts';
import {
  insertedWord,
  NEW_WRITER,
  NODES,
  openingWithQuorum,
  SELECT_TEXT,
  type WriteQuorum,
  writeQuorumOf,
} from './attempt-run.ts';
import { createRenderer } from './picture.ts';

type StageCaption = (
  status: AttemptStatus,
  quorum: WriteQuorum,
  moment: QuestionMoment,
) => QuestionCaption;

const chooseHolders: StageCaption = ({ stage }, quorum, moment) => ({
  id: `lose.choose-${quorum}`,
  subject: {
    parts: ['nodes'],
    label: `pick ${spellNumber(quorum)} to get the write`,
    phrase: `Pick the ${spellNumber(quorum)}`,
  },
  claim: { liveSegments: NODES.length, canWrite: true },
  headline:
    quorum === 4
      ? 'Can you make Aurora lose a committed write?'
      : 'Can you lose it with a write quorum of three?',
  detail:
    quorum === 4
      ? 'A write commits once four of the six storage nodes have it. Pick the four that get it. Then crash the writer.'
      : 'Unlike Aurora, this cluster commits once three storage nodes have a write. Pick the three that get it.',
  action: sendAction(checkedNodes(stage, moment), quorum, moment.word),
  otherActions: [otherQuorumAction(quorum)],
});

const chooseRepliers: StageCaption = ({ stage, holders, word }, _, moment) => ({
  id: 'lose.committed',
  subject: { parts: ['nodes'], label: 'the possible survivors', phrase: 'pick three nodes' },
  claim: { isCommitted: true, storedOn: holders },
  headline: 'Committed. Now pick three nodes to survive a crash.',
  detail: `The writer and the other nodes go down. A new writer asks the survivors what they have. Can you make it miss ${quoteWord(word)}?`,
  action: crashAction(checkedNodes(stage, moment), holders),
});

const uncommitted: StageCaption = ({ holders }, quorum) => ({
  id: 'lose.uncommitted',
  subject: {
    parts: ['count', 'client', 'records'],
    label: 'too few acks: no commit',
    phrase: 'does not commit',
  },
  claim: { isCommitted: false, segmentsWithWrite: holders.length },
  headline: `With ${spellCount(holders.length, 'node')}, the write does not commit.`,
  detail: `It needs ${spellNumber(quorum)}, so the client is still waiting. If recovery discards this write, no commit is lost.`,
  action: retryAction(quorum),
  otherActions: [otherQuorumAction(quorum)],
});

const undecided: StageCaption = ({ repliers }, quorum, moment) => ({
  id: 'lose.undecided',
  subject: {
    parts: ['count', ...partsOf('machine', repliers)],
    label: 'too few replies to decide',
    phrase: 'cannot decide',
  },
  claim: { hasWriter: false, liveSegments: repliers.length, isAnnulled: false },
  headline: `With ${spellCount(repliers.length, 'reply', 'replies')}, recovery cannot decide.`,
  detail: 'Finding every commit takes three nodes, so the new writer waits. Nothing is lost yet.',
  action: restartAction(moment),
  otherActions: [retryAction(quorum)],
});

function explainOverlap({ holders, repliers }: AttemptStatus, quorum: WriteQuorum): string {
  const [written, replied] = [holders.length, repliers.length];
  if (quorum === 3 && written + replied <= NODES.length)
    return 'These two sets overlap, but two sets of three nodes need not. Can you keep them apart?';
  const overlap = `Any ${spellNumber(written)} of six nodes overlap any ${spellNumber(replied)}.`;
  if (quorum === 3) return `${overlap} Try three for the write and three for recovery.`;
  return replied < quorum
    ? `${overlap} ${describeRecoveryQuorums({ readQuorum: 3, writeQuorum: quorum })}`
    : `${overlap} Even three replies would find every commit.`;
}

const decided: StageCaption = (status, quorum, moment) => {
  const { isKept, overlap, holders, repliers } = status;
  if (!isKept)
    return {
      id: 'lose.missed',
      subject: {
        parts: partsOf('machine', repliers),
        label: 'no survivor has the write',
        phrase: 'misses the write',
      },
      claim: { down: holders, up: repliers, missingOn: repliers },
      headline: 'No node is in both quorums: recovery misses the write.',
      detail: `It is on ${formatList(holders)}, but ${formatList(repliers)} replied. Restart every node and read the row: is it really gone?`,
      action: readAction(moment),
    };
  const finders =
    overlap.length > 3 ? capitalize(spellCount(overlap.length, 'node')) : formatList(overlap);
  return {
    id: 'lose.found',
    subject: {
      parts: partsOf('machine', overlap),
      label: 'in both quorums',
      phrase: 'finds it',
    },
    claim: { up: overlap, storedOn: overlap, isAnnulled: false },
    headline: `${finders} ${plural(overlap.length, 'has', 'have')} the write, so recovery finds it.`,
    detail: explainOverlap(status, quorum),
    action: readAction(moment),
    otherActions: [retryAction(quorum), otherQuorumAction(quorum)],
  };
};

const read: StageCaption = ({ result, word }, quorum) => {
  const row = { parts: ['client', 'records'], label: 'the row, read back' } as const;
  const [retry, other] = [retryAction(quorum), otherQuorumAction(quorum)];
  return result !== word
    ? {
        id: 'lose.lost',
        subject: { ...row, phrase: 'You lost' },
        claim: { liveSegments: NODES.length, keepsCommits: false },
        step: 'Result',
        headline: 'You lost a committed write.',
        detail: `${SELECT_TEXT} does not find ${quoteWord(word)}, even with all six nodes back. That is why Aurora waits for four.`,
        action: other,
        otherActions: [retry],
        isAnswered: true,
      }
    : {
        id: 'lose.kept',
        subject: { ...row, phrase: 'still there' },
        claim: { liveSegments: NODES.length, hasReopened: true, keepsCommits: true },
        headline: 'The committed row is still there.',
        detail: `With all six nodes up, the new writer has reopened the volume. ${SELECT_TEXT} returns ${quoteWord(word)}.`,
        // Only a quorum of three can lose the write, so the main button leads there.
        action: quorum === 4 ? other : retry,
        otherActions: [quorum === 4 ? retry : other],
      };
};

/** The reader sees these only after pausing the run on its way to a result. */
const underWay =
  (text: Caption, until: PauseCondition): StageCaption =>
  () => ({ ...text, action: { label: 'Continue', until } });

const CAPTIONS: Readonly<Record<Stage, StageCaption>> = {
  'choosing holders': chooseHolders,
  writing: underWay(
    {
      id: 'lose.writing',
      claim: { hasWriter: true },
      headline: 'The write is on its way.',
      detail: 'It can reach only the nodes that you picked.',
      subject: {
        parts: ['messages:redo', 'records'],
        label: 'its redo records',
        phrase: 'The write',
      },
    },
    UNTIL_WRITTEN,
  ),
  uncommitted,
  'choosing repliers': chooseRepliers,
  restarting: () => ({
    id: 'lose.restarting',
    claim: { hasWriter: false, starting: [NEW_WRITER] },
    headline: `${NEW_WRITER} restarts as the writer.`,
    detail: 'Then it will ask the nodes what they have.',
    subject: { parts: [`machine:${NEW_WRITER}`], label: 'the next writer', phrase: NEW_WRITER },
    action: { label: 'Continue', ...AWAIT_NEW_WRITER },
  }),
  recovering: ({ repliers }) => ({
    id: 'lose.recovering',
    claim: { hasWriter: false },
    headline: 'A new writer asks the nodes what they have.',
    detail: 'Finding every commit takes three replies.',
    subject: {
      parts: ['messages:recovery', 'nodes'],
      label: 'recovery’s requests',
      phrase: 'asks the nodes',
    },
    action: awaitDecision(repliers.length),
  }),
  undecided,
  decided,
  reading: underWay(
    {
      id: 'lose.reading',
      claim: { isCommitted: true },
      headline: 'The client is about to read the row.',
      detail: 'It retries until it reaches the new writer.',
      subject: { parts: ['client'], label: 'your client', phrase: 'The client' },
    },
    UNTIL_READ,
  ),
  read,
};

function stepOf(stage: Stage, quorum: WriteQuorum): string {
  if (quorum === 3) return 'Quorum of 3';
  if (stage === 'reading' || stage === 'read') return 'Read back';
  return ['choosing holders', 'writing', 'uncommitted'].includes(stage) ? 'Write' : 'Crash';
}

export const question: Question = {
  steps: ['Write', 'Crash', 'Read back', 'Quorum of 3', 'Result'],
  isGuided: true,
  hasFixedZoom: true,
  opening: (run) => openingWithQuorum(run ? writeQuorumOf(run) : 4),
  warning: (run) => (writeQuorumOf(run) === 3 ? 'Write quorum of three: not Aurora' : undefined),
  wordIn: ({ interventions }) => interventions.flatMap(({ act }) => insertedWord(act) ?? [])[0],
  caption(moment) {
    const status = attemptStatus(moment);
    const quorum = writeQuorumOf(moment.run);
    return {
      step: stepOf(status.stage, quorum),
      ...CAPTIONS[status.stage](status, quorum, moment),
    };
  },
  createRenderer,
};
