import type { FollowedRead } from '../../../analysis/requests/read/followed-read.ts';
import type { PageReadLifecycle } from '../../../analysis/requests/read/page-read-lifecycle.ts';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { valueInRow } from '../../../analysis/requests/row/row-value.ts';
import { describeHosts } from '../../../analysis/wording/act-result.ts';
import { showKey } from '../../../sim/database/statements/stored-types.ts';
import { hostOf } from '../../../status/components/groups.ts';
import {
  findHostView,
  findInstanceView,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { capitalize, plural, spellCount, spellNumber } from '../../../text/format.ts';
import {
  nameReader,
  OLD_PAGE,
  PAGE_BUILT,
  PAGE_REQUESTED,
  PAGE_RETURNED,
  READ_RETRIED,
} from '../library/read.ts';
import type { StepCaption } from '../library/step.ts';
import { actResultCaption, stuckSubject, withActResult } from './acts.ts';
import { hasNewerPage, nameResult, resultCaption, withLostWord } from './result-caption.ts';
import type { ReadMoment } from './step-moment.ts';
import { failedHosts, instanceOf, isRepeatedHit } from './step-moment.ts';

/**
 * Describes the applied records. Several records may change one row, so the text counts both
 * records and rows.
 */
function describeAppliedRecords({ recordCount, rows, lsnByKey }: PageReadLifecycle): string {
  const count = recordCount ?? 0;
  const changed = rows.filter(({ key }) => lsnByKey.has(key)).length;
  const applied = `It applied ${spellCount(count, 'redo record')}${count > 1 ? ' in order' : ''}`;
  const highlighted = plural(
    changed,
    'highlighted row',
    `${spellNumber(changed)} highlighted rows`,
  );
  return changed > 0 ? `${applied}, which changed the ${highlighted}.` : `${applied}.`;
}

const readerOf = ({ view }: ReadMoment, instance: string) => ({
  instance,
  isReplica: findInstanceView(view, instance)?.role === 'replica',
});

/** Returns what the written row holds in the page as it has been reconstructed so far. */
function valueIn({ request: { write } }: ReadMoment, { rows }: PageReadLifecycle) {
  const change = write && rowChangeOf(write);
  if (!change) return undefined;
  return valueInRow(
    rows.find(({ key, values }) => showKey(key, values) === change.shownKey),
    change,
  );
}

function builtCaption(
  moment: ReadMoment,
  read: PageReadLifecycle,
  built: Parameters<typeof PAGE_BUILT.caption>[0],
): StepCaption {
  const general = PAGE_BUILT.caption(built);
  const caption =
    built.records > 0 && built.value === undefined
      ? { ...general, detail: describeAppliedRecords(read) }
      : general;
  if (!hasNewerPage(moment)) return caption;
  return {
    ...caption,
    ...(built.records === 0 && {
      headline: `${built.node} already has the page that this read needs.`,
      detail: 'The read asks for the page as it was before the writer’s latest change.',
    }),
    subject: { ...caption.subject, label: 'the page as of this read', phrase: 'the page' },
  };
}

function pageCaption(
  moment: ReadMoment,
  { shown, steps, attempts, behind }: FollowedRead,
): StepCaption {
  const { view, group } = moment;
  const node = hostOf(group, shown.segment);
  const request = { ...readerOf(moment, shown.instance), node };
  const built = { node, records: shown.recordCount ?? 0, value: valueIn(moment, shown) };
  switch (steps.at(-1)?.kind) {
    case READ_RETRIED.stop: {
      const previous = hostOf(group, behind ?? [...attempts.keys()].at(-2) ?? '');
      return READ_RETRIED.caption({ ...request, previous, isBehind: !!behind });
    }
    case PAGE_REQUESTED.stop: {
      const caption = PAGE_REQUESTED.caption({ ...request, page: shown.page });
      const host = findHostView(view, node);
      if (!host || isNodeReachable(host)) return caption;
      const detail = `It asks one storage node, and has not noticed that ${node} is ${nodeStatus(host).label}.`;
      return { ...caption, detail };
    }
    case OLD_PAGE.stop:
      return OLD_PAGE.caption(built);
    case PAGE_BUILT.stop:
      return builtCaption(moment, shown, built);
    default:
      return PAGE_RETURNED.caption(request);
  }
}

export const readerName = (moment: ReadMoment): string =>
  nameReader(readerOf(moment, instanceOf(moment)));

function cacheHitCaption(moment: ReadMoment): StepCaption {
  const instance = instanceOf(moment);
  // The picture may show more pages on disk change during this read.
  const aside =
    moment.request.repeatsAfter === 'coalescing' ? ' Storage goes on coalescing by itself.' : '';
  return {
    id: 'result.cache-hit',
    headline: 'A cache hit reaches no storage node.',
    detail: `${readerName(moment)} kept the page from the first read, so it returned ${nameResult(moment)} from its memory.${aside}`,
    claim: { ...resultCaption(moment).claim, queries: { instance, fromMemory: { min: 1 } } },
    subject: {
      parts: [`page:${instance}`, `machine:${instance}`, 'client'],
      label: 'answered from memory',
      phrase: 'cache hit',
    },
  };
}

function stageCaption(moment: ReadMoment): StepCaption {
  const { steps, page, select, isAnswered } = moment.request;
  const kind = steps.at(-1)?.kind;
  const instance = instanceOf(moment);
  if (kind === 'result')
    return isRepeatedHit(moment) ? cacheHitCaption(moment) : resultCaption(moment);
  if (kind === 'refused')
    return {
      id: 'read.no-writer',
      headline: 'The read must wait for a connection.',
      detail: 'The client retries until a database server accepts it, or its time runs out.',
      claim: { isClientWaiting: true },
      subject: { parts: ['client'], label: 'waiting to connect', phrase: 'The client' },
    };
  if (kind === 'failed')
    return {
      id: 'read.failed',
      headline: 'The read failed.',
      detail:
        select?.reply?.problem ??
        `${instance} can no longer answer, so the client’s wait will end in an error. Storage is unchanged.`,
      claim: select?.reply ? { hasFailedQuery: true } : { unreachable: [instance] },
      subject: { parts: ['client'], label: 'client without a result', phrase: 'The read' },
    };
  if (page) return pageCaption(moment, page);
  const reader = readerName(moment);
  return isAnswered
    ? {
        id: 'read.cached',
        headline: `${reader} already has the page.`,
        detail: 'It is cached in its memory, so no storage node is asked.',
        claim: { notDown: [instance] },
        subject: {
          parts: [`machine:${instance}`],
          label: 'cached page',
          phrase: 'its memory',
        },
      }
    : {
        id: 'read.lookup',
        headline: `${reader} looks up the row.`,
        detail: 'It must first find the page that holds it.',
        claim: { notDown: [instance], isClientWaiting: true },
        subject: { parts: [`machine:${instance}`], label: 'running the SELECT', phrase: reader },
      };
}

/** Says what the user's kill or restart means for this read. */
function describeActEffect(moment: ReadMoment): string {
  const { page, steps, isAnswered } = moment.request;
  const kind = steps.at(-1)?.kind;
  const instance = instanceOf(moment);
  if (kind === 'failed') return stageCaption(moment).detail;
  if (kind === 'result' || kind === 'refused') return stageCaption(moment).headline;
  if (isAnswered) return `${instance} has already sent the result.`;
  if (kind === 'returned') return `${instance} has already received the page.`;
  const host = page && hostOf(moment.group, page.shown.segment);
  if (kind === 'built') return `${host} has already sent the page, so this read continues.`;
  return page?.isAbandoned || failedHosts(moment).some(({ id }) => id === host)
    ? `${host} cannot reply. After a timeout, ${instance} repeats its request.`
    : 'This read needs only one up-to-date storage node, so it continues.';
}

function stuckCaption(moment: ReadMoment): StepCaption {
  const { page, steps } = moment.request;
  const failed = failedHosts(moment);
  const cause = failed.length > 0 ? ` ${capitalize(describeHosts(failed))}.` : '';
  const needed =
    page && steps.at(-1)?.kind !== 'returned' ? `page ${page.shown.page}` : 'a page that it needs';
  const reason =
    steps.at(-1)?.kind === 'refused'
      ? 'No database server can answer until a writer has recovered.'
      : `${instanceOf(moment)} can reach no storage node that is up to date for ${needed}.`;
  return {
    id: 'read.stuck',
    headline: 'This read is stuck.',
    detail: reason + cause,
    claim: { unreachable: failed.map(({ id }) => id), isClientWaiting: true },
    subject: stuckSubject(moment, 'client', 'waiting client'),
  };
}

export function readStepCaption(moment: ReadMoment): StepCaption {
  const { act, isStuck } = moment;
  if (isStuck) return withActResult(moment, withLostWord(moment, stuckCaption(moment)));
  return act
    ? actResultCaption(moment, act, { id: 'read.after-act', detail: describeActEffect(moment) })
    : stageCaption(moment);
}
