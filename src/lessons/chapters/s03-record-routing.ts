import { insertOrder, insertOrdersInTransaction, USER_SESSION } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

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
      title: 'Another row of the same table',
      intro: {
        headline:
          'These 12 storage nodes hold four [[protection groups (PGs)|PG]] of six [[segments|segment]] each.',
        detail:
          'The writer has sent one row’s [[redo records|redo record]] to the six nodes of PG 1.',
        more: 'Now write a row at the other end of the same table.',
      },
      view: 'cluster',
      focus: ['group:0', 'group:1'],
      prediction: {
        question: 'Which nodes receive the second row’s redo records?',
        choices: [
          {
            text: 'The same six, because it is the same table',
            feedback:
              'Storage deals in page numbers, not tables. One table can span many protection groups.',
          },
          {
            text: 'The six that store the row’s page',
            correct: true,
            feedback:
              'Only the nodes of the page’s protection group receive the records (SIGMOD 2017, §3.2).',
          },
          {
            text: 'All 12; nodes without the page ignore them',
            feedback:
              'A broadcast would work, but half of the traffic would be wasted. The writer knows which nodes store each page.',
          },
        ],
      },
      action: {
        label: 'Write a row with a distant key',
        acts: [insertOrder(2195, 'pot')],
      },
      until: {
        all: [
          { any: [0, 2, 3].map((group) => ({ noted: { type: 'batch-sent' as const, group } })) },
          { noted: { type: 'commit-returned' } },
        ],
      },
      outcome: {
        headline:
          'This time PG {group} received the records, and nothing was sent to the other six nodes.',
        detail:
          'Aurora is often said to send its log to “six storage nodes”. That is true of one protection group, but each group has its own six.',
        more: 'A 64 TB volume has 6,400 groups, or 38,400 segments, spread over many nodes (SIGMOD 2018, §4).',
      },
      placeholders: {
        group: { of: { type: 'batch-sent' }, which: 'first', field: 'group', as: 'name' },
      },
      claims: [
        { noted: { type: 'batch-sent', group: 0 } },
        { not: { noted: { type: 'batch-sent', group: 1 } } },
      ],
      presenterNotes:
        'One table spans two protection groups. Storage deals in page numbers, not tables.',
    },
    {
      id: 'the-map',
      title: 'Mapping pages to groups',
      intro: {
        headline: 'The page number determines the [[protection group|PG]].',
        detail: 'Each group holds a fixed range of pages, and a page never moves to another group.',
        more: 'In the Fleet view, select two groups in turn, and compare their pages and their nodes.',
      },
      view: 'fleet',
      focus: ['group:0', 'group:1'],
      action: { label: 'Select PG 0, then PG 1', selects: ['group:0', 'group:1'] },
      outcome: {
        headline: 'A common misconception is that the query engine chooses the protection group.',
        detail: 'That engine knows nothing about groups.',
        more: 'Below the SQL layer, the writer’s storage driver sorts redo records by page and sends each group its share (SIGMOD 2017, §3.2; SIGMOD 2018, §2.2).',
      },
      claims: [{ check: 'groups', atLeast: 2 }],
      presenterNotes:
        'Ask what the SQL layer would need to know to choose a group. It deals in tables and rows. Pages exist only below it, and the page number determines the group.',
    },
    {
      id: 'two-groups',
      title: 'One transaction, two groups',
      intro: {
        headline: 'What if one transaction changes pages in two protection groups?',
        detail: 'Write two rows in a single transaction.',
        more: 'Each group receives only its own redo records, and the two groups never communicate.',
      },
      view: 'cluster',
      focus: ['group:0', 'group:1'],
      action: {
        label: 'Write two rows in one transaction',
        acts: [
          insertOrdersInTransaction([
            [8, 'mug'],
            [2196, 'rug'],
          ]),
        ],
      },
      until: {
        all: [
          { noted: { type: 'pgcl', group: 0 } },
          { noted: { type: 'pgcl', group: 1 } },
          { noted: { type: 'commit-returned', session: USER_SESSION } },
        ],
      },
      outcome: {
        headline:
          'Four segments in each group acknowledged, and the commit returned after {waited}. There was no voting and no two-phase commit.',
        detail:
          'Because all records share one order, the writer has only one condition to check, and can check it locally: is everything up to the [[commit record]] durable?',
      },
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
      claims: [
        { noted: { type: 'batch-sent', group: 0 } },
        { noted: { type: 'batch-sent', group: 1 } },
        { not: { noted: { type: 'batch-sent', group: 2 } } },
        { not: { noted: { type: 'batch-sent', group: 3 } } },
      ],
      presenterNotes:
        'If the audience knows two-phase commit, ask which component would be the coordinator and what it would have to log.',
    },
  ],
};
