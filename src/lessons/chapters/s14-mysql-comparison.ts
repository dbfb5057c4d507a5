import { steadyWorkload } from '../../scenario/demonstrations/demonstration.ts';
import { QUESTION_TITLES } from '../../scenario/question-titles.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

/** How long the step continues after Aurora commits, so that MySQL has time to commit too. */
const MYSQL_COMMIT_WAIT_US = 40_000;

export const MYSQL_COMPARISON_CHAPTER: Chapter = {
  id: 's14',
  title: 'Aurora versus mirrored MySQL',
  minutes: 3,
  question: QUESTION_TITLES.mysql,
  opening: idleClusterOpening(),
  corrections: ['12', '20'],
  steps: [
    {
      id: 'same',
      title: 'The same write on both systems',
      intro:
        'MySQL now runs alongside Aurora, with a standby in another [[Availability Zone (AZ)|AZ]]. As in the paper, the MySQL primary and standby each store their data on a mirrored network disk (SIGMOD 2017, §3.1). Everything you do is applied to both systems. Write one row and follow it through each.',
      view: 'compare',
      focus: ['instance:W'],
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')], autoplay: true },
      until: { since: { type: 'commit-returned' }, elapsedUs: MYSQL_COMMIT_WAIT_US },
      hint: 'Press W, then let the simulation run until both systems have committed.',
      outcome:
        'Aurora committed in {waited}, and MySQL took several times as long. MySQL writes in sequence: to its disk, that disk’s mirror, the standby, the standby’s disk, and its mirror. It does this for the redo log, and again for the [[binlog]], which is kept for restores. All four disks must respond, so in effect its [[write quorum]] is 4 of 4.',
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
      claims: [{ noted: { type: 'commit-returned' } }],
      presenterNotes:
        'Count the hops with the audience: two for Aurora and 12 for MySQL, because Aurora writes its six copies in parallel.',
    },
    {
      id: 'load',
      title: 'What each system writes',
      intro:
        'Start a steady workload, and compare the bytes per commit in the Inspect tab. MySQL writes its redo log and its [[binlog]]. Later it also writes each changed 16 KB page twice: first to a separate area and then in place, so that a crash cannot tear both copies. This is the [[double-write]].',
      view: 'compare',
      focus: ['instance:W'],
      action: {
        label: 'Start the workload',
        acts: [{ op: 'workload', workload: steadyWorkload(100) }],
        autoplay: true,
      },
      until: { noted: { type: 'commit-returned' }, times: 40 },
      hint: 'Press U to start a steady workload.',
      outcome:
        'Aurora sent only [[redo records|redo record]], to six [[segments|segment]]. That saves bytes and, at full load, I/Os: 0.95 per transaction versus 7.4 (SIGMOD 2017, Table 1). Pages need not be stored six times, either. Three of the six segments can be [[tail segments|F/T]], which keep only the log (SIGMOD 2018, §4.2). In this run, all six keep pages too.',
      claims: [{ noted: { type: 'commit-returned' }, times: 40 }, { noted: { type: 'coalesced' } }],
      presenterNotes:
        'Under light load, Aurora needs nearly six I/Os per commit, and the number falls as batches fill. That decline is an input, not a result: it follows from a limit of 2,408 batches per second, calibrated to Table 1.',
    },
    {
      id: 'slow',
      title: 'One slow disk',
      intro:
        'Disks are sometimes slow. With the workload still running, make one disk in each system ten times slower: node B1’s in Aurora, and the standby’s in MySQL.',
      view: 'compare',
      focus: ['node:B1'],
      prediction: {
        question: 'Which system’s commits slow down?',
        choices: [
          {
            text: 'Both, by about the same amount',
            feedback:
              'That would be true if every copy had to respond. Aurora waits only for the fastest four of six.',
          },
          {
            text: 'Only MySQL’s',
            correct: true,
            feedback:
              'Every MySQL commit waits for that disk twice. Aurora has five other segments and needs only four.',
          },
          {
            text: 'Neither: that disk is only a copy',
            feedback:
              'A synchronous copy is part of every commit. It protects the data, but its delays add to commit latency.',
          },
        ],
      },
      action: {
        label: 'Slow down one disk in each system',
        acts: [{ op: 'slow', target: 'B1', on: true }],
        autoplay: true,
      },
      until: { noted: { type: 'commit-returned' }, times: 40 },
      hint: 'Click “Slow down a disk” below the picture.',
      outcome:
        'Aurora’s commits are as fast as before, while MySQL’s wait for the slow disk. MySQL needs all four of its disks to have the data before a commit returns. Aurora does not wait for every copy: any four of six segments form a [[write quorum]].',
      claims: [
        { check: 'node', id: 'B1', is: 'slow' },
        { noted: { type: 'commit-returned' }, times: 40 },
      ],
      presenterNotes:
        'Point to p99 in the Inspect panel. The paper notes that MySQL’s steps are synchronous, so their latencies add up and one slow component delays everything (SIGMOD 2017, §3.1).',
    },
    {
      id: 'zone',
      title: 'An AZ goes down',
      intro:
        'Now kill Availability Zone B in both systems. Aurora loses a replica and two of its six segments. MySQL loses its standby and both of the standby’s disks.',
      view: 'compare',
      focus: ['zone:B'],
      action: {
        label: 'Kill AZ B',
        acts: [{ op: 'crash-zone', az: 'B' }],
        autoplay: true,
      },
      until: { noted: { type: 'commit-returned' }, times: 40 },
      hint: 'In the Inspect panel, open “Faults” and click “Kill AZ B”.',
      outcome:
        'Aurora keeps committing with the remaining four segments, all of which must now acknowledge each write. MySQL commits nothing until it gives up on its standby, and from then on its data is in a single AZ. This concludes the tour of how Aurora works. Next come the puzzles, and four chapters on passages in the papers that fail if taken literally.',
      claims: [
        { check: 'writes', group: 0, are: 'possible' },
        { check: 'healthy', group: 0, copies: 4 },
        { noted: { type: 'commit-returned' }, times: 40 },
      ],
      presenterNotes:
        'Run a few more seconds to see MySQL stop waiting for its standby. That timeout is a setting.',
    },
  ],
};
