import type { PaintStyle } from '../drawing/display-list.ts';
import { mixColors } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

const lineStyle = (stroke: string, width: number, dash?: readonly number[]): PaintStyle =>
  dash ? { stroke, width, dash } : { stroke, width };

export const SERIES_STYLES = {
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
  allocated: (colors) => lineStyle(colors.redoStroke, 1.5),
  'in flight': (colors) => ({ fill: mixColors(colors.band, colors.redo, 0.3) }),
  complete: (colors) => lineStyle(colors.ackStroke, 1.25, [4, 3]),
  durable: (colors) => lineStyle(colors.ackStroke, 2.25),
  'read point': (colors) => lineStyle(colors.pageText, 2.25, [0.1, 5]),
  replica: (colors) => lineStyle(colors.pageStroke, 1.25),
  'other replica': (colors) => lineStyle(colors.pageStroke, 1.25, [2, 2.5]),
  'unnamed replica': (colors) => lineStyle(colors.ghost, 1),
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
} satisfies Record<string, (colors: SceneColors) => PaintStyle>;

/** The quantity that a mark represents. */
export type PlotSeriesKind = keyof typeof SERIES_STYLES;
