import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { crashActs, insertOrder, partitionActs } from '../setup/lesson-acts.ts';
import { openingWithTimedActs, type TimedActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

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
    {
      ...NO_FAILURE_DETECTION,
      replicas: 0,
      groups: 1,
      maxGroups: 1,
      pagesPerGroup: 31,
      hostsPerZone: 3,
      copyMbps: 1_000_000,
      backupEveryUs: 0,
      scrubEveryUs: 0,
      mutations,
    },
    [...partitionActs(WRITER_SIDE, ISOLATED_SIDE).map((act) => [1, act] as const), ...extraActs],
    atMs,
  );

const replaceSegment = { op: 'replace', target: '0/f', reason: 'suspected' } as const;

/** Crashes everything on the writer's side, ends the partition and restarts the writer. */
const crashWriterSideAndRecover = [
  ...crashActs(WRITER_SIDE),
  ...partitionActs(WRITER_SIDE, ISOLATED_SIDE, false),
  { op: 'restore', target: 'W' } as const,
];

export const HYDRATE_BEFORE_COUNTING_CHAPTER: Chapter = {
  id: 's19',
  title: 'When a new segment counts',
  minutes: 4,
  question: 'When can a new segment count toward a read quorum?',
  opening: partitionedOpening(['count-empty-member'], [[1.5, insertOrder(7, 'tea')]], 2.1),
  corrections: [],
  steps: [
    {
      id: 'write',
      title: 'Four segments have the row',
      intro: {
        headline: 'The network is partitioned.',
        detail: 'The writer can reach nodes A1, A2, B1, and C2.',
        more: 'Nodes B2 and C1 are on the other side, along with the spare node C3. Four of six [[segments|segment]] are still a [[write quorum]], and a row is on its way to them.',
      },
      view: 'cluster',
      focus: ['group:0', 'node:B2', 'node:C1'],
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'commit-returned' } },
      outcome: {
        headline: 'The commit returned after {waited}, with four acks.',
        detail:
          'Nodes B2 and C1 did not receive the row, and cannot get it while the network is partitioned.',
      },
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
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
        headline: 'The segment on C2 is marked suspect, and a new one on C3 will replace it.',
        detail:
          'During such a change, the paper’s [[quorum set]] for reads is three of the old six or three of the new six (SIGMOD 2018, §4.1).',
        more: 'In this run, recovery takes that literally: the new segment counts toward a [[read quorum]] immediately.',
      },
      view: 'cluster',
      focus: ['node:C3', 'node:C2', 'group:0'],
      prediction: {
        question: 'When is it safe for recovery to count the new segment’s reply?',
        choices: [
          {
            text: 'As soon as it is a member',
            feedback:
              'That is what the quorum set says, taken literally. But then one of the three segments may be empty.',
          },
          {
            text: 'Once it has everything that was durable when it joined',
            correct: true,
            feedback:
              'Then it can stand in for the segment that it replaces, and any three of six again include every durable record.',
          },
          {
            text: 'Once its pages have been copied',
            feedback:
              'If the source segment lacks the row, the copied pages lack it too. What matters is how far the new segment’s log is complete.',
          },
        ],
      },
      action: { label: 'Replace the segment on C2', acts: [replaceSegment] },
      until: {
        all: [
          { violated: 'I29' },
          { noted: { type: 'segment-state', segment: NEW_SEGMENT, state: 'complete' } },
        ],
      },
      outcome: {
        headline:
          'The checker immediately reported a violation of [[invariant]] I29: an empty segment counted toward a read quorum.',
        detail:
          'The new segment then copied its data from B2, a peer on its own side of the partition.',
        more: 'B2 does not have the row, so neither does the new segment.',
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
      title: 'A read quorum without the row',
      intro: {
        headline: 'Now the writer and all four nodes that have the row lose power.',
        detail: 'Then the network is reconnected and the writer restarts.',
        more: 'Only B2, C1, and C3 can reply. That is two of the old six segments, but three of the new six.',
      },
      view: 'cluster',
      focus: ['node:B2', 'node:C1', 'node:C3'],
      action: { label: 'Kill the writer’s side', acts: crashWriterSideAndRecover },
      until: { violated: 'I13' },
      outcome: {
        headline: 'B2, C1, and C3 replied, which is a [[read quorum]] by the paper’s definition.',
        detail: 'None of them has the row, so recovery truncated the log before it.',
        more: 'An acknowledged commit is lost (invariant I13), even though the four nodes that have it are only down, not destroyed.',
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
      title: 'Wait instead',
      intro: {
        headline: 'Here is the same run with the rule from chapter 10.',
        detail:
          'The new segment counts only after [[hydration]], once it has everything that was durable when it joined.',
        more: 'The row has been written, the replacement has started, and the power has failed. Now [[crash recovery|recovery]] queries the segments.',
      },
      view: 'cluster',
      focus: ['node:B2', 'node:C1', 'node:C3'],
      opening: partitionedOpening(
        [],
        [
          [2, insertOrder(7, 'tea')],
          [20, replaceSegment],
          ...crashWriterSideAndRecover.map((act) => [320, act] as const),
        ],
        321,
      ),
      action: { label: 'Run recovery' },
      until: { noted: { type: 'recovery-answered', answers: 3 } },
      outcome: {
        headline:
          'The same three segments replied, but the new one is not fully hydrated, so only two count.',
        detail: 'Recovery waits.',
        more: 'The price is that the database cannot accept writes for now. In return, nothing is lost.',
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
      title: 'One of the four is enough',
      intro: {
        headline: 'Restart node A1, one of the four that have the row.',
        detail: 'Its reply completes a [[read quorum]]: three of the old six.',
      },
      view: 'cluster',
      focus: ['node:A1', 'node:C3'],
      action: {
        label: 'Restart A1',
        acts: [{ op: 'restore', target: 'A1' }],
      },
      until: {
        all: [
          { noted: { type: 'recovery-points' } },
          { noted: { type: 'hydrated', segment: NEW_SEGMENT } },
        ],
      },
      outcome: {
        headline:
          'Recovery found the row and kept it. [[Gossip|gossip]] also delivered it to the new segment, which is now hydrated and counts toward quorums.',
        detail: 'Every acknowledged commit survived, and no invariant was violated.',
      },
      claims: [
        { noted: { type: 'recovery-points', vdl: 1003 } },
        { noted: { type: 'hydrated', segment: NEW_SEGMENT, scl: 1003 } },
        { not: { any: [{ violated: 'I13' }, { violated: 'I29' }] } },
      ],
      presenterNotes: 'Any one of the four nodes would have worked. Try another.',
    },
  ],
};
