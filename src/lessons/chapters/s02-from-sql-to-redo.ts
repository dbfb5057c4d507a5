import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

export const SQL_TO_REDO_CHAPTER: Chapter = {
  id: 's02',
  title: 'Anatomy of a write',
  minutes: 2,
  question: 'How are the changes of one statement grouped, numbered, and committed?',
  // The commit record exists, and the batch has not left yet.
  opening: openingAfterActs(idleClusterOpening(), [insertOrder(7, 'tea')], 0.28),
  corrections: ['11', '20'],
  steps: stepsWith({ group: 1 }, [
    {
      id: 'change',
      title: 'Redo records',
      intro: {
        headline: 'One INSERT has produced three [[redo records|redo record]] in the [[writer]].',
        detail:
          'One adds the row, one records how to roll it back, and one commits. They travel to storage together, in a [[batch]].',
        subject: {
          parts: ['record:W', 'machine:W'],
          label: 'the INSERT’s redo',
          phrase: 'One INSERT',
        },
        claim: { batchesSent: 0, showsInside: true },
        more: 'The INSERT changed two [[pages|page]] in the writer’s memory: the page that receives the row, and an undo page. Each change, and then the commit, produced a record. A batch goes to the six [[segments|segment]] of one [[protection group|PG]], on six [[storage nodes|node]]. Each replies with an [[acknowledgment (ack)|acknowledgement]].',
      },
      picture: { opened: { id: 'W' }, follows: 'write', hide: ['count', 'durable line'] },
      prediction: quiz({
        question: 'When does the writer send a batch?',
        claim: { batchesSent: 0 },
        choices: {
          'When it is full':
            'Full batches would save messages, but on a quiet database a commit could wait indefinitely.',
          'When a fixed timer expires':
            'A timer would add its delay to every commit on a quiet database.',
          'As soon as the network is ready':
            'The first record starts the send, and later records join the batch until it leaves (SIGMOD 2018, §2.2).',
        },
        answer: 'As soon as the network is ready',
      }),
      action: { label: 'Send the batch' },
      until: { noted: { type: 'persisted' }, times: 5 },
      outcome: {
        headline: 'The batch left with only {records} small records.',
        detail:
          'The writer did not wait for more. Under load, records join a batch until the network is ready, so batches grow without a timer.',
        subject: {
          parts: ['records'],
          label: 'the whole batch',
          phrase: 'The batch',
        },
        more: 'Aurora saves network traffic because the writer never sends a 16 KB page (SIGMOD 2017, §3.2). MySQL writes each changed page twice, because of its [[double-write]] buffer.',
      },
      placeholders: { records: { of: { type: 'persisted' }, field: 'count', as: 'number' } },
      claims: [{ noted: { type: 'persisted', count: 3 } }],
      presenterNotes:
        'Ask the audience to guess the size of the batch. Table 1 of SIGMOD 2017 reports 7.7 times fewer I/Os per transaction than mirrored MySQL.',
    },
    {
      id: 'number',
      title: 'Log order',
      intro: {
        headline: 'Every record gets the next [[log sequence number (LSN)|LSN]].',
        detail:
          'Each column of the logs is one LSN. A single writer assigns them all, so the whole [[volume]] has one order.',
        subject: { parts: ['logs'], label: 'logs, in LSN order', phrase: 'Each column' },
        more: 'The order does not depend on a record’s page, table, or protection group. In Redoscope an LSN counts records; in MySQL’s InnoDB it counts bytes of log.',
      },
      picture: {
        follows: 'write',
        show: ['axis', 'mtrs', 'all columns'],
        hide: ['durable line', 'messages'],
      },
      action: {
        label: 'Look at the logs',
      },
      outcome: {
        headline: 'Records that belong together form a [[mini-transaction (MTR)|MTR]].',
        detail:
          'All of them take effect, or none does. A diamond marks the last record of each, where the pages are consistent.',
        subject: {
          parts: ['records'],
          label: 'grouped: all or nothing',
          phrase: 'Records that belong together',
        },
        more: 'That record’s LSN is called a [[consistency point LSN (CPL)|CPL]]. The pages are structurally consistent at a CPL, but may not be between two of them. After a crash, the log must therefore end at a CPL.',
      },
      claims: [{ check: 'instance', id: 'W', is: 'writer' }],
      presenterNotes:
        'Point between two diamonds and ask what a query would see halfway through a page split.',
    },
    {
      id: 'durable',
      title: 'The commit',
      intro: {
        headline: 'An INSERT ends with LSN 1003, its [[commit record]].',
        detail:
          'The client waits until the log is durable up to that record: stored on four of the six nodes.',
        subject: {
          parts: ['records', 'client'],
          label: 'records, ending in a commit',
          phrase: 'LSN 1003',
        },
      },
      picture: { follows: 'write', show: ['axis', 'all columns'] },
      action: { label: 'Wait for the commit' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'After {waited}, the writer replies “committed”.',
        detail:
          'This is write-ahead logging, taken to its conclusion: the commit waits for the log, and the writer writes nothing else.',
        subject: {
          parts: ['count', 'client'],
          label: 'log durable: committed',
          phrase: 'replies “committed”',
        },
        more: 'A common misconception is that Aurora does not use write-ahead logging. In fact the log is written first, and no page has changed in storage yet (SIGMOD 2017, §3.2 and §4.2.2).',
      },
      placeholders: { waited: COMMIT_WAIT },
      claims: [{ noted: { type: 'vdl', to: 1003 } }, { not: { noted: { type: 'coalesced' } } }],
      presenterNotes:
        'Ask what is missing from the picture. Answer: the writer sends storage no pages, no checkpoints, and no double-writes.',
    },
  ]),
};
