import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { QUESTION_TITLES } from '../../scenario/question-titles.ts';
import { insertOrder, readOneOrder, updateOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
const REPLIED = { type: 'replied' } as const;

export const ZONE_FAILURE_CHAPTER: Chapter = {
  id: 's09',
  title: 'Losing an AZ, plus one node',
  minutes: 3,
  question: QUESTION_TITLES.zone,
  opening: idleClusterOpening({ ...NO_FAILURE_DETECTION, cachePages: 16, replicas: 1 }),
  corrections: ['13'],
  steps: [
    {
      id: 'two-each',
      title: 'Two segments per AZ',
      intro:
        'Aurora stores each 10 GB [[protection group (PG)|PG]] as six copies, called [[segments|segment]], spread over three [[Availability Zones (AZs)|AZ]]. The Fleet view shows every group and where its segments are. Select two groups and compare them. Do the nodes of a single AZ hold all the data?',
      view: 'fleet',
      focus: ['group:0', 'group:1', 'group:2', 'group:3'],
      action: {
        label: 'Select two protection groups',
        selects: ['group:0', 'group:1'],
        autoplay: false,
      },
      until: { selected: ['group', 'segment', 'node', 'zone'], distinct: 2 },
      hint: 'Press 4 to open the Fleet view, then select two protection groups or two segments.',
      outcome:
        'Yes: every protection group has two of its six segments in each AZ. A common misconception is that no AZ has a full copy of the data. Each AZ has two copies. It is the individual [[storage node|node]] that holds only part of a large volume (SIGMOD 2017, §2.1; Aurora User Guide, June 2023).',
      claims: [
        { check: 'spread', copies: 2 },
        { check: 'healthy', group: 0, copies: 6 },
        { check: 'healthy', group: 1, copies: 6 },
      ],
      presenterNotes:
        'Ask which nodes hold no part of PG 0. Answer: half of them. The 2017 paper describes six full copies. In the 2018 paper (§4.2), three of the six keep only the log; Redoscope places one such log-only segment in each AZ.',
    },
    {
      id: 'zone',
      title: 'An AZ goes down',
      intro:
        'Availability Zone C loses power, taking down four storage nodes and two segments of every protection group. Kill AZ C and write a row. But first, predict what one more failure would do.',
      view: 'cluster',
      focus: ['zone:C'],
      prediction: {
        question: 'AZ C goes down, and then one node in AZ B does too. What still works?',
        choices: [
          {
            text: 'Nothing: a third of the data is gone',
            feedback:
              'No data is gone. AZs A and B each hold two segments of every protection group.',
          },
          {
            text: 'Reads, but not writes',
            correct: true,
            feedback:
              'With only the AZ down, the remaining four segments are a write quorum. One more failure leaves three: too few to write, but between them they still hold every committed write.',
          },
          {
            text: 'Reads and writes: half of the segments remain',
            feedback:
              'If three of six could accept a write, the other three could accept a conflicting one, with no way to tell which is right.',
          },
        ],
      },
      action: {
        label: 'Kill AZ C and write a row',
        acts: [{ op: 'crash-zone', az: 'C' }, insertOrder(7, 'tea')],
        autoplay: true,
      },
      until: { all: [{ noted: { type: 'zone', state: 'down' } }, { noted: COMMIT_RETURNED }] },
      hint: 'Select a node in AZ C and press Shift+X, then press W.',
      outcome:
        'The commit returned after {waited}. Four segments remain, and the [[write quorum]] is four. There is no margin left: every write now waits for the slowest of the four.',
      placeholders: { waited: { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' } },
      claims: [
        { check: 'healthy', group: 0, copies: 4 },
        { check: 'healthy', group: 1, copies: 4 },
        { check: 'writes', group: 0, are: 'possible' },
        { noted: { type: 'acked', copies: 4 } },
      ],
      presenterNotes:
        'Nothing was elected or switched over. The writer received two fewer acks, and that is all.',
    },
    {
      id: 'one-more',
      title: 'One more node fails',
      intro:
        'Now node B2 crashes as well. Losing an AZ plus one more node is called [[AZ+1]], and it is the failure that Aurora is designed to survive. B2 holds segments of PG 0 and PG 2. Kill it, then write to PG 0.',
      view: 'cluster',
      focus: ['node:B2', 'group:0'],
      action: {
        label: 'Kill B2 and write a row',
        acts: [{ op: 'crash', target: 'B2' }, updateOrder(1400, 'pot')],
        autoplay: true,
      },
      until: {
        all: [
          { noted: { type: 'node', state: 'down' } },
          { noted: { type: 'acked', copies: 3 } },
          { check: 'waiting', atLeast: 1 },
          { any: [0, 1, 2, 3].map((group) => ({ check: 'writes', group, are: 'waiting' })) },
        ],
      },
      hint: 'Select node B2 and press X. Then press W until a commit has to wait.',
      outcome:
        'Three segments have the record at LSN {lsn} on disk, but three of six is not a [[write quorum]], so the commit waits. The client gets no error. Its write has been neither lost nor rejected; there is no reply yet.',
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
      title: 'Reads continue',
      intro:
        'Now read a row from the writer. Its page is not cached, so it must come from storage.',
      view: 'cluster',
      focus: ['instance:W', 'group:2'],
      action: { label: 'Read order 1600', acts: [readOneOrder(1600, 'W')], autoplay: true },
      until: { noted: REPLIED },
      hint: 'Read order 1600 in the SQL panel. Use a separate session, because a session that is waiting for a commit cannot run another statement.',
      outcome:
        'The read succeeded: the writer knows which segments are up to date, and one is enough. Even a restarted writer, with no such knowledge, needs only three. That is the [[read quorum]]: any three of six overlap the four that stored a write. So every committed write can still be found, and lost segments can be rebuilt.',
      claims: [
        { noted: { type: 'page-admitted', instance: 'W' } },
        { check: 'reads', group: 0, are: 'possible' },
        { check: 'reads', group: 2, are: 'possible' },
        { check: 'waiting', atLeast: 1 },
      ],
      presenterNotes:
        'Six segments, two per AZ, a write quorum of four, and a read quorum of three all follow from two goals: losing an AZ must not stop writes, and AZ+1 must not lose data (SIGMOD 2017, §2.1).',
    },
    {
      id: 'back',
      title: 'Nothing was lost',
      intro: 'Restart node B2, leaving AZ C down. Watch the waiting commit.',
      view: 'cluster',
      focus: ['node:B2', 'instance:W'],
      action: { label: 'Restart B2', acts: [{ op: 'restore', target: 'B2' }], autoplay: true },
      until: { all: [{ noted: { type: 'node', state: 'up' } }, { noted: COMMIT_RETURNED }] },
      hint: 'Select node B2, press X, and let the simulation run.',
      outcome:
        'B2 fetched the missing record from its peers by [[gossip]], which completed the write quorum. The commit returned after {waited}: late, but intact. What if B2 had never come back? Aurora would build a new segment on another node, as the next chapter shows.',
      placeholders: { waited: { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' } },
      claims: [
        { check: 'healthy', group: 0, copies: 4 },
        { check: 'writes', group: 0, are: 'possible' },
        { not: { check: 'waiting', atLeast: 1 } },
        { noted: { type: 'gossip-filled', segment: '0/d' } },
      ],
      presenterNotes:
        'Ask what happens if four segments of one protection group are destroyed. That exceeds the design and requires a restore from backup. Four segments that are only down lose nothing.',
    },
  ],
};
