/** Marks the requests that wrote a row twice, and shows the rows of the first of them. */
import { groups } from 'd3-array';
import { formatList } from '../../../text/format.ts';
import type { PlotArea } from '../chart-kit/plot-area.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { FONTS } from './fonts.ts';

export interface Finding {
  /** The second in which each such request started, in order. */
  readonly startSeconds: readonly number[];
  /** The value that the first request wrote, and the keys of the rows that have it. */
  readonly item: string;
  readonly keys: readonly string[];
}

const ROW_PX = 24;
const PADDING_PX = 8;
const GAP_PX = 12;

export const describeFinding = ({ item, keys }: Finding): string =>
  `${item} is in rows ${formatList(keys)}`;

/** Returns a table's lines if the plot is tall enough for them, and otherwise one line. */
function linesOf({ item, keys }: Finding, plot: Rect): readonly string[] {
  const rows = keys.map((key, k) => `${key}  ${item}${k > 0 ? ' again' : ''}`);
  return ROW_PX * rows.length + 2 * PADDING_PX <= plot.h ? rows : [`${item}: ${keys.join(', ')}`];
}

function drawRows(pen: Pen, finding: Finding, plot: Rect, fromX: number): void {
  const { colors } = pen;
  const lines = linesOf(finding, plot);
  const isTable = lines.length > 1;
  const face = isTable ? FONTS.strong : FONTS.tinyStrong;
  const w = Math.max(...lines.map((line) => pen.widthOf(line, face))) + 2 * PADDING_PX;
  const h = isTable ? ROW_PX * lines.length + PADDING_PX : ROW_PX - 4;
  const { y } = center(plot);
  const card = rect(Math.min(fromX + GAP_PX, right(plot) - w), y - h / 2, w, h);
  const outline = { stroke: colors.failStroke, width: 1.5 };
  pen.lines('leader', 'mark', [fromX, y, card.x, y], outline);
  pen.rect('card', 'frame', card, 6, { fill: colors.card, ...outline });
  for (const [k, line] of lines.entries()) {
    const baseline = y + (k - (lines.length - 1) / 2) * ROW_PX + (isTable ? 5 : 4);
    const fill = isTable && k === 0 ? colors.text : colors.failText;
    pen.text(`row-${k}`, line, card.x + PADDING_PX, baseline, { face, fill });
  }
}

export function drawFinding(pen: Pen, finding: Finding, plot: PlotArea): void {
  const bySecond = groups(finding.startSeconds, (second) => second);
  const xAt = (second: number): number => Math.round(plot.xOf(second));
  for (const [second, { length: count }] of bySecond) {
    const top = plot.yOf(count);
    const bar = rect(xAt(second), top, xAt(second + 1) - xAt(second), bottom(plot) - top);
    pen.rect(`second-${second}`, 'mark', bar, 0, { fill: pen.colors.fail });
  }
  drawRows(pen, finding, plot, xAt((finding.startSeconds.at(-1) ?? 0) + 1));
}
