import { insertOrder, insertOrders } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

/**
 * Backups and scrubbing run at least twice per simulated second, so that the reader does not wait
 * long for them.
 */
const FREQUENT_MAINTENANCE = { backupEveryUs: 200_000, scrubEveryUs: 500_000 };

/** Ten rows that land on the same page. */
const TEN_ORDERS = Array.from({ length: 10 }, (_, i) => [20 + i, 'mug'] as const);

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
  steps: [
    {
      id: 'receive',
      title: '① Receive',
      intro: {
        headline:
          'A [[storage node|node]] does its work in eight steps: ① receive [[redo records|redo record]], ② write them to disk, ③ sort them, ④ fetch missing ones, ⑤ apply them to pages, ⑥ back up, ⑦ collect garbage, and ⑧ check for corruption.',
        detail:
          'One row’s records are on their way to node B3, which holds a [[segment]] (one of six copies) of [[protection group|PG]] 1.',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 1 } },
      prediction: {
        question: 'Which of the eight steps does the client wait for?',
        choices: [
          {
            text: 'The first two: receive, and write to disk',
            correct: true,
            feedback:
              'Once a record is on disk, it survives a crash. The remaining steps can run later, and can be repeated if necessary (SIGMOD 2017, §3.3).',
          },
          {
            text: 'The first five, until the page is updated',
            feedback:
              'Queries do read pages. But a page can be reconstructed from the log at any time, so a commit does not need to wait for it.',
          },
          {
            text: 'All eight',
            feedback:
              'That would be safe but slow. The copies on other nodes already protect the record, so the rest can wait.',
          },
        ],
      },
      action: { label: 'Deliver the records', selects: ['segment:1/c'] },
      until: { noted: { type: 'received', segment: '1/c' } },
      outcome: {
        headline:
          'Step ①: the records wait in an in-memory queue, and the node has not acknowledged them.',
        detail:
          'If it crashed now, it would lose them, but the writer is not yet relying on this copy.',
      },
      claims: [
        { not: { noted: { type: 'persisted', segment: '1/c' } } },
        { not: { noted: { type: 'acked', segment: '1/c' } } },
      ],
      presenterNotes: 'Have the audience vote on the three choices, and keep the result for later.',
    },
    {
      id: 'store',
      title: '② Persist and acknowledge',
      intro: {
        headline:
          'Step ②: the node writes the records to disk, then sends the writer an [[acknowledgment (ack)|acknowledgement]].',
        detail:
          'The ack carries the [[segment complete LSN (SCL)|SCL]]: the log sequence number up to which this segment has every record of its protection group.',
        more: 'Run the simulation.',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 2 } },
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'commit-returned' } },
      outcome: {
        headline:
          'B3’s disk write took {disk}, and the commit has already returned, with six steps still to go.',
        detail:
          'A common misconception is that a node applies a record to pages in memory first and writes to disk later.',
        more: 'It persists the record first. Pages are updated in the background, if at all (SIGMOD 2017, §3.3).',
      },
      placeholders: {
        disk: {
          of: { type: 'persisted', segment: '1/c' },
          which: 'first',
          field: 'diskUs',
          as: 'duration',
        },
      },
      claims: [
        { noted: { type: 'acked', copies: 4 } },
        { not: { noted: { type: 'coalesced' } } },
        { not: { noted: { type: 'staged' } } },
      ],
      presenterNotes:
        'Count the acks aloud. The commit returns on the fourth; chapter 5 explains why.',
    },
    {
      id: 'gossip',
      title: '③ Sort ④ Gossip',
      intro: {
        headline: 'Networks lose messages.',
        detail:
          'Step ③ sorts the records that arrived and looks for a [[gap]], where a record is missing.',
        more: 'Step ④ fetches the missing records from a peer, one of the group’s other five segments. This exchange is called [[gossip]]. Drop the next message to node B3, then write two rows.',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 3, lastStep: 4 } },
      action: {
        label: 'Drop one message and write two rows',
        acts: [
          { op: 'drop-next', target: '1/c' },
          insertOrders([
            [8, 'rug'],
            [9, 'radio'],
          ]),
        ],
      },
      until: { noted: { type: 'gossip-filled' } },
      outcome: {
        headline:
          'Every record carries a [[backlink|previous record]] to the previous record in its protection group.',
        detail:
          'One of the second row’s records pointed to a record that B3 did not have, which revealed the gap.',
        more: 'A peer then sent everything above B3’s [[SCL]]: {records} records. The writer did not resend anything, and both commits had returned long before.',
      },
      placeholders: {
        records: { of: { type: 'gossip-filled' }, which: 'first', field: 'count', as: 'number' },
      },
      claims: [
        { noted: { type: 'gap-found', segment: '1/c' } },
        { noted: { type: 'gossip-filled', segment: '1/c' } },
        { noted: { type: 'commit-returned' }, times: 2 },
        { check: 'gap', segment: '1/c', open: false },
      ],
      presenterNotes:
        'The gap appears as crosses in B3’s log. Ask where the missing records could come from: the writer, or any of five peers.',
    },
    {
      id: 'coalesce',
      title: '⑤ Coalesce',
      intro: {
        headline: 'So far, the node has new redo records but old pages.',
        detail: 'To serve a read, it applies the newer records to its stored [[page version]].',
        more: 'When many records accumulate for one page, step ⑤ merges them into a new version. This is called [[coalescing]]. Write ten rows that land on the same page.',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 5 } },
      action: { label: 'Write ten rows', acts: [insertOrders(TEN_ORDERS)] },
      until: { noted: { type: 'coalesced', segment: '1/c' } },
      outcome: {
        headline:
          'The node coalesced {records} records into a new version of page {page}. A common misconception is that storage nodes flush modified pages in place.',
        detail:
          'They never overwrite a page: the new version is stored next to the old one, and either can be reconstructed as long as the log is kept (SIGMOD 2018, §3.4; SIGMOD 2017, §3.2).',
      },
      placeholders: {
        records: {
          of: { type: 'coalesced', segment: '1/c' },
          which: 'first',
          field: 'records',
          as: 'number',
        },
        page: {
          of: { type: 'coalesced', segment: '1/c' },
          which: 'first',
          field: 'page',
          as: 'name',
        },
      },
      claims: [{ noted: { type: 'commit-returned' }, times: 3 }],
      presenterNotes:
        'Ask what triggers coalescing. Answer: the number of records for one page, not the length of the whole log.',
    },
    {
      id: 'back-up',
      title: '⑥ Back up ⑦ Collect garbage',
      intro: {
        headline: 'Step ⑥ continuously copies the log and pages to an object store.',
        detail: 'This [[backup]] allows a [[point-in-time restore|PITR]] of the volume.',
        more: 'Step ⑦ is garbage collection. It discards records that have been coalesced, have been backed up, and are older than the [[oldest active read|PGMRPL]]. Run the simulation. Is the writer involved?',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 6, lastStep: 7 } },
      action: { label: 'Run the simulation' },
      until: {
        all: [{ noted: { type: 'backed-up' } }, { noted: { type: 'collected', segment: '1/c' } }],
      },
      outcome: {
        headline: 'No, the storage nodes did this on their own.',
        detail:
          'A node that is busy with writes postpones such work, unless its disk is nearly full (SIGMOD 2017, §3.3).',
        more: 'The papers do not say how often these steps run, so the intervals are Redoscope’s own.',
      },
      claims: [
        { noted: { type: 'staged', segment: '1/c' } },
        { not: { noted: { type: 'throttled' } } },
        { check: 'instance', id: 'W', is: 'open' },
      ],
      presenterNotes:
        'Ask when a record can be discarded, and let the audience work out the three conditions.',
    },
    {
      id: 'scrub',
      title: '⑧ Scrub',
      intro: {
        headline: 'Disks can silently corrupt data.',
        detail:
          'In step ⑧, called [[scrubbing|scrub]], the node rereads its stored pages and verifies their checksums.',
        more: 'Corrupt a page on B3 and write one more row. What detects the corruption, and where does a good copy come from?',
      },
      view: 'cluster',
      focus: ['segment:1/c'],
      picture: { opened: { id: 'B3', step: 8 } },
      action: {
        label: 'Corrupt a page and write one row',
        acts: [{ op: 'corrupt', target: '1/c', page: 21 }, insertOrder(40, 'lamp')],
      },
      until: { noted: { type: 'block-repaired' } },
      outcome: {
        headline:
          'The node itself found the checksum mismatch, and a peer sent a good copy of the page.',
        detail:
          'In this run the repair took {took}. Of the eight steps, the client waited for only two.',
        more: 'The other six are background work that can be postponed.',
      },
      placeholders: {
        took: { of: { type: 'block-repaired' }, which: 'first', field: 'tookUs', as: 'duration' },
      },
      claims: [
        { noted: { type: 'block-bad', segment: '1/c', found: 'scrub' } },
        { not: { noted: { type: 'block-damaged', segment: '1/a' } } },
      ],
      presenterNotes: 'Return to the audience’s vote from the start of the chapter.',
    },
  ],
};
