import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder, updateOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

const GROUPS = [0, 1, 2, 3];
const ALL_SEGMENTS = {
  show: ['all nodes', 'all segments'],
  hide: ['lsns', 'durable line', 'write parts', 'values'],
} as const;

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
  corrections: ['2', '13'],
  steps: stepsWith({ picture: ALL_SEGMENTS }, [
    {
      id: 'two-each',
      title: 'An AZ is down',
      intro: {
        headline: 'AZ C is down, and this volume has four protection groups.',
        detail:
          'Each node holds [[segments|segment]] of two [[protection groups|PG]], named in its row. Did some groups lose more than others?',
        subject: { parts: ['zone:C'], label: 'four nodes down', phrase: 'AZ C is down' },
      },
      action: { label: 'Compare the groups' },
      outcome: {
        headline: 'Every group lost two segments and keeps four.',
        detail:
          'Each group has two segments in every [[Availability Zone (AZ)|AZ]]. Four are a [[write quorum]], so writes continue.',
        subject: {
          parts: ['zone:C'],
          label: 'two segments of each group',
          phrase: 'lost two segments',
        },
        more: 'So each AZ has two full copies of the data. It is the individual [[storage node|node]] that holds only part of a large volume (SIGMOD 2017, §2.1; Aurora User Guide, June 2023).',
      },
      claims: [
        { check: 'spread', copies: 2 },
        ...GROUPS.flatMap((group) => [
          { check: 'healthy', group, copies: 4 } as const,
          { check: 'writes', group, are: 'possible' } as const,
        ]),
      ],
      presenterNotes:
        'Ask which nodes hold no part of PG 0. Answer: half of them. The 2017 paper describes six full copies. In the 2018 paper (§4.2), three of the six keep only the log; Redoscope places one such log-only segment in each AZ.',
    },
    {
      id: 'one-more',
      title: 'One more node fails',
      intro: {
        headline: 'Next, node B2 will fail as well.',
        detail:
          'Losing an AZ plus one more node is called [[AZ+1]]. A client will then update a row in PG 0.',
        subject: { parts: ['machine:B2'], label: 'the next node to fail', phrase: 'node B2' },
      },
      group: 0,
      prediction: quiz({
        question: 'Without B2, which protection groups lose their write quorum?',
        choices: {
          'None: seven of 12 nodes are up':
            'A quorum is counted among the six segments of one group, not among all nodes.',
          'Those with a segment on B2':
            'PG 0 and PG 2 are down to three segments. PG 1 and PG 3 still have four.',
          'All four':
            'PG 1 and PG 3 have no segment on B2, so they keep four. Their commits can still wait behind another group’s earlier record.',
        },
        answer: 'Those with a segment on B2',
      }),
      action: {
        label: 'Kill B2 and write',
        acts: [{ op: 'crash', target: 'B2' }, updateOrder(1400, 'pot')],
      },
      until: [
        { noted: { type: 'node', state: 'down' } },
        { noted: { type: 'acked', copies: 3 } },
        { check: 'waiting', atLeast: 1 },
        { any: GROUPS.map((group) => ({ check: 'writes', group, are: 'waiting' })) },
      ],
      outcome: {
        headline: 'PG 0 and PG 2 have lost their write quorum.',
        detail:
          'With three segments, PG 0 cannot commit the update. Later commits would wait behind it, even in PG 1 and PG 3.',
        subject: {
          parts: ['count', 'machine:B2'],
          label: 'one ack short',
          phrase: 'With three segments',
        },
        more: 'The client gets no error: the record at LSN {lsn} is neither lost nor rejected. Nothing committed is lost either. Three segments are a [[read quorum]]: they overlap any four that stored a write, so lost segments can be rebuilt from them. The design has two goals: losing an AZ must not stop writes, and AZ+1 must not lose data (SIGMOD 2017, §2.1).',
      },
      placeholders: { lsn: { of: { type: 'acked', copies: 3 }, field: 'lsn', as: 'name' } },
      claims: [
        ...GROUPS.map((group) => ({ check: 'healthy', group, copies: group % 2 ? 4 : 3 }) as const),
        { check: 'writes', group: 0, are: 'waiting' },
        { check: 'writes', group: 1, are: 'possible' },
        { not: { noted: COMMIT_RETURNED } },
      ],
      presenterNotes:
        'PG 1 and PG 3 still have four segments. Ask whether a commit there would return. It would not, because an earlier record is still waiting.',
    },
  ]),
};
