import type { StrokeStyle } from '../../drawing/display-list.ts';
import { drawGlyph } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import { createCanvasFont } from '../../theme/fonts.ts';
import type { MysqlCommitHop } from './race.ts';
import { arcPointsUpTo, pointOnArc, type RaceArc, type RaceTimeAxis } from './time-axis.ts';

export const HOP_LABELS: Readonly<Record<MysqlCommitHop['step'], string>> = {
  volume: 'disk',
  mirror: 'mirror',
  'to standby': 'standby',
  'standby volume': 'disk',
  'standby mirror': 'mirror',
  ack: 'ack',
};

export interface ArcStyle {
  readonly stroke: StrokeStyle;
  /** The fill of the area between the arc and the axis, drawn once the arc is complete. */
  readonly area?: { readonly fill: string; readonly alpha: number };
  /**
   * True if the whole arc represents an ack, so its moving marker is drawn as an ack instead of a
   * redo record.
   */
  readonly isAck?: boolean;
}

/**
 * Draws the part of `arc` completed by `nowUs`, with a message marker at its tip while it is
 * unfinished.
 */
export function drawArc(
  pen: Pen,
  axis: RaceTimeAxis,
  arc: RaceArc,
  nowUs: number,
  style: ArcStyle,
): void {
  const points = arcPointsUpTo(axis, arc, nowUs);
  const isFinished = nowUs >= arc.toUs;
  if (isFinished && style.area) {
    const { fill, alpha } = style.area;
    pen.withOwner(`${pen.owner}.area`, alpha, () => pen.poly('area', 'light', points, { fill }));
  }
  pen.poly('way', 'edge', points, style.stroke);
  if (isFinished) return;
  const { x, y } = pointOnArc(axis, arc, nowUs);
  const isAck = arc.side === 'up' ? nowUs > arc.toUs / 2 : style.isAck === true;
  drawGlyph(pen, isAck ? 'ack' : 'redo', x, y, { scale: 1.5 });
}

/** Draws some of MySQL's sequential hops, each starting where the previous one ends. */
export function drawMysqlHops(
  pen: Pen,
  axis: RaceTimeAxis,
  hops: readonly MysqlCommitHop[],
  nowUs: number,
): void {
  const { colors } = pen;
  for (const { block, step, fromUs, toUs } of hops) {
    const isAck = step === 'ack';
    const style: ArcStyle = {
      stroke: { stroke: colors.redoStroke, width: axis.narrow ? 2 : 2.75 },
      ...(isAck ? { isAck } : { area: { fill: colors.redo, alpha: 0.16 } }),
    };
    const arc: RaceArc = { fromUs, toUs, side: 'down' };
    pen.withOwner(`${block} ${step}`, 1, () => {
      drawArc(pen, axis, arc, nowUs, style);
      if (block === 'redo') drawHopLabel(pen, axis, arc, HOP_LABELS[step]);
    });
  }
}

/**
 * Labels the binlog's hops with one bracket, since they repeat the redo log's hops. On narrow
 * screens the arcs are too short to label, so one line of text describes both logs.
 */
export function drawBinlogBracket(
  pen: Pen,
  axis: RaceTimeAxis,
  fromUs: number,
  toUs: number,
): void {
  const { colors } = pen;
  const { axisY, maxDepthPx, labelFontPx, narrow, startX } = axis;
  const y = axisY + maxDepthPx + labelFontPx * 1.3;
  const face = createCanvasFont('ui', labelFontPx, 600);
  if (narrow) {
    const names = '6 hops for redo, 6 for the binlog';
    pen.text('names', names, startX, y, {
      face: createCanvasFont('ui', 13, 500),
      fill: colors.redoText,
    });
    return;
  }
  const [left, right] = [axis.xAt(fromUs) + 6, axis.xAt(toUs) - 6];
  const middle = (left + right) / 2;
  const textStyle = { face, fill: colors.redoText, align: 'center' } as const;
  const half = pen.text('again', 'binlog', middle, y + labelFontPx * 0.35, textStyle) / 2 + 10;
  const leftBracket = [left, y - 6, left, y, left, y, middle - half, y];
  const rightBracket = [middle + half, y, right, y, right, y, right, y - 6];
  pen.lines('both', 'edge', [...leftBracket, ...rightBracket], {
    stroke: colors.redoStroke,
    width: 1.25,
  });
}

/** Labels a hop if its arc is wide enough for the text. Narrow screens get no hop labels. */
export function drawHopLabel(
  pen: Pen,
  axis: RaceTimeAxis,
  { fromUs, toUs }: RaceArc,
  name: string,
): void {
  const [left, right] = [axis.xAt(fromUs), axis.xAt(toUs)];
  const face = createCanvasFont('ui', Math.max(13, axis.labelFontPx - 2), 600);
  if (axis.narrow || pen.measure(name, face.font) + 6 > right - left) return;
  const y = axis.axisY + axis.labelFontPx * 1.4;
  pen.text('name', name, (left + right) / 2, y, {
    face,
    fill: pen.colors.redoText,
    align: 'center',
  });
}
