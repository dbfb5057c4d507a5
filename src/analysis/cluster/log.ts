/** Chooses the columns of the logs, and the lines and brackets that go with them. */

import { range } from 'd3-array';
import { hasLiveRecord, isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { TruncationRangeView } from '../../sim/aurora/volume/control-views.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import { knownVdl, lastRecordUpTo } from '../../status/components/durable-lsn.ts';
import { countIssuedLsns } from '../../status/components/issued-lsns.ts';
import { findHostView, isUp } from '../../status/components/nodes.ts';
import { findMergedReplies } from '../recovery/merged-replies.ts';
import { intactSegments, recoverableLsn } from '../writes/disks.ts';
import type { Context } from './context.ts';
import { firstGapEnd } from './healing/catch-up.ts';
import type { LogColumn, LogMarker, LogModel, LogSpan, Wordings } from './model.ts';
import { hasTiles } from './tiles/has-tiles.ts';
import {
  absorbedLsn,
  findStoredRecord,
  isInEveryLog,
  keepsRecord,
  leadingLsns,
  MAX_COLUMNS,
  marksWrites,
  RECORDS_PER_WRITE,
  rowValueIn,
} from './values/history.ts';

/** A column, with the facts that decide each node's mark in it. */
export interface Column extends LogColumn {
  /** Null under load, when a column covers the records of every protection group. */
  readonly group: GroupId | null;
  readonly page: PageNo | null;
  readonly endsMtr: boolean;
  /** True for the first record after an annulled range. */
  readonly followsRecovery: boolean;
}

/** The number of later records to show, so that they do not push a followed write out of view. */
const MAX_COLUMNS_AFTER_WRITE = 3;

/** The recovering instance computes its range just before the control plane records it. */
const annulledRanges = ({ volume, instances }: ClusterView): readonly TruncationRangeView[] => [
  ...volume.ranges,
  ...instances.flatMap(({ recovery }) => recovery?.range ?? []),
];

function rangeColumns({ view, firstLsn }: Context, step: number): readonly Column[] {
  const ranges = annulledRanges(view);
  const ends: Lsn[] = [];
  let end = Math.ceil(view.volume.allocated / step) * step;
  while (end > firstLsn && ends.length < MAX_COLUMNS) {
    if (countIssuedLsns(ranges, end - step, end) > 0) ends.unshift(end);
    // An annulled range gets no columns, because it would push the whole log out of view.
    const previous = end - step;
    const annulled = ranges.find(({ above, upTo }) => previous > above && previous <= upTo);
    end = Math.ceil((annulled?.above ?? previous) / step) * step;
  }
  return ends.map((lsn) => ({
    lsn,
    group: null,
    page: null,
    issuedUs: null,
    endsMtr: false,
    isAnnulled: false,
    followsJump: false,
    followsRecovery: false,
  }));
}

/** A followed write stays in view, also while its row is read back. */
const writeInView = ({ write, isFollowingWrite, request, options }: Context) =>
  isFollowingWrite || (request.read && request.change && !options.keeps) ? write : null;

const recordsInView = (context: Context): number =>
  MAX_COLUMNS * (marksWrites(context) ? RECORDS_PER_WRITE : 1);

/** In a volume with one protection group, the LSNs of old records are enough to draw them. */
function lsnsUpTo(context: Context, last: Lsn): readonly Lsn[] {
  const { view, firstLsn } = context;
  const lsns = view.groups.length > 1 ? [] : range(last, last - recordsInView(context), -1);
  return lsns.filter((lsn) => lsn > firstLsn && !isRecordAnnulled(view, lsn));
}

/** The end of a restarted segment's gap may be older than the recent events. */
function lastMissedLsns(context: Context): readonly Lsn[] {
  const end = firstGapEnd(context);
  return end === null || context.hasRawRecords ? [] : lsnsUpTo(context, end);
}

/** The records before an old write have left the recent events, and would seem to have been deleted. */
function lsnsBeforeWrite(context: Context): readonly Lsn[] {
  const first = writeInView(context)?.records[0];
  return first === undefined ? [] : lsnsUpTo(context, first - 1);
}

/**
 * The user's record stays in view beside an old page, because nothing else shows that storage has it.
 * It also stays beside a dead node, whose log stands still and would seem to be the only one with it.
 */
function keptLsns(context: Context): readonly Lsn[] {
  const { options, group, request } = context;
  const lsn = options.keeps && request.change?.lsn;
  if (!lsn || group.segments.some(({ floor }) => floor >= lsn)) return [];
  const hasDeadNode = group.healthy < group.copies;
  return hasDeadNode || (isHistory(context) && absorbedLsn(context) < lsn) ? [lsn] : [];
}

type KnownRecord = Omit<Column, 'isAnnulled' | 'followsJump' | 'followsRecovery'> & {
  readonly contents?: LogRecord | undefined;
};

/** Returns the latest records. The segments supply those that are older than the cached events. */
function knownRecords(context: Context): readonly KnownRecord[] {
  const { view, history } = context;
  const { records, issuedUs } = history();
  const unseen = (group: GroupId, lsns: readonly Lsn[]) =>
    lsns.map((lsn) => ({
      lsn,
      group,
      page: null,
      issuedUs: null,
      endsMtr: false,
      contents: findStoredRecord(context, group, lsn),
    }));
  const earlier = records.length < MAX_COLUMNS ? view.groups : [];
  // Among many groups, the latest records of one may be much older than the others'.
  const groups = hasTiles(context.placement) ? [context.group] : earlier;
  const segments = groups.flatMap((group) => group.segments);
  const followed = writeInView(context)?.groups ?? [];
  const all: readonly KnownRecord[] = [
    ...segments.flatMap(({ group, recent }) => unseen(group, recent)),
    ...unseen(context.group.id, lastMissedLsns(context)),
    ...unseen(context.group.id, lsnsBeforeWrite(context)),
    ...unseen(context.group.id, keptLsns(context)).filter(({ contents }) => contents),
    ...followed.flatMap((group) => unseen(group.id, group.records)),
    ...records.map((contents) => ({
      lsn: contents.lsn,
      group: contents.group,
      page: contents.page,
      endsMtr: contents.cpl,
      issuedUs: issuedUs.get(contents.lsn) ?? null,
      contents,
    })),
  ];
  return [...new Map(all.map((record) => [record.lsn, record])).values()].sort(
    (a, b) => a.lsn - b.lsn,
  );
}

/**
 * If so many records are waiting that the VDL would be out of view, returns only those around the
 * VDL, the VCL and the end of the log. Otherwise returns null.
 */
function abridge({ view, writer, hasRawRecords }: Context, known: readonly KnownRecord[]) {
  const { vdl, vcl } = view.volume;
  const waiting = known.filter(({ lsn }) => lsn > vdl);
  if (!hasRawRecords || !writer || !isUp(writer) || waiting.length < MAX_COLUMNS) return null;
  const around = [vdl, vcl].flatMap((point) => {
    const k = known.findLastIndex(({ lsn }) => lsn <= point);
    return [k, k + 1];
  });
  return known.filter((_, k) => around.includes(k) || k === known.length - 1);
}

/**
 * If later writes would push a restarted segment's gap or the user's record out of view, returns
 * the records up to it and the latest records. Otherwise returns null.
 */
function aroundGap(context: Context, known: readonly KnownRecord[]) {
  const gapEnd = firstGapEnd(context) ?? keptLsns(context)[0] ?? Infinity;
  const missed = known.filter(({ lsn }) => lsn <= gapEnd);
  if (missed.length === 0 || known.length - missed.length <= MAX_COLUMNS_AFTER_WRITE) return null;
  return [...missed, ...known.slice(-MAX_COLUMNS_AFTER_WRITE)].slice(-MAX_COLUMNS);
}

/**
 * Chooses which of the records after a followed write to show. The records at the VDL and at the
 * highest SCL are among them, because their markers would otherwise stand at another LSN.
 */
function recordsAfterWrite({ view, group, shows }: Context, later: readonly KnownRecord[]) {
  // A bracket cannot span records that are left out.
  const points =
    shows('axis') && !shows('mtrs')
      ? [view.volume.vdl, Math.max(...group.segments.map(({ scl }) => scl))]
      : [];
  const marked = later.filter(({ lsn }) => points.includes(lsn));
  return [...new Set([...marked, ...later])]
    .slice(0, MAX_COLUMNS_AFTER_WRITE)
    .sort((a, b) => a.lsn - b.lsn);
}

/** Leaves out the middle of a long write, whose later rows would push the followed one out of view. */
function withFollowedRow(context: Context, records: readonly KnownRecord[]) {
  const k = records.findIndex(({ lsn }) => lsn === context.request.change?.lsn);
  const isOutOfView = k >= 0 && k < records.length - MAX_COLUMNS;
  // A bracket cannot span records that are left out.
  if (!isOutOfView || !writeInView(context) || context.shows('mtrs')) return records;
  return [...records.slice(0, k + 1), ...records.slice(-1 - MAX_COLUMNS_AFTER_WRITE)];
}

/** Without an axis, an earlier write's annulled records would look like a hole in every log. */
const isLeftOut = ({ view, write, hides, shows }: Context, { lsn, group }: KnownRecord): boolean =>
  hides('recovery details') &&
  !shows('axis') &&
  !shows('annulled records') &&
  lsn < (write?.records[0] ?? 0) &&
  isRecordAnnulled(view, lsn, group ?? undefined);

/** The row's record stands for the write's other records in its group, while they share its fate. */
function foldedLsns(context: Context): readonly Lsn[] {
  const { view, group, request, hides, shows } = context;
  const rowLsn = request.change?.lsn;
  if (rowLsn === undefined || !hides('write parts') || shows('axis')) return [];
  const sharesFate = (lsn: Lsn): boolean =>
    isRecordAnnulled(view, lsn) === isRecordAnnulled(view, rowLsn) &&
    group.segments.every((each) => hasLiveRecord(each, lsn) === hasLiveRecord(each, rowLsn));
  const inGroup = writeInView(context)?.groups.find(({ id }) => id === group.id)?.records ?? [];
  if (!inGroup.includes(rowLsn)) return [];
  return inGroup.filter((lsn) => lsn !== rowLsn && sharesFate(lsn));
}

/** Keeps one record of each write. `foldedLsns` decides about the followed write's records. */
function onePerWrite(context: Context, known: readonly KnownRecord[]): readonly KnownRecord[] {
  if (!marksWrites(context)) return known;
  const leading = leadingLsns(
    context,
    known.flatMap(({ contents }) => contents ?? []),
  );
  const followed = new Set(writeInView(context)?.records);
  // A gap that starts within a write would otherwise have no mark.
  const startsGap = ({ group, contents }: KnownRecord): boolean =>
    contents?.kind === 'commit' &&
    context.group.segments.some(
      (each) =>
        each.group === group && each.ahead.length > 0 && each.scl === contents.prevSegmentLsn,
    );
  return known.filter((each) => leading.has(each.lsn) || followed.has(each.lsn) || startsGap(each));
}

/** An axis needs the width for its LSNs, and an opened node lines up its own log with the others. */
const isHistory = ({ view, options, shows, hides, lsnsPerColumn }: Context): boolean =>
  lsnsPerColumn === 1 &&
  !shows('axis') &&
  !shows('all columns') &&
  !hides('values') &&
  !findHostView(view, options.opened?.id ?? null);

/**
 * Returns a function that gives a record's part in the history. A value leaves it once every page has
 * absorbed it, so that only newer values follow a page. In a log of writes, its column goes too.
 */
function createHistory(context: Context) {
  if (!isHistory(context)) return () => ({});
  const [absorbed, vdl] = [absorbedLsn(context), durableLsn(context)];
  const keptLsn = keepsRecord(context) ? context.request.change?.lsn : null;
  const dropsColumns = marksWrites(context) && !context.hasManyRows;
  return ({ lsn, group, contents }: KnownRecord) => {
    const value = rowValueIn(context, contents);
    if (value !== undefined && lsn <= absorbed && dropsColumns && lsn !== keptLsn) return null;
    return {
      value: lsn > absorbed ? value : undefined,
      isSettled: lsn <= vdl && group !== null && isInEveryLog(context, group, lsn),
    };
  };
}

export function deriveColumns(context: Context): readonly Column[] {
  const { view, lsnsPerColumn } = context;
  if (lsnsPerColumn > 1) return rangeColumns(context, lsnsPerColumn);
  const ranges = annulledRanges(view);
  // An opened group, and a lesson about one segment's steps, skip the records of other groups.
  const isOneGroup = context.options.opened?.step !== undefined || hasTiles(context.placement);
  const known = onePerWrite(context, knownRecords(context)).filter(
    (record) => (!isOneGroup || record.group === context.group.id) && !isLeftOut(context, record),
  );
  const lastFollowed = writeInView(context)?.records.at(-1);
  const followedEnd = known.findIndex(({ lsn }) => lsn === lastFollowed) + 1;
  const latest = followedEnd
    ? [...known.slice(0, followedEnd), ...recordsAfterWrite(context, known.slice(followedEnd))]
    : known;
  const abridged = followedEnd ? null : (aroundGap(context, known) ?? abridge(context, known));
  const shown = abridged ?? withFollowedRow(context, latest).slice(-MAX_COLUMNS);
  // Without an axis, nothing would explain a line where a recovery skipped LSNs.
  const marksJumps = !isOneGroup && (context.shows('axis') || !context.hides('recovery details'));
  const folded = foldedLsns(context);
  const historyOf = createHistory(context);
  return shown.flatMap((each, k) => {
    const [{ contents, ...record }, inHistory] = [each, historyOf(each)];
    if (!inHistory || folded.includes(record.lsn)) return [];
    return {
      ...record,
      ...inHistory,
      issuedUs: abridged ? null : record.issuedUs,
      isAnnulled: isRecordAnnulled(view, record.lsn, record.group ?? undefined),
      followsRecovery: ranges.some(({ upTo }) => record.lsn === upTo + 1),
      followsJump: marksJumps && record.lsn - (shown[k - 1]?.lsn ?? record.lsn) > 1,
    };
  });
}

function mtrSpans(columns: readonly Column[]): readonly LogSpan[] {
  const spans: LogSpan[] = [];
  for (const { lsn, endsMtr, page, followsRecovery } of columns) {
    // Nothing is known about the mini-transaction of a record that is older than the events.
    if (page === null) continue;
    const open = spans.at(-1)?.isClosed === false && !followsRecovery ? spans.pop() : undefined;
    spans.push({ first: open?.first ?? lsn, last: lsn, isClosed: endsMtr });
  }
  return spans;
}

/** Returns the LSN up to which the volume is known to be durable, even while it has no writer. */
export function durableLsn({ view, writer, history, attempt }: Context): Lsn {
  if (writer && isUp(writer)) return view.volume.vdl;
  const { writer: last, records } = history();
  const before = (attempt()?.oldWriter ?? last).vdl;
  // Until the first write is durable, the VDL is where the initial data ends.
  return attempt()?.points?.vdl ?? before ?? records[0]?.prevVolumeLsn ?? view.volume.vdl;
}

/** The writer's VDL outlives the disks, so this lowers it to what they still have of the drawn group. */
export function storedLsn({ view, group, inspect }: Context, vdl: Lsn): Lsn {
  if (group.writesOk || inspect((world) => intactSegments(world, group.id)).length >= group.copies)
    return vdl;
  const lsn = inspect((world) => recoverableLsn(world, group.id));
  return lsn === 0 || lsn < lastRecordUpTo(view, Math.min(vdl, group.pgcl)) ? lsn : vdl;
}

const DURABLE_WORDINGS = ['durable up to here', 'durable'];

function recoveryMarkers({ view, attempt, history, hides }: Context): readonly LogMarker[] {
  const [vdl, before] = [attempt()?.points?.vdl, attempt()?.oldWriter.vdl ?? null];
  if (vdl === undefined) return [];
  if (hides('recovery details'))
    return [{ id: 'vdl', lsn: vdl, wordings: DURABLE_WORDINGS, tone: 'ack' }];
  const plain = [`recomputed VDL: ${vdl}`, `new VDL: ${vdl}`];
  const wordings = findMergedReplies(view, history())
    ? [...plain.map((text) => `${text} (replies merged)`), `merged VDL: ${vdl}`]
    : plain;
  const result: LogMarker = { id: 'vdl', lsn: vdl, wordings, tone: 'ack' };
  // If the old writer crashed before its first write, its VDL was still at the end of an annulled
  // range. No record has that LSN, so it gets no marker.
  const isSkipped = view.volume.ranges.some(({ upTo }) => upTo === before);
  if (before === null || before === vdl || isSkipped) return [result];
  const old = [`VDL before the crash: ${before}`, `old VDL: ${before}`];
  return [result, { id: 'old-vdl', lsn: before, wordings: old, tone: 'plain', isDashed: true }];
}

/** `lastRecord` is the LSN at which the line is drawn. */
function vdlWordings(view: ClusterView, vdl: Lsn, lastRecord: Lsn): Wordings {
  if (knownVdl(view) === null) return [`last known VDL: ${vdl}`, `old VDL: ${vdl}`];
  const name = `VDL ${vdl}`;
  return [
    lastRecord === vdl ? `durable: ${name}` : `${name} (${lastRecord + 1}–${vdl} annulled)`,
    name,
  ];
}

function durableMarkers(context: Context): readonly LogMarker[] {
  const { view, shows, hides, history, isRecovery, lsnsPerColumn, writer } = context;
  if (hides('durable line')) return [];
  const recovered = isRecovery ? recoveryMarkers(context) : [];
  if (recovered.length > 0) return recovered;
  const vdl = durableLsn(context);
  if (storedLsn(context, vdl) < vdl) return [];
  // A recovered writer's VDL starts at the end of the annulled range, where there is no record.
  const lsn = lastRecordUpTo(view, vdl);
  const wordings = shows('axis') ? vdlWordings(view, vdl, lsn) : DURABLE_WORDINGS;
  const moved = lsnsPerColumn === 1 && history().vdlMove;
  const markers: LogMarker[] = [{ id: 'vdl', lsn, wordings, tone: 'ack', ...(moved && { moved }) }];
  const { vcl } = view.volume;
  if (shows('vcl') && vcl > vdl && writer && isUp(writer) && lsnsPerColumn === 1) {
    const complete = [`complete: VCL ${vcl}`, `VCL ${vcl}`];
    markers.push({ id: 'vcl', lsn: vcl, wordings: complete, tone: 'plain', isDashed: true });
  }
  return markers;
}

export const deriveLog = (context: Context, columns: readonly Column[]): LogModel => ({
  columns,
  lsnsPerColumn: context.lsnsPerColumn,
  isWhole:
    context.shows('all columns') ||
    (context.hasRawRecords && columns.some(({ followsJump }) => followsJump)),
  isHistory: isHistory(context),
  isCompact: isHistory(context) && marksWrites(context) && !context.hasManyRows,
  hidesLsns: context.hides('lsns'),
  hasAxis: context.shows('axis'),
  spans: context.shows('mtrs') ? mtrSpans(columns) : null,
  markers: [...(context.options.markers ?? []), ...durableMarkers(context)],
});
