/**
 * Shows where pages come from (SIGMOD'17 §3.2 and §4.2.3). The user reads a row that a
 * replica has not cached, and one storage node reconstructs the page by applying redo records to an
 * older version. A second read finds the page in that node's page cache (`cache-hit.ts`).
 *
 * `page-state.ts` chooses the row to read and the segment to show. This file defines the
 * playback rates and the captions, and opens the node that serves the read.
 */

import {
  PAGE_READ_STAGES,
  type PageReadLifecycle,
} from '../../../analysis/requests/read/page-read-lifecycle.ts';
import { remedyButton } from '../../../analysis/wording/remedy.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { HostView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { SegmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { suggestRestartWithZone } from '../../../status/cluster/suggested-actions.ts';
import {
  findHostView,
  findInstanceView,
  isDownOrDestroyed,
  isHostReachable,
  isUp,
  reachableWriter,
} from '../../../status/components/nodes.ts';
import type { Caption } from '../../../text/caption.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import type { Subject } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { PAGE_BUILT, PAGE_REQUESTED, PAGE_RETURNED } from '../../captions/library/read.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { isSelectAct, pastInterventions } from '../../kit/observations.ts';
import { hasNote, untilNote } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { eventsSince, isResult, untilResult, valueRead } from '../../story/word-requests.ts';
import { ORDER_ID, wordIn } from '../../story/word-run.ts';
import {
  cacheHitCaption,
  emptyCacheAction,
  hasLostPage,
  repeatQueryAction,
  repeatQueryCaption,
  untilRestarted,
} from './cache-hit.ts';
import { getPageQuestionState, type PageQuestionState, type UserRead } from './page-state.ts';
import { prediction } from './prediction.ts';
import { opening } from './runs.ts';

/** The number of stages that a page read has completed once its page is reconstructed. */
const STAGE_COUNT_WHEN_BUILT = PAGE_READ_STAGES.indexOf('built') + 1;

type PageRequest = Pick<PageReadLifecycle, 'page' | 'instance'>;

/** Other reads can run concurrently. */
const isSameRead = (a: PageRequest, b: PageRequest): boolean =>
  a.page === b.page && a.instance === b.instance;

const untilPageNote = (
  read: PageRequest,
  type: `page-${'answered' | 'admitted'}`,
  rateUs: Micros,
): PauseCondition => ({
  ...untilNote(type, Math.min(millis(5), 8 * rateUs), (note) => isSameRead(note, read)),
  rateUs,
});

/**
 * The playback rate for each phase of a read, in simulated microseconds per second. A message takes
 * tenths of a millisecond, while applying a record takes microseconds.
 */
const PLAYBACK_RATE_US = { query: 1_000, request: 300, timeout: 1_000, response: 300 };
/**
 * Returns a playback rate at which reconstructing the page takes about two seconds, however many
 * records there are.
 */
const rebuildRateUs = (changes: number): Micros => 4 + 3 * changes;

/** With no records to apply, there is no step between the request and the delivery. */
function untilRebuildOrResult(read: PageRequest, rateUs: Micros): PauseCondition {
  const startsRebuild = (note: NoteOf<'page-base'>): boolean =>
    isSameRead(note, read) && note.records.length > 0;
  return {
    matches: (event) => hasNote(event, 'page-base', startsRebuild) || isResult(event),
    timeoutUs: millis(5),
    rateUs,
  };
}

/** Plays a pending read's next step. If its node is down, the request is retried on another. */
function continueReadAction(read: PageReadLifecycle, isNodeDown: boolean): QuestionAction {
  const { query, timeout, request, response } = PLAYBACK_RATE_US;
  const delivered = untilResult(query);
  const until: PauseCondition =
    read.recordCount === null || isNodeDown
      ? untilRebuildOrResult(read, isNodeDown ? timeout : request)
      : {
          ...untilPageNote(read, 'page-answered', rebuildRateUs(read.recordCount)),
          next: { ...untilPageNote(read, 'page-admitted', response), next: delivered },
        };
  return { label: 'Next step', until };
}

/** Returns undefined if the replica has cached every recently changed page. */
function nextReadAction({ nextRead, lastRead }: PageQuestionState): QuestionAction | undefined {
  if (!nextRead) return undefined;
  const { where, page, replica: instance, readAct } = nextRead;
  const [row] = where;
  const label =
    !lastRead && row && 'value' in row
      ? `Read row ${row.value} on ${instance}`
      : 'Read another row';
  const until = untilRebuildOrResult({ page, instance }, PLAYBACK_RATE_US.request);
  return { label, acts: [readAct], until };
}

const machineSubject = (id: string, label: string): Subject => ({
  parts: [`machine:${id}`],
  label,
  phrase: id,
});

function replicaDownCaption(
  replica: InstanceView,
  { view }: QuestionMoment,
): QuestionCaption | null {
  if (isUp(replica)) return null;
  const { id } = replica;
  const detail = 'No data is lost: the pages and the redo log are on the storage nodes.';
  if (!isDownOrDestroyed(replica))
    return {
      id: 'page.replica-starting',
      claim: { starting: [id] },
      headline: `${id} is restarting with an empty cache.`,
      subject: machineSubject(id, 'no pages in memory'),
      detail,
    };
  const { label, acts } = remedyButton(suggestRestartWithZone(view, replica));
  return {
    id: 'page.replica-down',
    claim: { down: [id] },
    headline: `${id} is down. It held only cached pages.`,
    subject: machineSubject(id, 'only its cache is lost'),
    detail,
    action: {
      label,
      acts,
      until: untilRestarted(id),
    },
  };
}

const countOtherServingSegments = (
  { view, group }: QuestionMoment,
  { focus, page }: PageQuestionState,
): number =>
  group.segments.filter(({ id, host, kind, scl }) => {
    const isUpToDate = kind === 'full' && scl >= (page?.laterRecords.at(-1)?.lsn ?? 0);
    return id !== focus.segment && isUpToDate && isHostReachable(view, host);
  }).length;

const describeOtherSegments = (count: number): string =>
  count === 0
    ? 'No other storage node can reconstruct this page right now.'
    : `${capitalize(spellCount(count, 'other storage node'))} can reconstruct the same page from the same redo records.`;

/** Returns the caption for a page that has been requested but not yet reconstructed. */
function pendingReadCaption(
  { instance, page, recordCount, readPoint }: PageReadLifecycle,
  host: string,
): QuestionCaption {
  return recordCount === null
    ? {
        ...PAGE_REQUESTED.caption({ instance, isReplica: true, node: host, page }),
        id: 'page.requested',
        step: 'Read',
        claim: {
          pendingRead: { from: instance, to: host },
          requestedPage: page,
          showsText: [`read point ${readPoint}`],
        },
        detail: `It asks one storage node, ${host}, for the page as of LSN ${readPoint}, its read point. Any segment that is complete up to there can serve it.`,
      }
    : {
        id: 'page.applying',
        step: 'Read',
        claim: { up: [host], showsText: [`read point ${readPoint}`] },
        headline: `${host} applies the redo records to a copy in memory.`,
        subject: {
          parts: ['inside:built page', 'inside:log'],
          label: 'the page being built',
          phrase: 'a copy in memory',
        },
        detail: `${instance} asked for the page as of log sequence number (LSN) ${readPoint}, its read point. ${host} applies the records up to there.`,
        more: [
          'It skips later records, and those of other pages. Any storage node whose log is complete up to the read point can serve the page.',
        ],
      };
}

function nodeDownCaption(
  { id, state }: HostView,
  others: number,
  isRequested: boolean,
): QuestionCaption {
  const detail = describeOtherSegments(others);
  if (isRequested)
    return {
      id: 'page.node-silent',
      claim: { unreachable: [id], liveSegments: { min: others } },
      headline: `${id} does not respond.`,
      subject: machineSubject(id, 'no reply'),
      detail,
    };
  return state === 'lost'
    ? {
        id: 'page.node-destroyed',
        claim: { destroyed: [id], liveSegments: { min: others } },
        headline: `${id} was destroyed, along with its disk.`,
        subject: machineSubject(id, 'no log, no pages'),
        detail,
      }
    : {
        id: 'page.node-down',
        claim: { down: [id], liveSegments: { min: others } },
        headline: `${id} is down. Its log and pages are still on disk.`,
        subject: machineSubject(id, 'down, but its disk is intact'),
        detail,
      };
}

function beforeReadCaption({ page, focus }: PageQuestionState, host: string): QuestionCaption {
  const count = page?.laterRecords.length ?? 0;
  const cacheMissText = `Read replica ${focus.requesterId} has not cached this page, so it must ask a storage node.`;
  return count === 0
    ? {
        id: 'page.unchanged',
        claim: { notDown: [host], showsRecords: 0 },
        headline: `${host} has the latest version of this page.`,
        detail: cacheMissText,
        subject: { parts: ['inside:stored page'], label: 'already current', phrase: 'this page' },
      }
    : {
        id: 'page.old',
        claim: { notDown: [host], showsRecords: count, showsStoredPage: true },
        headline: `${host} has an old page and ${spellCount(count, 'newer redo record')}.`,
        detail: `Both are on its disk, and each record has an LSN. ${cacheMissText}`,
        subject: {
          parts: ['inside:stored page', 'inside:log'],
          label: 'page on disk: still old',
          phrase: 'an old page',
        },
      };
}

/**
 * Returns a sentence about the redo records that were applied. It gives counts only if they match
 * the picture, which they may not: the node may have coalesced some records into its stored page
 * since the read. Rows are counted separately, because several records may change one row.
 */
function describeAppliedRecords(
  records: number,
  page: SegmentPageView | null,
): Pick<Caption, 'detail' | 'claim'> {
  const applied = page?.laterRecords.filter(({ lsn }) => lsn <= page.materialized.lsn) ?? [];
  if (applied.length !== records)
    return {
      detail: 'It applied the newer redo records to the old page, in LSN order.',
      claim: {},
    };
  const keys = applied.flatMap(({ delta }) => (delta.kind === 'put-row' ? delta.row.key : []));
  const rows = new Set(keys).size;
  const target = rows > 0 && rows < records ? `${spellCount(rows, 'row')} of ` : '';
  const order = records > 1 ? ', in LSN order' : '';
  return {
    detail: `It applied ${spellCount(records, 'record')} to ${target}the old page${order}.`,
    claim: { showsRecords: records, showsChangedRows: rows },
  };
}

function afterReadCaption(
  { instance, recordCount, isUndelivered }: UserRead,
  { page }: PageQuestionState,
  node: string,
  value: string | undefined,
): QuestionCaption {
  const text = {
    ...PAGE_BUILT.caption({ node, records: recordCount ?? 0 }),
    step: 'Result',
    claim: { served: { node, appliedRedo: Boolean(recordCount) } },
    more: [
      `A read needs no quorum. ${PAGE_RETURNED.caption({ instance, isReplica: true, node }).detail}`,
    ],
  };
  if (!recordCount) return { ...text, id: 'page.served-unchanged' };
  const { detail, claim } = describeAppliedRecords(recordCount, page);
  const result = value ? ` Your query returns ${quoteWord(value)}.` : '';
  return {
    ...text,
    id: 'page.reconstructed',
    headline: `${node} reconstructs the page up to the read point.`,
    claim: { ...claim, ...text.claim, ...(value && { valueRead: value }) },
    detail: detail + (isUndelivered ? ` ${instance} went down before the page arrived.` : result),
  };
}

/** A read that needed no redo does not answer the question, unless an earlier one did. */
const hasShownReconstruction = (moment: QuestionMoment, read: UserRead): boolean =>
  Boolean(read.recordCount) ||
  eventsSince(
    moment,
    pastInterventions(moment).find(({ act }) => isSelectAct(act))?.at.timeUs,
  ).some((event) =>
    hasNote(event, 'page-answered', (note) => note.instance === read.instance && note.applied > 0),
  );

/** Returns the caption for a page that has been served. The first one leads on to a cache hit. */
function servedCaption(
  moment: QuestionMoment,
  state: PageQuestionState,
  read: UserRead,
  host: string,
): QuestionCaption {
  const { view, group } = moment;
  const text = read.isCacheHit
    ? cacheHitCaption(read, host)
    : afterReadCaption(read, state, host, valueRead(moment));
  const replica = findInstanceView(view, read.instance);
  const writer = reachableWriter(view);
  // A replica restarts only while there is a writer to attach to.
  const canRestart = writer && writer !== replica && group.writesOk;
  if (!state.repeatableQuery || !replica || !canRestart)
    return {
      ...text,
      isAnswered: hasShownReconstruction(moment, read),
      action: nextReadAction(state),
    };
  if (read.isUndelivered) return { ...text, action: repeatQueryAction(state.repeatableQuery) };
  return hasLostPage(replica, read)
    ? repeatQueryCaption(state.repeatableQuery, read, host)
    : { ...text, action: emptyCacheAction(replica) };
}

function segmentCaption(
  moment: QuestionMoment,
  state: PageQuestionState,
  node: HostView,
): QuestionCaption {
  const { lastRead } = state;
  const isPending = lastRead !== null && lastRead.stages.length < STAGE_COUNT_WHEN_BUILT;
  if (isDownOrDestroyed(node)) {
    const others = countOtherServingSegments(moment, state);
    const action = isPending ? continueReadAction(lastRead, true) : nextReadAction(state);
    return { ...nodeDownCaption(node, others, isPending), ...(others > 0 && { action }) };
  }
  if (isPending)
    return {
      ...pendingReadCaption(lastRead, node.id),
      action: continueReadAction(lastRead, false),
    };
  return lastRead
    ? servedCaption(moment, state, lastRead, node.id)
    : { ...beforeReadCaption(state, node.id), action: nextReadAction(state) };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view, group } = moment;
  const state = getPageQuestionState(moment);
  const { focus, page } = state;
  const replica = findInstanceView(view, focus.requesterId ?? null);
  const segment = group.segments.find(({ id }) => id === focus.segment);
  const node = findHostView(view, segment?.host ?? null);
  if (!replica || !node || !page) return null;
  return replicaDownCaption(replica, moment) ?? segmentCaption(moment, state, node);
}

/** Opens the focused segment's node to the page. */
function choosePicture(moment: QuestionMoment): ClusterChoice {
  const { focus, lastRead, repeatableQuery } = getPageQuestionState(moment);
  const { page, requesterId } = focus;
  const id = moment.group.segments.find((segment) => segment.id === focus.segment)?.host;
  if (!id) return {};
  if (page === null || !requesterId) return { opened: { id } };
  const lacksPage = {
    wordings: [`has not cached page ${page}`, `lacks page ${page}`],
    tone: 'page',
  } as const;
  const replica = findInstanceView(moment.view, requesterId);
  const followed = {
    follows: 'read',
    page: lastRead,
    hide: ['count', 'durable line', 'services'],
  } as const;
  const isOnlyInNode = repeatableQuery && lastRead && replica && hasLostPage(replica, lastRead);
  if (isOnlyInNode) {
    // On a phone, an opened node would leave no space for the replica's empty cache.
    const cached = { wordings: [`cached page ${page}`, 'cached it'], tone: 'page' } as const;
    return { ...followed, notes: { [requesterId]: lacksPage, [id]: cached } };
  }
  return {
    opened: { id, page, row: String(ORDER_ID) },
    ...followed,
    notes: lastRead ? {} : { [requesterId]: lacksPage },
  };
}

export const question: Question = {
  steps: ['Predict', 'Read', 'Result', 'Restart', 'Read again'],
  prediction,
  opening,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, choosePicture),
  wordIn,
};
