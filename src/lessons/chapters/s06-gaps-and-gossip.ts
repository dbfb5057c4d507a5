import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { SLOTS } from '../../sim/aurora/volume/topology.ts';
import { GAP_FILLED } from '../captions/library/gossip.ts';
import { dropNextMessageTo } from '../fault-acts.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder, steadyLoadAct } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

const GAP_FOUND = { type: 'gap-found' } as const;
const GOSSIP_FILLED = { type: 'gossip-filled' } as const;
const LOGS_PICTURE = { show: ['axis', 'scls', 'all columns'] } as const;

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
  steps: stepsWith({ group: 1, picture: LOGS_PICTURE }, [
    {
      id: 'lost',
      title: 'A message is lost',
      intro: {
        headline: 'The network has lost one message, to node C3.',
        detail:
          'The other five [[segments|segment]] get the row’s [[redo records|redo record]]. Does the commit wait for C3? Does C3 notice?',
        subject: { parts: ['log:C3'], label: 'the log that misses it', phrase: 'node C3' },
      },
      picture: { show: ['axis', 'all columns'] },
      action: { label: 'Wait for the commit' },
      until: [{ noted: COMMIT_RETURNED }, { noted: { type: 'acked', copies: 5 } }],
      outcome: {
        headline: 'The commit returned without waiting for C3.',
        detail:
          'Five segments acknowledged. The crosses mark the records that C3 lacks, but C3 itself cannot tell yet: it received nothing.',
        subject: {
          parts: ['log:C3', 'count'],
          label: 'a log without the row',
          phrase: 'without waiting for C3',
        },
      },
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
      title: 'The next message',
      intro: {
        headline: 'Write another row, and this time let the message arrive.',
        detail:
          'Each record has a [[backlink|previous record]] to its group’s previous one. C3’s ack will report how complete its log is: its [[segment complete LSN (SCL)|SCL]].',
        subject: {
          parts: ['log:C3'],
          label: 'C3’s log: one write behind',
          phrase: 'let the message arrive',
        },
      },
      prediction: quiz({
        question: 'C3 gets only the second row’s records. What is its SCL?',
        choices: {
          'The newest LSN on its disk':
            'That record is on disk, but earlier ones are missing. A page reconstructed from this log would skip a change.',
          'The last LSN before the loss':
            'The SCL means that nothing is missing up to this point. That one number also tells C3’s peers which records to send it.',
          'None: it rejects the new records':
            'That would be simple, but every rejected record would have to be sent again. Storing out-of-order records avoids that.',
        },
        answer: 'The last LSN before the loss',
      }),
      action: { label: 'Write another row', acts: [insertOrder(6, 'pot')] },
      until: { noted: GAP_FOUND },
      outcome: {
        headline: 'C3 found a [[gap]], so its SCL stays at {after}.',
        detail:
          'Record {before} links back to one that C3 lacks. C3 stores the new records, drawn hollow, but they do not count toward a quorum yet.',
        subject: { parts: ['log:C3'], label: 'a log with a gap', phrase: 'C3 found' },
      },
      placeholders: {
        after: { of: GAP_FOUND, field: 'after', as: 'name' },
        before: { of: GAP_FOUND, field: 'before', as: 'name' },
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
      title: 'Filling the gap',
      intro: {
        headline: 'The writer will not resend what C3 missed.',
        detail:
          'Instead, segments [[gossip]]: each reports its [[SCL]] to a peer, and the one that is ahead sends the missing records.',
        subject: {
          parts: ['gap:C3'],
          label: 'the missing records',
          phrase: 'what C3 missed',
        },
        more: 'The writer resends only records that have not reached a write quorum.',
      },
      action: { label: 'Let the nodes gossip' },
      until: { noted: GOSSIP_FILLED },
      outcome: {
        ...GAP_FILLED.caption({ nodes: ['C3'] }),
        detail:
          'A peer sent {count} records, and C3’s SCL jumped from {from} to {to}. It now also covers the records that arrived out of order.',
        more: 'A common misconception is that all nodes have the same data at the same time. They do not need to (SIGMOD 2018, §2.3).',
      },
      placeholders: {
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
        headline: 'What if C3 misses more than one message?',
        detail: 'Kill it, then write two more rows while it is down.',
        subject: { parts: ['power:C3'], label: 'the next node to crash', phrase: 'Kill it' },
      },
      picture: { ...LOGS_PICTURE, hide: ['client'] },
      action: {
        label: 'Kill C3 and write',
        acts: [{ op: 'crash', target: 'C3' }, insertOrder(8, 'cup'), insertOrder(9, 'jar')],
      },
      until: [{ noted: { type: 'node', state: 'down' } }, { noted: COMMIT_RETURNED, times: 2 }],
      outcome: {
        headline: 'Both commits returned, and C3 fell behind.',
        detail:
          'Five segments are up, and the [[write quorum]] is four. C3’s disk still has the older records, but none of the new ones.',
        subject: { parts: ['machine:C3'], label: 'missed two commits', phrase: 'C3 fell behind' },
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
      title: 'The node returns',
      intro: {
        headline: 'A restarted node cannot know what it missed.',
        detail: 'So it sends its [[SCL]] to a peer, and asks for every later record.',
        subject: {
          parts: ['machine:C3'],
          label: 'two commits behind',
          phrase: 'A restarted node',
        },
      },
      action: {
        label: 'Restart C3',
        acts: [{ op: 'restore', target: 'C3' }],
      },
      until: [
        { noted: { type: 'node', state: 'up' } },
        { noted: { type: 'segment-state', state: 'complete' } },
        { noted: GOSSIP_FILLED },
      ],
      outcome: {
        headline: 'C3 fetched {count} records, and its SCL is now {to}.',
        detail:
          'One mechanism, [[gossip]], handles lost messages, late messages, and crashed nodes.',
        subject: { ...GAP_FILLED.caption({ nodes: ['C3'] }).subject, phrase: 'C3 fetched' },
      },
      placeholders: {
        count: { of: GOSSIP_FILLED, field: 'count', as: 'number' },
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
        headline: 'Now lose 2% of all messages to and from storage.',
        detail:
          'The application will write 400 times per second. Each lost record leaves a gap in one of the logs. Will commits slow down?',
        subject: { parts: ['logs'], label: 'no gaps yet', phrase: 'the logs' },
      },
      action: {
        label: 'Start losing messages',
        acts: [{ op: 'loss', ppm: 20_000 }, steadyLoadAct(400)],
      },
      until: [{ noted: { type: 'loss-rate' } }, { noted: COMMIT_RETURNED, times: 100 }],
      outcome: {
        headline: '{commits} commits returned, and the median took only {median}.',
        detail:
          'Gaps are routine: the segments found {gaps}, and gossip delivered records {filled} times. B3 still has one, which delays no commit.',
        subject: {
          parts: ['log:B3'],
          label: 'an older record is missing',
          phrase: 'B3 still has one',
        },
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
        ...SLOTS.map(
          (slot) => ({ check: 'gap', segment: `1/${slot}`, open: slot === 'c' }) as const,
        ),
        { quantile: 0.5, of: COMMIT_RETURNED, field: 'waitedUs', atMostUs: 2_000 },
      ],
      presenterNotes: 'In the workbench, try 10% loss, where commits do have to wait for gossip.',
    },
  ]),
};
