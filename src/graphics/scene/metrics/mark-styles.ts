import type { PaintStyle } from '../drawing/display-list.ts';
import { mixColors } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { isDenseMark } from './paths.ts';
import type { PlotMark, PlotSeriesKind } from './plot.ts';

type SeriesStyles = Readonly<Record<PlotSeriesKind, (colors: SceneColors) => PaintStyle>>;

const lineStyle = (stroke: string, width: number, dash?: readonly number[]): PaintStyle =>
  dash ? { stroke, width, dash } : { stroke, width };

const SERIES_STYLES: SeriesStyles = {
  commit: (colors) => lineStyle(colors.ackStroke, 5),
  waiting: (colors) => ({ fill: colors.band, stroke: colors.warnText, width: 1.75 }),
  'late answer': (colors) => ({ fill: colors.redo, stroke: colors.redoStroke, width: 1 }),
  stall: (colors) => ({
    fill: mixColors(colors.band, colors.redo, 0.16),
    stroke: mixColors(colors.band, colors.redoStroke, 0.7),
    width: 1,
  }),
  median: (colors) => lineStyle(colors.text, 1.75),
  high: (colors) => lineStyle(colors.muted, 1.25, [6, 3]),
  highest: (colors) => lineStyle(colors.muted, 1.5, [1.5, 3]),
  counted: (colors) => ({ fill: colors.ack }),
  seal: (colors) => lineStyle(colors.text, 2.5),
  late: (colors) => ({ fill: mixColors(colors.band, colors.lineStrong, 0.38) }),
  allocated: (colors) => lineStyle(colors.redoStroke, 1.5),
  'in flight': (colors) => ({ fill: mixColors(colors.band, colors.redo, 0.3) }),
  complete: (colors) => lineStyle(colors.ackStroke, 1.25, [4, 3]),
  durable: (colors) => lineStyle(colors.ackStroke, 2.25),
  'read point': (colors) => lineStyle(colors.pageText, 2.25, [0.1, 5]),
  replica: (colors) => lineStyle(colors.pageStroke, 1.25),
  'other replica': (colors) => lineStyle(colors.pageStroke, 1.25, [2, 2.5]),
  copies: (colors) => lineStyle(colors.text, 2.25),
  'short of copies': (colors) => ({ fill: mixColors(colors.band, colors.fail, 0.4) }),
  redo: (colors) => ({ fill: mixColors(colors.band, colors.redo, 0.62) }),
  ack: (colors) => ({ fill: mixColors(colors.band, colors.ack, 0.42) }),
  stream: (colors) => ({
    fill: mixColors(colors.band, colors.redo, 0.2),
    stroke: colors.redoStroke,
    width: 1,
    dash: [2, 2],
  }),
  seeds: (colors) => ({ fill: mixColors(colors.band, colors.gossip, 0.26) }),
  'seeds median': (colors) => lineStyle(colors.gossipText, 1.5),
};

/** Returns the fill and stroke of a mark. Dense marks get thinner strokes. */
export function plotMarkStyle(mark: PlotMark, barPx: number, colors: SceneColors): PaintStyle {
  const style = SERIES_STYLES[mark.series](colors);
  const dense = isDenseMark(mark, barPx);
  switch (mark.kind) {
    case 'dots':
      return { stroke: style.stroke ?? colors.ackStroke, width: dense ? 2.5 : 4.5 };
    case 'stems':
      return { stroke: colors.ackStroke, width: dense ? 1.5 : 3.5 };
    case 'bars':
      return dense ? style : { stroke: colors.band, width: 0.75, ...style };
    case 'caps':
      return dense ? { ...style, width: 1.5 } : style;
    case 'cuts':
      return { fill: colors.band, stroke: colors.muted, width: 1.5 };
    default:
      return style;
  }
}
