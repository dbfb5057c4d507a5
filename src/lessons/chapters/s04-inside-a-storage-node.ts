import type { ClusterOptions } from '../../analysis/cluster/options.ts';
import { GAP_FILLED } from '../captions/library/gossip.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder, insertOrders } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

/**
 * Backups and scrubbing run at least twice per simulated second, so that the reader does not wait
 * long for them.
 */
const FREQUENT_MAINTENANCE = { backupEveryUs: 200_000, scrubEveryUs: 500_000 };

/** Ten rows that land on the same page. */
const TEN_ORDERS = Array.from({ length: 10 }, (_, i) => [20 + i, 'mug'] as const);

const PERSISTED = { type: 'persisted', segment: '1/c' } as const;
const COALESCED = { type: 'coalesced', segment: '1/c' } as const;

/** Opens node B3, and labels only the given steps of its eight. */
const insideB3 = (step: number, lastStep = step): ClusterOptions => ({
  opened: { id: 'B3', step, lastStep },
  // The later steps are about other records and pages than the latest row's.
  hide: step < 3 ? ['durable line'] : ['durable line', 'values'],
});

export const STORAGE_NODE_CHAPTER: Chapter = {
  id: 's04',
  title: 'Inside a storage node',
  minutes: 2,
  question:
    'What does a storage node do with a redo record, and how much of that does the client wait for?',
  opening: openingAfterActs(
    idleClusterOpening(FREQUENT_MAINTENANCE),
    [insertOrder(7, 'tea')],
    0.35,
  ),
  corrections: ['6', '18'],
  steps: stepsWith({ group: 1 }, [
    {
      id: 'receive',
      title: '① Receive',
      intro: {
        headline: 'A [[storage node|node]] does its work in eight steps.',
        detail:
          'This is the inside of node B3: memory above, disk below. One row’s three [[redo records|redo record]] are on their way to it.',
        subject: {
          parts: ['machine:B3', 'messages:redo'],
          label: 'the inside of B3',
          phrase: 'node B3',
        },
        more: 'B3 holds a [[segment]], one of six copies, of [[protection group|PG]] 1. The numbers are those of Figure 4 in SIGMOD 2017.',
      },
      picture: insideB3(1),
      prediction: quiz({
        question: 'How many of the eight steps does the client wait for?',
        choices: {
          'Two: receive, and write to disk':
            'Once a record is on disk, it survives a crash. The remaining steps can run later, and can be repeated if necessary (SIGMOD 2017, §3.3).',
          'Five: until the page is updated':
            'Queries do read pages. But a page can be reconstructed from the log at any time, so a commit does not need to wait for it.',
          'All eight':
            'That would be safe but slow. The copies on other nodes already protect the record, so the rest can wait.',
        },
        answer: 'Two: receive, and write to disk',
      }),
      action: { label: 'Deliver the records' },
      until: { noted: { type: 'received', segment: '1/c' } },
      outcome: {
        headline: 'Step 1: the records wait in a queue, in memory.',
        detail:
          'A crash would lose them, so B3 has sent no ack. A3 and A4 are one step ahead: they wrote to disk, then acked.',
        subject: {
          parts: ['inside:queue'],
          label: 'only in memory: no ack yet',
          phrase: 'a queue',
        },
        more: 'The writer does not rely on a copy until it is acknowledged, so losing the queue would lose no commit.',
      },
      claims: [
        { not: { noted: PERSISTED } },
        { noted: { type: 'persisted', host: 'A3' } },
        { noted: { type: 'persisted', host: 'A4' } },
      ],
      presenterNotes: 'Have the audience vote on the three choices, and keep the result for later.',
    },
    {
      id: 'store',
      title: '② Write to disk',
      intro: {
        headline: 'Step 2: B3 appends the records to its redo log.',
        detail:
          'Only when they are on disk does it send the writer an [[acknowledgment (ack)|acknowledgement]].',
        subject: {
          parts: ['inside:log', 'inside:queue'],
          label: 'the redo log on disk',
          phrase: 'appends the records',
        },
        more: 'The ack carries the [[segment complete LSN (SCL)|SCL]]: the log sequence number up to which this segment has every record of its protection group.',
      },
      picture: insideB3(2),
      action: { label: 'Write to disk' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'The writer replies “committed”, with six steps still to go.',
        detail:
          'B3’s disk write took {disk}. The records are in its log, but no page has changed, in memory or on disk.',
        subject: {
          parts: ['inside:log'],
          label: 'in the log: enough to commit',
          phrase: 'in its log',
        },
        more: 'A common misconception is that a node applies a record to pages in memory first and writes to disk later. It persists the record first. Pages are updated in the background, if at all (SIGMOD 2017, §3.3).',
      },
      placeholders: {
        disk: { of: PERSISTED, which: 'first', field: 'diskUs', as: 'duration' },
      },
      claims: [
        { noted: PERSISTED },
        { not: { noted: { type: 'coalesced' } } },
        { not: { noted: { type: 'staged' } } },
      ],
      presenterNotes:
        'Count the acks aloud. The commit returns on the fourth, which completes the write quorum.',
    },
    {
      id: 'gossip',
      title: '③ Sort ④ Gossip',
      intro: {
        headline: 'Step 3: B3 sorts its records by page.',
        detail:
          'It also checks that none is missing. Write two more rows, and have the network lose the first message to B3.',
        subject: { parts: ['inside:log'], label: 'one lane per page', phrase: 'by page' },
        more: 'Every record carries a [[backlink|previous record]] to the previous record in its protection group. A backlink to a record that the node does not have reveals a loss.',
      },
      picture: insideB3(3, 4),
      action: {
        label: 'Lose a message',
        acts: [
          { op: 'drop-next', target: '1/c' },
          insertOrders([
            [8, 'rug'],
            [9, 'radio'],
          ]),
        ],
      },
      midpoint: {
        at: { type: 'gap-found', segment: '1/c' },
        text: {
          headline: 'B3 has found a [[gap]] in its log.',
          detail:
            'The crosses are the records that it missed. Step 4 fetches them from a peer, by [[gossip]].',
          subject: { parts: ['inside:log'], label: 'records are missing', phrase: 'The crosses' },
          more: 'A peer is one of the other five segments of the protection group.',
        },
        label: 'Let the nodes gossip',
      },
      until: { noted: { type: 'gossip-filled' } },
      outcome: {
        headline: 'Step 4: a peer sent {records} records, and the gap closed.',
        detail:
          'The writer resent nothing. Both commits had returned long before, on the acks of the other nodes.',
        subject: GAP_FILLED.caption({ nodes: ['B3'] }).subject,
        more: 'B3 reported its [[SCL]], and the peer sent everything above it, including records that B3 already had.',
      },
      placeholders: {
        records: { of: { type: 'gossip-filled' }, which: 'first', field: 'count', as: 'number' },
      },
      claims: [
        { noted: { type: 'gap-found', segment: '1/c' } },
        { noted: { type: 'gossip-filled', segment: '1/c' } },
        { noted: COMMIT_RETURNED, times: 2 },
        { check: 'gap', segment: '1/c', open: false },
      ],
      presenterNotes:
        'The gap appears as crosses in B3’s log. Ask where the missing records could come from: the writer, or any of five peers.',
    },
    {
      id: 'coalesce',
      title: '⑤ Coalesce',
      intro: {
        headline: 'Node B3 has new records but old pages.',
        detail:
          'When many records pile up for one page, step 5 merges them into a new [[page version]]. This is called [[coalescing]].',
        subject: {
          parts: ['inside:stored page', 'inside:log'],
          label: 'page on disk: still old',
          phrase: 'old pages',
        },
        more: 'Until then, the node serves a read by applying the newer records to its stored version. Ten more rows will land on the same page. Each also changes an undo page.',
      },
      picture: insideB3(5),
      action: { label: 'Write more rows', acts: [insertOrders(TEN_ORDERS)] },
      until: { noted: COALESCED },
      outcome: {
        headline: 'Step 5 merged {records} records into a new page version.',
        detail:
          'B3 stored it next to the old version of page {page}. A storage node never overwrites a page.',
        subject: {
          parts: ['inside:stored page'],
          label: 'page on disk: updated',
          phrase: 'merged',
        },
        more: 'A common misconception is that storage nodes flush modified pages in place. Either version can be reconstructed as long as the log is kept (SIGMOD 2018, §3.4; SIGMOD 2017, §3.2).',
      },
      placeholders: {
        records: { of: COALESCED, which: 'first', field: 'records', as: 'number' },
        page: { of: COALESCED, which: 'first', field: 'page', as: 'name' },
      },
      claims: [{ check: 'node', id: 'B3', is: 'up' }],
      presenterNotes:
        'Ask what triggers coalescing. Answer: the number of records for one page, not the length of the whole log.',
    },
    {
      id: 'back-up',
      title: '⑥ Back up ⑦ Collect garbage',
      intro: {
        headline: 'Step 6: B3 copies its log and pages to S3.',
        detail:
          'S3 is the AWS object store. This [[backup]] runs continuously, and the writer takes no part in it.',
        subject: {
          parts: ['machine:B3', 'service:S3'],
          label: 'next: back up to S3',
          phrase: 'copies its log and pages',
        },
        more: 'The backup allows a [[point-in-time restore|PITR]] of the volume. The papers do not say how often these steps run, so the intervals are Redoscope’s own.',
      },
      picture: insideB3(6, 7),
      action: { label: 'Wait for the backup' },
      midpoint: {
        at: { type: 'staged', segment: '1/c' },
        text: {
          headline: 'B3 has sent records to the backup in S3.',
          detail:
            'Records that are backed up and coalesced only take up space. Step 7, garbage collection, cleans them up once no read needs them.',
          subject: {
            parts: ['inside:log', 'service:S3'],
            label: 'the log: backed up',
            phrase: 'sent records',
          },
        },
        label: 'Collect the garbage',
      },
      until: [{ noted: { type: 'backed-up' } }, { noted: { type: 'collected', segment: '1/c' } }],
      outcome: {
        headline: 'Step 7: B3 cleaned up {records} records from its log.',
        detail: 'Their changes live on in the pages and in the backup.',
        subject: { parts: ['inside:log'], label: 'what is left of the log', phrase: 'its log' },
        more: 'A record is cleaned up once it has been coalesced, has been backed up, and is older than the [[oldest active read|PGMRPL]]. A node that is busy with writes postpones such work, unless its disk is nearly full (SIGMOD 2017, §3.3).',
      },
      placeholders: {
        records: { of: { type: 'collected', segment: '1/c' }, field: 'records', as: 'number' },
      },
      claims: [{ noted: { type: 'staged', segment: '1/c' } }],
      presenterNotes:
        'Ask when a record can be cleaned up, and let the audience work out the three conditions.',
    },
    {
      id: 'scrub',
      title: '⑧ Scrub',
      intro: {
        headline: 'Step 8: B3 rereads its pages and verifies their checksums.',
        detail:
          'This is called [[scrubbing|scrub]]. It is needed because a disk can corrupt data without reporting an error.',
        subject: {
          parts: ['inside:stored page'],
          label: 'a page to check',
          phrase: 'its pages',
        },
        more: 'The action corrupts page 21 on B3’s disk, and writes one more row.',
      },
      picture: insideB3(8),
      action: {
        label: 'Corrupt page 21',
        acts: [{ op: 'corrupt', target: '1/c', page: 21 }, insertOrder(40, 'lamp')],
      },
      midpoint: {
        at: { type: 'block-bad', segment: '1/c', found: 'scrub' },
        text: {
          headline: 'Page 21 has failed its checksum.',
          detail:
            'B3 found the damage by itself, before any query did. It asks a peer for a good copy.',
          subject: {
            parts: ['inside:stored page'],
            label: 'page 21 is corrupt',
            phrase: 'Page 21',
          },
        },
        label: 'Repair the page',
      },
      until: { noted: { type: 'block-repaired' } },
      outcome: {
        headline: 'A peer’s copy repaired the page in {took}.',
        detail:
          'Those are all eight steps. The client waited only for the first two; the other six run in the background.',
        subject: {
          parts: ['inside:stored page'],
          label: 'page 21: intact again',
          phrase: 'repaired the page',
        },
        more: 'Background work can be postponed, and repeated if necessary (SIGMOD 2017, §3.3).',
      },
      placeholders: {
        took: { of: { type: 'block-repaired' }, which: 'first', field: 'tookUs', as: 'duration' },
      },
      claims: [{ noted: { type: 'block-bad', segment: '1/c', found: 'scrub' } }],
      presenterNotes: 'Return to the audience’s vote from the start of the chapter.',
    },
  ]),
};
