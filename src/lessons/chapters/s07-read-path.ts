import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { PAGE_BUILT } from '../captions/library/read.ts';
import { dropNextMessageTo } from '../fault-acts.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import {
  readOneOrder,
  readOrderRange,
  updateEvictAndReread,
  updateOrder,
} from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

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
  steps: stepsWith({ group: 1 }, [
    {
      id: 'change',
      title: 'After a cache miss',
      intro: {
        headline: 'The writer has fetched page 25 from one storage node.',
        detail:
          'A query needed order 2000, whose page was not in the [[buffer cache]]: a [[cache miss|miss]]. Now change that row.',
        subject: {
          parts: ['page:W', 'inside:cache'],
          label: 'page 25, in the cache',
          phrase: 'page 25',
        },
        more: 'A cache miss costs a round trip to one segment. Only cache hits return immediately (SIGMOD 2017, §4.2.3).',
      },
      picture: { opened: { id: 'W', page: UNCACHED_PAGE }, hide: ['durable line', 'client'] },
      action: {
        label: 'Update order 2000 twice',
        acts: [updateOrder(2000, 'tea'), updateOrder(2000, 'pot')],
      },
      until: { noted: COMMIT_RETURNED, times: 2 },
      outcome: {
        headline: 'The current page exists only in the writer’s memory.',
        detail:
          'Both updates committed, but storage holds only an older [[page version]] and the new redo records.',
        subject: {
          parts: ['page:W', 'inside:cache'],
          label: 'the changed page',
          phrase: 'The current page',
        },
        more: 'If the cached page is lost, any up-to-date segment can reconstruct it.',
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
        headline: 'The buffer cache is full, so new pages displace old ones.',
        detail:
          'The writer has updated page 25 twice, so a traditional database would have to save it first. Push it out with other reads.',
        subject: { parts: ['inside:cache'], label: 'full: a page must go', phrase: 'is full' },
      },
      picture: { opened: { id: 'W' }, show: ['axis'], hide: ['client'] },
      action: {
        label: 'Read many other rows',
        acts: [readOrderRange(1000, 1900, 'W')],
      },
      until: { any: [{ noted: PAGE_EVICTED }, { noted: { type: 'evicted' }, times: 12 }] },
      outcome: {
        headline: 'The writer [[evicted|eviction]] page 25 without writing it anywhere.',
        detail:
          'Its last change, LSN {lsn}, is durable: the [[volume durable LSN (VDL)|VDL]] is {vdl}. So storage can reconstruct the page.',
        subject: {
          parts: ['inside:cache'],
          label: 'the cache, without page 25',
          phrase: 'without writing it',
        },
        more: 'That is the only condition for evicting a page: every change to it must be durable.',
      },
      placeholders: {
        lsn: { of: PAGE_EVICTED, field: 'lsn', as: 'name' },
        vdl: { of: PAGE_EVICTED, field: 'vdl', as: 'name' },
      },
      claims: [
        { noted: PAGE_EVICTED },
        { not: { noted: { type: 'batch-sent' } } },
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: false },
      ],
      presenterNotes:
        'The eviction rule is: page LSN at or below the VDL. Ask what a read would return if the writer broke it.',
    },
    {
      id: 'rebuild',
      title: 'Read it again',
      intro: {
        headline: 'Node A3 has an old page, and two updates as records.',
        detail:
          'The writer will ask for the page as of an LSN, its [[read point]]. That is the [[VDL]] at the time of the read.',
        subject: {
          parts: ['inside:stored page', 'inside:log'],
          label: 'old page, newer records',
          phrase: 'an old page',
        },
      },
      picture: {
        opened: { id: 'A3', page: UNCACHED_PAGE },
        follows: 'read',
        hide: ['count', 'durable line', 'services'],
      },
      action: {
        label: 'Read order 2000 again',
        acts: [readOneOrder(2000, 'W')],
      },
      until: [{ noted: RECORD_APPLIED }, { noted: { ...PAGE_ADMITTED, page: UNCACHED_PAGE } }],
      showsResult: true,
      outcome: {
        headline: 'Both updates are back, although the writer never saved the page.',
        detail:
          'A3 applied {applied} records to its version from LSN {base}, up to read point {point}, and returned the page.',
        subject: {
          ...PAGE_BUILT.caption({ node: 'A3', records: 2 }).subject,
          phrase: 'Both updates are back',
        },
        more: 'A common misconception is that the database instance reads the log and reconstructs the page. The storage node does that, and no log is sent back (SIGMOD 2017, §3.2).',
      },
      placeholders: {
        base: { of: PAGE_BASE, field: 'lsn', as: 'name' },
        applied: { of: PAGE_ANSWERED, field: 'applied', as: 'number' },
        point: { of: PAGE_ANSWERED, field: 'readPoint', as: 'name' },
      },
      claims: [
        { noted: { ...PAGE_ANSWERED, segment: '1/a', applied: 2 } },
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: true },
      ],
      presenterNotes:
        'The old version stays in place, and new versions are stored next to it. Aurora has no equivalent of flushing dirty pages.',
    },
    {
      id: 'behind',
      title: 'Two stale segments',
      intro: {
        headline: 'In a new run, A3 and A4 will miss an update.',
        detail:
          'They are nearest to the writer, in its own Availability Zone (AZ). Before they catch up, the writer evicts the page and needs it again.',
        subject: {
          parts: ['machine:A3', 'machine:A4'],
          label: 'A3 and A4 will fall behind',
          phrase: 'A3 and A4',
        },
      },
      picture: { show: ['axis', 'scls'], follows: 'read' },
      opening: OPENING,
      prediction: quiz({
        question: 'Which segments does the writer ask for the page?',
        choices: {
          'The nearest first, then another':
            'That would work, but it wastes a round trip. The writer has received no ack from the nearest two.',
          'Three: a read quorum':
            'An instance with no other information would need three. But the writer has tracked every ack.',
          'Only one, in another AZ':
            'The acks show which segments are up to date. Any one of those is enough (SIGMOD 2018, §3.1).',
        },
        answer: 'Only one, in another AZ',
      }),
      action: {
        label: 'Update, evict, and read',
        acts: [...dropNextMessageTo('1/a', '1/b'), updateEvictAndReread(1000, 'jar', 1200, 1990)],
      },
      until: [
        { noted: { type: 'drop-armed' }, times: 2 },
        { noted: UPDATED_PAGE_EVICTED },
        { noted: UPDATED_PAGE_ANSWERED },
      ],
      showsResult: true,
      outcome: {
        headline: 'The writer asked one up-to-date segment, in another AZ.',
        claim: { served: { node: 'B3' } },
        detail:
          'The [[acks|acknowledgement]] had shown that A3 and A4 were behind. This bookkeeping is why a normal read needs no quorum.',
        subject: {
          parts: ['machine:B3', 'messages:read'],
          label: 'up to date: the only one asked',
          phrase: 'one up-to-date',
        },
        more: 'Only after a crash, when the bookkeeping is lost, must the writer ask a [[read quorum]] of three (SIGMOD 2018, §3.1).',
      },
      claims: [
        { not: { noted: { ...UPDATED_PAGE_ANSWERED, segment: '1/a' } } },
        { not: { noted: { ...UPDATED_PAGE_ANSWERED, segment: '1/b' } } },
        { not: { noted: { type: 'page-refused' } } },
      ],
      presenterNotes: 'Ask what the writer must do when it crashes and loses this bookkeeping.',
    },
  ]),
};
