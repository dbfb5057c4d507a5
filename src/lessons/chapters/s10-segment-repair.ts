import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

/** One protection group, with a spare third node in each zone to host a replacement segment. */
const ONE_GROUP_CONFIG = {
  groups: 1,
  maxGroups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 3,
  replicas: 1,
};

const REPAIR_PICTURE = { hide: ['idle spares'] } as const;
/** The writer's two hexagons would give the prediction away. */
const PICTURE_BEFORE_PREDICTION = { hide: ['idle spares', 'count'] } as const;
/** The LSN of the first row's commit record. */
const FIRST_COMMIT_LSN = 1003;

const REPAIR_STARTED = [
  { noted: { type: 'membership', step: 'added' } },
  { check: 'write sets', group: 0, count: 2 },
] as const;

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
  corrections: ['14'],
  steps: stepsWith({ group: 0 }, [
    {
      id: 'suspect',
      title: 'Detection',
      intro: {
        headline: 'Node B2 is destroyed, but no repair has started.',
        detail:
          'A silent node may come back. How does the cluster notice that this [[segment]] is gone?',
        subject: { parts: ['machine:B2'], label: 'destroyed, not yet replaced', phrase: 'Node B2' },
        more: 'A segment becomes suspect when the writer stops getting its acks, or when a monitoring agent cannot reach its node (SIGMOD 2018, §4.1).',
      },
      picture: PICTURE_BEFORE_PREDICTION,
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')] },
      until: REPAIR_STARTED,
      outcome: {
        headline: 'After {silence} without an ack, B2’s segment is suspect.',
        detail:
          'The row committed without it. The [[control plane]], which tracks each group’s members, has added an empty segment on B3.',
        subject: {
          parts: ['machine:B2', 'machine:B3'],
          label: 'silent too long: suspect',
          phrase: 'is suspect',
        },
        more: 'The replacement is in the same Availability Zone. Adding it raised the [[membership epoch]], the version number of the [[protection group|PG]]’s member list. Segments reject requests that are based on an older list.',
      },
      placeholders: {
        silence: { from: { type: 'batch-sent' }, to: { type: 'suspected' } },
      },
      claims: [
        { noted: COMMIT_RETURNED },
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
      title: 'A write meanwhile',
      intro: {
        headline: 'The group now has two member lists: old and new.',
        detail:
          'The old six include B2, which may still come back. The new six include B3, which is still empty.',
        subject: {
          parts: ['machine:B3', 'machine:B2'],
          label: 'new list: B3. Old list: B2',
          phrase: 'two member lists',
        },
      },
      picture: ({ volume }) =>
        volume.allocated > FIRST_COMMIT_LSN ? REPAIR_PICTURE : PICTURE_BEFORE_PREDICTION,
      prediction: quiz({
        question: 'What does a write need while B3 is being filled?',
        choices: {
          'Four of the old six, as before':
            'Then only three of the new six might have the write: too few once the old list is dropped.',
          'Four of each list of six':
            'Whichever list is kept, it has every write. Any four of the five segments on both lists satisfy both quorums.',
          'It must wait for the repair':
            'Then every repair would stop the database. In Aurora, writes never wait for a membership change.',
        },
        answer: 'Four of each list of six',
      }),
      action: {
        label: 'Write another row',
        acts: [insertOrder(8, 'milk')],
      },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'The write reached four of each list, and committed.',
        detail:
          'It took {waited}. The writer counts each list’s acks separately. A rule that combines quorums like this is called a [[quorum set]].',
        subject: { parts: ['count'], label: 'a quorum of each list', phrase: 'four of each list' },
        more: 'In Redoscope, the new segment does not count toward a [[read quorum]] yet, because it lacks the older records.',
      },
      placeholders: { waited: COMMIT_WAIT },
      claims: [
        { not: { noted: { type: 'hydrated' } } },
        { not: { noted: { type: 'membership' } } },
        { check: 'write sets', group: 0, count: 2 },
      ],
      presenterNotes:
        'Point to the two hexagons joined by “and”: each must reach four. Excluding the empty segment from read quorums is Redoscope’s rule. The paper’s quorum set includes it, and “When a new segment counts” shows why that is unsafe.',
    },
    {
      id: 'filled',
      title: 'The new segment',
      intro: {
        headline: 'B3 fills its segment from a peer: this is [[hydration]].',
        detail:
          'It copies up to 10 GB of pages, then the redo records written in the meantime. When is the old member list dropped?',
        subject: {
          parts: ['machine:B3', 'messages:gossip'],
          label: 'copying from a peer',
          phrase: 'from a peer',
        },
      },
      picture: REPAIR_PICTURE,
      action: { label: 'Finish the copy' },
      until: [
        { check: 'write sets', group: 0, count: 1 },
        { check: 'healthy', group: 0, copies: 6 },
      ],
      outcome: {
        headline: 'B3 has caught up, so the old list is dropped.',
        detail:
          'Hydration took {took}. The group has one list of six again, and B3 now counts toward read quorums too.',
        subject: {
          parts: ['machine:B3'],
          label: 'caught up: replaces B2',
          phrase: 'B3 has caught up',
        },
        more: 'Dropping the list was a second membership change. The time follows from the copy speed set for this run. The paper estimates about 10 seconds for 10 GB over a 10 Gbps link (SIGMOD 2017, §2.2).',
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
      title: 'A brief crash',
      intro: {
        headline: 'This time, a node will crash but keep its disk.',
        detail:
          'Everything that C2 has acknowledged will still be there. Is its segment replaced anyway?',
        subject: {
          parts: ['power:C2'],
          label: 'the next node to crash',
          phrase: 'a node will crash',
        },
      },
      picture: REPAIR_PICTURE,
      action: {
        label: 'Kill C2 and write',
        acts: [{ op: 'crash', target: 'C2' }, insertOrder(9, 'salt')],
      },
      until: REPAIR_STARTED,
      outcome: {
        headline: 'C2’s segment is being replaced too, on C3.',
        detail:
          'The writer stopped getting acks, and cannot tell whether C2 will return. Two member lists apply again while C3 hydrates.',
        subject: {
          parts: ['machine:C3', 'machine:C2'],
          label: 'replacing C2 anyway',
          phrase: 'being replaced too',
        },
      },
      claims: [
        { noted: { type: 'suspected', by: 'W' } },
        { noted: { type: 'host-chosen', segment: '0/h@C3' } },
        { check: 'write sets', group: 0, count: 2 },
        { check: 'node', id: 'C2', is: 'down' },
        { not: { noted: { type: 'hydrated' } } },
      ],
      presenterNotes:
        'Ask what should happen if C2 comes back now, when the new segment is half full.',
    },
    {
      id: 'back',
      title: 'The old segment returns',
      intro: {
        headline: 'Suppose that C2 returns before C3 has finished copying.',
        detail:
          'C2 lacks only the latest records, which it can get by [[gossip]]. Which segment is kept, the old or the new?',
        subject: {
          parts: ['machine:C2', 'machine:C3'],
          label: 'the old member',
          phrase: 'C2 returns',
        },
      },
      action: {
        label: 'Restart C2',
        acts: [{ op: 'restore', target: 'C2' }],
      },
      until: [
        { noted: { type: 'membership', step: 'back' } },
        { check: 'write sets', group: 0, count: 1 },
      ],
      outcome: {
        headline: 'C2 keeps its segment, and C3’s partial copy is erased.',
        detail:
          'A [[membership change|quorum set]] is reversible, because the old list applies throughout. A false suspicion wastes some copying, but never delays a commit.',
        subject: {
          parts: ['machine:C2'],
          label: 'kept: the replacement is canceled',
          phrase: 'C2 keeps',
        },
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
  ]),
};
