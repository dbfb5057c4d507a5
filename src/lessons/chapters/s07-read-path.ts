import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import {
  dropNextMessageTo,
  readOneOrder,
  readOrderRange,
  updateEvictAndReread,
  updateOrder,
} from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
const PAGE_ADMITTED = { type: 'page-admitted' } as const;
/** The leaf page that holds orders 1960 to 2010. */
const UNCACHED_PAGE = 25;
const PAGE_ANSWERED = { type: 'page-answered', page: UNCACHED_PAGE } as const;
const PAGE_BASE = { type: 'page-base', page: UNCACHED_PAGE } as const;
const RECORD_APPLIED = { type: 'record-applied' } as const;
const PAGE_EVICTED = { type: 'evicted', page: UNCACHED_PAGE } as const;

const OPENING = idleClusterOpening({ ...NO_FAILURE_DETECTION, cachePages: 16, replicas: 0 });

/**
 * The leaf page that holds the orders up to 1050. It is in the buffer cache at the start of the
 * run.
 */
const UPDATED_PAGE = 20;
const UPDATED_PAGE_EVICTED = { type: 'evicted', page: UPDATED_PAGE } as const;
const UPDATED_PAGE_ANSWERED = { type: 'page-answered', page: UPDATED_PAGE } as const;

export const READ_PATH_CHAPTER: Chapter = {
  id: 's07',
  title: 'The read path',
  minutes: 2,
  question: 'What happens to a page between one read from storage and the next?',
  opening: openingAfterActs(OPENING, [readOneOrder(2000, 'W')], 0.852),
  corrections: ['8', '22'],
  steps: [
    {
      id: 'change',
      title: 'After a cache miss',
      intro: {
        headline:
          'In the Space-time view, time runs to the right and each slanted line is a message.',
        detail: 'The writer needed order 2000, whose page was not in its [[buffer cache]].',
        more: 'This [[cache miss|miss]] cost a round trip to one segment; only cache hits return immediately (SIGMOD 2017, §4.2.3). Now update the row twice. Where is the current page afterward?',
      },
      view: 'spacetime',
      focus: ['instance:W', 'segment:1/a'],
      action: {
        label: 'Update order 2000 twice',
        acts: [updateOrder(2000, 'tea'), updateOrder(2000, 'pot')],
      },
      until: { noted: COMMIT_RETURNED, times: 2 },
      outcome: {
        headline: 'Both commits returned.',
        detail: 'The current page exists only in the writer’s memory.',
        more: 'The segments hold an older [[page version]] plus the later redo records. If the cached page is lost, any of them can reconstruct it.',
      },
      claims: [
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: true },
        { not: { noted: { type: 'coalesced', page: UNCACHED_PAGE } } },
      ],
      presenterNotes:
        'Ask how many pages the writer has written so far. Answer: none, and it never will.',
    },
    {
      id: 'evict',
      title: 'Evict the page',
      intro: {
        headline: 'The buffer cache is full.',
        detail: 'Read many other rows, so that the modified page is pushed out.',
        more: 'A traditional database would write it to disk first. What does Aurora’s writer do?',
      },
      view: 'cluster',
      focus: ['instance:W', 'group:1'],
      action: {
        label: 'Read orders 1000 to 1900',
        acts: [readOrderRange(1000, 1900, 'W')],
      },
      until: { any: [{ noted: PAGE_EVICTED }, { noted: { type: 'evicted' }, times: 12 }] },
      outcome: {
        headline: 'The writer [[evicted|eviction]] a page without writing it anywhere.',
        detail: 'The only condition is that every change to the page is durable.',
        more: 'Its last change had LSN {lsn} and the [[volume durable LSN (VDL)|VDL]] was {vdl}, so storage can reconstruct the page.',
      },
      placeholders: {
        lsn: { of: { type: 'evicted' }, field: 'lsn', as: 'name' },
        vdl: { of: { type: 'evicted' }, field: 'vdl', as: 'name' },
      },
      claims: [
        { noted: PAGE_EVICTED },
        { not: { noted: { type: 'batch-sent' } } },
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: false },
      ],
      presenterNotes:
        'The eviction rule is: page LSN at or below the VDL. Chapter 16 breaks it on purpose.',
    },
    {
      id: 'rebuild',
      title: 'Old version plus redo records',
      intro: {
        headline: 'The page that holds order 2000 is no longer cached.',
        detail: 'Read that order again.',
        more: 'The request includes a [[read point]], which is the [[VDL]] at the time of the read. Watch the segment that receives the request.',
      },
      view: 'spacetime',
      focus: ['segment:1/a'],
      action: {
        label: 'Read order 2000 again',
        acts: [readOneOrder(2000, 'W')],
      },
      until: {
        all: [{ noted: RECORD_APPLIED }, { noted: { ...PAGE_ADMITTED, page: UNCACHED_PAGE } }],
      },
      outcome: {
        headline:
          'Segment {segment} took its page version from LSN {base}, applied {applied} later redo records up to read point {point}, and returned the page.',
        detail:
          'A common misconception is that the database instance reads the log and reconstructs the page.',
        more: 'The storage node does that, and no log is sent back (SIGMOD 2017, §3.2).',
      },
      placeholders: {
        segment: { of: PAGE_ANSWERED, field: 'segment', as: 'name' },
        base: { of: PAGE_BASE, field: 'lsn', as: 'name' },
        applied: { of: PAGE_ANSWERED, field: 'applied', as: 'number' },
        point: { of: PAGE_ANSWERED, field: 'readPoint', as: 'name' },
      },
      claims: [
        { noted: { ...RECORD_APPLIED, page: UNCACHED_PAGE }, times: 2 },
        { not: { noted: { type: 'coalesced', page: UNCACHED_PAGE } } },
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: true },
      ],
      presenterNotes:
        'The old version stays in place, and new versions are stored next to it. Aurora has no equivalent of flushing dirty pages.',
    },
    {
      id: 'behind',
      title: 'Two stale segments',
      intro: {
        headline: 'The cluster has been reset.',
        detail:
          'The nearest segments that hold order 1000 are on A3 and A4, in the writer’s own Availability Zone (AZ).',
        more: 'Make both of them miss an update to that row. Then evict its page and read the row again before they catch up.',
      },
      view: 'spacetime',
      focus: ['segment:1/a', 'segment:1/b'],
      opening: OPENING,
      prediction: {
        question: 'Which segments does the writer ask for the page?',
        choices: [
          {
            text: 'The nearest, which refuses, and then another',
            feedback:
              'That would work, but it wastes a round trip. The writer has received no ack from the nearest two.',
          },
          {
            text: 'Three, to overlap with the write quorum',
            feedback:
              'An instance with no other information would need three. But the writer has tracked every ack.',
          },
          {
            text: 'Only one, in another AZ',
            correct: true,
            feedback:
              'The acks show which segments are up to date. Any one of those is enough (SIGMOD 2018, §3.1).',
          },
        ],
      },
      action: {
        label: 'Drop two messages, update, evict, and read',
        acts: [...dropNextMessageTo('1/a', '1/b'), updateEvictAndReread(1000, 'jar', 1200, 1990)],
      },
      until: {
        all: [
          { noted: { type: 'drop-armed' }, times: 2 },
          { noted: UPDATED_PAGE_EVICTED },
          { noted: UPDATED_PAGE_ANSWERED },
        ],
      },
      outcome: {
        headline:
          'The writer asked segment {segment}, in another AZ: farther away, but up to date.',
        detail: 'It knew from the [[acks|acknowledgement]] which segments were behind.',
        more: 'This bookkeeping is why a normal read needs no quorum. Only after a crash, when the bookkeeping is lost, must the writer ask a [[read quorum]] of three.',
      },
      placeholders: { segment: { of: UPDATED_PAGE_ANSWERED, field: 'segment', as: 'name' } },
      claims: [
        { not: { noted: { ...UPDATED_PAGE_ANSWERED, segment: '1/a' } } },
        { not: { noted: { ...UPDATED_PAGE_ANSWERED, segment: '1/b' } } },
        { not: { noted: { type: 'page-refused' } } },
      ],
      presenterNotes:
        'Chapter 11 shows what happens when the writer crashes and loses this bookkeeping.',
    },
  ],
};
