import type { TimedActs } from '../../scenario/demonstrations/demonstration.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { crashActs, partitionActs } from '../fault-acts.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { openingWithTimedActs, SINGLE_GROUP_CONFIG, scheduleAt } from './setup/openings.ts';

/**
 * The two sides of the partition. The writer's side has four of the six segments. The isolated side
 * has the other two and a spare node.
 */
const WRITER_SIDE = ['W', 'A1', 'A2', 'B1', 'C2'];
const ISOLATED_SIDE = ['B2', 'C1', 'C3'];
const NEW_SEGMENT = '0/g@C3';

/**
 * An opening with one protection group, a spare node in each zone, and the network partitioned.
 * Copying a segment takes less than 100 ms.
 */
const partitionedOpening = (
  mutations: readonly MutationName[],
  extraActs: TimedActs = [],
  atMs = 1.5,
) =>
  openingWithTimedActs(
    { ...SINGLE_GROUP_CONFIG, hostsPerZone: 3, copyMbps: 1_000_000, mutations },
    [...scheduleAt(1, partitionActs(WRITER_SIDE, ISOLATED_SIDE)), ...extraActs],
    atMs,
  );

const replaceSegment = { op: 'replace', target: '0/f', reason: 'suspected' } as const;

/** Crashes everything on the writer's side, ends the partition and restarts the writer. */
const crashWriterSideAndRecover = [
  ...crashActs(WRITER_SIDE),
  ...partitionActs(WRITER_SIDE, ISOLATED_SIDE, false),
  { op: 'restore', target: 'W' } as const,
];

const REPAIR_PICTURE = { show: ['axis'], hide: ['services', 'mtrs'] } as const;

export const HYDRATE_BEFORE_COUNTING_CHAPTER: Chapter = {
  id: 's19',
  title: 'When a new segment counts',
  minutes: 4,
  question: 'When can a new segment count toward a read quorum?',
  opening: partitionedOpening(['count-empty-member'], [[1.5, insertOrder(7, 'tea')]], 2.1),
  corrections: [],
  steps: stepsWith({ picture: REPAIR_PICTURE }, [
    {
      id: 'write',
      title: 'A commit',
      intro: {
        headline: 'A partition cuts B2, C1, and spare node C3 off.',
        detail:
          'A row is on its way to the other four [[segments|segment]], which are still a [[write quorum]].',
        subject: {
          parts: ['machine:B2', 'machine:C1', 'machine:C3'],
          label: 'the unreachable nodes',
          phrase: 'B2, C1, and spare node C3',
        },
        more: 'The writer can reach nodes A1, A2, B1, and C2. This run also counts a replacement segment too early, which will matter once a repair starts.',
      },
      group: 0,
      action: { label: 'Wait for the acks' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'The row committed on A1, A2, B1, and C2.',
        detail:
          'It took {waited}. B2 and C1 do not have the row, and cannot get it across the partition.',
        subject: {
          parts: ['record:A1', 'record:A2', 'record:B1', 'record:C2', 'count'],
          label: 'the row’s four copies',
          phrase: 'A1, A2, B1, and C2',
        },
      },
      placeholders: { waited: COMMIT_WAIT },
      claims: [
        { noted: { type: 'acked', copies: 4 } },
        { noted: { type: 'persisted', segment: '0/f' } },
        { not: { noted: { type: 'persisted', segment: '0/d' } } },
        { not: { noted: { type: 'persisted', segment: '0/e' } } },
      ],
      presenterNotes: 'Write the names of the four nodes on the board. You will need them shortly.',
    },
    {
      id: 'join',
      title: 'A new segment joins',
      intro: {
        headline: 'Next, a new segment on C3 will replace C2’s.',
        detail:
          'During the change, the paper’s [[read quorum]] is three of the old six or three of the new six. This run takes that literally.',
        subject: { parts: ['machine:C3', 'machine:C2'], label: 'the spare node', phrase: 'on C3' },
        more: 'The segment on C2 is marked suspect. The paper gives this [[quorum set]] for reads in SIGMOD 2018, §4.1. Taken literally, it lets the new segment count immediately.',
      },
      group: 0,
      picture: ({ hosts }) => ({
        ...REPAIR_PICTURE,
        copies: hosts.some(({ segments }) => segments.includes(NEW_SEGMENT))
          ? [{ from: 'B2', to: 'C3' }]
          : [],
      }),
      prediction: quiz({
        question: 'When can recovery safely count the new segment’s reply?',
        choices: {
          'As soon as it is a member':
            'That is what the quorum set says, taken literally. But then one of the three segments may be empty.',
          'Once it has every earlier durable record':
            'With everything that was durable when it joined, it can stand in for the old segment. Any three again include every durable record.',
          'Once its pages have been copied':
            'If the source segment lacks the row, the copied pages lack it too. What matters is how far the log is complete.',
        },
        answer: 'Once it has every earlier durable record',
      }),
      action: { label: 'Replace C2’s segment', acts: [replaceSegment] },
      until: [
        { violated: 'I29' },
        { noted: { type: 'segment-state', segment: NEW_SEGMENT, state: 'complete' } },
      ],
      outcome: {
        headline: 'C3 counts toward a read quorum without having the row.',
        detail:
          'It copied its data from B2, on its own side of the partition. B2 lacks the row, so C3 does too.',
        subject: {
          parts: ['machine:C3'],
          label: 'the unfinished copy',
          phrase: 'without having the row',
        },
        more: 'The checker reported a violation of [[invariant]] I29 as soon as C3 joined: an empty segment counted toward a read quorum.',
      },
      claims: [
        { noted: { type: 'hydrated', segment: NEW_SEGMENT, scl: 0 } },
        { noted: { type: 'copied', segment: NEW_SEGMENT, source: '0/d' } },
        { not: { noted: { type: 'membership', step: 'forward' } } },
      ],
      presenterNotes: 'Ask which three of the seven segments lack the row.',
    },
    {
      id: 'miss',
      title: 'Recovery',
      intro: {
        headline: 'Next, the writer and the row’s four nodes will lose power.',
        detail:
          'The partition will end, and the writer will restart. Only B2, C1, and C3 can reply: three of the new six.',
        subject: {
          parts: ['machine:A1', 'machine:A2', 'machine:B1', 'machine:C2', 'machine:W'],
          label: 'every node with the row fails next',
          phrase: 'the row’s four nodes',
        },
      },
      action: { label: 'Kill the writer’s side', acts: crashWriterSideAndRecover },
      until: { violated: 'I13' },
      outcome: {
        headline: 'Counting C3 too early lost an acknowledged commit.',
        detail:
          'B2, C1, and C3 passed for a [[read quorum]]. None has the row, so recovery truncated the log before it.',
        subject: {
          parts: ['machine:C3', 'machine:B2', 'machine:C1'],
          label: 'none has the row: commit lost',
          phrase: 'None has the row',
        },
        more: 'They are only two of the old six segments. The checker reports a violation of invariant I13, even though the four nodes that have the row are only down, not destroyed.',
      },
      claims: [
        { noted: { type: 'recovery-answered', segment: NEW_SEGMENT, hasReadQuorum: true } },
        { noted: { type: 'recovery-points', vdl: 1000 } },
      ],
      presenterNotes:
        'In this model, there are 450 ways to pair a minimal write quorum from before the change with a minimal read quorum during it. Ten of those pairs do not overlap.',
    },
    {
      id: 'wait',
      title: 'The correct rule',
      intro: {
        headline: 'Now the same failures happen under the safe rule.',
        detail:
          'C3 counts only after [[hydration]], once it has everything that was durable when it joined. The writer is restarting.',
        subject: {
          parts: ['machine:C3'],
          label: 'counts only once it is complete',
          phrase: 'C3 counts only',
        },
        more: 'The row has been written, the replacement has started, and the power has failed. Next, [[crash recovery|recovery]] queries the segments. This is the rule that Redoscope normally uses.',
      },
      picture: { ...REPAIR_PICTURE, notes: { C3: { wordings: ['not counted'], tone: 'warn' } } },
      opening: partitionedOpening(
        [],
        [
          [2, insertOrder(7, 'tea')],
          [20, replaceSegment],
          ...scheduleAt(320, crashWriterSideAndRecover),
        ],
        321,
      ),
      action: { label: 'Run recovery' },
      until: { noted: { type: 'recovery-answered', answers: 3 } },
      outcome: {
        headline: 'Only two of the three replies count, so recovery waits.',
        detail:
          'C3 is not fully hydrated. The database cannot accept writes for now, but nothing is lost.',
        subject: {
          parts: ['machine:C3', 'count'],
          label: 'not counted: recovery waits',
          phrase: 'two of the three replies',
        },
      },
      claims: [
        { noted: { type: 'recovery-answered', segment: NEW_SEGMENT, hasReadQuorum: false } },
        { check: 'instance', id: 'W', is: 'recovering' },
        { check: 'reads', group: 0, are: 'waiting' },
        { not: { any: [{ violated: 'I13' }, { violated: 'I29' }] } },
      ],
      presenterNotes:
        'The design gives up availability here to preserve durability: waiting is acceptable, but losing a commit is not.',
    },
    {
      id: 'kept',
      title: 'A segment returns',
      intro: {
        headline: 'A1 is one of the four nodes that have the row.',
        detail: 'Its reply would complete a [[read quorum]]: three of the old six.',
        subject: { parts: ['machine:A1'], label: 'down, but it has the row', phrase: 'A1' },
      },
      action: {
        label: 'Restart A1',
        acts: [{ op: 'restore', target: 'A1' }],
      },
      until: [
        { noted: { type: 'recovery-points' } },
        { noted: { type: 'hydrated', segment: NEW_SEGMENT } },
      ],
      outcome: {
        headline: 'Recovery found the row on A1 and kept it.',
        detail:
          '[[Gossip|gossip]] also delivered it to C3, which is now hydrated and counts toward quorums. No acknowledged commit was lost.',
        subject: {
          parts: ['record:A1', 'marker:vdl'],
          label: 'the row’s record',
          phrase: 'the row on A1',
        },
      },
      claims: [
        { noted: { type: 'recovery-points', vdl: 1003 } },
        { noted: { type: 'hydrated', segment: NEW_SEGMENT, scl: 1003 } },
        { not: { any: [{ violated: 'I13' }, { violated: 'I29' }] } },
      ],
      presenterNotes: 'Any one of the four nodes would have worked. Try another.',
    },
  ]),
};
