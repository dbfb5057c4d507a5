import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder, steadyLoadAct } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

export const MYSQL_COMPARISON_CHAPTER: Chapter = {
  id: 's14',
  title: 'Aurora versus mirrored MySQL',
  minutes: 2,
  question: 'What does each system write, and how does each handle an outage?',
  opening: openingAfterActs(idleClusterOpening(), [insertOrder(7, 'tea')], 63.081),
  corrections: ['12', '20'],
  steps: stepsWith({ view: 'compare' }, [
    {
      id: 'load',
      title: 'What each system writes',
      intro: {
        headline: 'How much does each system write for one commit?',
        detail:
          'MySQL writes its redo log and its [[binlog]], the log for replication. Later it writes each changed 16 KB page twice: the [[double-write]].',
        more: 'Both logs pass through a chain of four disks, so one slow disk delays every commit (SIGMOD 2017, §3.1). MySQL writes each page twice so that a crash cannot tear both copies. Aurora writes to its six segments in parallel.',
      },
      action: { label: 'Start the workload', acts: [steadyLoadAct(100)] },
      until: { noted: COMMIT_RETURNED, times: 40 },
      outcome: {
        headline: 'Aurora writes far fewer bytes, despite its six copies.',
        detail:
          'It sends only [[redo records|redo record]], and no pages or binlog. At full load, AWS measured 0.95 I/Os per transaction, versus 7.4 for MySQL.',
        more: 'The measurement is from SIGMOD 2017, Table 1. Pages need not be stored six times, either. Three of the six [[segments|segment]] can be [[tail segments|F/T]], which keep only the log (SIGMOD 2018, §4.2). In this run, all six keep pages too.',
      },
      claims: [{ noted: COMMIT_RETURNED, times: 40 }, { noted: { type: 'coalesced' } }],
      presenterNotes:
        'Under light load, Aurora needs nearly six I/Os per commit, and the number falls as batches fill. That decline is an input, not a result: it follows from a limit of 2,408 batches per second, calibrated to Table 1.',
    },
    {
      id: 'zone',
      title: 'An AZ goes down',
      intro: {
        headline: 'Availability Zone B will fail under Aurora and mirrored MySQL.',
        detail:
          'Aurora will lose a replica and two of its six segments. MySQL will lose its standby and the standby’s two disks.',
      },
      prediction: quiz({
        question: 'Which system keeps committing without a pause?',
        choices: {
          'Both: neither lost its writer':
            'MySQL’s standby is synchronous, so it is part of every commit.',
          'Only Aurora':
            'Aurora needs four of six segments. In effect, MySQL’s write quorum is four of four disks.',
          'Neither: both must first detect the failure':
            'Aurora has nothing to detect. The writer counts the first four acks, as always.',
        },
        answer: 'Only Aurora',
      }),
      action: {
        label: 'Kill AZ B',
        acts: [{ op: 'crash-zone', az: 'B' }],
      },
      until: { noted: COMMIT_RETURNED, times: 40 },
      outcome: {
        headline: 'Aurora keeps committing, and MySQL has stopped.',
        detail:
          'Aurora’s four remaining segments acknowledge every write. MySQL commits nothing until it gives up on its standby.',
        more: 'From then on, MySQL’s data is in a single Availability Zone.',
      },
      claims: [
        { check: 'writes', group: 0, are: 'possible' },
        { check: 'healthy', group: 0, copies: 4 },
        { noted: COMMIT_RETURNED, times: 40 },
      ],
      presenterNotes:
        'Run a few more seconds to see MySQL stop waiting for its standby. That timeout is a setting.',
    },
  ]),
};
