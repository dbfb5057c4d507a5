/** Draws the headings above the rows: the group, the LSNs, and the brackets of mini-transactions. */
import type { LogModel, LogSpan } from '../../../analysis/cluster/model.ts';
import type { Axis } from '../cluster/columns/axis.ts';
import { drawAxis } from '../cluster/log.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { LogColumn } from './columns.ts';
import { type LogLayout, lastLsnOf } from './log-layout.ts';
import { formatLsns } from './log-text.ts';

function mtrSpans(columns: readonly LogColumn[]): readonly LogSpan[] {
  const spans: LogSpan[] = [];
  columns.forEach((column, k) => {
    if (!('entry' in column)) return;
    const { lsn, mtr, cpl } = column.entry;
    const previous = columns[k - 1];
    const continues = previous && 'entry' in previous && previous.entry.mtr === mtr;
    spans.push({ first: (continues && spans.pop()?.first) || lsn, last: lsn, isClosed: cpl });
  });
  return spans;
}

export function buildLogAxis({ columns, from, to, xOf, columnPx }: LogLayout): Axis {
  const lsns = columns.slice(from, to).map(lastLsnOf);
  // A column that stands for a range is placed where its last LSN would be.
  return { lsns, xs: lsns.map((_, k) => xOf(from + k + 1) - columnPx / 2), first: 0 };
}

function drawRecordAxis(pen: Pen, layout: LogLayout, axis: Axis): void {
  const columns = layout.columns.slice(layout.from, layout.to);
  const log: LogModel = {
    columns: columns.map((column) => ({
      lsn: lastLsnOf(column),
      issuedUs: null,
      isAnnulled: !('entry' in column) || column.entry.annulled,
      followsJump: false,
    })),
    lsnsPerColumn: 1,
    hasAxis: true,
    spans: mtrSpans(columns),
    markers: [],
  };
  drawAxis(pen, log, axis, layout.cluster);
}

export function drawLogHeadings(pen: Pen, layout: LogLayout, axis: Axis): void {
  const { view, group, stretches, left, top, legend, xOf, isPhone, isFitted } = layout;
  const spacePx = left - 10 - legend.x;
  const names = group === 'all' ? ['All groups'] : [`Copies of group ${group}`, `Group ${group}`];
  const strong = { face: font(isPhone ? 13 : 15, 650), fill: pen.colors.text };
  const titles = view.groups.length > 1 ? names : ['Each node’s redo log', 'Redo logs'];
  pen.text('title', titles, legend.x, 16, { ...strong, fitWidth: spacePx });
  const heading = (name: string, wordings: readonly string[], y: number): number =>
    pen.text(name, wordings, left - 10, y, { align: 'right', fitWidth: spacePx });
  const isCut = !isFitted && layout.from === 0 && stretches.some(({ kind }) => kind === 'older');
  heading('lsn', isCut ? ['older records are gone · LSN', 'older: gone'] : ['LSN'], top - 8);
  if (!isFitted) {
    heading('brackets', ['mini-transactions'], top - 24);
    drawRecordAxis(pen, layout, axis);
    return;
  }
  stretches.forEach((stretch, k) => {
    const [x, fitWidth] = [(xOf(k) + xOf(k + 1)) / 2, xOf(k + 1) - xOf(k) - 4];
    const wordings = [formatLsns(stretch), `${stretch.first}–`];
    pen.text(`lsns-${stretch.first}`, wordings, x, top - 6, { align: 'center', fitWidth });
  });
}
