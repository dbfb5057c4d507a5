import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { QueryReply, ReadPageRequest } from '../../sim/aurora/messages/messages.ts';
import { materializePage } from '../../sim/aurora/storage/rebuild-page.ts';
import { parseSegmentId } from '../../sim/aurora/volume/topology.ts';
import { cachedPages, peekPage } from '../../sim/database/pages/page-cache.ts';
import type { Envelope } from '../../sim/engine/happening.ts';
import type { Ledger } from '../ledger/books.ts';
import { isSame } from '../oracle/fold.ts';
import { expected } from '../oracle/select.ts';
import { type Breach, breach, type Invariant } from './invariant.ts';

/** I16 to I21: pages and rows are what the log makes of them. */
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
          const wrong = ledger.wrongPage(ledger.lineOf(instance), page, readPoint);
          if (wrong === null) return null;
          return breach(`${segment} answered a read as of LSN ${readPoint} with ${wrong}.`, {
            segments: [segment],
            pages: [page.no],
            lsns: [readPoint],
          });
        },
      },
      seldom: (ledger) => storedTruly(ledger),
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
          const tail = disk.line.tail(parseSegmentId(segment).group, readPoint);
          const { floor } = disk;
          if (disk.scl >= tail && readPoint >= floor && lsn <= readPoint) return null;
          return breach(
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
          const writing = ledger.writing(instance);
          if (writing === undefined || lsn <= writing.vdl) return null;
          return breach(
            `${instance} evicted page ${page} at LSN ${lsn} while the VDL was only ${writing.vdl}.`,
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
        'page-admitted': ({ instance, page }, ledger) => admitted(ledger, instance, page),
        instance: ({ instance, cachedPages }, ledger) =>
          cachedPages ? cacheIsCurrent(ledger, instance) : null,
        // A restarted writer must have refreshed its surviving cache before the first statement.
        'volume-opened': ({ instance }, ledger) =>
          ledger.writerIn(instance)?.boot === 1 ? null : cacheIsCurrent(ledger, instance),
      },
      seldom: (ledger) => cachesAreCurrent(ledger),
    },
  },
  {
    id: 'I20',
    title: 'No read sees half a mini-transaction',
    says: 'Every read point and read view is a consistency point, so it includes either all or none of each mini-transaction.',
    checks: {
      sent: {
        READ_PAGE({ from, message }, ledger) {
          const { readPoint } = message;
          return isPoint(ledger, from, readPoint);
        },
      },
      notes: { 'read-view': ({ replica, to }, ledger) => isPoint(ledger, replica, to) },
      replica: ({ id, vdl }, ledger) => isPoint(ledger, id, vdl),
    },
  },
  {
    id: 'I21',
    title: 'A snapshot shows exactly what was committed',
    says: 'A SELECT sees exactly the transactions committed at or below its read view, plus its own transaction’s changes.',
    checks: { sent: { REPLY: checkSelectResult } },
  },
];

/** What one segment would answer for one of its pages as of the newest VDL it has; others follow by turns. */
function storedTruly(ledger: Ledger): Breach | null {
  const { disk, turn } = ledger.nextDisk();
  const segment = disk && ledger.segmentIn(disk.id);
  if (disk === null || segment === null || segment.pages.length === 0) return null;
  const readPoint = Math.min(ledger.incarnation.vdl, disk.scl);
  if (disk.line !== ledger.line || readPoint < segment.floor) return null;
  const page = materializePage(segment, turn % segment.pages.length, readPoint);
  // A damaged version is never answered: whoever needs it mends it first.
  const wrong = page && ledger.wrongPage(disk.line, page, readPoint);
  if (page === null || wrong === null) return null;
  return breach(`${disk.id} would answer a read as of LSN ${readPoint} with ${wrong}.`, {
    segments: [disk.id],
    pages: [page.no],
    lsns: [readPoint],
  });
}

/** A reader that knows less than the segment is told so, and not answered. */
function checkStaleReadRejected(
  { to, from, message }: Envelope<ReadPageRequest>,
  ledger: Ledger,
): Breach | null {
  const { epochs } = message;
  const acceptedEpoch = isSegment(to) ? ledger.disk(to).epochs.volume : 0;
  if (epochs.volume >= acceptedEpoch) return null;
  const isRefused = ledger.event?.sent.some(({ type }) => type.endsWith('REFUSED'));
  if (isRefused) return null;
  return breach(
    `${to} served a read for ${from} in epoch ${epochs.volume}, although it had accepted epoch ${acceptedEpoch}.`,
    {
      segments: [to],
      instances: [from],
    },
  );
}

function isPoint(ledger: Ledger, instance: string, lsn: number): Breach | null {
  if (ledger.lineOf(instance).isPoint(lsn)) return null;
  return breach(`${instance} read as of LSN ${lsn}, in the middle of a mini-transaction.`, {
    instances: [instance],
    lsns: [lsn],
  });
}

/** A page that has just come from storage is as new as its reader. */
function admitted(ledger: Ledger, instance: string, no: number): Breach | null {
  const cache = ledger.cacheOf(instance);
  const page = cache && peekPage(cache, no);
  return page === undefined || page === null ? null : wrongIn(ledger, instance, page);
}

function wrongIn(
  ledger: Ledger,
  instance: string,
  page: Parameters<Ledger['wrongPage']>[1],
): Breach | null {
  const line = ledger.lineOf(instance);
  const reads = ledger.replicaIn(instance) !== null;
  // What one that is not attached remembers is of the time before.
  if (reads && !ledger.isFollowing(instance)) return null;
  const upTo = reads ? replicaCacheLsn(ledger, instance) : writerCacheLsn(ledger, instance);
  const wrong = ledger.wrongPage(line, page, upTo);
  if (wrong === null) return null;
  return breach(`${instance} has cached ${wrong}.`, { instances: [instance], pages: [page.no] });
}

/** The replica's VDL at the end of the event: one that attaches may apply more redo in the same event. */
function replicaCacheLsn(ledger: Ledger, instance: string): number {
  const moved = ledger.event?.notes.findLast((note) => note.type === 'read-view');
  return moved?.replica === instance ? moved.to : ledger.replica(instance).vdl;
}

/** A running writer caches every record that it issued; a stopped one only those up to its VDL. */
function writerCacheLsn(ledger: Ledger, instance: string): number {
  const writer = ledger.writerIn(instance);
  const isStopped = writer?.recovery === null && !ledger.isOpen(instance);
  return isStopped ? writer.volume.vdl : ledger.lineOf(instance).lastLsn;
}

function cacheIsCurrent(ledger: Ledger, instance: string): Breach | null {
  const cache = ledger.cacheOf(instance);
  for (const page of cache === null ? [] : cachedPages(cache)) {
    const wrong = wrongIn(ledger, instance, page);
    if (wrong !== null) return wrong;
  }
  return null;
}

function cachesAreCurrent(ledger: Ledger): Breach | null {
  for (const instance of ledger.instances) {
    const wrong = cacheIsCurrent(ledger, instance);
    if (wrong !== null) return wrong;
  }
  return null;
}

/** The answer to a SELECT is what the transactions committed at its snapshot made. */
function checkSelectResult({ from, message }: Envelope<QueryReply>, ledger: Ledger): Breach | null {
  const { session, result } = message;
  const select = session === null ? undefined : ledger.pendingSelects(from).get(session);
  if (select === undefined || result?.kind !== 'rows') return null;
  const line = ledger.lineOf(from);
  const wanted = expected(line, select.statement, select);
  if (wanted === null || isSame(result, wanted)) return null;
  const difference = differenceOf(result.rows, wanted.kind === 'rows' ? wanted.rows : []);
  return breach(
    `${from} returned a wrong result to session ${session} as of LSN ${select.lsn}: ${difference}.`,
    {
      instances: [from],
      lsns: [select.lsn],
    },
  );
}

/** Which rows are missing and which should not be there, the first of each. */
function differenceOf(actual: readonly unknown[], expected: readonly unknown[]): string {
  const [have, want] = [actual, expected].map((rows) => rows.map((row) => JSON.stringify(row)));
  const first = (rows: string[] = [], others: string[] = [], prefix: string): string[] => {
    const [row, ...more] = rows.filter((each) => !others.includes(each));
    if (row === undefined) return [];
    return [`${prefix} ${row}${more.length === 0 ? '' : ` and ${more.length} more`}`];
  };
  const all = [...first(want, have, 'it is missing'), ...first(have, want, 'it wrongly includes')];
  return all.length === 0 ? 'its rows are in the wrong order' : all.join('; ');
}
