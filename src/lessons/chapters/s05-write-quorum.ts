import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { QUORUM } from '../captions/library/write.ts';
import { dropNextMessageTo } from '../fault-acts.ts';
import { type Chapter, quiz } from './model/step.ts';
import { CONSISTENCY_POINT_STEPS } from './s05-consistency-points.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { insertOrder, readOneOrder, steadyLoadAct, updateOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

const ACKED_BY_FOUR = { type: 'acked', copies: 4 } as const;

const PERCENTILES = {
  median: { of: COMMIT_RETURNED, rank: 0.5, field: 'waitedUs' },
  most: { of: COMMIT_RETURNED, rank: 0.99, field: 'waitedUs' },
};
const USUAL_LATENCY = [
  { quantile: 0.5, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 1_150 },
  { quantile: 0.99, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 2_000 },
];

export const WRITE_QUORUM_CHAPTER: Chapter = {
  id: 's05',
  title: 'When a write commits',
  minutes: 5,
  question: 'How does the writer work out how much of the log is durable?',
  opening: openingAfterActs(idleClusterOpening(NO_FAILURE_DETECTION), [insertOrder(7, 'tea')], 0.6),
  corrections: ['1', '12', '21'],
  steps: [
    {
      id: 'count',
      title: 'Count the acks',
      intro: {
        headline:
          'Two [[acks|acknowledgement]] have arrived, both from [[Availability Zone|AZ]] A.',
        detail:
          'The writer sent one row’s changes, as [[redo records|redo record]], to six [[segments|segment]]. Each sends an ack once they are on its disk.',
        subject: {
          parts: ['count', 'record:A3', 'record:A4'],
          label: 'acks from A3 and A4',
          phrase: 'have arrived',
        },
      },
      group: 1,
      picture: { follows: 'write' },
      prediction: quiz({
        question: 'AZ A has acked twice. Which other acks are needed?',
        choices: {
          'One each from AZs B and C':
            'A common misconception is that every AZ must acknowledge. Then losing an AZ would stop all writes (SIGMOD 2017, §2.1).',
          'Any two, even from the same AZ':
            'Any four of the six segments overlap with any three. So whichever three are asked later, at least one has the record.',
          'Two chosen in advance':
            'Then one slow disk among the chosen segments would delay every commit.',
        },
        answer: 'Any two, even from the same AZ',
      }),
      action: { label: 'Wait for more acks' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'Four acks from two AZs were enough.',
        detail:
          'After {waited}, the writer replies “committed”, without waiting for AZ C. Any four of the six segments make a [[write quorum]].',
        subject: QUORUM.caption({ acked: ['A3', 'A4', 'B3', 'B4'], copies: 6 }).subject,
        more: 'The fourth ack made the transaction’s last record, its [[commit record]], durable. The write quorum of a [[protection group (PG)|PG]] is the number of segments that must store a record before it is durable.',
      },
      placeholders: { waited: COMMIT_WAIT },
      claims: [
        { noted: ACKED_BY_FOUR },
        ...(['1/e', '1/f'] as const).map((segment) => ({
          not: { noted: { type: 'acked' as const, segment } },
        })),
      ],
      presenterNotes:
        'Take a vote before you run the step. Then point out the two acks that arrive after the commit has returned.',
    },
    {
      id: 'pace',
      title: 'Under load',
      intro: {
        headline: 'One commit is a small sample. Time 200 of them.',
        detail: 'The application will now write 400 times per second.',
        subject: { parts: ['client'], label: 'sends the writes', phrase: 'The application' },
      },
      group: 0,
      action: { label: 'Start the workload', acts: [steadyLoadAct(400)] },
      until: { noted: COMMIT_RETURNED, times: 200 },
      outcome: {
        headline: 'Half of the commits finished within {median}: the [[median|p50]].',
        detail:
          'And 99% finished within {most}: the [[99th percentile (p99)|p99]]. Each commit waited for its fourth ack, and not for the last two.',
        subject: { parts: ['count'], label: 'the latest commit’s acks', phrase: 'its fourth ack' },
      },
      placeholders: PERCENTILES,
      claims: USUAL_LATENCY,
      presenterNotes: 'Write both numbers on the board, to compare with the next step.',
    },
    {
      id: 'slow',
      title: 'One slow node',
      intro: {
        headline: 'Now make one storage node ten times slower.',
        detail:
          'Node C1 holds segments of two of the four protection groups. Does the median change? Does p99?',
        subject: { parts: ['machine:C1'], label: 'about to slow down', phrase: 'Node C1' },
        more: 'Both its disk and its network slow down.',
      },
      group: 0,
      action: {
        label: 'Slow down node C1',
        acts: [{ op: 'slow', target: 'C1', on: true }],
      },
      until: [{ noted: { type: 'node', state: 'slow' } }, { noted: COMMIT_RETURNED, times: 200 }],
      outcome: {
        headline: 'Almost no change: median {median}, p99 {most}.',
        detail:
          'C1’s acks arrive late, but no commit waits for them. The four fastest acks form the [[write quorum]].',
        subject: {
          parts: ['machine:C1', 'count'],
          label: 'no commit waits for it',
          phrase: 'C1’s acks',
        },
        more: 'A common misconception is that commits are fast because all nodes have the same data at the same time. They are fast because any four acks are enough (SIGMOD 2018, §2.3; SIGMOD 2017, §3.2).',
      },
      placeholders: PERCENTILES,
      claims: [{ check: 'node', id: 'C1', is: 'slow' }, ...USUAL_LATENCY],
      presenterNotes:
        'Ask what two slow nodes would do, and then three. The quorum hides two slow segments in a protection group, but not three.',
    },
    ...CONSISTENCY_POINT_STEPS,
    {
      id: 'three',
      title: 'Only three acks',
      intro: {
        headline: 'Can one stalled write hold up other commits?',
        detail:
          'First stall one, in this idle cluster. The network will lose the next message to A4, B4, and C4.',
        subject: {
          parts: ['machine:A4', 'machine:B4', 'machine:C4'],
          label: 'three will miss the write',
          phrase: 'A4, B4, and C4',
        },
      },
      group: 1,
      picture: { show: ['segments', 'axis', 'all columns'] },
      opening: idleClusterOpening(NO_FAILURE_DETECTION),
      action: {
        label: 'Write a row',
        acts: [...dropNextMessageTo('1/b', '1/d', '1/f'), insertOrder(7, 'tea')],
      },
      until: [
        { noted: { type: 'drop-armed' }, times: 3 },
        { noted: { type: 'acked', copies: 3 } },
        { check: 'waiting', atLeast: 1 },
      ],
      outcome: {
        headline: 'LSN {lsn} has only three acks, so the client waits.',
        detail:
          'Its transaction stays in the writer’s [[commit queue]] until the [[VDL]] reaches it.',
        subject: {
          parts: ['count', 'records', 'client'],
          label: 'the count: one ack short',
          phrase: 'only three acks',
        },
        more: 'The write has not failed: the other three segments will get the record from their peers.',
      },
      placeholders: { lsn: { of: { type: 'acked', copies: 3 }, field: 'lsn', as: 'name' } },
      claims: [{ not: { noted: ACKED_BY_FOUR } }, { not: { noted: COMMIT_RETURNED } }],
      presenterNotes:
        'Keep the simulation paused. The next step must happen before gossip delivers the missing records.',
    },
    {
      id: 'own-four',
      title: 'A second commit',
      intro: {
        headline: 'While that commit waits, another client writes to PG 0.',
        detail:
          'No messages are lost there, so it will get its acks. Will this second commit return?',
        subject: {
          parts: ['nodes'],
          label: 'the second write goes here',
          phrase: 'another client writes',
        },
        more: 'A third client reads a row at the same time, to check whether the writer is blocked.',
      },
      group: 0,
      picture: { show: ['segments', 'axis', 'all columns'] },
      action: {
        label: 'Write to PG 0',
        acts: [updateOrder(1500, 'pot'), readOneOrder(1500, 'W')],
      },
      until: [
        { noted: ACKED_BY_FOUR },
        { check: 'waiting', atLeast: 2 },
        { noted: { type: 'replied' } },
      ],
      outcome: {
        headline: 'LSN {lsn} has four acks, but its commit waits too.',
        detail:
          'A commit returns only when all earlier records, in every protection group, are durable as well.',
        subject: {
          parts: ['count', 'marker:vdl'],
          label: 'the second write’s acks',
          phrase: 'waits too',
        },
        more: 'The writer is not blocked, though: commits are asynchronous, so no thread waits for them, and a read has returned in the meantime (SIGMOD 2017, §4.2.2).',
      },
      placeholders: { lsn: { of: ACKED_BY_FOUR, field: 'lsn', as: 'name' } },
      claims: [
        { not: { noted: COMMIT_RETURNED } },
        { not: { noted: { type: 'vdl' } } },
        { noted: { type: 'replied', instance: 'W' } },
      ],
      presenterNotes:
        'Diagrams of quorum writes often suggest that four acks are all a commit needs. Ask what could be lost if the second commit had returned and the writer had then crashed.',
    },
    {
      id: 'together',
      title: 'Across groups',
      intro: {
        headline: 'Two commits are waiting for a fourth copy in PG 1.',
        detail:
          'Its segments fetch missing records from each other, which is called [[gossip]]. Watch the [[VDL]].',
        subject: {
          parts: ['log:A4', 'log:B4', 'log:C4'],
          label: 'a fourth copy is missing',
          phrase: 'a fourth copy',
        },
      },
      group: 1,
      picture: { show: ['segments', 'axis', 'all columns'] },
      action: { label: 'Let the nodes gossip' },
      until: { noted: COMMIT_RETURNED, times: 2 },
      outcome: {
        headline: 'The VDL jumped from {from} to {to}, releasing both commits.',
        detail:
          'A fourth segment caught up. One writer numbers the records and counts the acks, so storage nodes never need to vote.',
        subject: {
          parts: ['marker:vdl', 'logs'],
          label: 'the new VDL',
          phrase: 'jumped',
        },
        more: 'A common misconception is that replicating the log is what keeps the nodes consistent. Consistency comes from having one writer that assigns every LSN, so the storage nodes run no consensus protocol (SIGMOD 2018, §2.3).',
      },
      placeholders: {
        from: { of: { type: 'vdl' }, field: 'from', as: 'name' },
        to: { of: { type: 'vdl' }, field: 'to', as: 'name' },
      },
      claims: [
        { not: { noted: { type: 'vdl' }, times: 2 } },
        { noted: { type: 'gossip-filled' } },
        { not: { check: 'waiting', atLeast: 1 } },
      ],
      presenterNotes:
        'Replication alone does not order anything; the LSNs do. Ask how LSNs could be assigned if there were two writers.',
    },
  ],
};
