import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { PUBLISHED_REPLICA_LAG_TEXT } from '../../scenario/published.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { insertOrder, readOneOrder, updateOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

const R1_REPLIED = { type: 'replied', instance: 'R1' } as const;
const R1_READ_VIEW = { type: 'read-view', replica: 'R1' } as const;
const R1_RECORD_APPLIED = { type: 'replica-applied', replica: 'R1' } as const;
const R1_RECORD_SKIPPED = { type: 'replica-skipped', replica: 'R1' } as const;
const R1_PAGE_ADMITTED = { type: 'page-admitted', instance: 'R1' } as const;
const R1_PAGE_REQUESTED = { type: 'page-requested', instance: 'R1' } as const;
/**
 * The leaf page that holds orders 1960 to 2010. With the small caches of this chapter, no instance
 * starts with it cached.
 */
const UNCACHED_PAGE = 25;

export const REPLICAS_CHAPTER: Chapter = {
  id: 's08',
  title: 'Read replicas',
  minutes: 3,
  question: 'How does a write become visible on a read replica?',
  opening: openingAfterActs(
    idleClusterOpening({ ...NO_FAILURE_DETECTION, cachePages: 16 }),
    [insertOrder(7, 'tea')],
    1.032,
  ),
  corrections: ['7', '9', '10', '16'],
  steps: stepsWith({ group: 1 }, [
    {
      id: 'at-once',
      title: 'Read it immediately',
      intro: {
        headline: 'The writer has committed order 7.',
        detail:
          'It also sent the redo records to both [[read replicas|replica]], in its [[redo stream|log stream]]. Suppose that a client queries R1 at this instant.',
        subject: {
          parts: ['machine:W', 'messages:stream'],
          label: 'the source of R1’s redo',
          phrase: 'committed order 7',
        },
        more: 'Replicas read the same [[volume]] as the [[writer]], but never write to it. Commits never wait for the redo stream (SIGMOD 2017, §4.2.4).',
      },
      picture: { show: ['replica wires'] },
      prediction: quiz({
        question: 'What does R1 return for order 7?',
        choices: {
          'The new row: the volume is shared':
            'The volume is shared, but a replica shows only changes that it knows are durable. That notice was still in flight.',
          'No row yet':
            'R1 had the redo records, but had not yet learned that they were durable and committed.',
          'Nothing until it has caught up':
            'A read on a replica never waits for the writer. The replica answers from its own, slightly older, snapshot.',
        },
        answer: 'No row yet',
      }),
      action: { label: 'Read order 7 from R1', acts: [readOneOrder(7, 'R1')] },
      until: [{ noted: R1_REPLIED }, { check: 'caught-up', instance: 'R1' }],
      showsResult: true,
      outcome: {
        headline: 'R1 found {rows} rows, because it runs slightly behind.',
        detail:
          'It has the row only now, after two notices from the writer: the records are durable, and the transaction has committed.',
        subject: {
          parts: ['client'],
          label: 'R1 was behind: no row',
          phrase: 'slightly behind',
        },
        claim: { valueRead: null, showsText: ['get order #7', 'read no row'] },
        more: 'A replica answers from its [[read view|read point]], a consistent snapshot from slightly in the past. So a committed write is not immediately visible there (SIGMOD 2018, §3.4). An application that must see its own writes should read from the writer.',
      },
      placeholders: { rows: { of: R1_REPLIED, field: 'rows', as: 'number' } },
      claims: [{ noted: { ...R1_REPLIED, rows: 0 } }],
      presenterNotes:
        'The writer sends redo to storage and to the replicas. Ask which of the two a commit waits for.',
    },
    {
      id: 'lag',
      title: 'Measure the lag',
      intro: {
        headline: 'Replica R1 has caught up, and now shows order 7.',
        detail:
          'How long after the writer will R1 show the next row? That delay is the [[replica lag]].',
        subject: {
          parts: ['inside:cache'],
          label: 'R1’s cache, with order 7',
          phrase: 'now shows order 7',
        },
      },
      picture: { opened: { id: 'R1' } },
      action: { label: 'Write another row', acts: [insertOrder(8, 'pot')] },
      until: [
        { noted: COMMIT_RETURNED },
        { noted: R1_READ_VIEW },
        { check: 'caught-up', instance: 'R1' },
      ],
      outcome: {
        headline: 'R1 showed order 8 after a lag of {lag}.',
        detail:
          'It applied the redo records to its own cached pages. The lag is small, but never zero.',
        subject: {
          parts: ['inside:cache'],
          label: 'R1’s cache, with order 8',
          phrase: 'its own cached pages',
        },
        more: `The lag is counted from when the writer learned that the row was durable. The paper measured ${PUBLISHED_REPLICA_LAG_TEXT} in a benchmark, and reports that it is typically 20 ms or less (SIGMOD 2017, Table 4 and §4.2.4). A slow replica lags more, but does not delay commits.`,
      },
      placeholders: { lag: { of: R1_READ_VIEW, field: 'lagUs', as: 'duration' } },
      claims: [
        { noted: R1_RECORD_APPLIED, times: 3 },
        { noted: { type: 'commit-noticed', replica: 'R1' } },
      ],
      presenterNotes:
        'Ask what makes up the lag: delivering the durability and commit notices, and applying the records. The paper’s figures are for 1,000 to 10,000 writes per second.',
    },
    {
      id: 'private',
      title: 'An uncached page',
      intro: {
        headline: 'R1 has not cached the page that holds order 2000.',
        detail:
          'It applied a write to order 8, whose page is in its [[buffer cache]]. What about a record for another page?',
        subject: {
          parts: ['inside:cache'],
          label: 'order 2000’s page is not here',
          phrase: 'has not cached the page',
        },
      },
      picture: { opened: { id: 'R1' }, sharesStorage: ['R1'] },
      action: { label: 'Update order 2000', acts: [updateOrder(2000, 'pot')] },
      until: [{ noted: R1_RECORD_SKIPPED }, { noted: { type: 'commit-noticed', replica: 'R1' } }],
      outcome: {
        headline: 'R1 skips the record for page {page}, which it lacks.',
        detail:
          'It applies records only to pages in its own cache. The instances share the volume, but each cache is private.',
        subject: {
          parts: ['inside:cache'],
          label: 'page not cached: record skipped',
          phrase: 'skips the record',
        },
        more: 'The writer has the page in its cache now, and R1 still does not. Skipping is safe, because R1 can read the page from storage when a query needs it. Replicas need the redo stream only to keep their cached pages current (SIGMOD 2017, §4.2.4).',
      },
      placeholders: { page: { of: R1_RECORD_SKIPPED, field: 'page', as: 'name' } },
      claims: [
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: true },
        { check: 'cached', instance: 'R1', page: UNCACHED_PAGE, is: false },
      ],
      presenterNotes:
        'Skipping a record is safe, because the replica can read the page from the volume when a query needs it.',
    },
    {
      id: 'from-storage',
      title: 'Read that page',
      intro: {
        headline: 'The next query on R1 will need that page.',
        detail: 'R1 did not keep the redo record. Where does it get the updated row?',
        subject: {
          parts: ['machine:R1'],
          label: 'needs a page that it lacks',
          phrase: 'need that page',
        },
      },
      picture: { follows: 'read', show: ['replica wires'] },
      action: {
        label: 'Read order 2000 from R1',
        acts: [readOneOrder(2000, 'R1')],
      },
      until: [{ noted: R1_PAGE_REQUESTED }, { noted: R1_PAGE_ADMITTED }, { noted: R1_REPLIED }],
      showsResult: true,
      outcome: {
        headline: 'R1 read the page from one segment, as the writer does.',
        detail:
          'It asked for the page as of its own [[read point]], log sequence number {point}. Every uncached page comes from the shared volume.',
        subject: {
          parts: ['machine:R1', 'client', 'messages:read'],
          label: 'page read from shared storage',
          phrase: 'read the page',
        },
        claim: { valueRead: 'pot', showsText: ['get order #2000', 'read “pot”'] },
        more: 'The [[segment]] was {segment}. Replicas receive no acks, so in Redoscope they try the nearest segment, which refuses if it is behind. Aurora’s method is not published.',
      },
      placeholders: {
        segment: { of: R1_PAGE_REQUESTED, field: 'segment', as: 'name' },
        point: { of: R1_PAGE_REQUESTED, field: 'readPoint', as: 'name' },
      },
      claims: [
        { check: 'cached', instance: 'R1', page: UNCACHED_PAGE, is: true },
        { noted: { ...R1_REPLIED, rows: 1 } },
      ],
      presenterNotes:
        'A replica needs no copy of the data, so nothing is copied when a replica is added.',
    },
  ]),
};
