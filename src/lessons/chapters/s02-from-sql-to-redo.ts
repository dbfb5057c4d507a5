import { QUESTION_TITLES } from '../../scenario/question-titles.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

export const SQL_TO_REDO_CHAPTER: Chapter = {
  id: 's02',
  title: 'From SQL to redo',
  minutes: 2,
  question: QUESTION_TITLES.write,
  opening: idleClusterOpening(),
  corrections: ['11', '20'],
  steps: [
    {
      id: 'change',
      title: 'A row becomes redo records',
      intro:
        'An INSERT reaches the [[writer]], which changes two [[pages|page]] in memory: the page that receives the row, and an undo page that records how to roll the change back. A page is 16 KB in Aurora MySQL (AWS FAQ). Memory does not survive a crash, so the writer must send something to storage before it can commit.',
      view: 'cluster',
      focus: ['instance:W'],
      prediction: {
        question: 'For one row, how much data does the writer send to each of the six copies?',
        choices: [
          {
            text: 'The changed pages, 16 KB each',
            feedback:
              'Most databases eventually write changed pages back to disk. Aurora’s writer never sends a page, even when it drops one from its cache.',
          },
          {
            text: 'Each changed page twice, in case a crash tears one',
            feedback:
              'MySQL does this with its [[double-write]] buffer: 32 KB or more for a change of a few bytes (AWS re:Invent 2019). Aurora does not need one.',
          },
          {
            text: 'A few hundred bytes of log',
            correct: true,
            feedback:
              'The writer sends only a log of what changed. Storage can reconstruct the pages from that log (SIGMOD 2017, §3.2).',
          },
        ],
      },
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')], autoplay: true },
      until: { noted: { type: 'mtr-closed' } },
      hint: 'Press W, then press the period key (.) to advance one event at a time until the writer has logged the change.',
      outcome:
        'Each change to a page produced a [[redo record]], which holds the page number, the change, and a sequence number. Records that belong together form a [[mini-transaction (MTR)|MTR]], which is atomic: either all of its records take effect or none does. Nothing has left the writer yet.',
      claims: [{ not: { noted: { type: 'batch-sent' } } }],
      presenterNotes:
        'Ask the audience to guess the number of bytes, and write the guesses down for the next step.',
    },
    {
      id: 'send',
      title: 'Only the log is sent',
      intro:
        'The writer collects the redo records for one [[protection group|PG]] into a [[batch]] and sends it to the group’s six [[segments|segment]]. It never waits for a batch to fill: as soon as the network is ready, it sends whatever it has. Run the simulation until the batch is sent.',
      view: 'cluster',
      focus: ['instance:W'],
      action: { label: 'Send the batch', autoplay: true },
      until: { noted: { type: 'batch-sent' } },
      hint: 'Press the period key (.) until the records leave the writer.',
      outcome:
        'In this run the batch carries {records} records, or {bytes} bytes to each of the six segments. It is sometimes said that Aurora saves network traffic because storage nodes apply the log. More precisely, the saving comes from the writer never sending a page (SIGMOD 2017, §3.2).',
      placeholders: {
        records: { of: { type: 'batch-sent' }, field: 'count', as: 'number', which: 'first' },
        bytes: { of: { type: 'batch-sent' }, field: 'bytes', as: 'number', which: 'first' },
      },
      claims: [{ not: { noted: { type: 'commit-returned' } } }],
      presenterNotes:
        'Compare the result with the guesses. Table 1 of SIGMOD 2017 reports 7.7 times fewer I/Os per transaction than mirrored MySQL.',
    },
    {
      id: 'number',
      title: 'One order for the whole log',
      intro:
        'In the Log view, each column is one redo record. Its number is its [[log sequence number (LSN)|LSN]]. The writer gives each record the next LSN, regardless of its page, table, or protection group. Because a single writer assigns every LSN, the whole volume has one total order. Select a record.',
      view: 'log',
      focus: ['instance:W'],
      action: {
        label: 'Select the record with LSN 1001',
        selects: ['record:1001'],
        autoplay: false,
      },
      until: { selected: ['record'], distinct: 1 },
      hint: 'Click a column in the Log view, or move to it with the arrow keys and press Enter.',
      outcome:
        'A diamond marks the last record of each [[mini-transaction|MTR]], called a consistency point LSN (CPL). The pages are structurally consistent at a CPL, but may not be between two of them. This will matter later: after a crash, the log must end at a CPL.',
      claims: [{ check: 'instance', id: 'W', is: 'writer' }],
      presenterNotes:
        'Point between two diamonds and ask what a query would see halfway through a page split. In Redoscope an LSN counts records; in MySQL’s InnoDB it counts bytes of log.',
    },
    {
      id: 'durable',
      title: 'The commit waits for the log',
      intro:
        'A transaction ends with a [[commit record]]. The writer replies “committed” once the log is durable up to that record, meaning that it is stored on enough segments to survive a crash. The point up to which the log is durable is the [[volume durable LSN (VDL)|VDL]]. Run the simulation until the VDL reaches the commit record.',
      view: 'cluster',
      focus: ['instance:W'],
      action: { label: 'Run the simulation', autoplay: true },
      until: { noted: { type: 'commit-returned' } },
      hint: 'Press Space, or press the period key (.) until the commit returns.',
      outcome:
        'The commit returned after {waited}. A common misconception is that Aurora does not use write-ahead logging. In fact it takes write-ahead logging to its conclusion: the log is written first, the commit waits for the log, and the writer writes nothing else (SIGMOD 2017, §3.2 and §4.2.2).',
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
