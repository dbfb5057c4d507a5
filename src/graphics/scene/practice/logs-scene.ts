/** Draws a practice problem's logs with the marks of the “six logs” picture. */
import { mean, sum } from 'd3-array';
import type { RecordState } from '../../../analysis/history/recovery-logs-types.ts';
import type { Rect, Scene } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import type { Viewport } from '../drawing/picture.ts';
import { baselineIn } from '../six-logs/layout.ts';
import { drawRecord, drawSclMark } from '../six-logs/log-row.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { LogFigure, LogMarker, LogRow } from './log-figure.ts';
import { type LogsLayout, layoutLogs } from './logs-layout.ts';

function drawDiamond(pen: Pen, name: string, x: number, y: number): void {
  const r = 5.5;
  pen.poly(name, 'mark', [x - r, y, x, y - r, x + r, y, x, y + r], { fill: pen.colors.text }, true);
}

/** A cross tells a lost record from one that belongs to another protection group. */
function drawMissing(pen: Pen, name: string, x: number, y: number): void {
  const r = 3;
  const cross = [x - r, y - r, x + r, y + r, x + r, y - r, x - r, y + r];
  pen.lines(name, 'mark', cross, { stroke: pen.colors.muted, width: 1.25 });
}

function drawSpans(pen: Pen, { spans }: LogFigure, { brackets, xOf, fonts }: LogsLayout): void {
  const y = bottom(brackets) - 8;
  const style = { face: fonts.strong, fill: pen.colors.text, align: 'center' } as const;
  for (const { name = '', first, last } of spans) {
    const [from, to] = [xOf(first), xOf(last)];
    pen.poly(`span-${last}`, 'ruler', [from, y + 5, from, y, to, y], {
      stroke: pen.colors.tick,
      width: 1.25,
    });
    drawDiamond(pen, `end-${last}`, to, y);
    pen.text(`name-${last}`, name, (from + to) / 2 - 2, y - 5, style);
  }
}

function drawMarkers(pen: Pen, figure: LogFigure, layout: LogsLayout): void {
  const { colors } = pen;
  const { markers: strip, body, fonts, xOf } = layout;
  const markers = figure.markers.toSorted((a, b) => a.lsn - b.lsn);
  const widthOf = ({ text }: LogMarker): number => pen.measure(text, fonts.strong.font) + 20;
  const middle = mean(markers, ({ lsn }) => xOf(lsn)) ?? 0;
  let minX = strip.x;
  markers.forEach((marker, i) => {
    const [x, w] = [xOf(marker.lsn), widthOf(marker)];
    const [name, tint, fill, stroke] = marker.isWrong
      ? [
          'answer',
          colors.fail,
          colors.failText,
          { stroke: colors.failStroke, width: 1.5, dash: [5, 4] },
        ]
      : ['solution', colors.ack, colors.ackText, { stroke: colors.ackStroke, width: 3 }];
    const preferredX = i < markers.length - 1 ? Math.min(x - w / 2, middle - w) : x - w / 2;
    const maxX = right(strip) - sum(markers.slice(i), widthOf);
    const chip = rect(clamp(preferredX, minX, maxX), strip.y, w - 4, strip.h);
    minX = chip.x + w;
    // The line bends to reach a chip that its neighbor has pushed aside.
    const top = [clamp(x, chip.x + 6, right(chip) - 6), bottom(strip)];
    pen.poly(`${name}-line`, 'mark', [...top, x, bottom(strip) + 10, x, bottom(body)], stroke);
    pen.rect(`${name}-chip`, 'chip', chip, 6, { fill: tint }, 0.16);
    const style = { face: fonts.strong, fill, align: 'center' } as const;
    pen.text(name, marker.text, center(chip).x, baselineIn(chip, fonts.strong), style);
  });
}

function drawScl(pen: Pen, { sclX, fonts, isWide }: LogsLayout, row: LogRow, box: Rect): void {
  const { scl = 0, note, records } = row;
  const y = baselineIn(box, fonts.lsn);
  const fill = note ? pen.colors.text : pen.colors.muted;
  const x =
    sclX + pen.text('scl', `${scl}`, sclX, y, { face: fonts.lsn, fill }) + (isWide ? 12 : 4);
  if (note) pen.text('note', note[isWide ? 0 : 1], x, y, { face: fonts.strong, fill });
  else if (isWide && records?.some(({ lsn, isStored }) => isStored && lsn > scl))
    pen.text('note', 'stops at the gap', x, y, { face: fonts.label, fill });
}

function recordState(lsn: number, scl = Infinity, annulledAbove = Infinity): RecordState {
  if (lsn > annulledAbove) return 'annulled';
  return lsn > scl ? 'beyond gap' : 'stored';
}

function drawRow(pen: Pen, figure: LogFigure, layout: LogsLayout, row: LogRow, box: Rect): void {
  const { colors } = pen;
  const { nameX, logLeft, logRight, pitch, xOf, fonts } = layout;
  const { name, records, scl } = row;
  const fill = records ? colors.text : colors.failText;
  pen.text('name', name, nameX, baselineIn(box, fonts.name), { face: fonts.name, fill });
  if (!records) {
    const frame = rect(logLeft, box.y + box.h * 0.2, logRight - logLeft, box.h * 0.6);
    pen.hatch('down', frame, 4, colors.fail, 0.2);
    const style = { face: fonts.strong, fill };
    pen.text('status', 'no reply', layout.sclX + 4, baselineIn(box, fonts.strong), style);
    return;
  }
  const y = Math.round(box.y + box.h * 0.72);
  const h = Math.min(30, box.h * 0.58);
  const w = Math.min(14, pitch * 0.42);
  pen.lines('ruler', 'ruler', [logLeft, y, logRight, y], { stroke: colors.ghost, width: 1 });
  for (const { lsn, isStored } of records) {
    const state = recordState(lsn, scl, figure.annulledAbove);
    if (isStored) drawRecord(pen, `record-${lsn}`, rect(xOf(lsn) - w / 2, y - h - 1, w, h), state);
    else drawMissing(pen, `missing-${lsn}`, xOf(lsn), y - h / 2);
  }
  if (scl === undefined) return;
  pen.lines('complete', 'ruler', [logLeft, y, xOf(scl), y], { stroke: colors.text, width: 2 });
  drawSclMark(pen, xOf(scl), y + 1, Math.min(9, box.h * 0.24));
  drawScl(pen, layout, row, box);
}

function drawAxis(pen: Pen, { axis, lsns, pitch, nameX, xOf, fonts }: LogsLayout): void {
  const y = baselineIn(axis, fonts.lsn);
  const fill = pen.colors.muted;
  const stride = Math.ceil((pen.measure('0000', fonts.lsn.font) + 4) / pitch);
  pen.text('axis', 'LSN', nameX - 2, y, { face: fonts.strong, fill });
  for (const lsn of lsns.filter((_, i) => (i + 1) % stride === 0))
    pen.text(`lsn-${lsn}`, `${lsn}`, xOf(lsn), y, { face: fonts.lsn, fill, align: 'center' });
}

function drawLegend(pen: Pen, figure: LogFigure, layout: LogsLayout): void {
  const { legend, brackets, fonts, nameX, sclX, isWide } = layout;
  const { y } = center(legend);
  const style = { face: fonts.label, fill: pen.colors.muted };
  let x = nameX + 4;
  const label = (text: string): void => {
    x += pen.text(text, text, x + 10, baselineIn(legend, fonts.label), style) + (isWide ? 40 : 24);
  };
  drawRecord(pen, 'record', rect(x - 4, y - 7, 8, 14), 'stored');
  label('redo record');
  drawMissing(pen, 'cross', x, y);
  label('missing');
  drawDiamond(pen, 'end', x, y);
  label('mini-transaction end');
  if (!figure.bands.some(({ rows }) => rows.some(({ scl }) => scl !== undefined))) return;
  drawSclMark(pen, sclX + 6, bottom(brackets) - 15, 8);
  const heading = isWide ? 'segment complete LSN (SCL)' : 'SCL';
  pen.text('scls', heading, sclX + 16, bottom(brackets) - 6, style);
}

export function logsScene(figure: LogFigure, viewport: Viewport): Scene {
  const colors = sceneColors(viewport.theme);
  const pen = new Pen(colors, viewport.measure);
  const layout = layoutLogs(figure, viewport);
  for (const { band, box } of layout.bands)
    pen.rect(band.label, 'band', box, 10, { fill: colors.band });
  const { lsns, xOf, body } = layout;
  const guides = lsns.flatMap((lsn) => [xOf(lsn), body.y, xOf(lsn), bottom(body)]);
  pen.lines('guides', 'ruler', guides, { stroke: colors.ghost, width: 1 }, 0.35);
  drawMarkers(pen, figure, layout);
  drawSpans(pen, figure, layout);
  for (const { band, box, rows } of layout.bands) {
    const [text, dx, dy] = layout.isWide ? [band.label, 18, 26] : [band.shortLabel, 8, 14];
    const style = { face: layout.fonts.label, fill: colors.muted };
    pen.text(`${band.label}.label`, text, box.x + dx, box.y + dy, style);
    for (const { row, box } of rows)
      pen.withOwner(`${band.label}:${row.name}`, 1, () => drawRow(pen, figure, layout, row, box));
  }
  drawAxis(pen, layout);
  pen.withOwner('legend', 1, () => drawLegend(pen, figure, layout));
  const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
  return { ...size, ground: [], actors: pen.items, front: [] };
}
