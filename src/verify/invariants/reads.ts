import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { QueryReply, ReadPageRequest } from '../../sim/aurora/messages/messages.ts';
import { materializePage } from '../../sim/aurora/storage/rebuild-page.ts';
import { parseSegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import { cachedPages, peekPage } from '../../sim/database/pages/page-cache.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { isDeepEqual } from '../oracle/apply-redo.ts';
import { expectedSelectResult } from '../oracle/select.ts';
import { type Breach, createBreach, findFirstBreach, type Invariant } from './invariant.ts';

/** I16 to I21: the pages and rows that reads return match the redo log. */
export const READ_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I16',
    title: 'Pages match the redo log',
    says: 'A page served as of a read point equals its initial content with all of its redo records up to that point applied.',
    checks: {
      notes: {
        'page-answered'({ segment, instance, readPoint }, ledger) {
          const response = ledger.event?.sent.find((each) => each.type === 'PAGE');
          if (response === undefined) return null;
          const { page } = response.message;
          const mismatch = ledger.describePageMismatch(
            ledger.timelineOf(instance),
            page,
            readPoint,
          );
          if (mismatch === null) return null;
          return createBreach(
            `${segment} answered a read as of LSN ${readPoint} with ${mismatch}.`,
            {
              segments: [segment],
              pages: [page.no],
              lsns: [readPoint],
            },
          );
        },
      },
      periodic: checkStoredPage,
    },
  },
  {
    id: 'I17',
    title: 'Only up-to-date segments serve reads',
    says: 'A segment serves a read only if it is complete up to the read point, has not garbage collected past it, and the request’s epochs are current.',
    checks: {
      arrived: { READ_PAGE: checkStaleReadRejected },
      notes: {
        'page-base'({ segment, readPoint, lsn }, ledger) {
          const disk = ledger.disk(segment);
          const tail = disk.timeline.lastGroupLsnUpTo(parseSegmentId(segment).group, readPoint);
          const { floor } = disk;
          if (disk.scl >= tail && readPoint >= floor && lsn <= readPoint) return null;
          return createBreach(
            `${segment} served a read as of LSN ${readPoint}, which needs records up to LSN ${tail}. Its SCL is ${disk.scl}, and it has garbage collected up to LSN ${floor}.`,
            { segments: [segment], lsns: [readPoint, tail] },
          );
        },
      },
    },
  },
  {
    id: 'I18',
    title: 'Only durable pages are evicted',
    says: 'The writer evicts a page from its buffer cache only if the page has no change above the VDL.',
    checks: {
      notes: {
        evicted({ instance, page, lsn }, ledger) {
          const incarnation = ledger.activeIncarnation(instance);
          if (incarnation === undefined || lsn <= incarnation.vdl) return null;
          return createBreach(
            `${instance} evicted page ${page} at LSN ${lsn} while the VDL was only ${incarnation.vdl}.`,
            {
              instances: [instance],
              pages: [page],
              lsns: [lsn],
            },
          );
        },
      },
    },
  },
  {
    id: 'I19',
    title: 'Buffer caches are current',
    says: 'A page cached by the writer has all of its redo records applied. A page cached by a read replica has exactly those at or below the replica’s VDL. A cache that survives a restart has only durable changes.',
    checks: {
      notes: {
        'page-admitted'({ instance, page: no }, ledger) {
          const cache = ledger.cacheOf(instance);
          const page = cache && peekPage(cache, no);
          return page ? checkCachedPage(ledger, instance, page) : null;
        },
        instance: ({ instance, cachedPages }, ledger) =>
          cachedPages ? checkCacheCurrent(ledger, instance) : null,
        // A restarted writer must have refreshed its surviving cache before the first statement.
        'volume-opened': ({ instance }, ledger) =>
          ledger.writerState(instance)?.boot === 1 ? null : checkCacheCurrent(ledger, instance),
      },
      periodic: (ledger) =>
        findFirstBreach(ledger.instances, (id) => checkCacheCurrent(ledger, id)),
    },
  },
  {
    id: 'I20',
    title: 'No read sees half a mini-transaction',
    says: 'Every read point and read view is a consistency point, so it includes either all or none of each mini-transaction.',
    checks: {
      sent: {
        READ_PAGE: ({ from, message }, ledger) =>
          checkReadAtConsistencyPoint(ledger, from, message.readPoint),
      },
      notes: {
        'read-view': ({ replica, to }, ledger) => checkReadAtConsistencyPoint(ledger, replica, to),
      },
      replica: ({ id, vdl }, ledger) => checkReadAtConsistencyPoint(ledger, id, vdl),
    },
  },
  {
    id: 'I21',
    title: 'A snapshot shows exactly what was committed',
    says: 'A SELECT sees exactly the transactions committed at or below its read view, plus its own transaction’s changes.',
    checks: { sent: { REPLY: checkSelectResult } },
  },
];

/**
 * Spot-checks that a segment would serve a page correctly at the lower of the VDL and its SCL.
 * Successive calls rotate through the segments and pages.
 */
function checkStoredPage(ledger: Ledger): Breach | null {
  const { disk, round } = ledger.nextDisk();
  const segment = disk && ledger.segmentState(disk.id);
  if (disk === null || segment === null || segment.pages.length === 0) return null;
  const readPoint = Math.min(ledger.latestIncarnation.vdl, disk.scl);
  if (disk.timeline !== ledger.timeline || readPoint < segment.floor) return null;
  const page = materializePage(segment, round % segment.pages.length, readPoint);
  // `page` is null if the stored version is corrupt. That is not a violation, because the segment
  // repairs such a page before serving it.
  const mismatch = page && ledger.describePageMismatch(disk.timeline, page, readPoint);
  if (page === null || mismatch === null) return null;
  return createBreach(`${disk.id} would answer a read as of LSN ${readPoint} with ${mismatch}.`, {
    segments: [disk.id],
    pages: [page.no],
    lsns: [readPoint],
  });
}

/** Checks that a segment refuses a read from an older volume epoch than the one it has accepted. */
function checkStaleReadRejected(
  { to, from, message }: Envelope<ReadPageRequest>,
  ledger: Ledger,
): Breach | null {
  const { epochs } = message;
  const acceptedEpoch = isSegment(to) ? ledger.disk(to).epochs.volume : 0;
  if (epochs.volume >= acceptedEpoch) return null;
  const isRefused = ledger.event?.sent.some(({ type }) => type.endsWith('REFUSED'));
  if (isRefused) return null;
  return createBreach(
    `${to} served a read for ${from} in epoch ${epochs.volume}, although it had accepted epoch ${acceptedEpoch}.`,
    {
      segments: [to],
      instances: [from],
    },
  );
}

function checkReadAtConsistencyPoint(ledger: Ledger, instance: string, lsn: number): Breach | null {
  if (ledger.timelineOf(instance).isConsistencyPoint(lsn)) return null;
  return createBreach(`${instance} read as of LSN ${lsn}, in the middle of a mini-transaction.`, {
    instances: [instance],
    lsns: [lsn],
  });
}

function checkCachedPage(ledger: Ledger, instance: string, page: Page): Breach | null {
  const timeline = ledger.timelineOf(instance);
  const isReplica = ledger.replicaState(instance) !== null;
  // Skip a replica that is not attached to a writer, because its cache dates from an earlier
  // attachment.
  if (isReplica && !ledger.isFollowing(instance)) return null;
  const upTo = isReplica ? replicaCacheLsn(ledger, instance) : writerCacheLsn(ledger, instance);
  const mismatch = ledger.describePageMismatch(timeline, page, upTo);
  if (mismatch === null) return null;
  return createBreach(`${instance} has cached ${mismatch}.`, {
    instances: [instance],
    pages: [page.no],
  });
}

/**
 * Returns the replica's VDL as of the end of the current event. A replica may attach and apply more
 * redo in the same event.
 */
function replicaCacheLsn(ledger: Ledger, instance: string): number {
  const viewNote = ledger.event?.notes.findLast((note) => note.type === 'read-view');
  return viewNote?.replica === instance ? viewNote.to : ledger.replicaProgress(instance).vdl;
}

/**
 * Returns the LSN up to which a writer's cached pages must be current: its latest LSN while
 * running, or its VDL once stopped.
 */
function writerCacheLsn(ledger: Ledger, instance: string): number {
  const writer = ledger.writerState(instance);
  const isStopped = writer?.recovery === null && !ledger.isOpen(instance);
  return isStopped ? writer.volume.vdl : ledger.timelineOf(instance).lastLsn;
}

function checkCacheCurrent(ledger: Ledger, instance: string): Breach | null {
  const cache = ledger.cacheOf(instance);
  if (cache === null) return null;
  return findFirstBreach(cachedPages(cache), (page) => checkCachedPage(ledger, instance, page));
}

/**
 * Checks that the result of a SELECT matches the transactions that had committed as of its
 * snapshot.
 */
function checkSelectResult({ from, message }: Envelope<QueryReply>, ledger: Ledger): Breach | null {
  const { session, result } = message;
  const select = session === null ? undefined : ledger.pendingSelects(from).get(session);
  if (select === undefined || result?.kind !== 'rows') return null;
  const timeline = ledger.timelineOf(from);
  const expected = expectedSelectResult(timeline, select.statement, select);
  if (expected === null || isDeepEqual(result, expected)) return null;
  const difference = describeRowDifference(
    result.rows,
    expected.kind === 'rows' ? expected.rows : [],
  );
  return createBreach(
    `${from} returned a wrong result to session ${session} as of LSN ${select.lsn}: ${difference}.`,
    {
      instances: [from],
      lsns: [select.lsn],
    },
  );
}

/** Describes the first missing row and the first unexpected row, with a count of the rest. */
function describeRowDifference(actual: readonly unknown[], expected: readonly unknown[]): string {
  const [actualRows, expectedRows] = [actual, expected].map((rows) =>
    rows.map((row) => JSON.stringify(row)),
  );
  const describeFirst = (rows: string[] = [], others: string[] = [], prefix: string): string[] => {
    const [row, ...more] = rows.filter((each) => !others.includes(each));
    if (row === undefined) return [];
    return [`${prefix} ${row}${more.length === 0 ? '' : ` and ${more.length} more`}`];
  };
  const all = [
    ...describeFirst(expectedRows, actualRows, 'it is missing'),
    ...describeFirst(actualRows, expectedRows, 'it wrongly includes'),
  ];
  return all.length === 0 ? 'its rows are in the wrong order' : all.join('; ');
}
