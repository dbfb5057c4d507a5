import { hostIds } from '../../sim/aurora/volume/topology.ts';
import { partsOf } from '../../text/subject.ts';
import { type Chapter, quiz } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { insertOrder, insertOrdersInTransaction, USER_SESSION } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

export const RECORD_ROUTING_CHAPTER: Chapter = {
  id: 's03',
  title: 'Where a write goes',
  minutes: 2,
  question: 'Which storage nodes receive a redo record, and what decides that?',
  opening: openingAfterActs(idleClusterOpening(), [insertOrder(7, 'tea')], 1.032),
  corrections: ['3', '4', '5'],
  steps: [
    {
      id: 'another-group',
      title: 'Another row',
      intro: {
        headline: 'One row of the orders table went to these six nodes.',
        detail:
          'They hold [[protection group (PG)|PG]] 1, one of four. Now write a row at the other end of the same table.',
        subject: { parts: ['nodes'], label: 'the first row’s nodes', phrase: 'these six nodes' },
      },
      picture: { follows: 'write', show: ['all segments'], hide: ['durable line', 'client'] },
      prediction: quiz({
        question: 'Which nodes receive the second row’s redo records?',
        choices: {
          'The same six: it’s the same table':
            'Storage deals in page numbers, not tables. One table can span many protection groups.',
          'The six that store its page':
            'Only the nodes of the page’s protection group receive the records (SIGMOD 2017, §3.2).',
          'All 12, and six ignore them':
            'A broadcast would work, but half of the traffic would be wasted. The writer knows which nodes store each page.',
        },
        answer: 'The six that store its page',
      }),
      action: {
        label: 'Write the second row',
        acts: [insertOrder(2195, 'pot')],
      },
      until: [
        { any: [0, 2, 3].map((group) => ({ noted: { type: 'batch-sent' as const, group } })) },
        { noted: COMMIT_RETURNED },
      ],
      outcome: {
        headline: 'This row went to PG {group}, on the other six nodes.',
        detail:
          'Only the page number decides. Each group holds a fixed range of pages, so one table can span many groups.',
        subject: {
          parts: ['nodes'],
          label: 'the second row’s nodes',
          phrase: 'the other six nodes',
        },
        more: 'The query engine knows nothing about groups. Below it, the writer’s storage driver sorts [[redo records|redo record]] by page and sends each group its share (SIGMOD 2017, §3.2; SIGMOD 2018, §2.2). A page never moves to another group. So “six storage nodes” is true of one group only: a 64 TB volume has 6,400 groups, or 38,400 segments, spread over many nodes (SIGMOD 2018, §4).',
      },
      placeholders: {
        group: { of: { type: 'batch-sent' }, which: 'first', field: 'group', as: 'name' },
      },
      claims: [
        { noted: { type: 'batch-sent', group: 0 } },
        { not: { noted: { type: 'batch-sent', group: 1 } } },
      ],
      presenterNotes:
        'Ask what the SQL layer would need to know to choose a group. It deals in tables and rows. Pages exist only below it.',
    },
    {
      id: 'two-groups',
      title: 'One transaction, two groups',
      intro: {
        headline: 'What if one transaction changes pages in two groups?',
        detail:
          'Write two rows, in protection groups (PGs) 0 and 1. Each group receives only its own records, and the groups never communicate.',
        subject: {
          parts: ['machine:W'],
          label: 'the writer of both groups',
          phrase: 'one transaction',
        },
      },
      picture: { show: ['all segments', 'all columns'], hide: ['client'] },
      action: {
        label: 'Write both rows',
        acts: [
          insertOrdersInTransaction([
            [8, 'mug'],
            [2196, 'rug'],
          ]),
        ],
      },
      until: [
        { noted: { type: 'pgcl', group: 0 } },
        { noted: { type: 'pgcl', group: 1 } },
        { noted: { type: 'commit-returned', session: USER_SESSION } },
      ],
      outcome: {
        headline: 'It committed after {waited}, with no two-phase commit.',
        detail:
          'All records share one order. So the writer checks one condition, by itself: is everything up to the [[commit record]] durable?',
        subject: {
          parts: ['marker:vdl', ...partsOf('record', hostIds(4))],
          label: 'one durable point for both groups',
          phrase: 'one condition',
        },
        more: 'Four segments in each group acknowledged their own records. There was no voting, and no coordinator.',
      },
      placeholders: { waited: COMMIT_WAIT },
      claims: [
        { noted: { type: 'batch-sent', group: 0 } },
        { noted: { type: 'batch-sent', group: 1 } },
      ],
      presenterNotes:
        'If the audience knows two-phase commit, ask which component would be the coordinator and what it would have to log.',
    },
  ],
};
