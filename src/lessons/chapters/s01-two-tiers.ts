import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

export const TWO_TIERS_CHAPTER: Chapter = {
  id: 's01',
  title: 'The parts of a cluster',
  minutes: 1,
  question: 'What are the two tiers of an Aurora cluster, and what does each hold?',
  opening: openingAfterActs(idleClusterOpening(), [insertOrder(7, 'tea')], 0.476),
  corrections: ['2', '14'],
  steps: [
    {
      id: 'database',
      title: 'The database tier',
      intro: {
        headline: 'An Aurora cluster has two tiers.',
        detail:
          'The upper tier holds the [[database instances|instance]], which handle SQL, transactions, and locks.',
        more: 'Only the [[writer]], W, can change data. The two [[read replicas|replica]], R1 and R2, serve read-only queries. Data is divided into fixed-size [[pages|page]], and each instance keeps recently used pages in memory, in its [[buffer cache]]. No instance stores data on a local disk. Select the writer.',
      },
      view: 'cluster',
      focus: ['instance:W'],
      action: { label: 'Select the writer', selects: ['instance:W'] },
      outcome: {
        headline: 'An instance keeps all of its state in memory.',
        detail:
          'A crash erases that state, yet no committed row is lost, because the lower tier has it.',
      },
      claims: [{ check: 'instance', id: 'W', is: 'writer' }],
      presenterNotes:
        'Point to the number of cached pages in the Inspect panel. That cache is the only data an instance holds.',
    },
    {
      id: 'storage',
      title: 'The storage tier',
      intro: {
        headline:
          'The lower tier consists of [[storage nodes|node]]: purpose-built servers with local disks, shared by many clusters.',
        detail: 'Aurora does not use EBS, the AWS network block store.',
        more: 'Together the nodes hold this cluster’s [[volume]], which the writer and all replicas have open at the same time. Select a storage node.',
      },
      view: 'cluster',
      focus: ['node:A1'],
      action: { label: 'Select node A1', selects: ['node:A1'] },
      outcome: {
        headline:
          'A node holds a few pieces of this volume (two, here) alongside pieces of other volumes.',
        detail:
          'Each piece is a [[segment]]: up to 10 GB of pages, plus the log of changes to them (SIGMOD 2017).',
        more: 'Citations of SIGMOD 2017 and SIGMOD 2018 refer to the two papers that Aurora’s designers presented at that conference.',
      },
      claims: [{ check: 'node', id: 'A1', is: 'up' }],
      presenterNotes:
        'Ask what else might be stored on the same node. Answer: segments of other customers’ volumes.',
    },
    {
      id: 'group',
      title: 'Six copies',
      intro: {
        headline: 'The volume is divided into 10 GB slices.',
        detail:
          'Each slice is stored six times, as six [[segments|segment]] on six different nodes, which together form a [[protection group (PG)|PG]].',
        more: 'In the Fleet view, each hexagon is one protection group. Select one. How many of its segments are in each Availability Zone?',
      },
      view: 'fleet',
      focus: ['group:0'],
      action: { label: 'Select PG 0', selects: ['group:0'] },
      outcome: {
        headline: 'Two in each Availability Zone (AZ).',
        detail: 'Aurora is often described as keeping three copies, one per AZ, but it keeps six.',
        more: 'Note also that the smallest unit is the segment, not the protection group: each segment fails, and is repaired, independently (SIGMOD 2017, §2.1 and §2.2).',
      },
      claims: [
        { check: 'groups', atLeast: 2 },
        { check: 'healthy', group: 0, copies: 6 },
      ],
      presenterNotes: 'Read out the AZs around the hexagon: A, A, B, B, C, C.',
    },
  ],
};
