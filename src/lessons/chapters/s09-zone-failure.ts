import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { insertOrder, readOneOrder, updateOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
const PAGE_ADMITTED = { type: 'page-admitted', instance: 'W' } as const;

export const ZONE_FAILURE_CHAPTER: Chapter = {
  id: 's09',
  title: 'Losing an AZ, plus one node',
  minutes: 2,
  question: 'What does an outage do to a volume with several protection groups?',
  opening: openingAfterActs(
    idleClusterOpening({ ...NO_FAILURE_DETECTION, cachePages: 16, replicas: 1 }),
    [{ op: 'crash-zone', az: 'C' }, insertOrder(7, 'tea')],
    1.032,
  ),
  corrections: ['13'],
  steps: [
    {
      id: 'two-each',
      title: 'An AZ is down',
      intro: {
        headline: '[[Availability Zone (AZ)|AZ]] C has lost power.',
        detail:
          'In the Fleet view, each hexagon is a 10 GB [[protection group (PG)|PG]], stored as six [[segments|segment]].',
        more: 'Select two groups and compare them. Did some groups lose more segments than others?',
      },
      view: 'fleet',
      focus: ['group:0', 'group:1', 'group:2', 'group:3'],
      action: {
        label: 'Select two protection groups',
        selects: ['group:0', 'group:1'],
      },
      outcome: {
        headline:
          'No: every protection group has two segments in each AZ. Each keeps four, exactly a [[write quorum]], so writes continue.',
        detail: 'A common misconception is that no AZ has a full copy of the data.',
        more: 'Each AZ has two copies. It is the individual [[storage node|node]] that holds only part of a large volume (SIGMOD 2017, §2.1; Aurora User Guide, June 2023).',
      },
      claims: [
        { check: 'spread', copies: 2 },
        ...[0, 1, 2, 3].map((group) => ({ check: 'healthy', group, copies: 4 }) as const),
        { check: 'commits', atLeast: 1 },
      ],
      presenterNotes:
        'Ask which nodes hold no part of PG 0. Answer: half of them. The 2017 paper describes six full copies. In the 2018 paper (§4.2), three of the six keep only the log; Redoscope places one such log-only segment in each AZ.',
    },
    {
      id: 'one-more',
      title: 'One more node fails',
      intro: {
        headline: 'Now node B2 crashes as well.',
        detail: 'Losing an AZ plus one more node is called [[AZ+1]].',
        more: 'Kill B2, then write to PG 0.',
      },
      view: 'cluster',
      focus: ['node:B2', 'group:0'],
      prediction: {
        question: 'Which protection groups lose their write quorum?',
        choices: [
          {
            text: 'None: seven of the 12 nodes are still up',
            feedback:
              'A quorum is counted among the six segments of one group, not among all nodes.',
          },
          {
            text: 'Those with a segment on B2',
            correct: true,
            feedback: 'PG 0 and PG 2 are down to three segments. PG 1 and PG 3 still have four.',
          },
          {
            text: 'All four',
            feedback:
              'PG 1 and PG 3 have no segment on B2, so they keep four. Their commits can still wait behind an earlier record of another group.',
          },
        ],
      },
      action: {
        label: 'Kill B2 and write a row',
        acts: [{ op: 'crash', target: 'B2' }, updateOrder(1400, 'pot')],
      },
      until: {
        all: [
          { noted: { type: 'node', state: 'down' } },
          { noted: { type: 'acked', copies: 3 } },
          { check: 'waiting', atLeast: 1 },
          { any: [0, 1, 2, 3].map((group) => ({ check: 'writes', group, are: 'waiting' })) },
        ],
      },
      outcome: {
        headline:
          'Three segments have the record at LSN {lsn} on disk, but three of six is not a [[write quorum]], so the commit waits.',
        detail: 'The client gets no error.',
        more: 'Its write has been neither lost nor rejected; there is no reply yet. PG 1 and PG 3 keep their quorum, but every later commit would wait behind this record.',
      },
      placeholders: { lsn: { of: { type: 'acked', copies: 3 }, field: 'lsn', as: 'name' } },
      claims: [
        { check: 'healthy', group: 0, copies: 3 },
        { check: 'healthy', group: 1, copies: 4 },
        { check: 'writes', group: 0, are: 'waiting' },
        { check: 'writes', group: 1, are: 'possible' },
        { not: { noted: COMMIT_RETURNED } },
      ],
      presenterNotes:
        'PG 1 and PG 3 still have four segments. Ask whether a commit there would return. It would not, because an earlier record is still waiting.',
    },
    {
      id: 'read',
      title: 'Three segments left',
      intro: {
        headline: 'Restart B2.',
        detail:
          'While it starts, read a row whose page must come from PG 2, which has only three segments left.',
        more: 'Does the read wait for B2? What happens to the waiting commit?',
      },
      view: 'cluster',
      focus: ['instance:W', 'group:2'],
      action: {
        label: 'Read order 1600 and restart B2',
        acts: [readOneOrder(1600, 'W'), { op: 'restore', target: 'B2' }],
      },
      until: { all: [{ noted: PAGE_ADMITTED }, { noted: COMMIT_RETURNED }] },
      outcome: {
        headline: 'The page arrived in {read}: one up-to-date segment is enough.',
        detail: 'The commit returned after {waited}, once B2 had caught up by [[gossip]].',
        more: 'Had B2 never come back, nothing committed would be lost either. Three segments are a [[read quorum]]: they overlap any four that stored a write, so lost segments can be rebuilt from them.',
      },
      placeholders: {
        read: { of: PAGE_ADMITTED, field: 'waitedUs', as: 'duration' },
        waited: { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' },
      },
      claims: [
        { quantile: 1, of: PAGE_ADMITTED, field: 'waitedUs', atMostUs: 2_000 },
        {
          any: (['2/a', '2/b', '2/c'] as const).map((segment) => ({
            noted: { type: 'page-answered', segment },
          })),
        },
        { check: 'healthy', group: 0, copies: 4 },
        { not: { check: 'waiting', atLeast: 1 } },
        { noted: { type: 'gossip-filled', segment: '0/d' } },
      ],
      presenterNotes:
        'Six segments, two per AZ, a write quorum of four, and a read quorum of three all follow from two goals: losing an AZ must not stop writes, and AZ+1 must not lose data (SIGMOD 2017, §2.1).',
    },
  ],
};
