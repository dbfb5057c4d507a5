/** Finds the page that a storage node is reconstructing, for its closed row (SIGMOD'17 §4.2.3). */
import type { HostView } from '../../sim/aurora/view/view.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import { isDownOrDestroyed } from '../../status/components/nodes.ts';
import type { Context } from './context.ts';
import type { NodeModel, Note, Rebuild } from './model.ts';
import { derivePageCopy } from './values/page-work.ts';

/** The search for the records that were applied to a page covers this many recent events. */
const MAX_READ_EVENTS = 200;
/** A reconstruction takes microseconds, so it stays in view this long, unless a write starts. */
const LINGER_US = 2_000;

/** True while a page read is the latest request, and the last write needs no more attention. */
export function isReadInView(context: Context): boolean {
  const { view, page, write, options, lsnsPerColumn, request } = context;
  const [asked, , , returned] = page?.stages ?? [];
  if (!asked || lsnsPerColumn > 1 || options.follows === 'write') return false;
  // A later SELECT that finds the page in the cache must not inherit the earlier one's page read.
  if (asked.timeUs < (request.read?.sinceUs ?? 0)) return false;
  const isAfterWrite =
    !write || (write.reply !== null && (write.stages.at(-1)?.timeUs ?? 0) < asked.timeUs);
  return isAfterWrite && view.timeUs - (returned ?? asked).timeUs < LINGER_US;
}

/** Returns how a segment reconstructed a page that it has sent. */
function finishedWork(
  { eventsNewestFirst }: Context,
  segment: string,
  page: PageNo,
): Pick<Rebuild, 'applied' | 'isCached'> {
  let age = 0;
  for (const { notes } of eventsNewestFirst()) {
    for (const note of notes)
      if (note.type === 'page-base' && note.segment === segment && note.page === page)
        return { applied: note.records, isCached: note.hit };
    if (++age > MAX_READ_EVENTS) break;
  }
  return { applied: [], isCached: false };
}

function sentPage(context: Context, { id, segments }: HostView) {
  const { view, page } = context;
  const flight = view.flights.findLast(({ kind, fromHost }) => kind === 'page' && fromHost === id);
  if (flight && flight.page !== null)
    return { segment: flight.from, page: flight.page, instance: flight.to };
  return page?.stages[3] && segments.includes(page.segment) && isReadInView(context) ? page : null;
}

function findRebuild(context: Context, host: HostView): NodeModel['rebuild'] {
  const { view, lsnsPerColumn } = context;
  if (lsnsPerColumn > 1 || isDownOrDestroyed(host)) return null;
  const lsnsOf = (records: readonly { readonly lsn: Lsn }[]) => records.map(({ lsn }) => lsn);
  const rebuild = view.rebuilds.findLast((each) => each.host === host.id);
  if (rebuild)
    return {
      page: rebuild.page,
      instance: rebuild.instance,
      applied: lsnsOf(rebuild.done),
      left: lsnsOf(rebuild.left),
      isCached: rebuild.hit,
      copy: derivePageCopy(context, rebuild),
    };
  const sent = sentPage(context, host);
  return (
    sent && {
      page: sent.page,
      instance: sent.instance,
      ...finishedWork(context, sent.segment, sent.page),
      left: [],
    }
  );
}

/** The copy starts at the page that the row shows, so it must not stand for another page. */
export function deriveRebuild(context: Context, host: HostView): NodeModel['rebuild'] {
  const rebuild = findRebuild(context, host);
  const { row } = context.request;
  return row && rebuild?.page !== row.page ? null : rebuild;
}

export function rebuildNote({ page, applied, left, copy, isCached }: Rebuild): Note {
  const [k, total] = [applied.length + 1, applied.length + left.length];
  if (isCached) {
    const newer = total > 0 ? [`from its memory, with ${total} newer`] : [];
    return { wordings: [...newer, 'from its memory', 'from memory', 'cached'], tone: 'page' };
  }
  if (copy) {
    const wordings = copy.next
      ? [`applying redo: ${k} of ${total}`, `redo ${k}/${total}`, `${k}/${total}`]
      : ['copying the old page', 'reading its disk', 'reading'];
    return { wordings, tone: 'page' };
  }
  const verb = left.length > 0 ? 'reconstructing' : 'reconstructed';
  const wordings = total > 0 ? [`${verb} page ${page}`, verb] : [];
  return { wordings: [...wordings, `page ${page}`], tone: 'page' };
}
