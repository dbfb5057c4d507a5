import type { FollowedRead } from '../../analysis/history/followed-read.ts';
import type { PageReadLifecycle } from '../../analysis/history/page-read-lifecycle.ts';
import { rowChangeOf } from '../../analysis/history/row/row-change.ts';
import { valueInRow } from '../../analysis/history/row/row-value.ts';
import { findHostView, isNodeReachable, nodeStatus } from '../../status/components/nodes.ts';
import type { Caption, Clause } from '../../text/caption.ts';
import { capitalize, plural, spellCount, spellNumber } from '../../text/format.ts';
import { actResult, describeActResult, withActResult } from './acts.ts';
import { resultCaption } from './result-caption.ts';
import { describeHosts, failedHosts, hostOf, type ReadMoment } from './step-moment.ts';
import { describeRowValue, nameInstance } from './value-text.ts';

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

/** Names the node that was asked. The instance's information is not current, so it may be down or behind. */
function describeAskedNode({ view, group }: ReadMoment, shown: PageReadLifecycle): string {
  const host = hostOf(group, shown.segment);
  const node = findHostView(view, host);
  if (node && !isNodeReachable(node))
    return `one storage node, ${host}. It has not noticed that ${host} is ${nodeStatus(node).label}.`;
  const scl = group.segments.find(({ id }) => id === shown.segment)?.scl ?? 0;
  const isUpToDate = scl >= Math.min(group.pgcl, shown.readPoint);
  return `one ${isUpToDate ? 'up-to-date ' : ''}storage node, ${host}.`;
}

/** Says what the written row holds in the page as it has been reconstructed so far. */
function describeRow(
  { request: { write } }: ReadMoment,
  { rows }: PageReadLifecycle,
): Clause | null {
  const change = write && rowChangeOf(write);
  if (!change) return null;
  const row = rows.find(({ key }) => key === change.key);
  const value = valueInRow(row, change.column);
  return { text: describeRowValue(value), claim: value ? { showsBuiltValue: value } : {} };
}

function pageCaption(moment: ReadMoment, { shown: page, steps, attempts }: FollowedRead): Caption {
  const { view, group } = moment;
  const { instance } = page;
  const recordCount = page.recordCount ?? 0;
  const host = hostOf(group, page.segment);
  const reader = nameInstance(view, instance);
  const row = describeRow(moment, page);
  const pendingRead = { from: instance, to: host };
  const served = { node: host, records: recordCount };

  const quorumNote = row ? '' : ' A read quorum is needed only after a crash.';
  switch (steps.at(-1)?.kind) {
    case 'retry':
      return {
        id: 'read.retry',
        headline: `${hostOf(group, [...attempts.keys()].at(-2) ?? '')} has not replied, so ${instance} asks ${host}.`,
        detail: 'Any storage node whose log is up to date can serve the page.',
        claim: { pendingRead },
      };
    case 'asked':
      return {
        id: 'read.request',
        headline: `${reader} needs page ${page.page}.`,
        detail: `The page is not in its memory, so it asks ${describeAskedNode(moment, page)}`,
        claim: { pendingRead, requestedPage: page.page },
      };
    case 'base':
      return {
        id: 'read.old-version',
        headline: `${host} finds an older version of the page.`,
        detail: `${row ? `In it, ${row.text}. The` : 'Its'} log holds ${spellCount(recordCount, 'newer redo record')} for this page.`,
        claim: { served, ...row?.claim },
      };
    case 'built':
      return recordCount === 0
        ? {
            id: 'read.up-to-date',
            headline: `${host} already has the current page.`,
            detail: 'No redo records need applying.',
            claim: { served },
          }
        : {
            id: 'read.reconstructed',
            headline: `${host} reconstructs the page from its redo log.`,
            detail: row
              ? `It applied ${spellCount(recordCount, 'redo record')} to the old page, and now ${row.text}.`
              : describeAppliedRecords(page),
            claim: { served, ...row?.claim },
          };
    default:
      return {
        id: 'read.returned',
        headline: `${reader} receives the page.`,
        detail: `It tracks which nodes are up to date, so one reply is enough.${quorumNote}`,
        claim: { served },
      };
  }
}

const instanceOf = ({ request: { select, page } }: ReadMoment): string =>
  select?.instance ?? page?.shown.instance ?? '';

function stageCaption(moment: ReadMoment): Caption {
  const { steps, page, select, isAnswered } = moment.request;
  const kind = steps.at(-1)?.kind;
  const instance = instanceOf(moment);
  if (kind === 'result') return resultCaption(moment);
  if (kind === 'refused')
    return {
      id: 'read.no-writer',
      headline: 'The read must wait for a writer.',
      detail: 'No database server can answer it yet, so the client keeps retrying.',
      claim: { isClientWaiting: true },
    };
  if (kind === 'failed')
    return {
      id: 'read.failed',
      headline: 'The read failed.',
      detail:
        select?.reply?.problem ??
        `${instance} can no longer answer, so the client’s wait will end in an error. Storage is unchanged.`,
      claim: select?.reply ? { hasFailedQuery: true } : { unreachable: [instance] },
    };
  if (page) return pageCaption(moment, page);
  const reader = nameInstance(moment.view, instance);
  return isAnswered
    ? {
        id: 'read.cached',
        headline: `${reader} already has the page.`,
        detail: 'It is cached in its memory, so no storage node is asked.',
        claim: { up: [instance] },
      }
    : {
        id: 'read.lookup',
        headline: `${reader} looks up the row.`,
        detail: 'It must first find the page that holds it.',
        claim: { up: [instance], isClientWaiting: true },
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

function stuckCaption(moment: ReadMoment): Caption {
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
  };
}

/** Returns the caption for the followed read's current step. */
export function readStepCaption(moment: ReadMoment): Caption {
  const { act, isStuck } = moment;
  if (isStuck) return withActResult(moment, stuckCaption(moment));
  return act
    ? {
        id: 'read.after-act',
        headline: `${describeActResult(moment, act)}.`,
        detail: describeActEffect(moment),
        claim: actResult(moment, act).claim,
      }
    : stageCaption(moment);
}
