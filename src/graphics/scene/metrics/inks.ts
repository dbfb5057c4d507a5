import type { PaintStyle } from '../drawing/display.ts';
import { mixed } from '../theme/colour.ts';
import type { Shades } from '../theme/shades.ts';
import { isDense } from './paths.ts';
import type { PlotMark, PlotSeriesKind } from './plot.ts';

type Looks = Readonly<Record<PlotSeriesKind, (p: Shades) => PaintStyle>>;

const line = (stroke: string, width: number, dash?: readonly number[]): PaintStyle =>
  dash ? { stroke, width, dash } : { stroke, width };

const LOOKS: Looks = {
  commit: (p) => line(p.ackStroke, 5),
  waiting: (p) => ({ fill: p.band, stroke: p.warnText, width: 1.75 }),
  'late answer': (p) => ({ fill: p.redo, stroke: p.redoStroke, width: 1 }),
  stall: (p) => ({
    fill: mixed(p.band, p.redo, 0.16),
    stroke: mixed(p.band, p.redoStroke, 0.7),
    width: 1,
  }),
  median: (p) => line(p.text, 1.75),
  high: (p) => line(p.muted, 1.25, [6, 3]),
  highest: (p) => line(p.muted, 1.5, [1.5, 3]),
  counted: (p) => ({ fill: p.ack }),
  seal: (p) => line(p.text, 2.5),
  late: (p) => ({ fill: mixed(p.band, p.lineStrong, 0.38) }),
  allocated: (p) => line(p.redoStroke, 1.5),
  'in flight': (p) => ({ fill: mixed(p.band, p.redo, 0.3) }),
  complete: (p) => line(p.ackStroke, 1.25, [4, 3]),
  durable: (p) => line(p.ackStroke, 2.25),
  'read point': (p) => line(p.pageText, 2.25, [0.1, 5]),
  replica: (p) => line(p.pageStroke, 1.25),
  'other replica': (p) => line(p.pageStroke, 1.25, [2, 2.5]),
  copies: (p) => line(p.text, 2.25),
  'short of copies': (p) => ({ fill: mixed(p.band, p.fail, 0.4) }),
  redo: (p) => ({ fill: mixed(p.band, p.redo, 0.62) }),
  ack: (p) => ({ fill: mixed(p.band, p.ack, 0.42) }),
  stream: (p) => ({
    fill: mixed(p.band, p.redo, 0.2),
    stroke: p.redoStroke,
    width: 1,
    dash: [2, 2],
  }),
  seeds: (p) => ({ fill: mixed(p.band, p.gossip, 0.26) }),
  'seeds median': (p) => line(p.gossipText, 1.5),
};

/** Fill and stroke of a mark. */
export function plotMarkStyle(mark: PlotMark, barPx: number, p: Shades): PaintStyle {
  const style = LOOKS[mark.series](p);
  const dense = isDense(mark, barPx);
  switch (mark.kind) {
    case 'dots':
      return { stroke: style.stroke ?? p.ackStroke, width: dense ? 2.5 : 4.5 };
    case 'stems':
      return { stroke: p.ackStroke, width: dense ? 1.5 : 3.5 };
    case 'bars':
      return dense ? style : { stroke: p.band, width: 0.75, ...style };
    case 'caps':
      return dense ? { ...style, width: 1.5 } : style;
    case 'cuts':
      return { fill: p.band, stroke: p.muted, width: 1.5 };
    default:
      return style;
  }
}
