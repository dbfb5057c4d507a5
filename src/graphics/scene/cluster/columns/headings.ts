/** Names the picture's columns. */

import type { ClusterModel, Wordings } from '../../../../analysis/cluster/model.ts';
import { right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { ClusterLayout } from '../layout/types.ts';

export const headingsOf = ({ disk, log, zones, client, row }: ClusterModel) => ({
  disk,
  hasAxis: log.hasAxis,
  lsnsPerColumn: log.lsnsPerColumn,
  hasLogs: zones.some(({ nodes }) => nodes.some(({ marks }) => marks)),
  hasClient: client !== null,
  hasRow: !!row,
  pageNo: row && (!log.hidesLsns || row.isOneOfMany) ? row.page : null,
  isOld: zones.every(({ nodes }) => nodes.every(({ diskValue }) => diskValue?.isOld !== false)),
});

export type Headings = ReturnType<typeof headingsOf>;

const titleFont = ({ isNarrow }: ClusterLayout) => font(isNarrow ? 13 : 15, 650);
const plainFont = ({ isNarrow }: ClusterLayout) => font(isNarrow ? 12 : 14);

/** The title may start this far above the wires, to end before the pages' heading. */
export const TITLE_OVERHANG_PX = 40;

export function storageTitle(pen: Pen, { hasAxis }: Headings, layout: ClusterLayout) {
  const { nodeX, columns, wordColumn, isNarrow } = layout;
  const face = titleFont(layout);
  // On a phone, the client's label is above the wires, so the other headings make way instead.
  const page = isNarrow ? undefined : columns.page;
  const nextX = wordColumn?.x ?? page?.x ?? columns.left - (hasAxis ? 32 : 0);
  const limitX = Math.max(nextX, hasAxis || page ? 0 : nodeX + 70) - 8;
  const minX = nodeX + 2 - (page ? TITLE_OVERHANG_PX : 0);
  const text = pen.fit(['Storage nodes', 'Storage'], face, limitX - minX);
  const w = pen.widthOf(text, face);
  const x = Math.min(nodeX + 2, limitX - w);
  return { text, x, endX: x + w };
}

function pageNames({ hasRow, pageNo, isOld }: Headings) {
  if (!hasRow) return ['the pages', 'pages'] as const;
  if (pageNo !== null) return [`page ${pageNo}`, `page ${pageNo}`] as const;
  return isOld ? (['the old page', 'old page'] as const) : (['the page', 'page'] as const);
}

const scaleOf = ({ lsnsPerColumn }: Headings): Wordings =>
  lsnsPerColumn > 1 ? [`: ${lsnsPerColumn} LSNs per mark`] : [];

/** Names what is on disk, in the order in which it is drawn. */
function pageAndLogWordings(headings: Headings): Wordings {
  const { hasRow, hasLogs, hasAxis } = headings;
  const [long, short] = pageNames(headings);
  if (!hasLogs || hasAxis) return [`on disk: ${long}`, short, 'page'];
  return [
    ...scaleOf(headings).map((each) => `${short}, then redo${each}`),
    `on disk: ${long}, then ${hasRow ? 'its' : 'the'} redo log`,
    `on disk: ${short}, then redo`,
    `${short}, then redo log`,
    `${short}, then redo`,
    'page, redo',
  ];
}

function diskWordings(headings: Headings, { isNarrow, nodes, columns }: ClusterLayout): Wordings {
  const { disk, hasLogs, hasAxis } = headings;
  if (columns.page) return pageAndLogWordings(headings);
  if (!hasLogs || hasAxis) return [];
  // A phone has space for only one heading, and the segments' bare numbers need it more.
  const hasNumbers =
    isNarrow && disk === 'all segments' && [...nodes.values()].some((node) => node.disk);
  return [
    ...(hasNumbers ? ['protection groups', 'groups'] : []),
    ...scaleOf(headings).map((each) => `redo log, on disk${each}`),
    'redo log, on disk',
    'redo log',
  ];
}

/** Names the pages and the logs. The LSN axis takes the place of the logs' heading. */
function drawDiskHeading(pen: Pen, headings: Headings, layout: ClusterLayout, minX: number): void {
  const { bands, columns, nodeX, nodeW, isNarrow, wordColumn } = layout;
  const [y, face] = [bands.y - 8, plainFont(layout)];
  const hasAxis = headings.hasAxis && headings.hasLogs;
  // The heading of the reader's word can be wider than its column.
  const x = Math.max(minX, columns.page?.x ?? columns.left + (wordColumn ? 32 : 0));
  const logEnd = isNarrow ? nodeX + nodeW + 6 : columns.right + 8;
  const fitWidth = (hasAxis ? columns.left - 60 : logEnd) - x;
  pen.text('log', diskWordings(headings, layout), x, y, { face, fitWidth });
  if (hasAxis && columns.left - 34 >= Math.max(nodeX, minX - 6))
    pen.text('lsn', 'LSN', columns.left - 10, y, { face: font(12, 600), align: 'right' });
}

/** Names the column after the logs. */
function drawLastHeading(pen: Pen, { disk, hasRow }: Headings, layout: ClusterLayout): void {
  const { bands, columns, isNarrow } = layout;
  const style = { face: plainFont(layout), fill: pen.colors.muted };
  const x = columns.memory?.x ?? columns.right + 11;
  const copies = [
    ...(disk === 'all segments' ? ['protection groups'] : []),
    'copies on disk',
    'copies',
  ];
  const wordings =
    columns.memory && hasRow ? ['in memory'] : disk.endsWith('segments') ? copies : [];
  if (!isNarrow)
    pen.text('disk', wordings, x, bands.y - 8, { ...style, fitWidth: right(bands) - x });
}

export const titleStyle = (pen: Pen, layout: ClusterLayout) => ({
  face: titleFont(layout),
  fill: pen.colors.text,
});

export function drawInstancesHeading(pen: Pen, hasClient: boolean, layout: ClusterLayout): void {
  const { bands, instanceX, isNarrow, instances } = layout;
  const title = isNarrow ? 'Instances' : 'Database instances';
  if (instances.size > 0 && !(isNarrow && hasClient))
    pen.text('instances', title, instanceX + 2, bands.y - 8, titleStyle(pen, layout));
}

export function drawHeadings(pen: Pen, headings: Headings, layout: ClusterLayout): void {
  drawInstancesHeading(pen, headings.hasClient, layout);
  const { text, x, endX } = storageTitle(pen, headings, layout);
  pen.text('storage', text, x, layout.bands.y - 8, titleStyle(pen, layout));
  drawDiskHeading(pen, headings, layout, endX + 6);
  drawLastHeading(pen, headings, layout);
}
