import { insertOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

/** One protection group, with a spare third node in each zone to host a replacement segment. */
const ONE_GROUP_CONFIG = {
  groups: 1,
  maxGroups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 3,
  replicas: 1,
};

export const SEGMENT_REPAIR_CHAPTER: Chapter = {
  id: 's10',
  title: 'Repairing a segment',
  minutes: 3,
  question: 'Which segments count toward a quorum while one is being replaced?',
  opening: openingAfterActs(
    idleClusterOpening(ONE_GROUP_CONFIG),
    [{ op: 'lose', target: 'B2' }],
    0,
  ),
  corrections: [],
  steps: [
    {
      id: 'suspect',
      title: 'Detecting the failure',
      intro: {
        headline:
          'Node B2 has been destroyed, along with one of this [[protection group|PG]]’s six [[segments|segment]].',
        detail: 'No repair has started, because a silent node may come back.',
        more: 'A segment becomes suspect when the writer stops getting its acks, or when a monitoring agent cannot reach its node (SIGMOD 2018, §4.1). The [[control plane]], which tracks every group’s members, then picks a replacement in the same Availability Zone. Write one row.',
      },
      view: 'cluster',
      focus: ['node:B2', 'group:0'],
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')] },
      until: {
        all: [
          { noted: { type: 'membership', step: 'added' } },
          { check: 'write sets', group: 0, count: 2 },
        ],
      },
      outcome: {
        headline: 'The row committed immediately.',
        detail:
          'The segment was marked suspect {silence} after the write, and a new, empty segment was created on node B3.',
        more: 'This raised the [[membership epoch]], the version number of the group’s member list. Segments reject requests that are based on an older list.',
      },
      placeholders: {
        silence: { from: { type: 'batch-sent' }, to: { type: 'suspected' } },
      },
      claims: [
        { noted: { type: 'commit-returned' } },
        { noted: { type: 'suspected', group: 0 } },
        { noted: { type: 'host-chosen', segment: '0/g@B3' } },
        { noted: { type: 'membership', epoch: 2, step: 'added' } },
        { not: { noted: { type: 'hydrated' } } },
      ],
      presenterNotes:
        'The one-second timeout is Redoscope’s choice; the papers give no figure. A suspect segment may turn out to be healthy.',
    },
    {
      id: 'both',
      title: 'A write during the repair',
      intro: {
        headline: 'The new segment is empty, and the suspect one may still come back.',
        detail:
          'This [[membership change|quorum set]] leads from the old six segments to the new six, which differ in one member.',
        more: 'Write a row before it finishes.',
      },
      view: 'cluster',
      focus: ['group:0'],
      prediction: {
        question: 'What does a write need while the new segment is being filled?',
        choices: [
          {
            text: 'Four of the old six, as before',
            feedback:
              'Then only three of the new six might have the write, which would be too few once the old list is dropped.',
          },
          {
            text: 'Four of the old six and four of the new six',
            correct: true,
            feedback:
              'Whichever list is kept in the end, it has every write. Any four of the five segments on both lists satisfy both quorums.',
          },
          {
            text: 'It has to wait until the repair is done',
            feedback:
              'Then every repair would stop the database. In Aurora, writes never wait for a membership change.',
          },
        ],
      },
      action: {
        label: 'Write another row',
        acts: [insertOrder(8, 'milk')],
      },
      until: { noted: { type: 'commit-returned' } },
      outcome: {
        headline:
          'The commit returned after {waited}, with four acks from the old list and four from the new one.',
        detail: 'A rule that combines quorums like this is called a [[quorum set]].',
        more: 'The new segment does not count toward a [[read quorum]] yet, because it lacks the older records.',
      },
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
      claims: [
        { not: { noted: { type: 'hydrated' } } },
        { not: { noted: { type: 'membership' } } },
        { check: 'write sets', group: 0, count: 2 },
      ],
      presenterNotes:
        'Point to the two hexagons joined by “and”: there is one for each member list, and each must reach four. Excluding the empty segment from read quorums is Redoscope’s rule. The paper’s quorum set includes it, and chapter 19 shows why that is unsafe.',
    },
    {
      id: 'filled',
      title: 'Filling the new segment',
      intro: {
        headline: 'The new segment copies its data from its peers, a process called [[hydration]].',
        detail:
          'It first copies up to 10 GB of pages, then the redo records that were written in the meantime.',
        more: 'Run the simulation. When is the old member list dropped?',
      },
      view: 'fleet',
      focus: ['node:B3', 'group:0'],
      action: { label: 'Run the simulation' },
      until: {
        all: [
          { check: 'write sets', group: 0, count: 1 },
          { check: 'healthy', group: 0, copies: 6 },
        ],
      },
      outcome: {
        headline:
          'Once the new segment had caught up, it counted toward read quorums too, and a second membership change dropped the old list.',
        detail: 'Hydration took {took} at the copy speed set for this run.',
        more: 'The paper estimates about 10 seconds for 10 GB over a 10 Gbps link (SIGMOD 2017, §2.2).',
      },
      placeholders: { took: { from: { type: 'copied' }, to: { type: 'hydrated' } } },
      claims: [
        { noted: { type: 'hydrated', group: 0 } },
        { noted: { type: 'membership', epoch: 3, step: 'forward' } },
        { check: 'healthy', group: 0, copies: 6 },
      ],
      presenterNotes:
        'Fast repair is what makes the data durable. To lose a read quorum, a second segment and an AZ that contains neither segment would have to fail within these few seconds (SIGMOD 2017, §2.2).',
    },
    {
      id: 'again',
      title: 'A node that only crashes',
      intro: {
        headline: 'This time the node crashes but keeps its disk.',
        detail: 'Kill node C2 and write a row.',
        more: 'Will its segment be replaced anyway?',
      },
      view: 'cluster',
      focus: ['node:C2', 'group:0'],
      action: {
        label: 'Kill node C2 and write one row',
        acts: [{ op: 'crash', target: 'C2' }, insertOrder(9, 'salt')],
      },
      until: {
        all: [
          { noted: { type: 'membership', step: 'added' } },
          { check: 'write sets', group: 0, count: 2 },
        ],
      },
      outcome: {
        headline: 'Yes.',
        detail:
          'The writer stopped getting acks from C2, and there is no way to tell whether it will come back.',
        more: 'Its segment was marked suspect, and a replacement was added on node C3. Two member lists are in force again while the new segment hydrates. This time, though, everything that C2 acknowledged is still on its disk.',
      },
      claims: [
        { noted: { type: 'commit-returned' } },
        { noted: { type: 'suspected', by: 'W' } },
        { noted: { type: 'host-chosen', segment: '0/h@C3' } },
        { check: 'write sets', group: 0, count: 2 },
        { check: 'node', id: 'C2', is: 'down' },
        { check: 'writes', group: 0, are: 'possible' },
        { not: { noted: { type: 'hydrated' } } },
      ],
      presenterNotes:
        'Ask what should happen if C2 comes back now, when the new segment is half full.',
    },
    {
      id: 'back',
      title: 'The old segment returns',
      intro: {
        headline: 'Restart node C2 before [[hydration]] finishes.',
        detail:
          'C2 lacks only the records written while it was down, and it gets those from its peers by [[gossip]].',
        more: 'Which segment is kept, the old one or the new one?',
      },
      view: 'cluster',
      focus: ['node:C2', 'group:0'],
      action: {
        label: 'Restart node C2',
        acts: [{ op: 'restore', target: 'C2' }],
      },
      until: {
        all: [
          { noted: { type: 'membership', step: 'back' } },
          { check: 'write sets', group: 0, count: 1 },
        ],
      },
      outcome: {
        headline: 'The old segment is kept, and the half-filled one is discarded.',
        detail:
          'A [[membership change|quorum set]] is reversible, because the old member list stays in force throughout.',
        more: 'Wrongly suspecting a node wastes some copying, but never delays a commit.',
      },
      claims: [
        { not: { noted: { type: 'hydrated' } } },
        { noted: { type: 'gossip-filled', segment: '0/f' } },
        { check: 'node', id: 'C2', is: 'up' },
        { check: 'writes', group: 0, are: 'possible' },
      ],
      presenterNotes:
        'Compare this with a design that first declares a node dead and then moves its data. There, a wrong decision is expensive.',
    },
  ],
};
