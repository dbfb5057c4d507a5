/** Names the picture's columns. */

import type { ClusterModel, LogModel, Wordings } from '../../../../analysis/cluster/model.ts';
import { right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { fitText, font } from '../marks.ts';
import { MIN_OLD_PAGE_PX } from '../values/word.ts';
import type { Axis } from './axis.ts';
import { drawWriteLabel } from './write-label.ts';

export const headingsOf = ({
  disk,
  log,
  zones,
  client,
  row,
}: Pick<ClusterModel, 'disk' | 'log' | 'zones' | 'client' | 'row'>) => ({
  disk,
  hasAxis: log.hasAxis,
  hasSpans: log.spans !== null,
  lsnsPerColumn: log.lsnsPerColumn,
  hasLogs: zones.some(({ nodes }) => nodes.some(({ marks }) => marks)),
  hasClient: client !== null,
  hasValues: row !== undefined,
  isPlain: !!log.hidesLsns && !log.valueRecord?.write,
  page: row ? `page${log.hidesLsns && !row.isOneOfMany ? '' : ` ${row.page}`}` : null,
  isOneOfMany: row?.isOneOfMany ?? false,
  isOld: zones.every(({ nodes }) => nodes.every(({ diskValue }) => diskValue?.isOld !== false)),
});

export type Headings = ReturnType<typeof headingsOf>;

const titleFont = ({ isNarrow }: ClusterLayout) => font(isNarrow ? 13 : 15, 650);
const plainFont = ({ isNarrow }: ClusterLayout) => font(isNarrow ? 12 : 14);

/** On a phone, the write's label takes the line above the logs, so the headings move up. */
const storageBaseline = (
  { hasValues, hasAxis, hasSpans, isPlain }: Headings,
  { bands, isNarrow, hasUpperLine }: ClusterLayout,
) =>
  bands.y - (isNarrow && hasUpperLine && hasValues && !isPlain && !hasAxis && !hasSpans ? 24 : 8);

function storageTitle(pen: Pen, { hasAxis }: Headings, layout: ClusterLayout): string {
  const px = layout.columns.left - (layout.columns.cededPx ?? 0) - layout.nodeX;
  return fitText(
    pen,
    ['Storage nodes', 'Storage'],
    titleFont(layout),
    hasAxis ? px - 40 : Math.max(60, px),
  );
}

export const storageTitleEnd = (pen: Pen, headings: Headings, layout: ClusterLayout): number =>
  layout.nodeX + 2 + pen.measure(storageTitle(pen, headings, layout), titleFont(layout).font);

const hasValuePages = ({ page }: Headings, { nodes }: ClusterLayout): boolean =>
  page !== null && [...nodes.values()].some(({ valuePage }) => valuePage);

function logWordings({ lsnsPerColumn, disk }: Headings, { isNarrow, nodes }: ClusterLayout) {
  const scale = lsnsPerColumn > 1 ? [`redo log, on disk: ${lsnsPerColumn} LSNs per mark`] : [];
  // A phone has space for only one heading, and the segments' bare numbers need it more.
  const hasNumbers =
    isNarrow && disk === 'all segments' && [...nodes.values()].some((node) => node.disk);
  return [
    ...(hasNumbers ? ['protection groups', 'groups'] : []),
    ...scale,
    'redo log, on disk',
    'redo log',
  ];
}

function widerSide(
  left: number,
  end: number,
  taken: readonly [number, number] | null,
): readonly [number, number] {
  if (!taken) return [left, end];
  return taken[0] - left >= end - taken[1] ? [left, taken[0] - 8] : [taken[1] + 16, end];
}

/** The heading of the reader's word can be wider than its column. */
const logHeadingX = ({ columns, wordColumn }: ClusterLayout): number =>
  columns.left + (wordColumn ? 32 : 0);

/** In the sandbox, the logs' heading stands above their newer end, so the word's column need not move it. */
const steadyHeadingEnd = ({ isNarrow, zones, columns }: ClusterLayout): number =>
  !isNarrow && zones[0]?.menu ? columns.right - 36 : 0;

/** Names the logs and the followed write. The LSN axis takes the place of the logs' heading. */
export function drawLogHeadings(
  pen: Pen,
  headings: Headings,
  log: LogModel,
  axis: Axis,
  layout: ClusterLayout,
): void {
  const { nodeX, nodeW, columns, isNarrow } = layout;
  if (!headings.hasLogs) return;
  const taken = drawWriteLabel(pen, log, axis, layout);
  const [y, fill] = [storageBaseline(headings, layout), pen.colors.muted];
  if (headings.hasAxis) {
    const text = columns.left - nodeX > 40 ? 'LSN' : '';
    pen.text('lsn', text, columns.left - 10, y, { face: font(12, 600), fill, align: 'right' });
    return;
  }
  const start = Math.max(logHeadingX(layout), storageTitleEnd(pen, headings, layout) + 6);
  const narrowEnd = hasValuePages(headings, layout) ? columns.right : nodeX + nodeW;
  const [left, end] = isNarrow ? [start, narrowEnd] : widerSide(start, columns.right, taken);
  const face = plainFont(layout);
  const text = fitText(pen, logWordings(headings, layout), face, end - left);
  const x = taken ? left : Math.max(left, steadyHeadingEnd(layout) - pen.measure(text, face.font));
  if (headings.hasValues) pen.text('log', text, x, y, { face, fill });
  else pen.text('log', text, (left + end) / 2, y, { face, fill, align: 'center' });
}

function diskWordings(headings: Headings, layout: ClusterLayout): Wordings {
  const { disk, page, isOld } = headings;
  if (hasValuePages(headings, layout)) {
    // A low page cannot say by itself that it is old.
    const isLow = [...layout.nodes.values()].some(
      ({ valuePage }) => valuePage && valuePage.h < MIN_OLD_PAGE_PX,
    );
    if (headings.isOneOfMany) return [`${page} on disk`, `${page}`, 'page'];
    const name = isOld && isLow ? 'old page' : 'page';
    return [`${name === 'page' ? page : name} on disk`, `${name} on disk`, name];
  }
  if (layout.isNarrow) return [];
  const name = disk === 'pages' ? disk : 'copies';
  return [...(disk === 'all segments' ? ['protection groups'] : []), `${name} on disk`, name];
}

function drawDiskHeading(pen: Pen, headings: Headings, layout: ClusterLayout): void {
  const { bands, columns, isNarrow } = layout;
  const style = { face: plainFont(layout), fill: pen.colors.muted };
  const x = columns.right + (isNarrow && !headings.hasAxis ? 4 : 11);
  const spacePx = right(bands) - x;
  pen.text(
    'disk',
    fitText(pen, diskWordings(headings, layout), style.face, spacePx),
    x,
    bands.y - 8,
    style,
  );
}

export function drawHeadings(pen: Pen, headings: Headings, layout: ClusterLayout): void {
  const { bands, instanceX, nodeX, isNarrow, instances } = layout;
  const strong = { face: titleFont(layout), fill: pen.colors.text };
  const title = isNarrow ? 'Instances' : 'Database instances';
  if (instances.size > 0 && !(isNarrow && headings.hasClient))
    pen.text('instances', title, instanceX + 2, bands.y - 8, strong);
  pen.text(
    'storage',
    storageTitle(pen, headings, layout),
    nodeX + 2,
    storageBaseline(headings, layout),
    strong,
  );
  if (headings.disk !== 'nothing') drawDiskHeading(pen, headings, layout);
}
