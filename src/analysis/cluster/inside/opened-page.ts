/** One page of a segment: its version on disk, its newer redo records, and its image in memory. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { pageRecordsBetween, versionIndexAt } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { PageRebuild, Segment } from '../../../sim/aurora/storage/segment.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../../sim/database/ids.ts';
import { applyDelta, type PageDelta } from '../../../sim/database/pages/delta.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { bareWord } from '../../../text/word.ts';
import { belongsToRead, type PageReadLifecycle } from '../../requests/read/page-read-lifecycle.ts';
import type { OpenedPage, PageRecord, RowInNode } from '../interior-model.ts';
import type { ClusterSource } from '../options.ts';
import { readSpan } from '../values/page-work.ts';
import { findChange, pageImage, rowLine } from './page-image.ts';

const MAX_RECORDS = 12;

function describeChange(before: Page, after: Page, delta: PageDelta) {
  // An UPDATE may write the value that the row already had.
  const row = delta.kind === 'put-row' ? rowLine(delta.row) : null;
  const unchanged = row
    ? { lineId: row.id, oldText: row.text, text: row.text }
    : { lineId: null, text: '' };
  return findChange(pageImage(before), pageImage(after)) ?? unchanged;
}

function findCacheHitLsn(read: PageReadLifecycle | null, events: readonly AuroraEvent[]) {
  if (!read || read.recordCount === null) return null;
  const base = events
    .flatMap(({ notes }) => notes.filter((note) => note.type === 'page-base'))
    .find((note) => note.segment === read.segment && belongsToRead(read, note));
  return base?.hit ? base.lsn : null;
}

function mergedRecord(row: RowInNode | null, stored: Page): readonly PageRecord[] {
  if (!row?.logged || row.logged.lsn > stored.lsn) return [];
  const { lsn, value } = row.logged;
  return [
    { lsn, ordinal: 0, value, lineId: row.key, text: bareWord(value ?? ''), state: 'merged' },
  ];
}

interface Versions {
  readonly stored: Page;
  readonly built: Page | undefined;
  readonly cacheHitLsn: Lsn | null;
  readonly readPoint: Lsn | null;
}

function describeRecords(
  newer: readonly LogRecord[],
  { stored, built, cacheHitLsn, readPoint }: Versions,
  row: RowInNode | null,
): Pick<OpenedPage, 'records' | 'neededCount' | 'appliedCount'> {
  const countUpTo = (upTo: Lsn): number => newer.filter(({ lsn }) => lsn <= upTo).length;
  const [cached, needed] = [countUpTo(cacheHitLsn ?? 0), countUpTo(readPoint ?? Infinity)];
  const applied = Math.min(needed, countUpTo(built?.lsn ?? 0));
  const readEnd = Math.max(cached + MAX_RECORDS, applied + 1);
  const end = readPoint === null ? newer.length : Math.min(newer.length, readEnd);
  const isInWindow = (k: number): boolean => k >= end - MAX_RECORDS && k < end;
  let page = stored;
  const records = newer.flatMap(({ lsn, delta }, k): PageRecord[] => {
    const before = page;
    page = applyDelta(page, page.no, lsn, delta);
    const value = row?.logged?.lsn === lsn ? row.logged.value : undefined;
    if (!isInWindow(k) && value === undefined) return [];
    const change = describeChange(before, page, delta);
    const isApplied = built !== undefined && lsn <= built.lsn;
    const state = isApplied ? 'applied' : lsn > (readPoint ?? lsn) ? 'later' : 'waiting';
    return [{ lsn, ordinal: k + 1 - cached, ...change, value, state }];
  });
  return {
    records: [...mergedRecord(row, stored), ...records],
    neededCount: needed - cached,
    appliedCount: applied - cached,
  };
}

function workInProgress(
  source: ClusterSource,
  segment: Segment,
  read: PageRebuild | undefined,
): Pick<OpenedPage, 'loading' | 'applying'> {
  const span = read ? source.inspect((world) => readSpan(world, segment, read)) : null;
  const next = read?.phase === 'applying' && read.remaining[0];
  return next
    ? { loading: null, applying: span && { lsn: next.lsn, ...span } }
    : { loading: span, applying: null };
}

/**
 * Derives what an opened page shows, or returns null if the segment does not store the page. The
 * followed read and row are null if they belong to another page.
 */
export function deriveOpenedPage(
  source: ClusterSource,
  segment: Segment,
  opened: { readonly page: PageNo; readonly row?: string },
  followed: { readonly read: PageReadLifecycle | null; readonly row: RowInNode | null },
  events: readonly AuroraEvent[],
): OpenedPage | null {
  const { view } = source;
  const { read, row } = followed;
  const no = opened.page;
  const index = no - segment.firstPage;
  const onDisk = segment.pages[index];
  const isShown = (page: PageNo, instance: string): boolean =>
    page === no && (read === null || instance === read.instance);
  const active = segment.reads.find(({ base, instance }) => isShown(base.no, instance));
  const readPoint = active?.readPoint ?? read?.readPoint ?? null;
  // An index of -1 means that the read's version has been collected, and selects the newest one.
  const stored = onDisk?.versions.at(versionIndexAt(onDisk, readPoint ?? Infinity));
  if (!onDisk || !stored) return null;
  const isLoading = active?.phase === 'reading base';
  const built = isLoading
    ? undefined
    : (active?.image ?? segment.pageCache.find((page) => page.no === no));

  const newer = pageRecordsBetween(segment, index, stored.lsn, segment.scl);
  const cacheHitLsn = built ? findCacheHitLsn(read, events) : null;
  const sent = view.flights.find(
    ({ kind, from, page, to }) => kind === 'page' && from === segment.id && isShown(page ?? -1, to),
  );
  return {
    stored: pageImage(stored),
    versionCount: onDisk.versions.length,
    built: built ? pageImage(built) : null,
    ...describeRecords(newer, { stored, built, cacheHitLsn, readPoint }, row),
    recordCount: newer.length,
    discardedLsn: row?.discardedLsn ?? null,
    readPoint,
    cacheHitLsn,
    pinnedLineId: opened.row ?? row?.key ?? null,
    isLoading,
    sentTo: sent?.to ?? null,
    ...workInProgress(source, segment, active),
  };
}
