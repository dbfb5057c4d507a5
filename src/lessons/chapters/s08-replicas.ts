import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import { PUBLISHED_REPLICA_LAG_TEXT } from '../../scenario/published.ts';
import { insertOrder, readOneOrder, updateOrder } from '../setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

const COMMIT_RETURNED = { type: 'commit-returned' } as const;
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
    0.5,
  ),
  corrections: ['7', '9', '10', '16'],
  steps: [
    {
      id: 'write',
      title: 'The redo stream',
      intro: {
        headline: 'R1 and R2 are [[read replicas|replica]].',
        detail: 'They read the same storage [[volume]] as the [[writer]], but never write to it.',
        more: 'A row’s [[redo records|redo record]] are in flight. Watch where they go besides storage.',
      },
      view: 'cluster',
      focus: ['instance:R1', 'instance:R2'],
      action: { label: 'Run the simulation' },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline:
          'The writer also sent the records to both replicas, as a [[redo stream|log stream]].',
        detail:
          'A common misconception is that replicas need no log, because storage applies the changes for them.',
        more: 'They need it to keep their cached pages current. Commits never wait for this stream (SIGMOD 2017, §4.2.4).',
      },
      claims: [{ not: { noted: { type: 'replica-applied' } } }],
      presenterNotes: 'The writer sends two kinds of messages. Ask which kind a commit waits for.',
    },
    {
      id: 'at-once',
      title: 'Read it immediately',
      intro: {
        headline:
          'At the moment the commit returns, a second client reads the same row from replica R1.',
        detail: '',
      },
      view: 'cluster',
      focus: ['instance:R1'],
      prediction: {
        question: 'What does R1 return?',
        choices: [
          {
            text: 'The new row, because the volume is shared',
            feedback:
              'The volume is shared, but a replica may show only changes that it knows are durable, and that notice is still in flight.',
          },
          {
            text: 'No row yet',
            correct: true,
            feedback:
              'R1 has the redo records. It will show the row a moment later, when it learns that they are durable and committed.',
          },
          {
            text: 'Nothing until it has caught up',
            feedback:
              'A read on a replica never waits for the writer. The replica answers from its own, slightly older, view of the volume.',
          },
        ],
      },
      action: { label: 'Read order 7 from R1', acts: [readOneOrder(7, 'R1')] },
      until: { all: [{ noted: R1_REPLIED }, { check: 'caught-up', instance: 'R1' }] },
      outcome: {
        headline:
          'Rows found: {rows}. R1 answers from its [[read view|read point]], a consistent snapshot from slightly in the past.',
        detail:
          'A common misconception is that a committed write is immediately visible on replicas.',
        more: 'Two notices must reach them first: that the records are durable, and that the transaction committed (SIGMOD 2018, §3.4).',
      },
      placeholders: { rows: { of: R1_REPLIED, field: 'rows', as: 'number' } },
      claims: [{ noted: { ...R1_REPLIED, rows: 0 } }],
      presenterNotes: 'An application that must see its own writes should read from the writer.',
    },
    {
      id: 'lag',
      title: 'Measure the lag',
      intro: {
        headline: 'R1 can now see the first row.',
        detail: 'Write another one.',
        more: 'How long after the writer will R1 show it? That delay is the [[replica lag]].',
      },
      view: 'metrics',
      focus: ['instance:R1'],
      action: { label: 'Write another row', acts: [insertOrder(8, 'pot')] },
      until: {
        all: [
          { noted: COMMIT_RETURNED },
          { noted: R1_READ_VIEW },
          { check: 'caught-up', instance: 'R1' },
        ],
      },
      outcome: {
        headline: `R1 showed the new row {lag} after the writer learned that it was durable.`,
        detail: `Aurora is sometimes said to have “no replication lag”. The lag is small, but not zero: the paper measured ${PUBLISHED_REPLICA_LAG_TEXT} in a benchmark, and reports that it is typically 20 ms or less (SIGMOD 2017, Table 4 and §4.2.4).`,
        more: `A slow replica lags more, but does not delay commits.`,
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
      title: 'A page that is not cached',
      intro: {
        headline: 'Order 2000 is on a page that is not in any instance’s [[buffer cache]].',
        detail: 'Update it on the writer.',
        more: 'As always, the redo stream goes to both replicas. What does a replica do with a redo record for a page that it has not cached?',
      },
      view: 'cluster',
      focus: ['instance:W', 'instance:R1', 'group:1'],
      action: { label: 'Update order 2000', acts: [updateOrder(2000, 'pot')] },
      until: {
        all: [{ noted: R1_RECORD_SKIPPED }, { noted: { type: 'commit-noticed', replica: 'R1' } }],
      },
      outcome: {
        headline:
          'R1 applied {applied} records to pages in its cache, and skipped {skipped}. A common misconception is that the writer and replicas share one buffer cache.',
        detail:
          'They share the volume, but each cache is private: page {page} is now in the writer’s cache and not in R1’s.',
      },
      placeholders: {
        applied: { of: R1_RECORD_APPLIED, count: true },
        skipped: { of: R1_RECORD_SKIPPED, count: true },
        page: { of: R1_RECORD_SKIPPED, field: 'page', as: 'name' },
      },
      claims: [
        { check: 'cached', instance: 'W', page: UNCACHED_PAGE, is: true },
        { check: 'cached', instance: 'R1', page: UNCACHED_PAGE, is: false },
      ],
      presenterNotes:
        'Skipping a record is safe, because the replica can read the page from the volume when a query needs it.',
    },
    {
      id: 'from-storage',
      title: 'Other pages come from storage',
      intro: {
        headline: 'Now read order 2000 from R1, which does not have that page in its cache.',
        detail: '',
      },
      view: 'cluster',
      focus: ['instance:R1', 'group:1'],
      action: {
        label: 'Read order 2000 from R1',
        acts: [readOneOrder(2000, 'R1')],
      },
      until: {
        all: [{ noted: R1_PAGE_REQUESTED }, { noted: R1_PAGE_ADMITTED }, { noted: R1_REPLIED }],
      },
      outcome: {
        headline:
          'Like the writer, R1 asked a single [[segment]], {segment}, for the page as of its own [[read point]], LSN {point}. Replicas receive no acks, so in Redoscope they try the nearest segment, which refuses if it is behind. (Aurora’s method is not published.) The redo stream keeps a replica’s cached pages current, and all other pages come from the shared volume.',
        detail: '',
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
  ],
};
