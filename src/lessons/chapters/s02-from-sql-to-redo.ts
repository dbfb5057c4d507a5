import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

export const SQL_TO_REDO_CHAPTER: Chapter = {
  id: 's02',
  title: 'Anatomy of a write',
  minutes: 2,
  question: 'How are the changes of one statement grouped, numbered, and committed?',
  opening: openingAfterActs(idleClusterOpening(), [insertOrder(7, 'tea')], 0.8),
  corrections: ['11', '20'],
  steps: [
    {
      id: 'change',
      title: 'A row becomes redo records',
      intro: {
        headline:
          'An INSERT has changed two [[pages|page]] in the [[writer]]’s memory: the page that receives the row, and an undo page that records how to roll it back.',
        detail:
          'Each change, and then the commit, produced a [[redo record]], one column of the Log view.',
        more: 'Records that belong together form a [[mini-transaction (MTR)|MTR]]: either all of them take effect or none does. They travel in one [[batch]] to their [[protection group|PG]].',
      },
      view: 'log',
      focus: ['instance:W', 'group:1'],
      prediction: {
        question: 'When does the writer send a batch?',
        choices: [
          {
            text: 'When it is full',
            feedback:
              'Full batches would save messages, but on a quiet database a commit could wait indefinitely.',
          },
          {
            text: 'When a fixed timer expires',
            feedback: 'A timer would add its delay to every commit on a quiet database.',
          },
          {
            text: 'As soon as the network is ready',
            correct: true,
            feedback:
              'The first record starts the send, and later records join the batch until it leaves (SIGMOD 2018, §2.2).',
          },
        ],
      },
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'persisted' } },
      outcome: {
        headline: 'Another [[segment]] stored the batch.',
        detail:
          'It holds only {records} small records, because the writer sent it without waiting for more.',
        more: 'Aurora saves network traffic because the writer never sends a 16 KB page (SIGMOD 2017, §3.2). MySQL writes each changed page twice, because of its [[double-write]] buffer.',
      },
      placeholders: { records: { of: { type: 'persisted' }, field: 'count', as: 'number' } },
      claims: [{ not: { noted: { type: 'commit-returned' } } }],
      presenterNotes:
        'Ask the audience to guess the size of the batch. Table 1 of SIGMOD 2017 reports 7.7 times fewer I/Os per transaction than mirrored MySQL.',
    },
    {
      id: 'number',
      title: 'One order for the whole log',
      intro: {
        headline: 'In the Log view, each column is one redo record.',
        detail: 'Its number is its [[log sequence number (LSN)|LSN]].',
        more: 'The writer gives each record the next LSN, regardless of its page, table, or protection group. Because a single writer assigns every LSN, the whole volume has one total order. Select a record.',
      },
      view: 'log',
      focus: ['instance:W'],
      action: {
        label: 'Select the record with LSN 1001',
        selects: ['record:1001'],
      },
      outcome: {
        headline:
          'A diamond marks the last record of each [[mini-transaction|MTR]], called a consistency point LSN (CPL).',
        detail:
          'The pages are structurally consistent at a CPL, but may not be between two of them.',
        more: 'This will matter later: after a crash, the log must end at a CPL.',
      },
      claims: [{ check: 'instance', id: 'W', is: 'writer' }],
      presenterNotes:
        'Point between two diamonds and ask what a query would see halfway through a page split. In Redoscope an LSN counts records; in MySQL’s InnoDB it counts bytes of log.',
    },
    {
      id: 'durable',
      title: 'The commit waits for the log',
      intro: {
        headline: 'A transaction ends with a [[commit record]].',
        detail:
          'The writer replies “committed” once the log is durable up to that record, meaning that it is stored on enough segments to survive a crash.',
        more: 'Run the simulation until the commit returns.',
      },
      view: 'cluster',
      focus: ['instance:W'],
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'commit-returned' } },
      outcome: {
        headline:
          'The commit returned after {waited}. A common misconception is that Aurora does not use write-ahead logging.',
        detail:
          'In fact it takes write-ahead logging to its conclusion: the log is written first, the commit waits for the log, and the writer writes nothing else (SIGMOD 2017, §3.2 and §4.2.2).',
      },
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
      claims: [
        { noted: { type: 'vdl' } },
        { not: { noted: { type: 'coalesced' } } },
        { not: { noted: { type: 'evicted' } } },
      ],
      presenterNotes:
        'Ask what is missing from the picture. Answer: the writer sends storage no pages, no checkpoints, and no double-writes.',
    },
  ],
};
