/**
 * Draws one page of an opened storage node. From left to right, it shows the stored version, the
 * log, and the copy in memory. A ribbon leads from each applied record to the row that it changed.
 */

import type { NodeInterior, OpenedPage } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { ClusterTarget } from '../display.ts';
import { DASH, drawRecordMark, redoPen } from '../marks.ts';
import { drawValueRecord } from '../values/word.ts';
import { describeOpenedPage } from './describe.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import { drawEarlierRecords, widthBetween } from './log-columns.ts';
import { drawChain } from './page-chain.ts';
import { type Link, layoutPage, type PageLayout } from './page-layout.ts';
import { drawReconstruction, drawRibbon } from './page-motion.ts';
import {
  backTarget,
  changeText,
  drawArrow,
  drawBackButton,
  drawSheet,
  drawTier,
  Labels,
  labelTier,
  mono,
  pageName,
  putHeadline,
  SMALL_FONT,
  STRONG_FONT,
} from './parts.ts';

interface Drawing extends PageLayout {
  readonly pen: Pen;
  readonly labels: Labels;
  readonly node: NodeInterior;
  readonly page: OpenedPage;
  readonly row: NodeModel;
  readonly log: LogModel;
}

function drawChanges(drawing: Drawing): void {
  const { pen, links, logY } = drawing;
  const applied = links.filter(({ state }) => state === 'applied');
  const waiting = links.filter(({ state }) => state === 'waiting');
  for (const link of applied) drawRibbon(pen, drawing, link);
  for (const { lsn, x, row, isDurable } of waiting) {
    if (!row) continue;
    const { colors } = redoPen(pen, isDurable);
    const { y } = center(row);
    pen.lines(`stem-${lsn}`, 'edge', [x, logY, x, y], {
      stroke: colors.redo,
      width: 1.5,
      dash: [2, 4],
    });
    pen.circle(`stem-${lsn}-end`, 'mark', x, y, 3, { fill: colors.redo });
  }
  labelChanges(drawing, [...applied.toReversed(), ...waiting]);
}

const LINE_PX = 17;

const shortChangeText = (oldText: string | undefined, text: string): string =>
  oldText === undefined ? text : `→ ${text}`;

/**
 * Labels a record with its change, beside the vertical line that rises from it. The label is level
 * with the changed row or, if it does not fit there, on one of `spareLines` lines below.
 */
function labelChange(drawing: Drawing, link: Link, prefix: string, spareLines: number): void {
  const { pen, labels, disk, stored, links, logY, markH } = drawing;
  const { lsn, x, row, oldText, text, state } = link;
  if (!row) return;
  const { colors } = redoPen(pen, link.isDurable);
  const [minX, maxX] = [
    (row.y < bottom(stored.box) && stored.ids.length > 0 ? right(stored.box) : disk.x) + 6,
    right(disk) - 4,
  ];
  const within = rect(minX - 2, disk.y, maxX - minX + 4, logY - markH / 2 - disk.y);
  const isApplied = state === 'applied';
  const face = mono(row.h >= 20 ? 13 : 12, isApplied ? 700 : 500);
  const full = changeText({ oldText, text });
  const wordings = [prefix + full, prefix + shortChangeText(oldText, text)];
  const w = pen.widthOf(prefix + full, face);
  const sides = [x + 12, x - 12 - w].filter((left) => left >= minX && left + w <= maxX);
  const isClear = (left: number): boolean =>
    !links.some(
      (link) => link.row && link.row.y < row.y && link.x > left - 8 && link.x < left + w + 8,
    );
  const left = sides.find(isClear) ?? sides[0] ?? clamp(x - w / 2, minX, Math.max(minX, maxX - w));
  // An opaque background keeps other records' lines from crossing the text. It is omitted if it
  // could hide part of a ribbon.
  const hasRibbons = links.some((link) => link.state === 'applied');
  const drawBacking = (box: Rect): void => {
    if (!hasRibbons) pen.rect(`change-${lsn}`, 'chip', box, 0, { fill: colors.card });
  };
  const style = { face, within, drawBacking, fill: isApplied ? colors.redoText : colors.muted };
  const below = Array.from({ length: spareLines }, (_, k) => bottom(row) + (k + 0.5) * LINE_PX);
  const isOffRows = (y: number) => !links.some(({ row }) => row && row.y <= y && y < bottom(row));
  // Without their LSNs, two changes on one line would read as one.
  const onRow = spareLines === 0 || prefix ? [center(row).y] : [];
  for (const y of [...onRow, ...below.filter(isOffRows)])
    if (labels.put(wordings, left, y, style)) return;
}

/** Changes to the same row start with their LSNs. The first of them in `links` goes on the row. */
function labelChanges(drawing: Drawing, links: readonly Link[]): void {
  const onRowOf = (link: Link) => links.filter(({ lineId }) => lineId === link.lineId);
  const rank = (link: Link): number => onRowOf(link).indexOf(link);
  for (const link of links.toSorted((a, b) => rank(a) - rank(b))) {
    const prefix = drawing.hasLsns && onRowOf(link).length > 1 ? `${link.lsn}: ` : '';
    labelChange(drawing, link, prefix, rank(link));
  }
}

function drawLog(drawing: Drawing): void {
  const { pen, labels, page, row, log, disk, logY, markH, xs, links, breakX, startX } = drawing;
  const { colors } = pen;
  const discardedColumn = log.columns.findIndex(({ lsn }) => lsn === page.discardedLsn);
  const endX =
    Math.max(
      ...xs.map((x) => x ?? 0),
      ...links.map(({ x, value }) => (value === undefined ? x : x + drawing.wordW / 2)),
      startX + 50,
    ) + 14;
  pen.lines('log', 'ruler', [startX, logY, endX, logY], { stroke: colors.line, width: 1.5 });
  if (breakX !== null) {
    const slashes = [-2, 2].flatMap((dx) => [breakX + dx - 2, logY + 5, breakX + dx + 2, logY - 5]);
    pen.lines('log-break', 'ruler', slashes, { stroke: colors.lineStrong, width: 1.25 });
  }
  const size = (x: number) => rect(x, logY, markH / 2 + 1, markH);
  xs.forEach((x, k) => {
    const mark = row.marks?.[k] ?? 'none';
    if (x === null || mark === 'queued' || links.some((link) => link.x === x)) return;
    // Color is kept for this page's records.
    const isOther = mark === 'pending' || mark === 'durable';
    if (k === discardedColumn)
      drawValueRecord(pen, `record-${k}`, 'collected', null, {
        ...size(x),
        w: Math.min(84, widthBetween(xs, x)),
      });
    else drawRecordMark(pen, `record-${k}`, isOther ? 'earlier' : mark, size(x));
  });
  const below = { face: SMALL_FONT, align: 'center', within: disk } as const;
  const labelY = logY + markH / 2 + 10;
  for (const { lsn, x, state, value, isDurable } of links) {
    const ink = redoPen(pen, isDurable);
    const [name, mark] =
      state === 'later'
        ? [`skipped-${lsn}`, 'beyond gap' as const]
        : [`lsn-${lsn}`, 'pending' as const];
    if (value === undefined) drawRecordMark(ink, name, mark, size(x));
    else drawValueRecord(ink, name, mark, value, { ...size(x), w: drawing.wordW });
    if (drawing.hasLsns) labels.put([`${lsn}`], x, labelY, { ...below, fill: ink.colors.redoText });
  }
  const wordings = ['redo log', 'log'];
  if (!labels.put(wordings, startX - 6, logY, { align: 'right', within: disk }))
    labels.put(wordings, endX + 8, logY, { within: disk });
}

/** Marks the read point on the log. Its label moves to the top of the disk if it has no room there. */
function drawReadPoint(drawing: Drawing, readPoint: number): void {
  const { pen, labels, log, chain, disk, headY, logY, markH, xs } = drawing;
  const wordings = [`read point ${readPoint}`];
  const style = { face: font(12, 600), fill: pen.colors.pageText, within: disk };
  const columnX = xs[log.columns.findLastIndex(({ lsn }) => lsn <= readPoint)];
  if (columnX != null && !chain) {
    const x = columnX + 10;
    const line = [x, logY - markH / 2 - 3, x, logY + markH / 2 + 3];
    pen.lines('read-point', 'mark', line, { stroke: pen.colors.pageStroke, width: 2 });
    if (labels.put(wordings, x + 9, logY + markH / 2 + 10, style)) return;
  }
  labels.put(wordings, right(disk) - 10, headY, { ...style, align: 'right' });
}

function sheetTitles({ stored, built, applying }: OpenedPage, hasLsns: boolean, isOld: boolean) {
  const versionAt = (lsn = 0) => [`at LSN ${lsn}`, `LSN ${lsn}`];
  if (hasLsns)
    return {
      stored: [`stored at LSN ${stored.lsn}`, ...versionAt(stored.lsn)],
      built: versionAt(built?.lsn),
    };
  return {
    stored: [isOld ? 'old page' : 'stored page'],
    built: !applying && (built?.lsn ?? 0) > stored.lsn ? ['reconstructed', 'new page'] : ['copy'],
  };
}

function drawPages(pen: Pen, { labels, node, page, built, stored, hasLsns }: Drawing): void {
  const { colors } = pen;
  const pinnedId = page.pinnedLineId;
  const row = node.row?.key === pinnedId ? node.row : null;
  const isAhead = page.records.some(
    ({ lineId, state }) => lineId === pinnedId && state !== 'merged',
  );
  const titles = sheetTitles(page, hasLsns, isAhead);
  if (page.versionCount > 1) {
    const older = { ...stored.box, x: stored.box.x + 4, y: stored.box.y + 4 };
    pen.rect('other-version', 'chip', older, 0, { stroke: colors.nodeLine });
  }
  drawSheet(pen, labels, 'stored', stored, page.stored, {
    title: titles.stored,
    stroke: colors.muted,
    pinnedId,
    changedIds: row?.isUpToDate?.stored && !isAhead ? [pinnedId] : [],
  });
  const absent = node.state === 'running' ? [page.isLoading ? 'loading' : 'not loaded'] : ['lost'];
  // Green would call a half-built page current.
  const { pageStroke: redo, onPage: onRedo, pageText: redoText } = colors;
  const ink = page.applying ? pen.recolored({ redo, onRedo, redoText }) : pen;
  drawSheet(ink, labels, 'built', built, page.built, {
    title: page.built ? titles.built : absent,
    stroke: page.built || page.isLoading ? colors.pageText : colors.faint,
    pinnedId,
    changedIds: page.records.flatMap(({ state, lineId }) => (state === 'applied' ? [lineId] : [])),
  });
}

/** Shows where the page in memory came from: the page cache, or the version on disk. */
function drawSource({ pen, labels, page, built, stored, memory, disk, logY }: Drawing): void {
  const { colors } = pen;
  const style = { face: STRONG_FONT, fill: colors.pageText, align: 'center' } as const;
  if (page.cacheHitLsn !== null) {
    labels.put(['page cache hit', 'cache hit'], center(memory).x, logY, style);
    return;
  }
  if (page.sentTo)
    labels.put([`← sent to ${page.sentTo}`], center(memory).x, logY, { ...style, within: memory });
  if (!page.isLoading && (page.built?.lsn ?? -1) < page.stored.lsn) return;
  const y = built.box.y + built.titleH / 2 + 2;
  const x = right(stored.box) + 6;
  const arrow = { stroke: colors.pageStroke, width: 2, dash: page.isLoading ? DASH : [] };
  drawArrow(pen, 'base', [x, y, built.box.x - 4, y], arrow);
  const note = { face: SMALL_FONT, within: rect(x, y - 20, right(disk) - x, 20) };
  labels.put(['start from a copy of this page', 'start from this'], x + 4, y - 9, note);
}

function rowTargets({ links }: PageLayout, { built }: OpenedPage): ClusterTarget[] {
  return (built?.lines ?? []).flatMap(({ id, key }) => {
    const link = links.findLast(({ lineId, state }) => lineId === id && state === 'applied');
    const name = `Show which redo record wrote row ${key}`;
    return link?.row ? { ...link.row, id: `row:${id}`, name, entity: null, lsn: link.lsn } : [];
  });
}

/** As in a closed node's log, only a mouse selects a record. */
const chainTargets = (nodeId: string, { chain }: PageLayout): readonly ClusterTarget[] =>
  (chain?.entries ?? []).map(({ box, lsn }) => ({
    ...box,
    id: `log:${nodeId}:${lsn}`,
    name: `Show redo record ${lsn}`,
    entity: null,
    lsn,
    isPointerOnly: true,
    ignoresTouch: true,
  }));

export function layoutPageInterior(
  node: NodeInterior,
  page: OpenedPage,
  row: NodeModel,
  log: LogModel,
  frame: InteriorFrame,
): InteriorDrawing {
  const layout = layoutPage(page, log, frame);
  const { memory, disk, headY } = layout;
  const draw = (pen: Pen): void => {
    const labels = new Labels(pen, frame);
    const drawing = { ...layout, pen, labels, node, page, row, log };
    drawTier(pen, 'memory', memory, node.state !== 'running');
    drawTier(pen, 'disk', disk);
    labelTier(labels, 'memory', memory, headY);
    labelTier(labels, 'disk', disk, headY);
    if (node.isPageChosen) drawBackButton(labels);
    putHeadline(labels, pageName(page.stored), {
      face: STRONG_FONT,
      fill: pen.colors.pageText,
    });
    if (layout.chain) drawChain(pen, labels, page, layout.chain);
    else {
      drawChanges(drawing);
      drawLog(drawing);
    }
    if (page.readPoint !== null && layout.hasLsns) drawReadPoint(drawing, page.readPoint);
    if (page.versionCount > 1)
      labels.put([`${page.versionCount} versions`], right(disk) - 10, headY, {
        face: SMALL_FONT,
        align: 'right',
      });
    // A node applies only durable redo to a page.
    drawPages(redoPen(pen, true), drawing);
    drawSource(drawing);
    if (layout.chain) return;
    drawEarlierRecords(labels, node, row, layout.xs, {
      onLog: { x: layout.breakX ? layout.breakX + 10 : layout.startX, y: layout.logY },
      besideLog: { x: disk.x + 84, y: headY },
    });
  };
  return {
    draw,
    drawMotion: (pen, display) => drawReconstruction(pen, display, page, layout, frame),
    targets: [
      ...(node.isPageChosen ? [backTarget(row.id, frame)] : []),
      ...rowTargets(layout, page),
      ...chainTargets(row.id, layout),
    ],
    boxes: { [`page:${page.stored.no}`]: (page.built ? layout.built : layout.stored).box },
    description: describeOpenedPage(row.id, page, layout.hasLsns),
  };
}
