import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import {
  dropNextMessageTo,
  insertOrder,
  readOneOrder,
  steadyLoadAct,
  updateOrder,
} from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';
import { CONSISTENCY_POINT_STEPS } from './s05-consistency-points.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
const ACKED_BY_FOUR = { type: 'acked', copies: 4 } as const;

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
          'A row’s redo records have been sent to six [[segments|segment]], two in each Availability Zone (AZ).',
        detail:
          'Each segment sends an [[acknowledgment (ack)|acknowledgement]] once the records are on its disk.',
        more: 'The hexagon counts the acks. Note which segments have replied when the commit returns.',
      },
      view: 'cluster',
      focus: ['group:1'],
      prediction: {
        question: 'Two acks have arrived, both from AZ A. Which others does the commit need?',
        choices: [
          {
            text: 'One from AZ B and one from AZ C',
            feedback:
              'A common misconception is that every AZ must acknowledge. Then losing an AZ would stop all writes (SIGMOD 2017, §2.1).',
          },
          {
            text: 'Any two, even from the same AZ',
            correct: true,
            feedback:
              'Any four of the six segments overlap with any three. So whichever three are asked later, at least one has the record.',
          },
          {
            text: 'Two that the writer chose in advance',
            feedback: 'Then one slow disk among the chosen segments would delay every commit.',
          },
        ],
      },
      action: { label: 'Run the simulation' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline:
          'The fourth ack made the [[commit record]] durable, and the commit returned after {waited}. The writer did not wait for the other two.',
        detail:
          'Four of six is the [[write quorum]] of a [[protection group (PG)|PG]]: the number of segments that must store a record before it is durable.',
      },
      placeholders: { waited: { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' } },
      claims: [{ noted: ACKED_BY_FOUR }, { not: { noted: { type: 'acked', copies: 5 } } }],
      presenterNotes:
        'Take a vote before you run the step. Then point out the two acks that arrive after the commit has returned.',
    },
    {
      id: 'pace',
      title: 'Commit latency under load',
      intro: {
        headline: 'One commit is a small sample.',
        detail:
          'Have the application write 400 times per second, and look at two measures of commit latency.',
        more: 'Half of all commits finish within the [[median|p50]], and 99% finish within the [[99th percentile (p99)|p99]].',
      },
      view: 'metrics',
      focus: ['instance:W'],
      action: { label: 'Start the workload', acts: [steadyLoadAct(400)] },
      until: { noted: COMMIT_RETURNED, times: 200 },
      outcome: {
        headline:
          'In this step, median commit latency was {median} and p99 was {most}. To chart both, click “Max latency” in the Inspect tab.',
        detail: '',
      },
      placeholders: {
        median: { of: COMMIT_RETURNED, rank: 0.5, field: 'waitedUs' },
        most: { of: COMMIT_RETURNED, rank: 0.99, field: 'waitedUs' },
      },
      claims: [
        { quantile: 0.5, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 1_150 },
        { quantile: 0.99, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 2_000 },
      ],
      presenterNotes: 'Write both numbers on the board, to compare with the next step.',
    },
    {
      id: 'slow',
      title: 'One slow node',
      intro: {
        headline: 'Now make node C1’s disk and network ten times slower.',
        detail: 'Two of the four protection groups have a segment on that node.',
        more: 'Does the median change? Does p99?',
      },
      view: 'metrics',
      focus: ['node:C1'],
      action: {
        label: 'Slow down node C1',
        acts: [{ op: 'slow', target: 'C1', on: true }],
      },
      until: {
        all: [{ noted: { type: 'node', state: 'slow' } }, { noted: COMMIT_RETURNED, times: 200 }],
      },
      outcome: {
        headline: 'The median was {median} and p99 was {most}: almost unchanged.',
        detail:
          'A common misconception is that commits are fast because all nodes have the same data at the same time.',
        more: 'C1 receives every record late, and it makes no difference. Commits are fast because any four acks form a [[write quorum]] (SIGMOD 2018, §2.3; SIGMOD 2017, §3.2).',
      },
      placeholders: {
        median: { of: COMMIT_RETURNED, rank: 0.5, field: 'waitedUs' },
        most: { of: COMMIT_RETURNED, rank: 0.99, field: 'waitedUs' },
      },
      claims: [
        { check: 'node', id: 'C1', is: 'slow' },
        { quantile: 0.5, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 1_150 },
        { quantile: 0.99, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 2_000 },
      ],
      presenterNotes:
        'Ask what two slow nodes would do, and then three. The quorum hides two slow segments in a protection group, but not three.',
    },
    ...CONSISTENCY_POINT_STEPS,
    {
      id: 'three',
      title: 'Only three acks',
      intro: {
        headline: 'This is a new, idle cluster.',
        detail: 'Drop the next message to three of PG 1’s six segments, then write a row.',
        more: 'Only three segments can acknowledge it. Watch the client.',
      },
      view: 'cluster',
      focus: ['group:1'],
      opening: idleClusterOpening(NO_FAILURE_DETECTION),
      action: {
        label: 'Drop three messages and write a row',
        acts: [...dropNextMessageTo('1/b', '1/d', '1/f'), insertOrder(7, 'tea')],
      },
      until: {
        all: [
          { noted: { type: 'drop-armed' }, times: 3 },
          { noted: { type: 'acked', copies: 3 } },
          { check: 'waiting', atLeast: 1 },
        ],
      },
      outcome: {
        headline: 'The record at LSN {lsn} has only three acks, so it is not durable.',
        detail:
          'Its transaction stays in the [[commit queue]], the writer’s list of commits that are waiting for the [[VDL]].',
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
        headline: 'While that commit is waiting, write a row to PG 0, where no messages are lost.',
        detail: 'Will this second commit return?',
        more: 'Also read a row from the writer, to check whether the writer is blocked.',
      },
      view: 'cluster',
      focus: ['group:0', 'group:1'],
      action: {
        label: 'Write to PG 0 and read a row',
        acts: [updateOrder(1500, 'pot'), readOneOrder(1500, 'W')],
      },
      until: {
        all: [
          { noted: ACKED_BY_FOUR },
          { check: 'waiting', atLeast: 2 },
          { noted: { type: 'replied' } },
        ],
      },
      outcome: {
        headline: 'The record at LSN {lsn} has four acks, but its commit waits too.',
        detail:
          'A commit returns only when all earlier records, in every protection group, are durable as well.',
        more: 'The writer is not blocked, though: commits are asynchronous, so no thread waits for them, and the read has already returned (SIGMOD 2017, §4.2.2).',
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
      title: 'One VDL for the whole volume',
      intro: {
        headline: 'Run the simulation.',
        detail: 'The segments of PG 1 will use [[gossip]] to fetch the missing records.',
        more: 'Watch the [[VDL]] and the two waiting clients.',
      },
      view: 'cluster',
      focus: ['instance:W', 'group:1'],
      action: { label: 'Run the simulation' },
      until: { noted: COMMIT_RETURNED, times: 2 },
      outcome: {
        headline:
          'A fourth segment caught up, the VDL jumped from {from} to {to}, and both commits returned.',
        detail:
          'A common misconception is that replicating the log is what keeps the nodes consistent.',
        more: 'Consistency comes from having one writer that assigns every LSN and counts the acks, so the storage nodes never need to run a consensus protocol (SIGMOD 2018, §2.3).',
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
