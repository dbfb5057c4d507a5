import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { dropNextMessageTo, insertOrder, steadyLoadAct } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
const GAP_FOUND = { type: 'gap-found' } as const;
const GOSSIP_FILLED = { type: 'gossip-filled' } as const;

export const GAPS_AND_GOSSIP_CHAPTER: Chapter = {
  id: 's06',
  title: 'Lost and late messages',
  minutes: 2,
  question: 'What happens when a redo record never arrives?',
  opening: openingAfterActs(
    idleClusterOpening(NO_FAILURE_DETECTION),
    [...dropNextMessageTo('C3'), insertOrder(5, 'tea')],
    0.95,
  ),
  corrections: ['12'],
  steps: [
    {
      id: 'lost',
      title: 'A message is lost',
      intro: {
        headline:
          'In the Log view, each row is a [[segment]] and each column is a [[redo record]].',
        detail:
          'The writer has sent one row’s records to six segments, but the network dropped the message to node C3.',
        more: 'Does the commit wait for C3? Does C3 notice?',
      },
      view: 'log',
      focus: ['node:C3', 'group:1'],
      action: { label: 'Run the simulation' },
      until: {
        all: [{ noted: COMMIT_RETURNED }, { noted: { type: 'acked', copies: 5 } }],
      },
      outcome: {
        headline:
          'Five of the six segments acknowledged, and the commit returned after {waited}, as fast as usual.',
        detail: 'Node C3 does not yet know that it missed anything.',
      },
      placeholders: { waited: { of: COMMIT_RETURNED, field: 'waitedUs', as: 'duration' } },
      claims: [
        { not: { noted: { type: 'acked', copies: 6 } } },
        { not: { noted: GAP_FOUND } },
        { not: { noted: { type: 'persisted', host: 'C3' } } },
      ],
      presenterNotes:
        'Ask which component could notice the loss. The receiver cannot: from its point of view, nothing happened.',
    },
    {
      id: 'gap',
      title: 'The next message arrives',
      intro: {
        headline: 'Write another row, and this time let the message arrive.',
        detail:
          'Every redo record carries a [[backlink|previous record]] to the previous record in its protection group.',
        more: 'What can C3 conclude from the new records? And what will it report as its [[segment complete LSN (SCL)|SCL]]?',
      },
      view: 'log',
      focus: ['segment:1/e'],
      prediction: {
        question: 'C3 has the second row’s records, but not the first row’s. What is its SCL?',
        choices: [
          {
            text: 'The LSN of the newest record on its disk',
            feedback:
              'That record is on disk, but earlier ones are missing. A page reconstructed from this log would skip a change.',
          },
          {
            text: 'The LSN of the last record before the gap',
            correct: true,
            feedback:
              'The SCL means that nothing is missing up to this point. That one number also tells C3’s peers which records to send it.',
          },
          {
            text: 'None: it rejects records until the gap is filled',
            feedback:
              'That would be simple, but every rejected record would have to be sent again. Storing out-of-order records avoids that.',
          },
        ],
      },
      action: { label: 'Write another row', acts: [insertOrder(6, 'pot')] },
      until: { noted: GAP_FOUND },
      outcome: {
        headline:
          'C3’s segment, {segment} (named by its protection group and a letter), stored the new records and found a [[gap]] between LSNs {after} and {before}. Its SCL stays at {done}, the last record before the gap.',
        detail: 'Records beyond the gap do not count toward a write quorum yet.',
      },
      placeholders: {
        segment: { of: GAP_FOUND, field: 'segment', as: 'name' },
        after: { of: GAP_FOUND, field: 'after', as: 'name' },
        before: { of: GAP_FOUND, field: 'before', as: 'name' },
        done: { of: GAP_FOUND, field: 'after', as: 'name' },
      },
      claims: [
        { check: 'gap', segment: '1/e', open: true },
        { noted: { type: 'persisted', host: 'C3' } },
        { noted: { type: 'gap-found', segment: '1/e' } },
      ],
      presenterNotes: 'Point to the gap in C3’s log, and to the other five logs, which have none.',
    },
    {
      id: 'gossip',
      title: 'Gossip fills the gap',
      intro: {
        headline: 'Now run the simulation without writing anything.',
        detail:
          'The segments of a protection group [[gossip]]: each tells a peer its [[SCL]], and the one that is ahead sends the missing records.',
        more: 'Watch the gap in C3’s log.',
      },
      view: 'log',
      focus: ['segment:1/e'],
      action: { label: 'Run the simulation' },
      until: { noted: GOSSIP_FILLED },
      outcome: {
        headline:
          'Segment {peer} sent {count} records, and the SCL of {segment} jumped from {from} to {to}. The SCL now covers the records that were stored out of order.',
        detail: 'A common misconception is that all nodes have the same data at the same time.',
        more: 'As you saw, they do not need to (SIGMOD 2018, §2.3).',
      },
      placeholders: {
        peer: { of: GOSSIP_FILLED, field: 'peer', as: 'name' },
        segment: { of: GOSSIP_FILLED, field: 'segment', as: 'name' },
        count: { of: GOSSIP_FILLED, field: 'count', as: 'number' },
        from: { of: GOSSIP_FILLED, field: 'sclFrom', as: 'name' },
        to: { of: GOSSIP_FILLED, field: 'sclTo', as: 'name' },
      },
      claims: [
        { noted: { type: 'gossip-filled', segment: '1/e' } },
        { check: 'gap', segment: '1/e', open: false },
        { not: { noted: { type: 'batch-sent' } } },
      ],
      presenterNotes:
        'The writer sent nothing in this step. It resends only records that have not reached a write quorum.',
    },
    {
      id: 'away',
      title: 'A node goes down',
      intro: {
        headline: 'One lost message is a small problem.',
        detail: 'Now kill node C3 and write two rows.',
        more: 'It will miss both.',
      },
      view: 'log',
      focus: ['node:C3'],
      action: {
        label: 'Kill C3 and write two rows',
        acts: [{ op: 'crash', target: 'C3' }, insertOrder(8, 'cup'), insertOrder(9, 'jar')],
      },
      until: {
        all: [{ noted: { type: 'node', state: 'down' } }, { noted: COMMIT_RETURNED, times: 2 }],
      },
      outcome: {
        headline:
          'Both commits returned, because five segments are still up and the [[write quorum]] is four.',
        detail: 'The data that C3 had already stored is still on its disk.',
      },
      claims: [
        { check: 'node', id: 'C3', is: 'down' },
        { check: 'healthy', group: 1, copies: 5 },
        { not: { noted: { type: 'persisted', host: 'C3' } } },
      ],
      presenterNotes:
        'To the other segments, a crashed node and a lost message look the same: no reply.',
    },
    {
      id: 'back',
      title: 'The node catches up',
      intro: {
        headline: 'Restart node C3.',
        detail:
          'It cannot know what it missed, so it sends its [[SCL]] to a peer and asks for every later record.',
      },
      view: 'log',
      focus: ['node:C3'],
      action: {
        label: 'Restart C3',
        acts: [{ op: 'restore', target: 'C3' }],
      },
      until: {
        all: [
          { noted: { type: 'node', state: 'up' } },
          { noted: { type: 'segment-state', state: 'complete' } },
          { noted: GOSSIP_FILLED },
        ],
      },
      outcome: {
        headline:
          'C3 fetched {count} records from segment {peer}, and its SCL is now {to}. One mechanism, [[gossip]], handles lost messages, late messages, and crashed nodes.',
        detail: '',
      },
      placeholders: {
        count: { of: GOSSIP_FILLED, field: 'count', as: 'number' },
        peer: { of: GOSSIP_FILLED, field: 'peer', as: 'name' },
        to: { of: GOSSIP_FILLED, field: 'sclTo', as: 'name' },
      },
      claims: [
        { check: 'healthy', group: 1, copies: 6 },
        { noted: { type: 'gossip-filled', segment: '1/e' } },
        { not: { noted: { type: 'batch-sent' } } },
      ],
      presenterNotes: 'Ask why a segment can store a record without first agreeing with its peers.',
    },
    {
      id: 'noise',
      title: '2% message loss',
      intro: {
        headline:
          'Now have the network drop 2% of the messages to and from storage while the application writes 400 times per second.',
        detail: 'Do commits still return, and how quickly?',
      },
      view: 'log',
      focus: ['group:0', 'group:1'],
      action: {
        label: 'Drop 2% of messages and start the workload',
        acts: [{ op: 'loss', ppm: 20_000 }, steadyLoadAct(400)],
      },
      until: { all: [{ noted: { type: 'loss-rate' } }, { noted: COMMIT_RETURNED, times: 100 }] },
      outcome: {
        headline:
          'Yes: {commits} commits returned, with a median latency of {median}. Segments detected {gaps} gaps, and gossip delivered missing records {filled} times.',
        detail: 'Gaps are routine.',
        more: 'A record is durable once four of the six segments have it with no gap before it.',
      },
      placeholders: {
        commits: { of: COMMIT_RETURNED, count: true },
        median: { of: COMMIT_RETURNED, rank: 0.5, field: 'waitedUs' },
        gaps: { of: GAP_FOUND, count: true },
        filled: { of: GOSSIP_FILLED, count: true },
      },
      claims: [
        { noted: GAP_FOUND, times: 5 },
        { noted: GOSSIP_FILLED, times: 5 },
        { quantile: 0.5, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 2_000 },
      ],
      presenterNotes:
        'Look at the whole log: the segments end at different LSNs, yet the VDL keeps advancing. Try 10% loss, where commits do have to wait for gossip.',
    },
  ],
};
