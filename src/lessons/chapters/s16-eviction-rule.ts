import {
  BEGIN,
  insertOrderStatement,
  sqlAct,
  updateOrderStatement,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { crashActs } from '../fault-acts.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { selectOrder, USER_SESSION } from './setup/lesson-acts.ts';
import { openingWithTimedActs, SINGLE_GROUP_CONFIG, scheduleAt } from './setup/openings.ts';

/** The page that holds order 1000. */
const UPDATED_PAGE = 6;

/**
 * An opening with a full buffer cache and three of the six segments down, so that no new write can
 * become durable.
 */
const fullCacheOpening = (mutations: readonly MutationName[]) =>
  openingWithTimedActs(
    { ...SINGLE_GROUP_CONFIG, cachePages: 16, mutations },
    [
      [1, sqlAct(userSessionId(2), 'cluster', insertOrderStatement(7, 'pen'))],
      ...scheduleAt(20, crashActs(['B2', 'C1', 'C2'])),
    ],
    25,
  );

/** The opened page shows the row in question, which is not the one that is written last. */
const WRITER_OPENED = { opened: { id: 'W', page: UPDATED_PAGE }, hide: ['values'] } as const;

const runInSession = (...statements: readonly Statement[]) =>
  sqlAct(USER_SESSION, 'cluster', ...statements);

const uncommittedUpdates = [
  BEGIN,
  updateOrderStatement(1000, 'tea'),
  updateOrderStatement(1150, 'pot'),
] as const;

export const EVICTION_RULE_CHAPTER: Chapter = {
  id: 's16',
  title: 'The eviction rule',
  minutes: 3,
  question: 'Which pages can safely be evicted from a full buffer cache?',
  opening: fullCacheOpening(['2017-eviction-as-printed']),
  corrections: [],
  steps: stepsWith({ picture: WRITER_OPENED }, [
    {
      id: 'change',
      title: 'Two updates',
      intro: {
        headline: 'This run uses an eviction rule that the paper misprints.',
        detail:
          'Three of six [[segments|segment]] are down, so no write can become durable. A transaction will update two orders anyway.',
        subject: {
          parts: ['inside:cache'],
          label: 'the writer’s cache',
          phrase: 'the paper misprints',
        },
        more: 'The writer changes their pages in its [[buffer cache]], sends the [[redo records|redo record]], and waits. A checker examines every event of the run, and reports any rule that is violated.',
      },
      group: 0,
      action: { label: 'Update two orders', acts: [runInSession(...uncommittedUpdates)] },
      until: { noted: { type: 'mtr-closed' }, times: 2 },
      outcome: {
        headline: 'Order 1000 says “tea”, but only on the writer’s page 6.',
        detail:
          'That change is above the [[volume durable LSN (VDL)|VDL]]: three segments have its record, and the write quorum is four.',
        subject: {
          parts: ['page:W', 'inside:cache'],
          label: 'only this page says “tea”',
          phrase: 'page 6',
        },
      },
      claims: [
        { check: 'writes', group: 0, are: 'waiting' },
        { check: 'cached', instance: 'W', page: UPDATED_PAGE, is: true },
        { not: { noted: { type: 'vdl' } } },
      ],
      presenterNotes: 'Ask where the new value exists right now.',
    },
    {
      id: 'evict',
      title: 'The rule as printed',
      intro: {
        headline: 'The cache is full, so reading another page [[evicts|eviction]] one.',
        detail:
          'As printed, the paper allows that if the LSN of the page’s last change is “greater than or equal to the [[VDL]]”.',
        subject: {
          parts: ['machine:W'],
          label: 'cache full: one page must go',
          phrase: 'The cache is full',
        },
        more: 'The rule is in SIGMOD 2017, §4.2.3, which calls that LSN the page LSN. In this run, the writer follows it literally. The writer never writes pages, so it ought to evict only a page that storage can reconstruct.',
      },
      prediction: quiz({
        question: 'Under the printed rule, which page is evicted first?',
        choices: {
          'The least recently used page':
            'Most caches would choose it, but this rule forbids that. Its changes are durable, so its LSN is below the VDL.',
          'The page whose change is not durable':
            'Its LSN is above the VDL. The rule selects exactly the pages that storage cannot reconstruct yet.',
          'None: the read waits':
            'The read would wait only if no page could be evicted. This rule allows any page with a change above the VDL.',
        },
        answer: 'The page whose change is not durable',
      }),
      action: { label: 'Read order 2100', acts: [runInSession(selectOrder(2100))] },
      until: { violated: 'I18' },
      showsResult: true,
      outcome: {
        headline: 'The misprinted rule evicted page 6, with its “tea”.',
        detail:
          'Storage cannot serve that change yet. This violates an [[invariant]], a rule that must hold after every event.',
        subject: { parts: ['inside:cache'], label: 'page 6 evicted too early', phrase: 'page 6' },
        claim: { readRows: 1, isClientWaiting: false, showsText: ['get order #2100'] },
        more: 'The checker reports invariant I18: an evicted page must have no changes above the VDL.',
      },
      claims: [
        { noted: { type: 'evicted', page: UPDATED_PAGE } },
        { check: 'cached', instance: 'W', page: UPDATED_PAGE, is: false },
      ],
      presenterNotes: 'Compare the LSN of the evicted page’s last change with the VDL.',
    },
    {
      id: 'gone',
      title: 'Read the row again',
      intro: {
        headline: 'The same transaction will read the order that it updated.',
        detail:
          'Page 6 is no longer cached, so a [[segment]] must reconstruct it as of the [[VDL]]. What will the transaction see?',
        subject: {
          parts: ['inside:cache'],
          label: 'page 6 must come from storage',
          phrase: 'no longer cached',
        },
      },
      group: 0,
      action: { label: 'Read order 1000', acts: [runInSession(selectOrder(1000))] },
      until: { violated: 'I21' },
      showsResult: true,
      outcome: {
        headline: 'Page 6 came back without “tea”: the update has vanished.',
        detail:
          'Under the misprinted rule, a transaction reads the old value instead of its own write.',
        subject: {
          parts: ['page:W', 'inside:cache', 'client'],
          label: 'page 6: the old version',
          phrase: 'without “tea”',
        },
        claim: { valueRead: 'book', showsText: ['read “book”'] },
        more: 'The checker reports two more violations: the writer’s cache is missing a record that the writer issued (invariant I19), and a query returned the wrong result (I21).',
      },
      claims: [{ violated: 'I19' }, { noted: { type: 'page-admitted', page: UPDATED_PAGE } }],
      presenterNotes:
        'Nothing crashed in this step. One reversed inequality is enough to return wrong data.',
    },
    {
      id: 'turned',
      title: 'The correct rule',
      intro: {
        headline: 'Now the same cluster runs with the correct rule.',
        detail:
          'A page may be evicted only if its last change is at or below the [[VDL]]. Any later read then sees that change.',
        subject: {
          parts: ['inside:cache'],
          label: 'only durable pages may leave',
          phrase: 'the correct rule',
        },
      },
      opening: fullCacheOpening([]),
      action: {
        label: 'Repeat the updates and reads',
        acts: [runInSession(...uncommittedUpdates, selectOrder(2100), selectOrder(1000))],
      },
      until: { noted: { type: 'replied' }, times: 5 },
      showsResult: true,
      outcome: {
        headline: 'Page 6 stayed cached, and the order still says “tea”.',
        detail:
          'The writer evicted a page whose changes were all durable. No invariant was violated.',
        subject: {
          parts: ['page:W', 'inside:cache', 'client'],
          label: 'page 6: the new version',
          phrase: 'stayed cached',
        },
        claim: { valueRead: 'tea', showsText: ['read “tea”'] },
        more: 'The paper gives two reasons for its rule: the changes must be durable, and later reads must see them. Both require “at or below”, as does the 2018 paper (§3.1), so the printed inequality must be a typo.',
      },
      claims: [
        { noted: { type: 'evicted' } },
        { not: { noted: { type: 'evicted', page: UPDATED_PAGE } } },
        { check: 'cached', instance: 'W', page: UPDATED_PAGE, is: true },
        { not: { any: [{ violated: 'I18' }, { violated: 'I19' }, { violated: 'I21' }] } },
      ],
      presenterNotes:
        'Ask what happens when every cached page has a change above the VDL. Answer: the read has to wait.',
    },
  ]),
};
