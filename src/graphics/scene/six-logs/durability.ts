/** Draws how a running writer gets from six logs to the VDL. Each stage adds one rule's marks. */

import type { DurabilityLogs } from '../../../analysis/history/durability-logs.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawGroupHexagon, type SegmentSector } from '../lesson-diagrams/segments.ts';
import { drawLsnAxis, drawMiniTransactions, drawSclHeading } from './axis.ts';
import { describeLogNode } from './description.ts';
import { drawZoneLabel } from './instances.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';
import { drawLogRow, MIN_LABELED_ROW_PX } from './log-row.ts';
import { drawMarkers, type Marker } from './markers.ts';

const STAGES = ['logs', 'scl', 'vcl', 'mtr', 'vdl'] as const;
export type DurabilityStage = (typeof STAGES)[number];

export interface DurabilityFigure extends DurabilityLogs {
  readonly stage: DurabilityStage;
}

const shows = ({ stage }: DurabilityFigure, part: DurabilityStage): boolean =>
  STAGES.indexOf(stage) >= STAGES.indexOf(part);

const RANKS = ['1st', '2nd', '3rd', '4th', '5th', '6th'];

function markersOf(figure: DurabilityFigure): readonly Marker[] {
  const { vcl, vdl } = figure;
  const complete = { name: 'vcl', lsn: vcl, text: `VCL: ${vcl}`, isResult: false };
  if (!shows(figure, 'vdl')) return shows(figure, 'vcl') ? [complete] : [];
  const durable = { name: 'vdl', lsn: vdl, text: `VDL: ${vdl}`, isResult: true };
  return vcl === vdl ? [{ ...durable, text: `VCL and VDL: ${vdl}` }] : [durable, complete];
}

const otherGroupText = ({ lsn, acks }: DurabilityLogs['otherGroupRecords'][number]): string =>
  `${lsn}: in another group, ${formatCount(acks, 'ack')}`;

/** Shades the columns of other groups' records, so that they do not look like gaps. */
function drawOtherGroups(pen: Pen, figure: DurabilityFigure, layout: SixLogsLayout): void {
  const { body, spans, pitch, xOf, fonts } = layout;
  const { muted } = pen.colors;
  for (const record of figure.otherGroupRecords) {
    const [x, text, name] = [xOf(record.lsn), otherGroupText(record), `other-${record.lsn}`];
    pen.rect(
      name,
      'band',
      rect(x - pitch * 0.3, body.y, pitch * 0.6, body.h),
      0,
      { fill: muted },
      0.16,
    );
    if (spans.h === 0) continue;
    const w = pen.measure(text, fonts.label.font) + 16;
    const chip = { ...spans, x: Math.min(x - w / 2, right(spans) - w), w };
    pen.rect(`${name}-chip`, 'chip', chip, 6, { fill: muted }, 0.16);
    const style = { face: fonts.label, fill: pen.colors.text };
    pen.text(`${name}-label`, text, chip.x + 8, baselineIn(chip, fonts.label), style);
  }
}

function drawRank(
  pen: Pen,
  layout: SixLogsLayout,
  row: Rect,
  rank: number,
  isDecisive: boolean,
): void {
  const { colors } = pen;
  const { fonts, sclRight, isLarge } = layout;
  const [x, text] = [sclRight + (isLarge ? 16 : 4), RANKS[rank] ?? ''];
  const [face, fill] = isDecisive ? [fonts.strong, colors.text] : [fonts.label, colors.muted];
  const note = isDecisive
    ? pen.pickFittingText([`${text} highest`, text], face, right(row) - x)
    : text;
  pen.text(`rank-${rank}`, note, x, baselineIn(row, face), { face, fill });
}

/** Ranks the SCLs, and frames the row that the current stage is about. */
function drawRowNotes(pen: Pen, figure: DurabilityFigure, layout: SixLogsLayout): void {
  const { ranking, writeQuorum, stage } = figure;
  for (const { node, box } of layout.zones.flatMap(({ rows }) => rows)) {
    const rank = ranking.findIndex(({ host }) => host === node.id);
    const isDecisive = rank === writeQuorum - 1;
    const hasGap = node.segment?.records.includes('beyond gap');
    if ((stage === 'scl' && hasGap) || (stage === 'vcl' && isDecisive))
      pen.rect(`${node.id}.focus`, 'frame', box, 6, { stroke: pen.colors.text, width: 1.25 });
    if (shows(figure, 'vcl') && box.h >= MIN_LABELED_ROW_PX)
      drawRank(pen, layout, box, rank, isDecisive);
  }
}

/** Draws the group's hexagon. From the VCL on, it counts the segments that are complete up to it. */
function drawGroup(pen: Pen, figure: DurabilityFigure, { hexagon, fonts }: SixLogsLayout): void {
  if (!hexagon) return;
  const { ranking, vcl, writeQuorum } = figure;
  const isCounting = shows(figure, 'vcl');
  const counted = ranking.filter(({ scl }) => !isCounting || scl >= vcl);
  const sectors = ranking.map(
    ({ host, slot, scl }): SegmentSector => ({
      id: `sector:${host}`,
      host,
      slot,
      appearance: isCounting && scl >= vcl ? 'acked' : 'idle',
    }),
  );
  const hasQuorum = isCounting && counted.length >= writeQuorum;
  drawGroupHexagon(pen, hexagon, sectors, {
    value: String(counted.length),
    caption: 'segments',
    hasQuorum,
  });
  const text = isCounting ? `complete up to ${vcl}` : 'protection group';
  const style = { face: fonts.label, fill: pen.colors.muted, align: 'center' } as const;
  pen.text('group', text, hexagon.x, hexagon.y + hexagon.r + 24, style);
}

export function drawDurability(pen: Pen, figure: DurabilityFigure, layout: SixLogsLayout): void {
  const { logs } = figure;
  for (const { zone, box } of layout.zones)
    pen.rect(`zone-${zone.az}`, 'band', box, Math.min(10, box.h / 5), { fill: pen.colors.band });
  drawOtherGroups(pen, figure, layout);
  const markers = markersOf(figure);
  drawMarkers(pen, markers, layout);
  if (shows(figure, 'mtr')) drawMiniTransactions(pen, logs, layout);
  drawSclHeading(pen, layout);
  drawLsnAxis(
    pen,
    logs,
    layout,
    markers.map(({ lsn }) => lsn),
  );
  for (const each of layout.zones) {
    pen.withOwner(`zone:${each.zone.az}`, 1, () => drawZoneLabel(pen, layout, each));
    for (const { node, box } of each.rows)
      pen.withOwner(node.id, 1, () => drawLogRow(pen, logs, layout, node, box));
  }
  drawRowNotes(pen, figure, layout);
  drawGroup(pen, figure, layout);
}

export function describeDurability(figure: DurabilityFigure): string {
  const { logs, otherGroupRecords } = figure;
  const ends = logs.columns.flatMap(({ lsn, endsMtr }) => (endsMtr ? String(lsn) : []));
  return [
    'The logs of a protection group’s segments, on one LSN axis.',
    ...markersOf(figure).map(({ text }) => `${text}.`),
    ...logs.zones.flatMap(({ nodes }) => nodes.map(describeLogNode)),
    ...otherGroupRecords.map((record) => `Record ${otherGroupText(record)}.`),
    ...(shows(figure, 'mtr') ? [`Mini-transactions end at ${formatList(ends)}.`] : []),
  ].join(' ');
}
